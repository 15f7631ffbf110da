name: home-emptied
rabbitmq: "3.13"
nodes: [mq1, mq2]
queues: [{ name: jobs, declare_on: mq2 }]
workloads: [{ name: web, publish: { routing_key: jobs, via: mq1, rate: 2/s, stop: 20s, confirms: true } }]
chaos: [{ at: 2s, kill: mq2 }, { at: 3s, wipe_disk: mq2 }, { at: 4s, start: mq2 }]
settle: 20s
