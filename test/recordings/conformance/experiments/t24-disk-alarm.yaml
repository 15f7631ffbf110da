name: t24-disk-alarm
description: "Disk alarms block publishers on both nodes, and clear with free space or a restart."
nodes: [rabbit1, rabbit2]
net_ticktime: 15s
disks: { rabbit2: { free: 500MB } }
queues:
  - { name: work, durable: true, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: work, via: rabbit1, rate: 20/s, start: 1s, stop: 72s, confirms: true } }
  - { name: branch, publish: { routing_key: work, via: rabbit2, rate: 10/s, start: 1s, stop: 72s, confirms: true } }
  - { name: warehouse, consume: { queue: work, via: rabbit1, prefetch: 10, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 5s, fill_disk: rabbit1, for: 20s }
  - { at: 42s, rabbitmqctl: set_disk_free_limit 1GB, on: rabbit2 }
  - { at: 54s, rabbitmqctl: stop_app, on: rabbit2 }
  - { at: 62s, rabbitmqctl: start_app, on: rabbit2 }
settle: 8s
