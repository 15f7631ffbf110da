# Chart.yaml and values.yaml of an umbrella chart, one after the other
apiVersion: v2
name: shop
version: 1.4.0
dependencies:
  - name: rabbitmq
    version: 8.24.2
    repository: https://charts.bitnami.com/bitnami
---
web:
  replicaCount: 4
rabbitmq:
  replicaCount: 2
  auth:
    username: shop
    existingPasswordSecret: shop-mq
  persistence:
    size: 16Gi
