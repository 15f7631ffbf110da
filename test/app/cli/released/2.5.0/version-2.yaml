name: version-2
rabbitmq: "3.13"
nodes: [mq1]
config: { classic_queue.default_version: 2 }
queues: [{ name: scans, backlog: 3 }]
workloads: [{ name: tracker, consume: { queue: scans, client: spring-boot } }]
expect: { lost: 0 }
