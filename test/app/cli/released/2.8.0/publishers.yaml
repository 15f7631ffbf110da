name: publishers
rabbitmq: "3.13"
nodes: [mq]
net_ticktime: 4s
queues: [{ name: labels, arguments: { x-max-length: 3, x-overflow: reject-publish } }]
workloads:
  - { name: desk, publish: { routing_key: labels, rate: 2/s, stop: 8s, confirms: true } }
  - { name: printer, consume: { queue: labels, prefetch: 1, processing_time: 400ms } }
expect: { survives: any_node, allow: { risk: "no_heartbeat:desk" }, lost: any, unconfirmed: any, refused: any, duplicates: any, stuck: any, not_recovered: any, outage: any, under_faults: { outage: any, not_recovered: any } }
matrix:
  workloads.desk.publish.client: [default, amqplib, java, spring, spring-3, dotnet, dotnet-7.0, pika, bunny, go, spring-boot, spring-cloud-stream, celery, masstransit, nestjs, golevelup, symfony]
