name: v23-what-is-refused-on-4.2
description: "Declarations that 3.x allowed: transient non-exclusive queues, mirroring policies and mirroring arguments."
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha-all, pattern: "^ha", definition: { max-length: 100 } }
queues:
  - { name: ha.q, declare_on: rabbit1 }
chaos:
  - { at: 1s, amqp: { queue.declare: { queue: transient, durable: false } }, via: rabbit1 }
  - { at: 2s, amqp: { queue.declare: { queue: x.ha, arguments: { x-ha-policy: all }, durable: true } }, via: rabbit1 }
  - { at: 3s, amqp: { queue.declare: { queue: lazy, arguments: { x-queue-mode: lazy }, durable: true } }, via: rabbit1 }
  - { at: 4s, rabbitmqctl: "set_policy mirrored ^m '{\"ha-mode\":\"all\"}'", on: rabbit1 }
  - { at: 8s, rabbitmqctl: "list_deprecated_features --silent --formatter json name deprecation_phase state", on: rabbit1 }
settle: 10s
