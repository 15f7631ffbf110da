name: pasted-proxy
rabbitmq: "4.2"
nodes: [mq1, mq2]
queues: [{ name: parcels }]
proxies: |
  listen front
    mode tcp
    balance roundrobin
    server mq1 mq1:5672 check
    server mq2 mq2:5672 check
workloads:
  - { name: desk, publish: { routing_key: parcels, via: front, rate: 1/s, stop: 5s } }
