name: httpchk-isolated-for-long
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
net_ticktime: 12s

queues: [{ name: jobs, type: quorum }]
proxies:
  - name: tcp
    balance: first
    servers: [mq3, mq1, mq2]
    check: inter 2s rise 2 fall 2 on-marked-down shutdown-sessions
  - name: alarms
    balance: first
    servers: [mq3, mq1, mq2]
    check: port 15672 inter 2s rise 2 fall 2 on-marked-down shutdown-sessions
    options:
      - option httpchk GET /api/health/checks/local-alarms
      - http-check send hdr Authorization "Basic Z3Vlc3Q6Z3Vlc3Q="
  - name: listener
    balance: first
    servers: [mq3, mq1, mq2]
    check: port 15672 inter 2s rise 2 fall 2 on-marked-down shutdown-sessions
    options:
      - option httpchk GET /api/health/checks/port-listener/5672
      - http-check send hdr Authorization "Basic Z3Vlc3Q6Z3Vlc3Q="
workloads:
  - { name: by-tcp, publish: { routing_key: jobs, via: tcp, rate: 1/s, stop: 60s, confirms: true } }
  - { name: by-alarms, publish: { routing_key: jobs, via: alarms, rate: 1/s, stop: 60s, confirms: true } }
  - { name: by-listener, publish: { routing_key: jobs, via: listener, rate: 1/s, stop: 60s, confirms: true } }
  - { name: worker, consume: { queue: jobs, via: mq1 } }
chaos:
  - { at: 10500ms, partition: [mq3] }
settle: 5s
