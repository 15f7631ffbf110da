# yaml-language-server: $schema=../scenario.schema.json
name: join-cluster-wrong-cookie
description: >-
  Node rabbit3 has a different Erlang cookie from the cluster that it tries to join. The handshake is rejected, so to rabbit3
  it looks as if rabbit1 were down, and `join_cluster` fails with diagnostics that mention the cookie (NET-20, CLU-3). The
  rejection itself is logged on rabbit1. See join-cluster-same-cookie for the same scenario with the right cookie.
rabbitmq: "3.10"
nodes:
  rabbit1: { cookie: CLUSTERCOOKIE }
  rabbit2: { cookie: CLUSTERCOOKIE }
  rabbit3: { cookie: ANOTHERCOOKIE, clustered: false }

chaos:
  - { at: 1s, rabbitmqctl: "stop_app", on: rabbit3 }
  - { at: 4s, rabbitmqctl: "join_cluster rabbit@rabbit1", on: rabbit3 }
  - { at: 12s, rabbitmqctl: "start_app", on: rabbit3 }
settle: 10s

expect:
  at:
    - { time: 11s, nodes: { rabbit3: stopped } }
    - time: end
      nodes: { rabbit1: running, rabbit2: running, rabbit3: running }
      # rabbit3 remains standalone.
      members: { rabbit1: [rabbit1, rabbit2], rabbit2: [rabbit1, rabbit2], rabbit3: [rabbit3] }
      running: { rabbit1: [rabbit1, rabbit2], rabbit3: [rabbit3] }
  timeline:
    # rabbitmqctl 3.10.8 prints the same text, followed by its own node name, home directory and cookie hash.
    - event: operator
      on: rabbit3
      exit: 69
      output: |-
        Clustering node rabbit@rabbit3 with rabbit@rabbit1
        Error: unable to perform an operation on node 'rabbit@rabbit1'. Please see diagnostics information and suggestions below.

        Most common reasons for this are:

         * Target node is unreachable (e.g. due to hostname resolution, TCP connection or firewall issues)
         * CLI tool fails to authenticate with the server (e.g. due to CLI tool's Erlang cookie not matching that of the server)
         * Target node is not running

        In addition to the diagnostics info below:

         * See the CLI, clustering and networking guides on https://rabbitmq.com/documentation.html to learn more
         * Consult server logs on node rabbit@rabbit1
         * If target node is configured to use long node names, don't forget to use --longnames with CLI tools

        DIAGNOSTICS
        ===========

        attempted to contact: [rabbit@rabbit1]

        rabbit@rabbit1:
          * connected to epmd (port 4369) on rabbit1
          * epmd reports node 'rabbit' uses port 25672 for inter-node and CLI tool traffic
          * TCP connection succeeded but Erlang distribution failed
          * suggestion: check if the Erlang cookie is identical for all server nodes and CLI tools
          * suggestion: check if all server nodes and CLI tools use consistent hostnames when addressing each other
          * suggestion: check if inter-node connections may be configured to use TLS. If so, all nodes and CLI tools must do that
           * suggestion: see the CLI, clustering and networking guides on https://rabbitmq.com/documentation.html to learn more
      count: 1
    - { event: operator, on: rabbit3, exit: 0, count: 2 }
