/**
 * Buffers, size limits and timeouts of clients, beyond the chapters CLI, MQ, MJ, SP and A1. What is marked as observed
 * ran on single nodes of 3.13.7 and 4.2.5. The releases in which a behaviour changed, and the alarms of other nodes,
 * were only read in the source.
 */
export const clientLimits = `
CLI-28 A publisher's buffer
  A buffer keeps the messages that a publisher cannot send yet. One in memory drops new messages while it is full, and is lost with the process. An outbox is durable, and keeps each message until it is confirmed.
  composition | inferred
MQ-21 A subscriber's queue is deleted
  From 4.1.1, the broker closes the subscriber's connection, so that it subscribes again. Before that the subscriber stays connected and gets nothing.
  rabbit_mqtt_processor:handle_down/2 | observed
MQ-22 No client connects during an alarm
  The node leaves CONNECT unread, and closes the connection after 10 s. So subscribers cannot return to empty their queues. Before 4.1.6, a new connection ignores the alarms that other nodes already have.
  rabbit_mqtt_reader:control_throttle/1 | observed
MQ-23 Packet size limit
  A packet above "mqtt.max_packet_size_authenticated" closes the connection. The default is 256 MiB, and 16 MiB from 4.1. "max_message_size" does not apply to MQTT publishers.
  rabbit_mqtt_packet:parse_remaining_len/5 | observed
MQ-24 Send timeout
  If a write to a client's full socket blocks for 15 s, the broker closes the connection, whatever the keep-alive is.
  rabbitmq_mqtt tcp_listen_options | observed
MQ-25 The client ID in topic permissions
  The variable "client_id" in a topic permission stands for the ID of the MQTT client. From 4.2.4, the values of all variables match literally.
  rabbit_mqtt_processor:check_topic_access/3 | observed
MJ-6 An interrupted resend
  New messages that wait behind a resend are not stored. If the connection closes meanwhile, MQTT.js fails each of them with "Connection closed".
  MQTT.js client._flushStoreProcessingQueue | observed
MJ-7 Processing holds up PINGRESP
  To acknowledge after processing, an application uses "handleMessage", and the library reads no further packet meanwhile. The keep-alive runs out if the deliveries ahead of PINGRESP take more than half its interval.
  MQTT.js handlers/publish | observed
MJ-8 MQTT.js keeps to the limits in CONNACK
  With MQTT 5, the library itself refuses a publish with QoS 2 or above the broker's packet size limit, and stays connected.
  MQTT.js client._sendPacket | observed
SP-10 Frame size limit
  From 3.12.2, a frame above "stomp.max_frame_size" (4 MiB) closes the connection without an ERROR frame.
  rabbit_stomp_reader:process_received_bytes/2 | observed
A1-18 The session window of a receiver
  rhea takes 2,048 deliveries, counted from the oldest unsettled one. The broker's session holds back what the queue sends beyond that, and other receivers get the rest.
  rabbit_amqp_session:send_pending/1, rhea session.js | observed
CLI-36 A library refuses a large delivery
  The Java client, from 5.18, and the .NET client close their connection when a body exceeds 64 MiB. The application never sees the message. The broker requeues it, so it closes the next connection too, until a delivery limit removes it.
  Java client CommandAssembler.consumeHeaderFrame, .NET client CommandAssembler.ParseHeaderFrame
CLI-37 Consumers end with their channel
  A new connection or channel has no consumers. An application that reconnects without subscribing again looks healthy, and receives nothing.
  Java client 5.0 without topology recovery | observed
CLI-38 Acknowledging an automatically acknowledged delivery
  The broker keeps no tag for such a delivery. If the handler acknowledges or rejects it, the broker closes the channel with 406 (unknown delivery tag).
  rabbit_channel:collect_acks/3 | observed
CLI-39 An idle publisher sends no heartbeats
  pika's BlockingConnection, py-amqp and php-amqp only run inside their calls. If the application waits for long between two publishes, the broker closes the connection, and the next publish fails.
  pika 1.2 BlockingConnection, rabbit_heartbeat | observed
`;
