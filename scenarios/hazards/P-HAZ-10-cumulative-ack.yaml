# yaml-language-server: $schema=../scenario.schema.json
name: P-HAZ-10-cumulative-ack
description: >-
  P-HAZ-10. A STOMP subscriber with ack:client works on several messages at once. The ACK of a quick message also removes
  the slow ones before it, so a crash loses those. With client-individual, they are delivered again.

rabbitmq: "4.2"
nodes: [rabbit1]
queues:
  - { name: orders, type: quorum }
workloads:
  - name: shop
    publish: { protocol: stomp, destination: /amq/queue/orders, receipts: true, messages: 20 }
  - name: warehouse
    consume:
      protocol: stomp
      destination: /amq/queue/orders
      ack: client
      prefetch: 20
      concurrency: 20
      processing_time: { median: 5s, p99: 15s }
chaos:
  - { at: 4s, kill_client: warehouse }

matrix:
  workloads.warehouse.consume.ack: [client, client-individual]

expect:
  hazard: { id: P-HAZ-10, rule: SP-4, shows: { lost: "> 0" }, cells: { workloads.warehouse.consume.ack: client } }
  other_damage: any
