name: changed-password-refuses-reconnect
rabbitmq: "4.2"
nodes: [a]
users: [{ name: app, password: app }]
permissions: [{ user: app, configure: ".*", write: ".*", read: ".*" }]
queues: [{ name: jobs }]
workloads:
  - { name: shop, publish: { routing_key: jobs, rate: 1/s, start: 1s, messages: 30, stop: 32s, confirms: true } }
  - { name: worker, consume: { queue: jobs, user: app } }
chaos:
  - { at: 3s, rabbitmqctl: change_password app other }
  - { at: 20500ms, kill_client: worker }
settle: 2s
