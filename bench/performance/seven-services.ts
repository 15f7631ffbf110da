/** A ticket shop of seven services on mirrored queues, with a fan-out, a chain of four services and a partition. */
export const SEVEN_SERVICES = `name: seven-services
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
cluster_partition_handling: autoheal
net_ticktime: 20s
exchanges: [{ name: sales, type: fanout }]
queues:
  - { name: orders, declare_on: rabbit1 }
  - { name: payments, declare_on: rabbit2 }
  - { name: tickets, declare_on: rabbit3 }
  - { name: emails, declare_on: rabbit2 }
  - { name: ledger, declare_on: rabbit1 }
  - { name: statistics, declare_on: rabbit3 }
bindings:
  - { source: sales, destination: tickets }
  - { source: sales, destination: ledger }
  - { source: sales, destination: statistics }
policies: [{ name: ha, pattern: ".*", definition: { ha-mode: all, ha-sync-mode: automatic } }]
workloads:
  - { name: storefront, publish: { routing_key: orders, via: [rabbit1, rabbit2], rate: 5/s, stop: 60s, confirms: true } }
  - { name: seating, service: { queue: orders, via: [rabbit2, rabbit3], prefetch: 10, publish: { routing_key: payments } } }
  - { name: cashier, service: { queue: payments, via: [rabbit3, rabbit1], prefetch: 10, publish: { exchange: sales } } }
  - { name: printer, service: { queue: tickets, via: [rabbit3, rabbit2], prefetch: 10, publish: { routing_key: emails } } }
  - { name: mailer, consume: { queue: emails, via: [rabbit2, rabbit3], prefetch: 10, processing_time: 50ms } }
  - { name: accounts, consume: { queue: ledger, via: [rabbit1, rabbit2], prefetch: 10 } }
  - { name: dashboard, consume: { queue: statistics, via: rabbit3, ack: auto } }
chaos: [{ at: 10s, partition: [rabbit1], for: 40s }]
`;
