name: r2002-14-quorum-freeze
description: "A quorum queue on 5 nodes of 3.13.7, ignore; fault: freeze, above detection."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
  - rabbit4
  - rabbit5
net_ticktime: 8s
cluster_partition_handling: ignore
queues:
  - name: jobs
    declare_on: rabbit3
    arguments:
      x-queue-type: quorum
      x-quorum-initial-group-size: 5
workloads:
  - name: near
    publish:
      routing_key: jobs
      via:
        - rabbit3
        - rabbit5
        - rabbit1
        - rabbit4
        - rabbit2
      rate: 5/s
      stop: 33s
      confirms: true
  - name: worker
    consume:
      queue: jobs
      via:
        - rabbit5
        - rabbit1
        - rabbit4
        - rabbit2
        - rabbit3
      prefetch: 10
chaos:
  - at: 4s
    freeze: rabbit3
    for: 24s
settle: 20s
