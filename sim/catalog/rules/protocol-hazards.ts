/** P-HAZ: hazards of MQTT, STOMP and AMQP 1.0. */
export const protocolHazards = `
P-HAZ-1 loss-by-design: PUBACK for messages that a QoS 0 subscriber never gets
  When: An MQTT subscriber has QoS 0, and it or its node is unreachable
  What: QoS 1 publishers are told that each message succeeded, and nothing stores the messages
  Prevented by: {lasting_session}; {quorum_sessions}
  Follows from: MQ-9 MQ-13 MQ-14
P-HAZ-2 stall: A missing PUBACK stops an MQTT 3.1.1 publisher
  When: A queue refuses a message while the publisher resends after a reconnect, or until its window is full
  What: The publisher stays connected and sends nothing more, even after the queue is back
  Prevented by: {quorum_queue}; {quorum_sessions}; {puback_watchdog}; {mqtt5_refusals}
  Needs: quorum queues
  Follows from: MQ-6 MJ-3
P-HAZ-3 loss: An MQTT 5 publisher discards its unacknowledged messages
  When: A client that only publishes asks for a persistent session, and reconnects
  What: RabbitMQ reports that there is no session, and MQTT.js drops what it would have sent again
  Prevented by: {clean_publisher}; {send_again}
  Follows from: MQ-2 MJ-4
P-HAZ-4 loss: MQTT messages are refused while a queue is down
  When: A session, or another queue on the route, is a classic queue on a node that is down or unreachable
  What: MQTT 5 publishers get an error and 3.1.1 publishers no answer. Neither sends the message again by itself
  Prevented by: {quorum_sessions}; {quorum_queue}; {puback_watchdog}; {send_again}
  Needs: quorum queues
  Follows from: MQ-3 MQ-6 MJ-5
P-HAZ-5 stall: An MQTT client gives up after one refusal
  When: A subscriber reconnects while the classic queue of its session is down
  What: The broker refuses it, and MQTT.js never tries again
  Prevented by: {retry_when_refused}; {quorum_sessions}
  Follows from: MQ-11 MJ-2
P-HAZ-6 loss-by-design: An MQTT session ends with its messages
  When: A subscriber with a clean session loses its connection, or a persistent session expires
  What: The queue of the session is deleted, and later messages find no subscription
  Prevented by: {lasting_session}; {longer_session}
  Follows from: MQ-3 MQ-4 MQ-12
P-HAZ-7 stall: Two MQTT clients share a client ID
  When: Both reconnect automatically
  What: Each connection closes the other one, again and again
  Prevented by: {own_client_id}
  Follows from: MQ-18 MJ-2
P-HAZ-8 stall: An AMQP 1.0 receiver gets nothing after a failover
  When: Before 4.0, the classic queue of a receiver returns from a crash, or fails over to another node
  What: The link stays attached and the queue counts a consumer, but the link has no credit
  Prevented by: {quorum_queue}; {upgrade: RabbitMQ 4.0 or later}; reconnecting when no message has arrived for a while
  Needs: quorum queues
  Follows from: A1-4 A1-16
P-HAZ-9 stall: A refused message ends the publisher's connection
  When: A queue is full or down, and the publisher uses STOMP with receipts, or the AMQP 1.0 plugin
  What: The broker drops the connection with all its open messages, and does so again on any node when they are repeated
  Prevented by: {quorum_queue}; {send_again}
  Needs: quorum queues
  Follows from: SP-3 A1-15
P-HAZ-10 loss: A cumulative ACK covers unprocessed messages
  When: A STOMP subscriber with "ack:client" processes several messages at once, and a later one finishes first
  What: The earlier messages leave the queue too, and acknowledging one of them afterwards ends the connection
  Prevented by: {manual_acks: "ack:client-individual"}
  Follows from: SP-4 SP-7
`;
