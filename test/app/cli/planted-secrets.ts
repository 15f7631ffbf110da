/** Two small scenarios with a different secret in each key that can hold one. Every secret begins with `PLANTED`. */

/** It loses messages, so that there is a fix, and a patch. The headers `token` and `x-api-key` route. */
export const BROKERS = `name: shop
rabbitmq: "4.1"
x-traced: &traced { x-origin: PLANTED-anchor }
nodes:
  mq1: { cookie: PLANTED-cookie, config: { mqtt.default_pass: PLANTED-node } }
config:
  default_pass: PLANTED-conf
  ssl_options.key.RSAPrivateKey: PLANTED-pem
  auth_http.user_path: "https://app:PLANTED-url@auth/user"
users: [{ name: app, password: PLANTED-user }, { name: old, password_hash: PLANTED-hash }]
permissions: [{ user: app, configure: ".*", write: ".*", read: ".*" }]
exchanges:
  - { name: tenants, type: headers, arguments: { secret: PLANTED-exchange } }
  - { name: shards, type: x-consistent-hash, arguments: { hash-header: x-api-key } }
queues: [{ name: parcels, durable: false, arguments: { apiKey: PLANTED-queue } }, { name: inbox }, { name: spare }]
bindings:
  - { source: tenants, destination: inbox, arguments: { token: PLANTED-route, region: eu } }
  - { source: shards, destination: parcels, routing_key: "3" }
  - { source: shards, destination: spare, routing_key: "2" }
policies: [{ name: own, pattern: ^spare$, definition: { max-length: 100 } }]
parameters:
  - component: shovel
    name: move
    value: { src-uri: "amqp://app:PLANTED-uri@mq1", src-queue: inbox, dest-uri: "amqp://", dest-queue: parcels }
shovels:
  - name: static
    source: { uris: ["amqp://app:PLANTED-source@mq1"], queue: spare }
    destination:
      uris: ["amqp://app:PLANTED-destination@mq1"]
      publish_fields: { exchange: "", routing_key: parcels }
proxies: |
  listen stats
    mode http
    stats auth admin:PLANTED-haproxy
  listen front
    mode tcp
    bind *:5672
    http-check send hdr Authorization "Basic PLANTED-check"
    server mq1 mq1:5672 check
workloads:
  - name: shop
    publish:
      exchange: tenants
      rate: 1/s
      stop: 4s
      confirms: true
      headers:
        - { Authorization: Bearer PLANTED-bearer, token: PLANTED-route, region: eu, x-ref: PLANTED-unnamed }
        # - { x-ref: PLANTED-line }
        - { <<: *traced, token: PLANTED-stranger, region: eu, nested: { deep: [PLANTED-nested] } }
  - name: gate
    publish:
      client: spring-boot
      settings: { spring.rabbitmq.password: PLANTED-spring, spring.rabbitmq.ssl.key-store-password: PLANTED-store }
      exchange: shards
      rate: 1/s
      stop: 4s
      headers: [{ x-api-key: PLANTED-one }, { x-api-key: PLANTED-two }, { x-api-key: PLANTED-three }]
  - { name: desk, consume: { queue: parcels, start: 7s, arguments: { jwt: PLANTED-consumer } } }
chaos:
  - { at: 1s, rabbitmqctl: add_user ops PLANTED-step }
  # - { at: 1s, rabbitmqctl: change_password ops PLANTED-comment }
  # - { at: 1s, amqp: { basic.publish: { routing_key: inbox, headers: { x-ref: PLANTED-commented } } } }
  - { at: 1s, amqp: { basic.publish: { routing_key: inbox, headers: { x-ref: PLANTED-method } } } }
  - at: 2s
    rabbitmqctl: set_parameter federation-upstream hq '{"uri":"amqp://app:PLANTED-json@mq1"}'
  - { at: 5s, kill: mq1, for: 1s }
expect:
  messages: { confirmed_lost: 0 }
  timeline: [{ event: operator, command: add_user ops PLANTED-step }]
`;

export const PODS = `name: pods
rabbitmq: "4.1"
nodes:
  kind: StatefulSet
  replicas: 1
  readinessProbe: { exec: "curl -f -u app:PLANTED-curl localhost:15672/api/health/checks/alarms" }
  livenessProbe: { exec: { command: [rabbitmq-diagnostics, --erlang-cookie, PLANTED-word, ping] } }
  startupProbe: { httpGet: { path: "/api/health/checks/alarms?token=PLANTED-query", port: 15672 } }
  preStop: "RABBITMQ_PASSWORD=PLANTED-variable rabbitmq-upgrade drain"
  postStart: rabbitmqctl add_user ops PLANTED-hook
queues: [{ name: parcels }]
workloads:
  - { name: shop, publish: { routing_key: parcels, rate: 1/s, stop: 4s } }
chaos:
  - { at: 1s, kubectl: exec rabbitmq-0 -- rabbitmqctl change_password guest PLANTED-kubectl }
  - { at: 2s, kubectl: delete pod rabbitmq-0 }
`;

/** The queue loses its majority, so the cause of the outage cites `nodes`, which has the cookies. */
export const LOST_QUORUM = `name: pair
rabbitmq: "4.2"
nodes: { mq1: { cookie: PLANTED-cookie, config: { default_pass: PLANTED-node } }, mq2: { cookie: PLANTED-cookie } }
queues: [{ name: jobs, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: jobs, via: mq2, rate: 1/s, stop: 25s, confirms: true } }
  - { name: worker, consume: { queue: jobs, via: mq2, prefetch: 10 } }
chaos: [{ at: 5s, kill: mq1, for: 15s }]
expect: { outage: "< 5s" }
`;
