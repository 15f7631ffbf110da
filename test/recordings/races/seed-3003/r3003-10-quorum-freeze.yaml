name: r3003-10-quorum-freeze
description: "A quorum queue on 3 nodes of 3.10.8, pause_if_all_down; fault: freeze, above detection."
rabbitmq: 3.10.8
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 8s
cluster_partition_handling:
  pause_if_all_down:
    nodes:
      - rabbit2
    recover: autoheal
queues:
  - name: jobs
    declare_on: rabbit2
    arguments:
      x-queue-type: quorum
      x-quorum-initial-group-size: 3
workloads:
  - name: near
    publish:
      routing_key: jobs
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      rate: 5/s
      stop: 27s
      confirms: true
      republish_unconfirmed: true
  - name: far
    publish:
      routing_key: jobs
      via:
        - rabbit1
        - rabbit3
        - rabbit2
      rate: 5/s
      stop: 27s
      confirms: true
      republish_unconfirmed: true
  - name: worker
    consume:
      queue: jobs
      via:
        - rabbit1
        - rabbit3
        - rabbit2
      prefetch: 10
chaos:
  - at: 4s
    freeze: rabbit2
    for: 18s
settle: 20s
