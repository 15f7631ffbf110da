apiVersion: apps/v1
kind: StatefulSet
metadata: { name: queue }
spec:
  serviceName: queue
  replicas: 3
  podManagementPolicy: Parallel
  selector: { matchLabels: { app: queue } }
  template:
    metadata: { labels: { app: queue } }
    spec:
      containers:
        - name: rabbitmq
          image: rabbitmq:4.1-management
          env:
            - { name: RABBITMQ_ERLANG_COOKIE, valueFrom: { secretKeyRef: { name: queue, key: cookie } } }
          ports: [{ containerPort: 5672 }]
