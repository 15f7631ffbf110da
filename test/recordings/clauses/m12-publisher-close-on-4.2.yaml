name: m12-publisher-close-on-4.2
rabbitmq: "4.2"
nodes: [ash]
queues: [{ name: drafts, declare_on: ash, arguments: { x-expires: 16000 } }]
workloads:
  - { name: editor, publish: { routing_key: drafts, via: ash, rate: 10/s, messages: 30, confirms: true, start: 1s } }
  - { name: reviewer, consume: { queue: drafts, via: ash, start: 20s, stop: 23s } }
chaos:
  - { at: 10s, kill_client: editor }
settle: 2s
