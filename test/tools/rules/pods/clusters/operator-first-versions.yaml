apiVersion: apps/v1
kind: Deployment
metadata: { name: rabbitmq-cluster-operator, namespace: rabbitmq-system }
spec:
  template:
    spec:
      containers:
        - { name: operator, image: "rabbitmqoperator/cluster-operator:1.4.0" }
---
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata: { name: billing, namespace: billing }
spec:
  replicas: 3
  image: rabbitmq:3.8.12-management
  persistence: { storageClassName: gp2, storage: 20Gi }
