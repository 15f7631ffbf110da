# yaml-language-server: $schema=../../scenario.schema.json
name: new-policy-moves-the-mirrors
description: >-
  A new policy applies to running queues: a lower count keeps the oldest mirror, another list moves the
  replicas, and a policy without `ha-mode`, or none, removes the mirrors.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha, pattern: ^(orders|refunds)$, definition: { ha-mode: all, ha-sync-mode: automatic } }
  - { name: listed, pattern: ^invoices$, definition: { ha-mode: nodes, ha-params: [rabbit1, rabbit2], ha-sync-mode: automatic } }
  - { name: own, pattern: ^prices$, definition: { ha-mode: all } }
queues:
  - { name: prices, declare_on: rabbit1 }
  - { name: orders, declare_on: rabbit1 }
  - { name: invoices, declare_on: rabbit1 }
  - { name: refunds, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: [orders, invoices, refunds], messages: 9, start: 1s, confirms: true } }
chaos:
  - { at: 3s, kill: rabbit2, for: 2s }    # this makes its mirrors the youngest
  - { at: 22s, rabbitmqctl: 'set_policy two ^orders$ ''{"ha-mode":"exactly","ha-params":2}'' --priority 1' }
  - { at: 25s, rabbitmqctl: 'set_policy listed ^invoices$ ''{"ha-mode":"nodes","ha-params":["rabbit2","rabbit3"]}''' }
  - { at: 28s, rabbitmqctl: 'set_policy short ^refunds$ ''{"max-length":100}'' --priority 1' }
  - { at: 31s, rabbitmqctl: clear_policy own }
settle: 10s
expect:
  messages: { drained_deliveries: 9 }
  at:
    - time: end
      queues:
        orders: { leader: rabbit1, mirrors: [rabbit3] }
        invoices: { leader: rabbit2, mirrors: [rabbit3] }
        prices: { leader: rabbit1, mirrors: [] }
        refunds: { leader: rabbit1, mirrors: [] }
