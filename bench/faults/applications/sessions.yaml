# A StatefulSet cluster: a Redis primary and its replica.
apiVersion: v1
kind: ConfigMap
metadata: {name: sessions}
data:
  redis.conf: |
    port 6379
    bind 0.0.0.0
    dir /data
    hz 2
    appendonly no
    maxmemory 32mb
    maxmemory-policy allkeys-lru
    repl-diskless-sync-delay 0
    repl-timeout 8
    repl-ping-replica-period 3
    replica-serve-stale-data no
    tcp-keepalive 300
    include /run/redis/role.conf
  configure.sh: |
    set -eu
    role=/run/redis/role.conf
    echo "requirepass $(cat /etc/auth/password)" >$role
    echo "masterauth $(cat /etc/auth/password)" >>$role
    if [ "$POD_NAME" != "$PRIMARY" ]; then
      echo "replicaof $PRIMARY.$PEERS $PRIMARY_PORT" >>$role
    fi
---
apiVersion: v1
kind: Secret
metadata: {name: sessions-auth}
stringData: {redis-password: almond-Pw-5520}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: sessions}
automountServiceAccountToken: false
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: sessions}
spec:
  replicas: 2
  serviceName: sessions-peers
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: sessions}}
  template:
    metadata: {labels: {app: sessions, component: store}}
    spec:
      terminationGracePeriodSeconds: 1
      serviceAccountName: sessions
      nodeSelector: {kubernetes.io/os: linux}
      initContainers:
        - name: configure
          image: registry.test/apps:1
          command: [sh, /etc/sessions/configure.sh]
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: PRIMARY, value: sessions-0}
            - {name: PEERS, value: sessions-peers}
            - {name: PRIMARY_PORT, value: '6379'}
          volumeMounts:
            - {name: config, mountPath: /etc/sessions}
            - {name: auth, mountPath: /etc/auth}
            - {name: run, mountPath: /run/redis}
      containers:
        - name: redis
          image: registry.test/apps:1
          command: [redis-server, /etc/sessions/redis.conf]
          env: [{name: BUILD, value: b2038}]
          ports: [{name: redis, containerPort: 6379, protocol: TCP}]
          readinessProbe: {tcpSocket: {port: redis}, periodSeconds: 3}
          resources: {requests: {cpu: 5m, memory: 16Mi}, limits: {memory: 64Mi}}
          securityContext: {readOnlyRootFilesystem: true}
          volumeMounts:
            - {name: config, mountPath: /etc/sessions}
            - {name: run, mountPath: /run/redis}
            - {name: data, mountPath: /data}
      volumes:
        - {name: config, configMap: {name: sessions}}
        - {name: auth, secret: {secretName: sessions-auth, items: [{key: redis-password, path: password}]}}
        - {name: run, emptyDir: {}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: sessions-peers}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: sessions}
  ports: [{name: redis, port: 6379}]
---
apiVersion: v1
kind: Service
metadata: {name: sessions}
spec:
  selector: {app: sessions, component: store, statefulset.kubernetes.io/pod-name: sessions-0}
  ports: [{name: redis, port: 6379, targetPort: redis, protocol: TCP}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: sessions}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: sessions}}}
