/** MQ: the MQTT plugin, as it is built since 3.12. MJ: the client library MQTT.js 5. */
export const mqtt = `
MQ-1 Topics are routing keys
  A single process serves an MQTT client, without a channel. It publishes to "amq.topic", where "/" becomes "." and the wildcard "+" becomes "*". Only messages with QoS 1 are persistent.
  rabbit_mqtt_processor:publish_to_queues/2, mc_mqtt
MQ-2 A session is a queue
  The first SUBSCRIBE creates the queue "mqtt-subscription-IDqos0" or "mqtt-subscription-IDqos1", and each subscription is a binding. CONNACK reports a session only if such a queue exists, so a client that only publishes never has one.
  rabbit_mqtt_processor:handle_clean_start/3 | observed
MQ-3 Queue types of sessions
  A session that ends with its connection uses an exclusive classic queue for QoS 1, and no real queue for QoS 0. Any other session gets a queue of the node's default type, or for QoS 1 the type that "mqtt.durable_queue_type" names when the queue is created.
  rabbit_mqtt_processor:create_queue/2
MQ-4 Session expiry
  A session's queue has "x-expires", and takes its messages and subscriptions with it. MQTT 5 clients choose the time, up to "mqtt.max_session_expiry_interval_seconds" (one day). Persistent 3.1.1 sessions get that maximum.
  rabbit_mqtt_processor:queue_args/2 | observed
MQ-5 PUBACK
  The broker sends PUBACK once all queues on the route have confirmed. If there is no route it does so immediately, and only MQTT 5 clients can tell, by the reason code 0x10.
  rabbit_mqtt_processor:process_routing_confirm/3 | observed
MQ-6 A publish that a queue refuses
  If any queue on the route is full or down, an MQTT 5 publisher gets a PUBACK with an error code. MQTT 3.1.1 cannot express a refusal, so its publisher never gets a PUBACK for that message, and stays connected.
  rabbit_mqtt_processor:handle_queue_actions/2 | observed
MQ-7 Repeats are not recognised
  Packet identifiers only have a meaning within one connection. A message that a client sends again after reconnecting is stored a second time.
  rabbit_mqtt_processor:process_request/3 | observed
MQ-8 There is no QoS 2
  A subscription with QoS 2 is granted QoS 1. A publish with QoS 2 is treated as QoS 1 in MQTT 3.1.1, and makes the broker disconnect an MQTT 5 client.
  rabbit_mqtt_processor:maybe_downgrade_qos/1 | observed
MQ-9 Deliveries
  A subscriber has at most "mqtt.prefetch" (10) unacknowledged messages, or its Receive Maximum if that is lower. A delivery has QoS 0 if either the message or the subscription has. It then leaves the queue as it is sent, and is never sent twice. A quorum queue applies the same limit to a persistent QoS 0 session, so a silent node loses at most that many.
  rabbit_mqtt_processor:deliver_one_to_client/3 | observed
MQ-10 A subscriber's queue goes down
  From 4.0, the broker closes the subscriber's connection. Before that it tries to consume again, as a mirror may take over, and closes the connection only if this fails.
  rabbit_mqtt_processor:handle_queue_down/2 | observed
MQ-11 Resuming a session whose queue is down
  No node accepts the client. CONNECT is refused immediately if the queue was shut down gracefully. After a crash it waits up to a minute for the queue to return.
  rabbit_mqtt_processor:consume/3, rabbit_amqqueue:with/4 | observed
MQ-12 Clean start
  A clean start deletes the queues of the client ID with their messages. One that still belongs to an earlier connection is deleted at the next SUBSCRIBE instead, even if its node is down.
  rabbit_mqtt_processor:ensure_queue/2 | observed
MQ-13 Clean sessions outlive a crashed node
  No other node removes their queues and bindings. Messages are routed to them until the client subscribes again or the node boots.
  rabbit_amqqueue:on_node_down/1, rabbit_mqtt_qos0_queue:recover/2 | observed
MQ-14 Clean QoS 0 subscribers have no queue
  The publisher's process sends each message straight to the subscriber's process and counts it as confirmed, whether that process can be reached or not. A subscriber that does not read loses what exceeds "mqtt.mailbox_soft_limit" (200).
  rabbit_mqtt_qos0_queue:deliver/3 | observed
MQ-15 Retained messages are local
  Only the node that received a retained message stores it, and subscribers on other nodes do not get it, nor do filters with a wildcard. The node writes its retained messages to disk when it stops, or after 2 to 4 s without a new one, so a crash loses all that have arrived since the last such pause. Up to 4.3.5, "mqtt.retained_message_store_dets_sync_interval" does not change that time.
  rabbit_mqtt_retained_msg_store_dets, dets:apply_op/4 | observed
MQ-16 Wills
  The process of a connection publishes its will as it ends, unless the client sent DISCONNECT. A graceful shutdown therefore publishes the wills of all clients, and a crash none. A client that has left before CONNACK has no will.
  rabbit_mqtt_processor:maybe_send_will/2 | observed
MQ-17 Delayed wills
  An MQTT 5 will with a delay waits in a queue on the client's last node, and is dead-lettered to its topic unless the client returns first.
  rabbit_mqtt_processor:maybe_send_will/2
MQ-18 Takeover of a client ID
  On CONNECT, the node asks all nodes that it is connected to to close other connections with that client ID. It does not wait for them. A frozen node does so when it thaws. Each closed connection publishes its will.
  rabbit_mqtt_processor:register_client_id/4 | observed
MQ-19 CONNECT needs the metadata leader
  From 4.2.5 with Khepri, a node accepts an MQTT client only after the metadata leader has answered. It refuses the client after 30 s without an answer.
  rabbit_mqtt_processor:fence/0 | observed
MQ-20 Keep-alive and flow control
  The broker closes a connection after two checks without a packet, three quarters of the keep-alive apart. It stops reading from a publisher during an alarm or while a queue is behind, and then leaves PINGREQ unanswered too.
  rabbit_mqtt_keepalive, rabbit_mqtt_processor:throttle/2 | observed
MJ-1 Keep-alive of MQTT.js
  The library sends PINGREQ when the broker has acknowledged nothing for one keep-alive interval, and drops the connection after another half. Deliveries do not count as a sign of life.
  MQTT.js KeepaliveManager | observed
MJ-2 Reconnecting in MQTT.js
  The library tries its servers in turn, and subscribes again unless the session is present. One refused CONNECT ends its attempts for good, unless "reconnectOnConnackError" is set.
  MQTT.js handlers/connack | observed
MJ-3 Resending in MQTT.js
  The library stores what is published while it is offline. After reconnecting it sends its stored QoS 1 messages one by one, waiting for each PUBACK, and new messages wait behind them.
  MQTT.js client._onConnect | observed
MJ-4 MQTT.js discards messages without a session
  If an MQTT 5 client asks to resume its session and the broker has none, the library drops the messages that it had sent without getting a PUBACK, and reports an error for each.
  MQTT.js client._onConnect | observed
MJ-5 Errors in PUBACK
  MQTT.js passes an error code to the application and does not send the message again. It treats 0x10, no matching subscribers, as success.
  MQTT.js handlers/ack | observed
`;
