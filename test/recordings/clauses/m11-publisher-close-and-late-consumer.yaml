name: m11-publisher-close-and-late-consumer
rabbitmq: "3.13"
nodes: [ash, elm]
config: { mirroring_sync_max_throughput: 150000 }
queues:
  - { name: drafts, declare_on: ash, arguments: { x-expires: 24000 } }
  - { name: scans, declare_on: ash, arguments: { x-max-length: 3000 } }
workloads:
  - { name: editor, publish: { routing_key: drafts, via: ash, rate: 5/s, messages: 30, confirms: true, start: 1s } }
  - { name: reviewer, consume: { queue: drafts, via: ash, start: 30s, stop: 35s } }
  - { name: camera, publish: { routing_key: scans, via: ash, rate: 500/s, messages: 3000, body: 1kB, confirms: true, start: 1s } }
  - { name: latecomer, publish: { routing_key: scans, via: ash, rate: 20/s, messages: 20, confirms: true, start: 17s } }
  - { name: archive, consume: { queue: scans, via: ash, prefetch: 100, start: 20s, stop: 45s } }
chaos:
  - at: 10s
    on: ash
    rabbitmqctl: >-
      set_policy ha '^scans$' '{"ha-mode":"all","ha-sync-mode":"automatic"}'
  - { at: 16s, kill_client: editor }
settle: 4s
