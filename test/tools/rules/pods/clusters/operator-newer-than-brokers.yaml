apiVersion: v1
kind: List
items:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: rabbitmq-cluster-operator, namespace: rabbitmq-system }
    spec:
      template:
        spec:
          containers:
            - { name: operator, image: "ghcr.io/rabbitmq/cluster-operator:2.22.1" }
  - apiVersion: rabbitmq.com/v1beta1
    kind: RabbitmqCluster
    metadata: { name: orders, namespace: shop }
    spec:
      replicas: 3
      image: rabbitmq:4.1.6-management
      persistence: { storage: 50Gi }
