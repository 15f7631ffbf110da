/** Clauses for the records and waits of the protocols besides AMQP 0-9-1, in their own words. */
import type { DismissalReason } from '../../../model/world/records/protocols.ts';
import { capitalise, formatBrokerError } from '../words/phrases.ts';
import type { Clause, ClauseContext } from './clause.ts';

interface Dismissal {
  readonly node: string;
  readonly client: string;
  readonly queue: string;
  readonly text: string;
}

type OwnClause = Omit<Clause, 'actor'>;

function nameRefusing(queue: string): string {
  return queue === '' ? 'a queue' : `queue "${queue}"`;
}

const DISMISSALS: Readonly<
  Record<DismissalReason, (dismissal: Dismissal, context: ClauseContext) => OwnClause>
> = {
  taken_over: ({ node, client, text: successor }) =>
    client === successor
      ? { text: `${node} closed the earlier connection of "${client}"`, rule: 'MQ-18', isDetail: true }
      : {
          text: `${node} closed the connection of "${client}", because "${successor}" connected with the same client ID`,
          hazard: 'P-HAZ-7',
          rule: 'MQ-18',
          isOrigin: true,
        },
  clean_start: ({ client }) => ({
    text: `Subscriber "${client}" connected with a clean start, which deleted its earlier session`,
    hazard: 'P-HAZ-6',
    rule: 'MQ-12',
    isOrigin: true,
  }),
  queue_down: ({ node, client }) => ({
    text: `${node} disconnected subscriber "${client}", because the queue of its session was gone`,
    rule: 'MQ-10',
  }),
  session_unavailable: ({ client, queue }) => ({
    text: `The session of "${client}" is in queue "${queue}", and cannot be resumed while that is unavailable`,
    hazard: 'P-HAZ-5',
    rule: 'MQ-11',
  }),
  no_metadata_leader: ({ node }) => ({
    text: `${node} accepts MQTT clients only while it reaches the leader of the metadata store`,
    rule: 'MQ-19',
  }),
  subscription_failed: ({ node, client, text }, { cited }) => ({
    text: `${node} refused the SUBSCRIBE of "${client}" and disconnected it: ${cited('default_queue_type') === undefined ? formatBrokerError(0, text) : 'a clean session needs an exclusive queue, which the default queue type does not allow'}`,
    rule: 'MQ-2',
    isOrigin: true,
  }),
  publish_failed: ({ node, client, text }) => ({
    text: `${node} disconnected "${client}": ${formatBrokerError(0, text)}`,
    isOrigin: true,
  }),
  protocol_violation: ({ node, client, text }) => ({
    text: `${node} disconnected "${client}", which had sent ${text}`,
    isOrigin: true,
  }),
  consumer_timeout: ({ node, client }) => ({
    text: `${node} disconnected "${client}", which had held a message for longer than the consumer timeout`,
    hazard: 'HAZ-38',
    rule: 'Q4-30',
    isOrigin: true,
  }),
  qos_2: ({ node, client }) => ({
    text: `RabbitMQ does not support QoS 2, so ${node} disconnected "${client}" at each PUBLISH`,
    rule: 'MQ-8',
    isOrigin: true,
  }),
  login_timeout: ({ node, client }) => ({
    text: `MQTT clients cannot connect during an alarm: ${node} left the CONNECT of "${client}" unread until the login timed out`,
    rule: 'MQ-22',
  }),
  send_timeout: ({ node, client }) => ({
    text: `${node} disconnected "${client}", because a write to its full socket had timed out`,
    rule: 'MQ-24',
  }),
  packet_too_large: ({ node, client }) => ({
    text: `${node} disconnected "${client}", because its PUBLISH exceeded the packet size limit`,
    rule: 'MQ-23',
    isOrigin: true,
  }),
  frame_too_large: ({ node, client }) => ({
    text: `${node} dropped the connection of "${client}", because its SEND exceeded the frame size limit`,
    rule: 'SP-10',
    isOrigin: true,
  }),
  send_refused: ({ node, client, queue }) => ({
    text: `${capitalise(nameRefusing(queue))} refused a message. STOMP has no negative receipt, so ${node} dropped the connection of "${client}"`,
    hazard: 'P-HAZ-9',
    rule: 'SP-3',
  }),
  transfer_refused: ({ node, client, queue }) => ({
    text: `${capitalise(nameRefusing(queue))} refused a message. The AMQP 1.0 plugin cannot reject one, so ${node} closed the connection of "${client}"`,
    hazard: 'P-HAZ-9',
    rule: 'A1-15',
  }),
  subscription_lost: ({ node, client, queue }) => ({
    text: `${node} cancelled the subscription of "${client}" to queue "${queue}" with an ERROR frame`,
    rule: 'SP-5',
  }),
  subscription_deleted: ({ node, client, text }) => ({
    text: `The SUBSCRIBE of "${client}" failed on ${node} (${formatBrokerError(0, text)}). The STOMP plugin then deletes the subscription's queue, even a durable one`,
    rule: 'SP-11',
    isOrigin: true,
  }),
  receiver_lost: ({ node, client, queue }) => ({
    text: `${node} closed the connection of "${client}", because its link had lost queue "${queue}"`,
    rule: 'A1-10',
  }),
};

export function describeDismissal(
  dismissal: Dismissal & { readonly reason: string },
  context: ClauseContext,
): Clause {
  const { node, client, reason } = dismissal;
  return {
    actor: node,
    identity: `${client} ${reason}`,
    ...DISMISSALS[reason as DismissalReason](dismissal, context),
  };
}

export const PROTOCOL_WAIT_CLAUSES: Readonly<
  Record<string, (client: string, on: string, context: ClauseContext) => OwnClause>
> = {
  session: (client, queue) => ({
    text: `Subscriber "${client}" could not resume its session while queue "${queue}" was unavailable`,
    hazard: 'P-HAZ-4',
    rule: 'MQ-11',
  }),
  metadata: (client, node) => ({
    text: `${node} held the CONNECT of "${client}" until it could reach the leader of the metadata store`,
    identity: node,
    rule: 'MQ-19',
  }),
  connect_unread: (client, node) => ({
    text: `MQTT clients cannot connect during an alarm: ${node} left the CONNECT of "${client}" unread`,
    identity: node,
    rule: 'MQ-22',
  }),
  credit: (client, queue) => ({
    text: `The AMQP 1.0 plugin subscribed "${client}" to queue "${queue}" again, but without link credit. The link stays attached, and the client only grants credit after a delivery`,
    hazard: 'P-HAZ-8',
    rule: 'A1-16',
  }),
  puback: (client, _, { cited }) => ({
    text: `${
      cited('max_in_flight') === undefined
        ? `Publisher "${client}" was resending its messages one by one, and a queue refused one`
        : `A queue refused as many messages of publisher "${client}" as it keeps in flight`
    }. MQTT 3.1.1 has no negative PUBACK, so the publisher waits for as long as it stays connected`,
    hazard: 'P-HAZ-2',
    rule: 'MQ-6',
    isOrigin: true,
  }),
};
