name: settings
rabbitmq: "3.13"
nodes: [mq]
queues: [{ name: parcels }, { name: labels }]
workloads:
  - { name: boot-out, publish: { client: spring-boot, routing_key: parcels, rate: 1/s, stop: 8s, settings: { spring.rabbitmq.password: sesame, spring.rabbitmq.publisher-confirm-type: correlated, spring.rabbitmq.template.retry.enabled: true, spring.rabbitmq.cache.channel.size: 5 } } }
  - { name: boot-in, consume: { client: spring-boot, queue: [parcels, labels], settings: { listener.simple.acknowledge-mode: none, listener.simple.missing-queues-fatal: false, template.exchange: depot } } }
  - { name: direct-in, consume: { client: spring-boot, queue: parcels, settings: { listener.type: direct, setRecoveryInterval: 2000 } } }
  - { name: stream-out, publish: { client: spring-cloud-stream, routing_key: parcels, rate: 1/s, stop: 8s, settings: { rabbit.producer.routing-key-expression: kind } } }
  - { name: stream-in, service: { client: spring-cloud-stream, queue: parcels, publish: { routing_key: labels }, settings: { rabbit.consumer.prefix: depot } } }
  - { name: celery-out, publish: { client: celery, routing_key: parcels, rate: 1/s, stop: 8s, settings: { broker_pool_limit: 0, broker_transport_options.confirm_publish: true, task_serializer: json } } }
  - { name: celery-own, publish: { client: celery, routing_key: parcels, rate: 1/s, stop: 8s, confirms: true, republish_unconfirmed: true, settings: { task_publish_retry: false } } }
  - { name: celery-in, consume: { client: celery, queue: parcels, settings: { task_acks_late: true, worker_disable_prefetch: true, broker_connection_retry_on_startup: false, task_routes: labels } } }
  - { name: transit-out, publish: { client: masstransit, routing_key: parcels, rate: 1/s, stop: 8s, settings: { Mandatory: true, Password: sesame } } }
  - { name: transit-in, consume: { client: masstransit, queue: parcels, settings: { UseInMemoryOutbox: true, Lazy: true } } }
  - { name: nest-out, publish: { client: nestjs, routing_key: parcels, rate: 1/s, stop: 8s, buffer: 5, settings: { version: 12, urls: "amqp://desk:sesame@mq" } } }
  - { name: nest-own, publish: { client: nestjs, routing_key: parcels, rate: 1/s, stop: 8s, republish_unconfirmed: false } }
  - { name: nest-plain, publish: { client: nestjs, routing_key: parcels, rate: 1/s, stop: 8s, confirms: false } }
  - { name: nest-in, consume: { client: nestjs, queue: parcels, settings: { noAck: false, socketOptions.keepAlive: true } } }
  - { name: level-out, publish: { client: golevelup, routing_key: parcels, rate: 1/s, stop: 8s, buffer: outbox } }
  - { name: level-in, consume: { client: golevelup, queue: parcels, settings: { registerHandlers: true, connectionInitOptions.wait: false } } }
  - { name: symfony-out, publish: { client: symfony, routing_key: parcels, rate: 1/s, stop: 8s, settings: { options.confirm_timeout: 5, options.persistent: true } } }
  - { name: symfony-in, consume: { client: symfony, queue: parcels, supervisor: { delay: 1s }, settings: { options.prefetch_count: 5 } } }
chaos:
  - { at: 4s, kill: mq, for: 2s }
