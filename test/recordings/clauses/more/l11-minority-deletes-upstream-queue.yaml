name: l11-minority-deletes-upstream-queue
rabbitmq: "4.2"
nodes: { ash: { cluster: north }, elm: { cluster: south }, fir: { cluster: south }, oak: { cluster: south } }
exchanges: [{ name: scans, type: fanout, cluster: [north, south] }]
queues: [{ name: inbox, declare_on: elm }]
bindings: [{ source: scans, destination: inbox, cluster: south }]
policies:
  - { name: fed, pattern: ^scans$, apply-to: exchanges, definition: { federation-upstream: origin }, cluster: south }
parameters:
  - { component: federation-upstream, name: origin, cluster: south, value: { uri: "amqp://ash" } }
workloads:
  - { name: camera, publish: { exchange: scans, via: ash, rate: 5/s, messages: 220, confirms: true, start: 2s } }
  - { name: archive, consume: { queue: inbox, via: elm, stop: 50s } }
chaos:
  - { at: 3s, kill: oak }
  - { at: 5s, kill: fir }
settle: 2s
