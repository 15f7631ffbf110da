# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-93-two-nodes-run-one-federation-link
description: >-
  HAZ-93. The node that runs the link of a federated exchange freezes, and a peer takes the link over. When the node
  resumes, it restarts its own link, which deletes the internal upstream exchange that the other one uses (BRK-54).
  Until the bindings are back, the upstream confirms messages that it routes nowhere.

rabbitmq: "3.13"
nodes: { office1: { cluster: office }, office2: { cluster: office }, office3: { cluster: office }, plant1: { cluster: plant } }
net_ticktime: 8s
links: [{ between: [office1, plant1], latency: 40ms }]
exchanges: [{ name: meters, type: topic, cluster: [plant, office] }]
queues: [{ name: readings, type: quorum, cluster: office }]
bindings: [{ source: meters, destination: readings, routing_key: "#", cluster: office }]
policies:
  - { name: federate, pattern: ^meters$, apply-to: exchanges, definition: { federation-upstream: plant }, cluster: office }
parameters:
  - { component: federation-upstream, name: plant, cluster: office, value: { uri: "amqp://plant1?heartbeat=2", resource-cleanup-mode: never } }

workloads:
  - { name: meter, publish: { exchange: meters, routing_key: power, via: plant1, rate: 5/s, start: 2s, stop: 30s, confirms: true } }
  - { name: billing, consume: { queue: readings, via: office2, prefetch: 10 } }

chaos:
  - { at: 5s, freeze: office1, for: 20s }

expect:
  hazard: { id: HAZ-93, outcome: lost }
  other_damage: any
