name: r3003-03-quorum-one-way
description: "A quorum queue on 3 nodes of 3.10.8, pause_minority; fault: one-way, around detection."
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
      stop: 18s
      confirms: true
      republish_unconfirmed: true
  - name: far
    publish:
      routing_key: jobs
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      rate: 5/s
      stop: 18s
      confirms: true
      republish_unconfirmed: true
chaos:
  - at: 4s
    cut_one_way:
      - rabbit2
      - rabbit3
    for: 9s
settle: 20s
