name: hook-awaits-others
rabbitmq: "4.2"
nodes: { kind: StatefulSet, operator: "2.21", preStop: rabbitmq-upgrade await_online_quorum_plus_one -t 604800 }
queues: [{ name: jobs, type: quorum }]
chaos:
  - { at: 5s, rabbitmqctl: stop_app, on: rabbitmq-0 }
  - { at: 10s, kubectl: delete pod rabbitmq-2 }
settle: 3m
