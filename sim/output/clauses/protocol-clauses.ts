/** Clauses for the records and waits of the protocols besides AMQP 0-9-1, in their own words. */
import type { DismissalReason } from '../../world/records/protocols.ts';
import { capitalise, formatBrokerError } from '../../text/phrases.ts';
import type { RecordReading } from '../../analysis/causes/evidence/records/record-traits.ts';

interface Dismissal {
  readonly node: string;
  readonly client: string;
  readonly queue: string;
  readonly text: string;
}

function nameRefusing(queue: string): string {
  return queue === '' ? 'a queue' : `queue "${queue}"`;
}

const DISMISSALS: Readonly<
  Record<DismissalReason, (dismissal: Dismissal, context: RecordReading) => string>
> = {
  taken_over: ({ node, client, text: successor }) =>
    client === successor
      ? `${node} closed the earlier connection of "${client}"`
      : `${node} closed the connection of "${client}", because "${successor}" connected with the same client ID`,
  clean_start: ({ client }) =>
    `Subscriber "${client}" connected with a clean start, which deleted its earlier session`,
  queue_down: ({ node, client }) =>
    `${node} disconnected subscriber "${client}", because the queue of its session was gone`,
  session_unavailable: ({ client, queue }) =>
    `The session of "${client}" is in queue "${queue}", and cannot be resumed while that is unavailable`,
  no_metadata_leader: ({ node }) =>
    `${node} accepts MQTT clients only while it reaches the leader of the metadata store`,
  subscription_failed: ({ node, client, text }, { cited }) =>
    `${node} refused the SUBSCRIBE of "${client}" and disconnected it: ${cited('default_queue_type') === undefined ? formatBrokerError(0, text) : 'a clean session needs an exclusive queue, which the default queue type does not allow'}`,
  publish_failed: ({ node, client, text }) =>
    `${node} disconnected "${client}": ${formatBrokerError(0, text)}`,
  protocol_violation: ({ node, client, text }) => `${node} disconnected "${client}", which had sent ${text}`,
  consumer_timeout: ({ node, client }) =>
    `${node} disconnected "${client}", which had held a message for longer than the consumer timeout`,
  qos_2: ({ node, client }) =>
    `RabbitMQ does not support QoS 2, so ${node} disconnected "${client}" at each PUBLISH`,
  login_timeout: ({ node, client }) =>
    `MQTT clients cannot connect during an alarm: ${node} left the CONNECT of "${client}" unread until the login timed out`,
  send_timeout: ({ node, client }) =>
    `${node} disconnected "${client}", because a write to its full socket had timed out`,
  packet_too_large: ({ node, client }) =>
    `${node} disconnected "${client}", because its PUBLISH exceeded the packet size limit`,
  frame_too_large: ({ node, client }) =>
    `${node} dropped the connection of "${client}", because its SEND exceeded the frame size limit`,
  send_refused: ({ node, client, queue }) =>
    `${capitalise(nameRefusing(queue))} refused a message. STOMP has no negative receipt, so ${node} dropped the connection of "${client}"`,
  transfer_refused: ({ node, client, queue }) =>
    `${capitalise(nameRefusing(queue))} refused a message. The AMQP 1.0 plugin cannot reject one, so ${node} closed the connection of "${client}"`,
  subscription_lost: ({ node, client, queue }) =>
    `${node} cancelled the subscription of "${client}" to queue "${queue}" with an ERROR frame`,
  subscription_deleted: ({ node, client, text }) =>
    `The SUBSCRIBE of "${client}" failed on ${node} (${formatBrokerError(0, text)}). The STOMP plugin then deletes the subscription's queue, even a durable one`,
  receiver_lost: ({ node, client, queue }) =>
    `${node} closed the connection of "${client}", because its link had lost queue "${queue}"`,
};

export function describeDismissal(
  dismissal: Dismissal & { readonly reason: string },
  context: RecordReading,
): string {
  return DISMISSALS[dismissal.reason as DismissalReason](dismissal, context);
}

export const PROTOCOL_WAIT_CLAUSES: Readonly<
  Record<string, (client: string, on: string, context: RecordReading) => string>
> = {
  session: (client, queue) =>
    `Subscriber "${client}" could not resume its session while queue "${queue}" was unavailable`,
  metadata: (client, node) =>
    `${node} held the CONNECT of "${client}" until it could reach the leader of the metadata store`,
  connect_unread: (client, node) =>
    `MQTT clients cannot connect during an alarm: ${node} left the CONNECT of "${client}" unread`,
  credit: (client, queue) =>
    `The AMQP 1.0 plugin subscribed "${client}" to queue "${queue}" again, but without link credit. The link stays attached, and the client only grants credit after a delivery`,
  puback: (client, _, { cited }) =>
    `${
      cited('max_in_flight') === undefined
        ? `Publisher "${client}" was resending its messages one by one, and a queue refused one`
        : `A queue refused as many messages of publisher "${client}" as it keeps in flight`
    }. MQTT 3.1.1 has no negative PUBACK, so the publisher waits for as long as it stays connected`,
};
