name: k1-restart-keeps-upstream-queue
rabbitmq: "3.13"
nodes: { ash: { cluster: north }, elm: { cluster: south } }
exchanges: [{ name: scans, type: fanout, cluster: [north, south] }]
queues: [{ name: inbox, declare_on: elm }]
bindings: [{ source: scans, destination: inbox, cluster: south }]
policies:
  - { name: fed, pattern: ^scans$, apply-to: exchanges, definition: { federation-upstream: origin }, cluster: south }
parameters:
  - { component: federation-upstream, name: origin, cluster: south, value: { uri: "amqp://ash" } }
workloads:
  - { name: camera, publish: { exchange: scans, via: ash, rate: 10/s, messages: 130, confirms: true, start: 2s } }
  - { name: archive, consume: { queue: inbox, via: elm, stop: 38s } }
chaos:
  - { at: 4s, rabbitmqctl: stop_app, on: elm }
  - { at: 16s, rabbitmqctl: start_app, on: elm }
settle: 3s
