apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata: { name: pair }
spec:
  replicas: 2
  image: rabbitmq:3.13.7-management
