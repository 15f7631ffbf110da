apiVersion: v1
kind: Service
metadata: { name: rabbitmq-headless, namespace: test }
spec:
  clusterIP: None
  selector: { app: rabbitmq }
  ports:
    - { name: epmd, port: 4369 }
    - { name: cluster-rpc, port: 25672 }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: rabbitmq-config, namespace: test }
data:
  enabled_plugins: |
    [rabbitmq_peer_discovery_k8s, rabbitmq_management].
  rabbitmq.conf: |
    cluster_formation.peer_discovery_backend = k8s
    cluster_formation.k8s.host = kubernetes.default
    cluster_formation.k8s.address_type = hostname
    queue_master_locator = min-masters
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: rabbitmq, namespace: test }
spec:
  serviceName: rabbitmq-headless
  replicas: 3
  selector: { matchLabels: { app: rabbitmq } }
  template:
    metadata: { labels: { app: rabbitmq } }
    spec:
      containers:
        - name: rabbitmq
          image: rabbitmq:3.12.12
          ports:
            - { name: amqp, containerPort: 5672 }
          livenessProbe:
            exec: { command: [rabbitmq-diagnostics, status] }
            initialDelaySeconds: 60
            periodSeconds: 60
            timeoutSeconds: 15
          readinessProbe:
            exec: { command: [rabbitmq-diagnostics, check_running] }
            initialDelaySeconds: 20
            periodSeconds: 30
            timeoutSeconds: 10
          volumeMounts:
            - { name: config, mountPath: /etc/rabbitmq }
            - { name: rabbitmq-data, mountPath: /var/lib/rabbitmq/mnesia }
      volumes:
        - { name: config, configMap: { name: rabbitmq-config } }
  volumeClaimTemplates:
    - metadata: { name: rabbitmq-data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 3Gi } } }
