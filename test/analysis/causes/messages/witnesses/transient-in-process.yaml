name: transient-in-process
nodes: [oak]
queues: [{ name: mails }]
workloads: [{ name: web, publish: { routing_key: mails, messages: 5, confirms: true, persistent: false } }]
chaos: [{ at: 3s, crash_queue: { queue: mails, on: oak } }]
