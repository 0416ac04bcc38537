# A proxy, an API and a database.
apiVersion: v1
kind: ConfigMap
metadata: {name: proxy}
data:
  nginx.conf: |
    worker_processes 1;
    pid /run/nginx/nginx.pid;
    error_log stderr warn;
    events {
      worker_connections 128;
    }
    http {
      access_log /dev/stdout;
      client_body_temp_path /run/nginx/body;
      proxy_temp_path /run/nginx/proxy;
      fastcgi_temp_path /run/nginx/fastcgi;
      uwsgi_temp_path /run/nginx/uwsgi;
      scgi_temp_path /run/nginx/scgi;
      keepalive_timeout 30;
      upstream backend {
        server catalog:8000;
      }
      server {
        listen 8080;
        location /healthz {
          access_log off;
          return 200;
        }
        location /api/ {
          proxy_connect_timeout 1s;
          proxy_pass http://backend/v1/;
        }
      }
    }
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: proxy}
spec:
  replicas: 1
  selector: {matchLabels: {app: proxy}}
  template:
    metadata: {labels: {app: proxy, tier: edge}}
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: {runAsUser: 33}
      containers:
        - name: nginx
          image: registry.test/apps:1
          command: [nginx]
          args: [-e, stderr, -c, /etc/proxy/nginx.conf, -g, daemon off;]
          env: [{name: BUILD, value: b2038}]
          ports: [{name: http, containerPort: 8080, protocol: TCP}]
          readinessProbe: {httpGet: {path: /healthz, port: http, scheme: HTTP}, periodSeconds: 4, timeoutSeconds: 5}
          resources: {requests: {cpu: 5m}, limits: {memory: 64Mi}}
          volumeMounts: [{name: config, mountPath: /etc/proxy}, {name: run, mountPath: /run/nginx}]
      volumes: [{name: config, configMap: {name: proxy}}, {name: run, emptyDir: {}}]
---
apiVersion: v1
kind: Service
metadata: {name: storefront}
spec:
  selector: {app: proxy, tier: edge}
  ports: [{name: http, port: 80, targetPort: http, protocol: TCP}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: catalog}
data:
  catalog.ini: |
    [server]
    bind = 0.0.0.0
    port = 8000
    prefix = /v1
    [store]
    database = 2
    timeout = 1.5
    page_size = 20
---
apiVersion: v1
kind: Secret
metadata: {name: inventory-auth}
stringData: {password: walnut-Pw-7281}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: catalog}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app: catalog}}
  template:
    metadata: {labels: {app: catalog}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: api
          image: registry.test/apps:1
          command: [python3, -uS, /app/catalog.py]
          args: [--config, /etc/catalog/catalog.ini]
          env:
            - {name: BUILD, value: b2038}
            - {name: STORE_HOST, value: inventory}
            - {name: STORE_PORT, value: '6379'}
            - {name: STORE_PASSWORD, valueFrom: {secretKeyRef: {name: inventory-auth, key: password}}}
          ports: [{name: api, containerPort: 8000}]
          readinessProbe: {httpGet: {path: /ready, port: 8000}, periodSeconds: 4, timeoutSeconds: 5}
          livenessProbe: {tcpSocket: {port: api}, periodSeconds: 5, timeoutSeconds: 5}
          resources: {requests: {cpu: 5m}, limits: {memory: 96Mi}}
          volumeMounts: [{name: programs, mountPath: /app}, {name: settings, mountPath: /etc/catalog}]
      volumes: [{name: programs, configMap: {name: programs}}, {name: settings, configMap: {name: catalog}}]
---
apiVersion: v1
kind: Service
metadata: {name: catalog}
spec:
  selector: {app: catalog}
  ports: [{name: api, port: 8000, targetPort: api, protocol: TCP}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: inventory-data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: inventory}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app: inventory}}
  template:
    metadata: {labels: {app: inventory}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: redis
          image: registry.test/apps:1
          command: [redis-server]
          args: [--port, '6379', --dir, /data, --databases, '4', --hz, '1', --requirepass, $(PASSWORD)]
          env:
            - {name: BUILD, value: b2038}
            - {name: PASSWORD, valueFrom: {secretKeyRef: {name: inventory-auth, key: password}}}
          readinessProbe: {tcpSocket: {port: 6379}, periodSeconds: 3}
          resources: {requests: {cpu: 5m}, limits: {memory: 64Mi}}
          volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: inventory-data}}]
---
apiVersion: v1
kind: Service
metadata: {name: inventory}
spec:
  selector: {app: inventory}
  ports: [{port: 6379, targetPort: 6379}]
