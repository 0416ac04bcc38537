config: {jetstream: {enabled: true, fileStore: {pvc: {size: 1Gi}}}}
container:
  image: {registry: registry.test, repository: nats, tag: '1'}
  merge:
    startupProbe: {initialDelaySeconds: 1, periodSeconds: 3}
    readinessProbe: {initialDelaySeconds: 1, periodSeconds: 3}
podTemplate:
  # The benchmark writes this annotation itself, after the mutation.
  configChecksumAnnotation: false
  merge: {spec: {terminationGracePeriodSeconds: 1}}
natsBox: {enabled: false}
reloader: {enabled: false}
