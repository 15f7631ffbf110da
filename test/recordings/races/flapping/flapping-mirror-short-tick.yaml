name: flapping-mirror-short-tick
rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
cluster_partition_handling: autoheal
queues:
  - { name: readings, declare_on: mq1 }
policies:
  - { name: ha, pattern: "^readings$", definition: { ha-mode: all, ha-sync-mode: automatic } }
workloads:
  - name: meter
    publish: { routing_key: readings, via: [mq1, mq2], rate: 10/s, stop: 5m, confirms: true, republish_unconfirmed: true }
  - name: billing
    consume: { queue: readings, via: [mq2, mq1], prefetch: 50 }
chaos:
  - { at: 20s, partition: [mq3], for: 20s, every: 1m, repeat: 5 }
net_ticktime: 10s
settle: 40s
