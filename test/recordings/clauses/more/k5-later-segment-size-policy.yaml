# A policy does not change the segment size of an existing stream, so its only segment stays.
name: k5-later-segment-size-policy
rabbitmq: "4.2"
nodes: [ash, elm, oak]
queues:
  - { name: events, declare_on: ash, arguments: { x-queue-type: stream } }
workloads:
  - { name: shop, publish: { routing_key: events, via: ash, start: 10s, rate: 20/s, messages: 200, body: 1000B, confirms: true } }
  - { name: audit, consume: { queue: events, via: ash, start: 23s, stop: 28s, prefetch: 50, arguments: { x-stream-offset: first } } }
chaos:
  - at: 1s
    on: ash
    rabbitmqctl: >-
      set_policy short '^events$' '{"max-length-bytes":40000,"stream-max-segment-size-bytes":20000}'
settle: 3s
