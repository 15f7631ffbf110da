name: k2-policy-edit-restarts-link
rabbitmq: "4.2"
nodes: { ash: { cluster: north }, elm: { cluster: south } }
exchanges: [{ name: scans, type: fanout, cluster: [north, south] }]
queues: [{ name: inbox, declare_on: elm }]
bindings: [{ source: scans, destination: inbox, cluster: south }]
policies:
  - { name: fed, pattern: ^scans$, apply-to: exchanges, definition: { federation-upstream: origin }, cluster: south }
parameters:
  - { component: federation-upstream, name: origin, cluster: south, value: { uri: "amqp://ash" } }
workloads:
  - { name: camera, publish: { exchange: scans, via: ash, rate: 100/s, messages: 1800, confirms: true, start: 4s } }
  - { name: archive, consume: { queue: inbox, via: elm, stop: 26s } }
chaos:
  - at: 6s
    on: elm
    rabbitmqctl: >-
      set_policy --apply-to exchanges fed '^(scans|photos)$' '{"federation-upstream":"origin"}'
  - at: 14s
    on: elm
    rabbitmqctl: >-
      set_parameter federation-upstream-set unused '[{"upstream":"origin"}]'
settle: 3s
