name: unroutable-while-being-deleted
rabbitmq: "3.10"
nodes: [ rabbit1, rabbit2 ]
net_ticktime: 1s
cluster_partition_handling: autoheal
links: []
exchanges:
  - { name: everywhere, type: fanout }
policies:
  - { name: mirrors, pattern: "^ha[.]", definition: { ha-mode: exactly, ha-params: 2, ha-promote-on-failure: always } }
queues:
  - { name: ha.a, durable: false, arguments: {}, declare_on: rabbit2 }
  - { name: ha.b, durable: true, arguments: { x-queue-type: quorum, x-delivery-limit: 2 }, declare_on: rabbit2 }
  - { name: plain, durable: true, arguments: { x-queue-type: quorum, x-delivery-limit: 0 }, declare_on: rabbit1 }
bindings:
  - { source: everywhere, destination: ha.b }
workloads:
  - { name: shop-0, publish: { routing_key: [ ha.a, ha.b, plain, nowhere ], exchange: everywhere, via: [ rabbit2, rabbit1 ], rate: 2/s, start: 2.25s, stop: 13s, confirms: false, persistent: false, mandatory: false, body: 1kB, expiration: 0ms, priority: [ 0 ], heartbeat: 1s } }
  - { name: shop-1, publish: { routing_key: plain, exchange: everywhere, via: [ rabbit2 ], rate: 2/s, start: 0s, stop: 7.65s, confirms: true, persistent: false, mandatory: true, body: 1kB, expiration: 400ms, priority: [ 3, 0, 9 ], confirm_timeout: 0.5s, republish_unconfirmed: false, max_in_flight: 4, reconnect: never, heartbeat: 30s } }
  - { name: house-0, consume: { queue: plain, via: rabbit1, prefetch: 100, processing_time: 20ms, start: 2.45s, stop: 13.8s, arguments: { x-priority: 2 }, resubscribe: true, reconnect: never, ack: never } }
  - { name: house-1, consume: { queue: ha.b, via: [ rabbit2, rabbit1 ], prefetch: 7, processing_time: 20ms, start: 3.95s, stop: 18s, arguments: { x-priority: 2 }, reconnect: never, fail: 20%, requeue: false } }
  - { name: house-2, consume: { queue: plain, via: rabbit2, prefetch: 0, processing_time: 0ms, start: 0.7s, stop: 14.8s, arguments: { x-cancel-on-ha-failover: true }, dedupe: false, resubscribe: true, reconnect: 1.5s, fail: 20%, requeue: true } }
  - { name: poll, get: { queue: ha.b, via: rabbit1, every: 0.5s, ack: manual } }
chaos:
  - { at: 7.05s, amqp: { queue.delete: { queue: ha.b } }, via: rabbit1 }
  - { at: 9.9s, for: 4.3s, throttle: { between: [ rabbit1, rabbit2 ], bandwidth: 2Mbit } }
  - { at: 6.25s, rabbitmqctl: stop_app, on: rabbit2 }
  - { at: 7.75s, rabbitmqctl: force_reset, on: rabbit2 }
  - { at: 9.25s, rabbitmqctl: start_app, on: rabbit2 }
  - { at: 12.25s, rabbitmqctl: forget_cluster_node rabbit@rabbit2, on: rabbit1 }
  - { at: 8.25s, rabbitmq-queues: add_member ha.a rabbit@rabbit2, on: rabbit1 }
settle: 5s
limits: { events: 100000 }
seed: 1
