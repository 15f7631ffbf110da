name: r3003-05-quorum-partial
description: "A quorum queue on 5 nodes of 4.2.5, Khepri; fault: partial, above detection."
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
    declare_on: rabbit5
    arguments:
      x-queue-type: quorum
      x-quorum-initial-group-size: 5
workloads:
  - name: near
    publish:
      routing_key: jobs
      via:
        - rabbit5
        - rabbit2
        - rabbit3
        - rabbit1
        - rabbit4
      rate: 5/s
      stop: 31s
      confirms: true
  - name: far
    publish:
      routing_key: jobs
      via:
        - rabbit2
        - rabbit3
        - rabbit1
        - rabbit4
        - rabbit5
      rate: 5/s
      stop: 31s
      confirms: true
      republish_unconfirmed: true
chaos:
  - at: 4s
    cut:
      - rabbit5
      - rabbit2
    for: 22s
settle: 20s
