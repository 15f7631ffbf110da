name: q7-cancel-without-leader
rabbitmq: "4.2"
nodes: [ash, elm, oak]
queues:
  - { name: scans, declare_on: elm, arguments: { x-queue-type: quorum, x-quorum-initial-group-size: 1 } }
  - { name: notes, declare_on: ash, arguments: { x-queue-type: quorum } }
workloads:
  - { name: clerk, publish: { routing_key: notes, via: ash, rate: 10/s, messages: 5, confirms: true, start: 1s } }
  - name: archive
    consume: { queue: [scans, notes], via: ash, prefetch: 5, concurrency: 5, processing_time: 9s, shutdown: finish_prefetched, stop: 7s }
  - { name: reader, consume: { queue: notes, via: ash, start: 13s, stop: 15s } }
chaos:
  - { at: 4s, kill: elm }
settle: 1s
