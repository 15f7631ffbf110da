apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: mq
  namespace: home
spec:
  interval: 30m
  chart:
    spec:
      chart: rabbitmq
      version: 12.15.0
      sourceRef: { kind: HelmRepository, name: bitnami }
  values:
    replicaCount: 3
    extraPlugins: rabbitmq_mqtt
    clustering:
      forceBoot: true
    auth:
      existingPasswordSecret: mq
      existingErlangSecret: mq
