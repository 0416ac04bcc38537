# The server behind the HAProxy chart.
apiVersion: v1
kind: ConfigMap
metadata: {name: origin}
data:
  index.html: teapot
  nginx.conf: |
    worker_processes 1;
    pid /run/nginx.pid;
    error_log stderr warn;
    events {
      worker_connections 128;
    }
    http {
      access_log /dev/stdout;
      client_body_temp_path /tmp/body;
      proxy_temp_path /tmp/proxy;
      fastcgi_temp_path /tmp/fastcgi;
      uwsgi_temp_path /tmp/uwsgi;
      scgi_temp_path /tmp/scgi;
      keepalive_timeout 30;
      server {
        listen 8080;
        root /etc/origin;
      }
    }
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: origin}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app: origin}}
  template:
    metadata: {labels: {app: origin}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: nginx
          image: registry.test/apps:1
          command: [nginx, -e, stderr, -c, /etc/origin/nginx.conf, -g, daemon off;]
          env: [{name: BUILD, value: b2038}]
          ports: [{name: http, containerPort: 8080}]
          readinessProbe: {tcpSocket: {port: http}, periodSeconds: 3}
          resources: {requests: {cpu: 5m}, limits: {memory: 64Mi}}
          volumeMounts: [{name: config, mountPath: /etc/origin}]
      volumes: [{name: config, configMap: {name: origin}}]
---
apiVersion: v1
kind: Service
metadata: {name: origin}
spec:
  selector: {app: origin}
  ports: [{name: http, port: 8080, targetPort: http, protocol: TCP}]
