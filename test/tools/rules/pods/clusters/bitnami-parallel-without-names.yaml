# Source: rabbitmq/templates/svc-headless.yaml
apiVersion: v1
kind: Service
metadata:
  name: events-rabbitmq-headless
  labels: { app.kubernetes.io/name: rabbitmq, helm.sh/chart: rabbitmq-8.22.0, app.kubernetes.io/instance: events }
spec:
  clusterIP: None
  ports:
    - { name: epmd, port: 4369, targetPort: epmd }
    - { name: amqp, port: 5672, targetPort: amqp }
  selector: { app.kubernetes.io/name: rabbitmq, app.kubernetes.io/instance: events }
---
# Source: rabbitmq/templates/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: events-rabbitmq
  labels: { app.kubernetes.io/name: rabbitmq, helm.sh/chart: rabbitmq-8.22.0, app.kubernetes.io/instance: events }
spec:
  serviceName: events-rabbitmq-headless
  podManagementPolicy: Parallel
  replicas: 3
  selector: { matchLabels: { app.kubernetes.io/name: rabbitmq, app.kubernetes.io/instance: events } }
  template:
    metadata: { labels: { app.kubernetes.io/name: rabbitmq, app.kubernetes.io/instance: events } }
    spec:
      terminationGracePeriodSeconds: 120
      containers:
        - name: rabbitmq
          image: docker.io/bitnami/rabbitmq:3.9.5-debian-10-r0
          lifecycle:
            preStop:
              exec:
                command:
                  - /bin/bash
                  - -ec
                  - |
                    if [[ -f /opt/bitnami/scripts/rabbitmq/nodeshutdown.sh ]]; then
                        /opt/bitnami/scripts/rabbitmq/nodeshutdown.sh -t "120" -d  "false"
                    else
                        rabbitmqctl stop_app
                    fi
          env:
            - { name: RABBITMQ_FORCE_BOOT, value: "no" }
            - { name: RABBITMQ_CLUSTER_NODE_NAME, value: "" }
          ports: [{ name: amqp, containerPort: 5672 }, { name: epmd, containerPort: 4369 }]
          livenessProbe:
            exec: { command: [/bin/bash, -ec, rabbitmq-diagnostics -q ping] }
            initialDelaySeconds: 120
            periodSeconds: 30
            timeoutSeconds: 20
            failureThreshold: 6
          readinessProbe:
            exec: { command: [/bin/bash, -ec, rabbitmq-diagnostics -q check_running && rabbitmq-diagnostics -q check_local_alarms] }
            initialDelaySeconds: 10
            periodSeconds: 30
            timeoutSeconds: 20
          volumeMounts: [{ name: data, mountPath: /bitnami/rabbitmq/mnesia }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 8Gi } } }
