name: m2-sync-interval-is-ignored
rabbitmq: "4.2.5"
nodes: [ash]
config: { mqtt.retained_message_store_dets_sync_interval: 100 }
workloads:
  - { name: meter, publish: { protocol: mqtt, topic: level, via: ash, qos: 1, retain: true, rate: 1/s, stop: 10s } }
  - { name: late, consume: { protocol: mqtt, topic: level, via: ash, start: 45s, stop: 50s } }
chaos:
  - { at: 10s, kill: ash }
  - { at: 12s, start: ash }
settle: 3s
