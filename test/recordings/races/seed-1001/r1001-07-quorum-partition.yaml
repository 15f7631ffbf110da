name: r1001-07-quorum-partition
description: "A quorum queue on 5 nodes of 4.2.5, Khepri; fault: partition, above detection."
rabbitmq: 4.2.5
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
  - rabbit4
  - rabbit5
net_ticktime: 8s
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
        - rabbit1
        - rabbit2
        - rabbit4
        - rabbit5
      rate: 5/s
      stop: 32s
      confirms: true
  - name: far
    publish:
      routing_key: jobs
      via:
        - rabbit1
        - rabbit2
        - rabbit4
        - rabbit5
        - rabbit3
      rate: 5/s
      stop: 32s
      confirms: true
      republish_unconfirmed: true
  - name: worker
    consume:
      queue: jobs
      via:
        - rabbit1
        - rabbit2
        - rabbit4
        - rabbit5
        - rabbit3
      prefetch: 10
chaos:
  - at: 4s
    partition:
      - - rabbit3
      - - rabbit1
        - rabbit2
        - rabbit4
        - rabbit5
    for: 23s
settle: 20s
