name: one-confirmed-among-unconfirmed
rabbitmq: "3.10"
nodes: [ rabbit1, rabbit2, rabbit3, rabbit4 ]
net_ticktime: 1s
cluster_partition_handling: pause_minority
links:
  - { between: all, clients: { latency: 20ms } }
  - { between: all, latency: 40ms, jitter: 50us, loss: 1% }
exchanges:
  - { name: everywhere, type: fanout }
policies:
  - { name: mirrors, pattern: "^ha[.]", definition: { ha-mode: all, ha-sync-mode: manual, ha-promote-on-shutdown: when-synced, ha-promote-on-failure: always, ha-sync-batch-size: 10, message-ttl: 2000, max-length: 3, max-length-bytes: 20000, overflow: reject-publish, dead-letter-exchange: "", dead-letter-routing-key: ha.b } }
queues:
  - { name: ha.a, durable: true, arguments: { x-max-length: 3, x-max-length-bytes: 20000, x-overflow: reject-publish-dlx, x-max-priority: 4, x-single-active-consumer: false, x-dead-letter-exchange: "", x-dead-letter-routing-key: ha.b }, declare_on: rabbit3 }
  - { name: ha.b, durable: true, arguments: { x-message-ttl: 0, x-max-length: 0, x-overflow: reject-publish, x-max-priority: 4, x-single-active-consumer: true, x-dead-letter-exchange: missing }, declare_on: rabbit4 }
  - { name: plain, durable: false, arguments: {}, declare_on: rabbit2 }
bindings:
  - { source: everywhere, destination: ha.b }
workloads:
  - { name: shop-0, publish: { routing_key: ha.a, exchange: "", via: rabbit4, rate: 1/s, start: 1.3s, stop: 19.85s, confirms: false, persistent: false, expiration: 3s, priority: [ 0 ], reconnect: never, heartbeat: 1s } }
  - { name: poll, get: { queue: plain, via: rabbit1, every: 0.3s, ack: never } }
chaos:
  - { at: 9.95s, for: 3s, cut: [ rabbit2, rabbit3 ] }
  - { at: 10.75s, amqp: { basic.publish: { routing_key: ha.a } }, via: rabbit1 }
settle: 5s
limits: { events: 100000 }
seed: 1
