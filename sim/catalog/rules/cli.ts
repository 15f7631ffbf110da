/** CLI: what client libraries and a load balancer do, as an application sees it. */
export const cli = `
CLI-1 Connecting
  The Java client tries its addresses in random order. If the initial connection fails on all of them, it does not retry. Spring Boot tries them as listed; with address-shuffle-mode: inorder, it moves the first one to the end after each connection.
  Java client ConnectionFactory, Spring AMQP AbstractConnectionFactory | documented
CLI-2 Negotiation
  The client and the broker agree on the lower value for the heartbeat, frame size and channel limit. Zero means unlimited.
  Java client AMQConnection.start | documented
CLI-3 Client-side heartbeats
  A client considers the broker dead after about 2.25 heartbeat intervals without traffic. Until then, writes appear to succeed.
  Java client AMQConnection, HeartbeatSender | documented
CLI-4 Automatic recovery
  After losing a connection, the Java client waits 5 s, tries all addresses, and repeats indefinitely. It does not recover from a channel error or from the application closing the connection.
  Java client AutorecoveringConnection | documented
CLI-5 Topology recovery
  After reconnecting, the Java client restores its channels, exchanges, queues, bindings and consumers. If one of them fails, it reports the error and continues with the rest.
  Java client AutorecoveringConnection.recoverTopology | documented
CLI-6 What recovery leaves to the application
  The client does not republish unconfirmed messages after recovery. Sequence numbers restart, stale delivery tags are ignored, and a channel that was closed by an error stays closed for as long as its connection lasts. The Java and .NET clients restore it, with its consumers, when they next recover the connection.
  Java client API guide, AutorecoveringConnection.recoverChannels | documented
CLI-7 Cancel notifications need a handler
  The Java client requests consumer cancel notifications, but its default consumer ignores them and simply stops receiving messages.
  Java client DefaultConsumer | documented
CLI-8 Blocked connections
  An application can register for connection.blocked notifications. Otherwise, its publishes hang once the socket buffer is full.
  Java client BlockedListener | documented
CLI-9 Waiting for confirms
  Without a timeout, a publisher waits indefinitely for a confirm that never arrives. After a nack, the wait returns false.
  Java client Channel | documented
CLI-10 Spring listener containers
  Spring listener containers prefetch 250 messages, acknowledge after the listener returns, and requeue on an exception. A message that always fails is therefore redelivered endlessly.
  Spring AMQP SimpleMessageListenerContainer | documented
CLI-11 Spring restarts consumers
  A simple listener container restarts a failed consumer within its receive timeout of 1 s, and waits 5 s only after a failed start. It asks for missing queues four times, 5 s apart. Then it goes on with those that exist and looks for the others every minute, or stops permanently if none exists.
  Spring AMQP SimpleMessageListenerContainer and BlockingQueueConsumer
CLI-12 Spring's RabbitTemplate
  RabbitTemplate publishes persistent messages on cached channels, without confirms or retries.
  Spring AMQP CachingConnectionFactory | documented
CLI-13 Spring shutdown
  When Spring shuts down, running listeners get 5 s to finish. Unfinished messages are requeued.
  Spring AMQP | documented
CLI-14 HAProxy balances connections, not messages
  HAProxy distributes new connections round-robin across the servers that are up, and never moves an existing connection. A node that comes back therefore has no connections.
  HAProxy configuration manual | documented
CLI-15 Health checks
  HAProxy marks a server down after three consecutive failed checks, and up after two successful ones.
  HAProxy configuration manual | documented
CLI-16 An open port does not mean that a node is healthy
  Nodes in the minority, nodes with an alarm and isolated nodes that have not yet detected a partition all pass a TCP check. Paused, stopped and booting nodes fail it.
  CLU-15, PAR-6 | inferred
CLI-17 Connections to a server marked down
  By default, HAProxy keeps existing connections to a server that it has marked down. They hang if the node is unresponsive. "on-marked-down shutdown-sessions" resets them, which discards what the server has not received.
  HAProxy manual; HAProxy 2.6 | observed
CLI-18 Proxy idle timeouts
  A proxy drops a connection that is silent for its idle timeout, and discards what the server has not received. After a message, both ends may skip a heartbeat (NET-30), so only a timeout above the whole heartbeat timeout is safe.
  HAProxy manual; HAProxy 2.6 with amqplib | observed
CLI-19 A reliable publisher
  A reliable publisher keeps each message until it is confirmed, and republishes it otherwise. Every message arrives at least once, and some arrive more than once.
  BRK-10, BRK-42 | documented
CLI-20 An idempotent consumer
  An idempotent consumer tracks message IDs. Across consumers and concurrent copies, that takes a unique key in a shared store, committed together with the handler's effect. It does not rely on the redelivered flag, which has both false positives and false negatives.
  composition | documented
CLI-21 What applications can observe
  Applications see publishes and their outcomes, deliveries with their flags and tags, processing, and acks. Loss and duplication are defined in terms of these events only.
  composition | inferred
CLI-22 A declaration shares the fate of its channel
  Messaging frameworks often declare an error queue or another target before each publish, on the channel that they consume on. While that declaration is pending, the channel processes no acknowledgements. If the broker rejects it, the channel closes, its consumers are removed, and their prefetched messages are requeued.
  BRK-14, MIR-45, CLI-6 | inferred
CLI-23 The pika client
  A pika connection tries its addresses in order and never recovers by itself. A heartbeat timeout that the application sets overrides the broker's. The client checks for traffic every timeout plus 5 s, and closes after one idle check. A BlockingConnection sends no heartbeats while a consumer callback runs.
  pika 1.2.0 Connection._tune_heartbeat_timeout, HeartbeatChecker, BlockingConnection
CLI-24 The Bunny client
  Bunny shuffles its addresses once. It recovers 5 s after losing a connection, with the rest of that list, and waits another 5 s if none is left. It restores channels, topology and consumers, except closed channels and cancelled consumers. Reads time out after 2.2 heartbeat timeouts.
  Bunny 2.19.0 Session#recover_from_network_failure, Session#initialize_transport, Channel#handle_method
CLI-25 The Go client
  An amqp091-go connection has one address and does not recover by itself, unless the application enables the recovery that came with 1.12. It requests a heartbeat timeout of 10 s, and reads time out after 1.5 timeouts. When the broker cancels a consumer, its Go channel of deliveries is closed.
  amqp091-go 1.5.0 Dial, Connection.heartbeater, Channel.dispatch
CLI-26 amqplib skips a heartbeat after any write
  It checks twice per heartbeat timeout, and sends a heartbeat only if it has written nothing since the previous check, not even a heartbeat. An idle client can therefore take a whole timeout to learn that its node's host has rebooted.
  amqplib Heart, Connection.checkSend | observed
CLI-27 The .NET client repeats a failed recovery
  If restoring a queue or a consumer ends in a channel error, or gets no reply within 20 s, the client drops the new connection and starts over after 5 s. Versions 7.0.0 to 7.2.1 skip a request that timed out, and stay connected without that consumer.
  RabbitMQ .NET client 7.2.2 AutorecoveringConnection.TryPerformAutomaticRecoveryAsync, ShouldRetryRecoveryAfter
CLI-29 Libraries differ in what they do with messages
  When a channel ends, amqplib and the Java and .NET clients still run the handler for its prefetched deliveries, which the broker also redelivers. No library republishes a nacked message. Only Celery, MassTransit and MQTT.js republish an unconfirmed one.
  the manual's comparison of the libraries | observed
CLI-30 A library can discard automatically acknowledged deliveries
  When a channel ends, amqp091-go, Bunny, aio-pika and Spring's containers discard the deliveries in their buffer. pika discards those that it reads together with the end, and the Java client those that are left 10 s after its connection ended. With automatic acknowledgement, the broker has no copy.
  amqp091-go consumers.buffer, pika BlockingConnection._flush_output, Java client ChannelManager.scheduleShutdownProcessing | observed
CLI-31 A publisher that does not read
  Without confirms, php-amqp only writes. It misses that the broker closes its channel or connection, so its publishes return normally while the broker discards them. The broker closes the socket after waiting 30 s for connection.close-ok.
  php-amqp 1.11 AMQPExchange::publish | observed
CLI-32 The send buffer of rhea
  A session of rhea holds 2,048 deliveries that are unsent or unsettled, and send() throws beyond that. The session still sends what it held then. It accepts later messages as far as it has room, but never sends them.
  rhea session.js CircularBuffer.push | observed
CLI-33 The aio-pika client
  A robust connection has one address, no time limit for connecting, and fails if its first attempt does. It reconnects at once and then every 5 s, and restores channels and consumers, but not a consumer that the broker has cancelled. Its own heartbeat timeout of 60 s overrides the broker's, and it closes after three of them.
  aio-pika 9.6 RobustConnection, aiormq Connection
CLI-34 py-amqp gives up on unacknowledged data
  On Linux, py-amqp sets TCP_USER_TIMEOUT to 1 s. So Celery loses its connection a little over a second after a write that gets no TCP acknowledgement, even without heartbeats. A frozen node still acknowledges. Not modelled: its TCP keepalive, the timeout's effect on a full socket, and that Kombu then tries the same address again for up to 4 s.
  py-amqp 5.1 transport.DEFAULT_SOCKET_SETTINGS | observed
CLI-35 A script that exits without confirms can lose its last publishes
  amqplib writes only after the application has yielded to the event loop, so "process.exit" drops everything since. pika and Bunny write each publish before they return, and lose only what the broker has not yet routed when the socket closes (BRK-37). Not modelled: what amqplib still holds because its socket is full, and the reset that unread data causes.
  amqplib 2.4, pika 1.2 and Bunny 2.19, against RabbitMQ 4.2.5 | observed
CLI-40 An HTTP health check needs an answer
  With "option httpchk", a server fails if it does not answer within the check interval, so a frozen node is marked down. The management API answers 401 without credentials. It answers 200 to OPTIONS, HAProxy's default method, without making the check. Maintenance mode closes the HTTP ports too. An isolated node passes the health checks for as long as its application runs.
  HAProxy 2.6, rabbit_web_dispatch_access_control:is_authorized/5, rabbit_maintenance:suspend_all_client_listeners/0 | observed
CLI-41 The listener checks wait for silent peers
  From 3.11 on, the health check "port-listener" collects the listeners of all running nodes, as "protocol-listener" does before 4.1.1. While a peer is silent and not yet declared down, the check hangs on every node, so a proxy marks all of them down.
  rabbit_networking:active_listeners/0, rabbit_nodes:list_running/0 | observed
`;
