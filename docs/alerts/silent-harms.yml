# Alerts for RabbitMQ failures that common rule sets miss. Printed by `npx watership alerts --rules`.
# They require Prometheus to scrape /metrics on every node.
groups:
  - name: rabbitmq-silent-harms
    rules:
      - alert: RabbitMQNodeDoesNotAnswer
        expr: up{job="rabbitmq"} == 0 or absent(up{job="rabbitmq"})
        for: 1m
        annotations:
          summary: '{{ or $labels.instance "RabbitMQ" }} is not responding: it is down, booting, or paused in a minority.'

      - alert: RabbitMQPeersOutOfReach # RabbitMQ 3.12 and later
        expr: rabbitmq_unreachable_cluster_peers_count > 0
        for: 1m
        annotations:
          summary: '{{ $labels.instance }} cannot reach {{ $value }} of its peers.'

      - alert: RabbitMQLinksAreMissing # State 3 is connected, 1 is connecting. A killed peer has no series.
        expr: (count(erlang_vm_dist_node_state == 3) or vector(0)) < count(up{job="rabbitmq"}) * (count(up{job="rabbitmq"}) - 1)
        for: 1m
        annotations:
          summary: Some nodes are not connected to each other. Check for a network partition.

      - alert: RabbitMQNoConfirms
        expr: >-
          sum by (instance) (rabbitmq_channel_messages_unconfirmed) > 0
          and sum by (instance) (rate(rabbitmq_global_messages_confirmed_total[2m])) == 0
        for: 1m
        annotations:
          summary: Publishers on {{ $labels.instance }} are not receiving confirms.

      - alert: RabbitMQNothingIsHandled
        expr: sum(rabbitmq_queue_messages) > 0 unless sum(rate(rabbitmq_global_messages_acknowledged_total[2m])) > 0
        for: 1m
        annotations:
          summary: Messages are queued, but no consumer is acknowledging any.

      - alert: RabbitMQUnroutable
        expr: increase(rabbitmq_global_messages_unroutable_dropped_total[5m]) > 0
        annotations:
          summary: Unroutable messages are being confirmed and discarded.

      - alert: RabbitMQMessagesDropped
        expr: >-
          increase(rabbitmq_global_messages_dead_lettered_maxlen_total{dead_letter_strategy="disabled"}[5m]) > 0
          or increase(rabbitmq_global_messages_dead_lettered_expired_total{dead_letter_strategy="disabled"}[5m]) > 0
          or increase(rabbitmq_global_messages_dead_lettered_rejected_total{dead_letter_strategy="disabled"}[5m]) > 0
        annotations:
          summary: A queue without a dead-letter exchange is dropping messages.

      - alert: RabbitMQPublishersBlocked
        expr: rabbitmq_alarms_memory_used_watermark > 0 or rabbitmq_alarms_free_disk_space_watermark > 0
        annotations:
          summary: '{{ $labels.instance }} raised a memory or disk alarm, which blocks publishers on every node.'

      - alert: RabbitMQMessagesAreMissing # Earlier backlog + routed - acknowledged should equal the current backlog.
        expr: >-
          sum(rabbitmq_queue_messages offset 5m)
          + sum(increase(rabbitmq_global_messages_routed_total[5m]))
          - sum(increase(rabbitmq_global_messages_acknowledged_total[5m]))
          - (sum(increase(rabbitmq_global_messages_delivered_consume_auto_ack_total[5m])) or vector(0))
          - sum(rabbitmq_queue_messages) > 500
          unless min(min_over_time(up{job="rabbitmq"}[10m])) == 0
        annotations:
          summary: '{{ $value }} messages disappeared within five minutes. Adjust the threshold to your traffic.'
