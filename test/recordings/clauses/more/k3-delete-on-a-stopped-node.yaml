# Deleting a stopped queue ignores if-empty while its VM runs, and crashes the channel once the VM is gone.
name: k3-delete-on-a-stopped-node
rabbitmq: "4.2"
nodes: [ash, elm, oak]
queues:
  - { name: scans, declare_on: elm }
  - { name: notes, declare_on: elm }
workloads:
  - { name: camera, publish: { routing_key: scans, via: ash, rate: 10/s, messages: 30, confirms: true } }
  - { name: clerk, publish: { routing_key: notes, via: ash, rate: 10/s, messages: 20, confirms: true } }
  - { name: archive, consume: { queue: scans, via: ash, start: 52s, stop: 60s } }
  - { name: reader, consume: { queue: notes, via: ash, start: 52s, stop: 60s } }
chaos:
  - { at: 5s, rabbitmqctl: stop_app, on: elm }
  - { at: 17s, via: ash, amqp: { queue.delete: { queue: notes, if_empty: true } } }
  - { at: 20s, kill: elm }
  - { at: 23s, via: ash, amqp: { queue.delete: { queue: scans } } }
  - { at: 26s, start: elm }
settle: 3s
