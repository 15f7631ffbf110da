name: k4-one-upstream-two-exchanges
rabbitmq: "4.2"
nodes: { ash: { cluster: north }, elm: { cluster: south } }
exchanges:
  - { name: scans, type: fanout, cluster: north }
  - { name: photos, type: fanout, cluster: north }
  - { name: images, type: fanout, cluster: south }
queues: [{ name: inbox, declare_on: elm }]
bindings: [{ source: images, destination: inbox, cluster: south }]
policies:
  - { name: fed, pattern: ^images$, apply-to: exchanges, definition: { federation-upstream-set: both }, cluster: south }
parameters:
  - { component: federation-upstream, name: origin, cluster: south, value: { uri: "amqp://ash" } }
  - { component: federation-upstream-set, name: both, cluster: south, value: [{ upstream: origin, exchange: scans }, { upstream: origin, exchange: photos }] }
workloads:
  - { name: scanner, publish: { exchange: scans, via: ash, rate: 10/s, messages: 30, confirms: true, start: 4s } }
  - { name: camera, publish: { exchange: photos, via: ash, rate: 10/s, messages: 30, confirms: true, start: 4s } }
  - { name: archive, consume: { queue: inbox, via: elm, stop: 9s } }
settle: 2s
