# Unlike reset, force_reset tells no peer, so the cluster keeps the queue and waits for its node.
name: home-away
nodes: [rabbit1, rabbit2]
policies:
  - { name: replicas, pattern: "^orders$", definition: { ha-mode: exactly, ha-params: 1 } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 500ms, confirms: true } }
chaos:
  - { at: 4s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 8s, rabbitmqctl: force_reset, on: rabbit1 }
  - { at: 12s, rabbitmqctl: start_app, on: rabbit1 }
settle: 10s
