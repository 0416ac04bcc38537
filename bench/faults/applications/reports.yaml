# A worker with a CronJob, a hook and RBAC. Its queue is in another release.
apiVersion: v1
kind: ServiceAccount
metadata: {name: reporter}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: read-layouts}
rules: [{apiGroups: [''], resources: [configmaps], resourceNames: [layouts], verbs: [get, watch]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: reporter}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: read-layouts}
subjects: [{kind: ServiceAccount, name: reporter, namespace: release-namespace}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: layouts}
data: {daily: 'Report %s'}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: reports-env}
data: {BROKER_URL: 'redis://broker:6379/1', QUEUE: reports}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: worker}
data:
  worker.json: |
    {
      "api": "https://kubernetes.default.svc:443",
      "layouts": "layouts",
      "layout": "daily",
      "spool": "/var/spool/reports",
      "keepSeconds": 60,
      "pollSeconds": 5
    }
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: worker}
spec:
  replicas: 1
  selector: {matchLabels: {app: worker}}
  template:
    metadata: {labels: {app: worker}}
    spec:
      terminationGracePeriodSeconds: 1
      serviceAccountName: reporter
      securityContext: {runAsUser: 1000, runAsNonRoot: true}
      containers:
        - name: worker
          image: registry.test/apps:1
          command: [python3, -uS, /app/worker.py, /etc/worker/worker.json]
          envFrom: [{configMapRef: {name: reports-env}}]
          env: [{name: BUILD, value: b2038}]
          resources: {requests: {cpu: 5m}, limits: {memory: 96Mi}}
          volumeMounts:
            - {name: programs, mountPath: /app}
            - {name: settings, mountPath: /etc/worker}
            - {name: spool, mountPath: /var/spool/reports}
      volumes:
        - {name: programs, configMap: {name: programs}}
        - {name: settings, configMap: {name: worker}}
        - {name: spool, emptyDir: {}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: nightly}
spec:
  schedule: 0 3 1 1 *
  jobTemplate:
    spec:
      backoffLimit: 0
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: request
              image: registry.test/apps:1
              command: [sh, -ec]
              args:
                - |
                  redis-cli -e -u "$BROKER_URL" rpush "$QUEUE" "$HOSTNAME"
                  report=$(redis-cli -e -u "$BROKER_URL" blpop "done:$HOSTNAME" 12)
                  [ -n "$report" ] || { echo "timed out waiting for the report" >&2; exit 1; }
                  echo "$report"
              envFrom: [{configMapRef: {name: reports-env}}]
---
apiVersion: batch/v1
kind: Job
metadata:
  name: register
  annotations: {helm.sh/hook: post-upgrade}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: register
          image: registry.test/apps:1
          command: [redis-cli, -e, -h, broker, -p, '6379', sadd, consumers, reports]
