name: disk-full
rabbitmq: "4.2"
nodes: [mq1]
disk: { size: 300MB }
config: { disk_free_limit.absolute: 1MB }
queues: [{ name: jobs, declare_on: mq1 }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: mq1, rate: 20/s, stop: 6s, body: 4MB, confirms: true } }
settle: 20s
