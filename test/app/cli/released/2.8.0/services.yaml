name: services
rabbitmq: "3.13"
nodes: [mq]
queues: [{ name: parcels }, { name: labels }]
workloads:
  - { name: desk, publish: { routing_key: parcels, rate: 2/s, stop: 8s } }
  - { name: sorter, service: { queue: parcels, handler: sort.js, publish: { routing_key: labels } } }
chaos:
  - { at: 5s, reset_client: sorter }
seeds: 2
matrix:
  workloads.sorter.service.client: [default, amqplib, java, spring, spring-3, dotnet, dotnet-7.0, pika, bunny, go, spring-boot, spring-cloud-stream, celery, masstransit, nestjs, golevelup, symfony]
