name: r1001-04-quorum-loss
description: "A quorum queue on 3 nodes of 3.10.8, pause_minority; fault: loss, above detection."
rabbitmq: 3.10.8
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 8s
cluster_partition_handling: pause_minority
queues:
  - name: jobs
    declare_on: rabbit3
    arguments:
      x-queue-type: quorum
      x-quorum-initial-group-size: 3
workloads:
  - name: near
    publish:
      routing_key: jobs
      via:
        - rabbit3
        - rabbit2
        - rabbit1
      rate: 5/s
      stop: 29s
      confirms: true
  - name: worker
    consume:
      queue: jobs
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      prefetch: 10
chaos:
  - at: 4s
    drop:
      between:
        - rabbit3
        - rabbit2
      loss: 99%
    for: 20s
  - at: 4s
    drop:
      between:
        - rabbit3
        - rabbit1
      loss: 99%
    for: 20s
settle: 20s
