/** The sentences for the causes of losses that follow from MQTT, STOMP or AMQP 1.0. */
import { capitalise } from '../../../text/phrases.ts';
import type { CauseTexts } from './cause-phrases.ts';

const ALLOWED = 'QoS 0 allows this loss';

export const protocolTexts = {
  will_never_published: ({ node }) =>
    `Only ${node} knew the wills of its MQTT clients, so they were never published`,
  discarded_without_session: () =>
    'RabbitMQ keeps no session for a client that only publishes. When CONNACK said so, MQTT.js discarded the messages that had no PUBACK instead of resending them',
  mqtt_publish_failed: ({ node }) =>
    `${node} dropped these messages, and closed the MQTT connection each time`,
  full_without_puback: ({ queue }) =>
    `${capitalise(queue)} reached its length limit. MQTT 3.1.1 cannot refuse a message, so the publisher got no PUBACK`,
  full_with_error_puback: ({ queue }) =>
    `${capitalise(queue)} reached its length limit, so their PUBACKs had an error code`,
  puback_withheld: ({ queue, node }) =>
    `${capitalise(queue)} was unavailable. MQTT 3.1.1 cannot refuse a message, so ${node} dropped these and sent no PUBACK`,
  puback_with_error: ({ queue, node }) =>
    `${node} refused messages for ${queue} with an error code in PUBACK`,
  qos_0_subscriber_away: ({ client }) =>
    `Subscriber "${client}" has a clean session with QoS 0, so nothing stores its messages. Publishers got a successful PUBACK all the same. ${ALLOWED}`,
  qos_0_subscriber_away_unacknowledged: ({ client }) =>
    `Subscriber "${client}" has a clean session with QoS 0, so nothing stores its messages. ${ALLOWED}`,
  qos_0_delivery: ({ client }) =>
    `Messages for subscriber "${client}" were sent with QoS 0, and its connection ended before it had processed them. ${ALLOWED}`,
  session_expired: ({ client }) =>
    `The session of subscriber "${client}" expired with its subscriptions and messages`,
  clean_session_ended: ({ client }) =>
    `The session of subscriber "${client}" ends with its connection, so nothing kept its messages, as MQTT allows`,
  qos_0_publish: ({ queue }) =>
    `Messages with QoS 0 never reached ${queue}, and the publisher cannot know. ${ALLOWED}`,
  refused_with_connection: ({ node, words }) =>
    `These messages ended with the connection to ${node}, without ${words.aConfirm}, and were not sent again`,
  oversized_frame: ({ node }) => `${node} discarded these oversized messages`,
  sent_on_ended_link: ({ node }) =>
    `${node} detached the sender's link, and dropped the messages that were still on it`,
  deleted_with_subscription: ({ queue }) => `${capitalise(queue)} was deleted with its messages`,
  settled_when_sent: ({ queue, consumerWords }) =>
    `A consumer of ${queue} ${consumerWords.autoAcks[0]}, so the broker deletes each message as it sends it. The consumer never processed these messages`,
  covered_by_later_ack: ({ queue }) =>
    `With ack:client, the ACK of a later message had already removed these messages from ${queue}, and the consumer never finished processing them`,
} satisfies CauseTexts;
