apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: { name: mq, namespace: argocd }
spec:
  destination: { namespace: messaging, server: https://kubernetes.default.svc }
  source:
    repoURL: registry-1.docker.io/cloudpirates
    chart: rabbitmq
    targetRevision: 0.15.7
    helm:
      values: |
        replicaCount: 3
        peerDiscoveryK8sPlugin:
          enabled: true
        persistence:
          enabled: true
          size: 1Gi
