# The queue of the reports application.
apiVersion: apps/v1
kind: Deployment
metadata: {name: broker}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app: broker}}
  template:
    metadata: {labels: {app: broker}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: redis
          image: registry.test/apps:1
          command: [redis-server, --port, '6379', --protected-mode, 'no', --hz, '2']
          env: [{name: BUILD, value: b2038}]
          ports: [{name: redis, containerPort: 6379}]
          readinessProbe: {tcpSocket: {port: 6379}, periodSeconds: 3}
          resources: {requests: {cpu: 5m}, limits: {memory: 64Mi}}
---
apiVersion: v1
kind: Service
metadata: {name: broker}
spec:
  selector: {app: broker}
  ports: [{port: 6379, targetPort: redis, protocol: TCP}]
