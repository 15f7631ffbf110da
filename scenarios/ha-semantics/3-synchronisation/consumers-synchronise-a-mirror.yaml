# yaml-language-server: $schema=../../scenario.schema.json
name: consumers-synchronise-a-mirror
description: >-
  A mirror becomes synchronised by itself once all the messages that it lacks are acknowledged, rejected, purged
  or expired, but not while one is unacknowledged or requeued.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
queues: [{ name: acked }, { name: auto }, { name: rejected }, { name: purged }, { name: held }, { name: requeued },
         { name: one-left }, { name: expired, arguments: { x-message-ttl: 12000 } }]
workloads:
  - name: shop
    publish: { routing_key: [acked, auto, rejected, purged, expired, held, requeued, one-left], messages: 16, confirms: true }
  - { name: stuck, consume: { queue: held, ack: never } }
  - { name: warehouse, consume: { queue: acked, start: 10s } }
  - { name: audit, consume: { queue: auto, ack: auto, start: 10s } }
  - { name: faulty, consume: { queue: rejected, fail: 100%, start: 10s } }
  - { name: leaving, consume: { queue: requeued, ack: never, start: 10s, stop: 12s } }
chaos:
  - { at: 2s, rabbitmqctl: 'set_policy ha . ''{"ha-mode":"all"}''' }
  - { at: 10s, amqp: { queue.purge: { queue: purged } } }
  - { at: 11s, amqp: { basic.get: { queue: one-left, no_ack: true } } }
settle: 6s
drain: false    # emptying the queues at the end would synchronise their mirrors
expect:
  other_damage: any
  at:
    - time: end
      queues:
        acked: { synchronised_mirrors: [rabbit2] }
        auto: { synchronised_mirrors: [rabbit2] }
        rejected: { synchronised_mirrors: [rabbit2] }
        purged: { synchronised_mirrors: [rabbit2] }
        expired: { synchronised_mirrors: [rabbit2] }
        held: { mirrors: [rabbit2], synchronised_mirrors: [] }
        requeued: { mirrors: [rabbit2], synchronised_mirrors: [] }
        one-left: { mirrors: [rabbit2], synchronised_mirrors: [] }
