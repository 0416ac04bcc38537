image: {repository: registry.test/haproxy, tag: '1'}
terminationGracePeriodSeconds: 1
resources: {requests: {cpu: 5m, memory: 16Mi}}
readinessProbe: {tcpSocket: {port: http}, periodSeconds: 3}
# The chart's default would send health checks to an address outside the cluster.
config: |
  global
    log stdout format raw local0
    maxconn 256
  defaults
    mode http
    log global
    option httplog
    option dontlognull
    timeout client 60s
    timeout connect 1s
    timeout server 60s
  frontend main
    bind :80
    default_backend origin
  backend origin
    server origin origin:8080 check
