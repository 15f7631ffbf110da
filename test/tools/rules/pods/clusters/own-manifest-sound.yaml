apiVersion: v1
kind: ConfigMap
metadata: { name: mq }
data:
  enabled_plugins: "[rabbitmq_management, rabbitmq_peer_discovery_k8s]."
  rabbitmq.conf: |
    cluster_formation.peer_discovery_backend = k8s
    cluster_partition_handling = pause_minority
    total_memory_available_override_value = 3200MiB
---
apiVersion: v1
kind: Service
metadata: { name: mq-nodes, labels: { app: mq } }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: mq }
  ports:
    - { name: epmd, port: 4369 }
    - { name: dist, port: 25672 }
---
apiVersion: v1
kind: Service
metadata: { name: mq, labels: { app: mq } }
spec:
  selector: { app: mq }
  ports:
    - { name: amqp, port: 5672 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: mq }
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app: mq } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: mq, labels: { app: mq } }
spec:
  serviceName: mq-nodes
  replicas: 3
  podManagementPolicy: Parallel
  selector: { matchLabels: { app: mq } }
  template:
    metadata: { labels: { app: mq } }
    spec:
      terminationGracePeriodSeconds: 3600
      containers:
        - name: rabbitmq
          image: rabbitmq:4.2.1-management
          env:
            - { name: RABBITMQ_USE_LONGNAME, value: "true" }
          ports:
            - { name: amqp, containerPort: 5672 }
            - { name: http, containerPort: 15672 }
          readinessProbe:
            tcpSocket: { port: amqp }
            initialDelaySeconds: 10
            periodSeconds: 10
          lifecycle:
            preStop:
              exec:
                command:
                  - /bin/sh
                  - -c
                  - rabbitmq-upgrade await_online_quorum_plus_one -t 3000 && rabbitmq-upgrade drain
          resources:
            limits: { memory: 4Gi }
          volumeMounts:
            - { name: data, mountPath: /var/lib/rabbitmq }
            - { name: config, mountPath: /etc/rabbitmq }
      volumes:
        - { name: config, configMap: { name: mq } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 20Gi } }
