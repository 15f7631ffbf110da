# values of bitnami/rabbitmq; the machines under it get a new image every month
image:
  tag: 3.11.13-debian-11-r0
replicaCount: 3
clustering:
  partitionHandling: pause_minority
resources:
  requests: { cpu: 500m, memory: 1Gi }
persistence:
  enabled: true
  storageClass: gp3
  size: 30Gi
metrics:
  enabled: true
