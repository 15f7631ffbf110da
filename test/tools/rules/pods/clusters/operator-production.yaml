apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata: { name: payments }
spec:
  replicas: 3
  resources:
    requests: { cpu: 4, memory: 10Gi }
    limits: { cpu: 4, memory: 10Gi }
  rabbitmq:
    additionalConfig: |
      cluster_partition_handling = pause_minority
      disk_free_limit.relative = 1.0
      collect_statistics_interval = 10000
  persistence:
    storageClassName: ssd
    storage: 500Gi
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector: { matchLabels: { app.kubernetes.io/name: payments } }
  override:
    statefulSet:
      spec:
        template:
          spec:
            containers: []
            topologySpreadConstraints:
              - maxSkew: 1
                topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: DoNotSchedule
                labelSelector: { matchLabels: { app.kubernetes.io/name: payments } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: payments }
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app.kubernetes.io/name: payments } }
