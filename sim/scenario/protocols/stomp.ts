/** Checks STOMP clients, and translates their destinations into exchanges, queues and bindings. */
import { SECOND_US } from '../../time.ts';
import { describeStompQueue, type StompDestination } from '../../rabbitmq/protocols/stomp/frames.ts';
import type { Checker } from '../checks/checker.ts';
import { CLIENT_NUMBER } from '../workload-clients.ts';
import {
  canReject,
  checkQueueName,
  nameClient,
  refuseWithout,
  reportMissingKey,
  type ProtocolTranslator,
  type WrittenPublisher,
  type WrittenSubscriber,
} from './translation.ts';

/** The destination that a text names (SP-1); undefined if it names none. */
export function parseDestination(text: string): StompDestination | undefined {
  const [, prefix, name = '', key] =
    /^\/(queue|amq\/queue|topic|exchange)\/([^/]+)(?:\/([^/]*))?$/.exec(text) ?? [];
  const [first, second] = [name, key ?? ''].map((part) => part.replaceAll('%2F', '/')) as [string, string];
  if (prefix === 'exchange') return { kind: 'exchange', exchange: first, routingKey: second };
  if (prefix === undefined || key !== undefined) return undefined;
  if (prefix === 'topic') return { kind: 'topic', exchange: 'amq.topic', routingKey: first };
  return { kind: prefix === 'queue' ? 'queue' : 'amq_queue', exchange: '', routingKey: first };
}

/** The queue from which a subscriber consumes. RabbitMQ makes up the name for a subscription to an exchange. */
export function nameSubscribedQueue({ exchange, routingKey }: StompDestination, client: string): string {
  return exchange === '' ? routingKey : `stomp-subscription-${client}`;
}

function readDestination(at: Checker, given: WrittenPublisher | WrittenSubscriber): StompDestination {
  const destination = parseDestination(given.destination ?? '');
  if (given.destination === undefined) reportMissingKey(at, 'destination');
  else if (destination === undefined)
    at.in('destination').problem(
      `"${given.destination}" is not a STOMP destination`,
      'write /queue/NAME, /amq/queue/NAME, /topic/KEY or /exchange/NAME/KEY',
    );
  else if (destination.kind === 'exchange' && !destination.exchange.includes(CLIENT_NUMBER))
    at.in('destination').knownIn(given.vhost ?? '/', destination.exchange, 'exchange');
  if ((given.heartbeat ?? 0) % SECOND_US !== 0)
    at.in('heartbeat').problem('RabbitMQ counts the heartbeats of STOMP in whole seconds');
  return destination ?? { kind: 'queue', exchange: '', routingKey: '' };
}

export const stompTranslator: ProtocolTranslator = {
  publish({ at }, given) {
    const destination = readDestination(at, given);
    const { receipts = false, heartbeat = 0 } = given;
    if (!receipts) refuseWithout(at, given, 'receipts: true');
    return {
      written: { routing_key: [destination.routingKey], confirms: true },
      spec: {
        protocol: { name: 'stomp', destination },
        exchange: destination.exchange,
        confirms: receipts,
        heartbeatUs: heartbeat,
        ...(destination.kind === 'queue' && {
          queueDeclaration: describeStompQueue(destination, true, false)!,
        }),
        citedAs: { client: { protocol: 'stomp' }, confirms: { receipts: String(receipts) } },
      },
    };
  },

  consume(place, given) {
    const { at, identity } = place;
    const destination = readDestination(at, given);
    const { kind, exchange, routingKey } = destination;
    const { ack: written = 'auto', prefetch = 0, durable: isDurable = false, heartbeat = 0 } = given;
    const ack = written === 'auto' || written === 'client' ? written : 'client-individual';
    if (ack !== written)
      at.in('ack').problem(
        `STOMP has no acknowledgement mode "${written}"`,
        'use auto, client or client-individual',
      );
    if (isDurable && exchange === '')
      at.in('durable').key.problem('only a subscription to /topic or /exchange can be durable');
    if (canReject(given) && ack === 'auto')
      at.in('ack').problem(
        'a failed message needs a NACK, which ack: auto does not allow',
        'use ack: client-individual',
      );
    const queue = nameSubscribedQueue(destination, nameClient(identity.name, identity.count));
    if (kind === 'amq_queue') checkQueueName(place, 'destination', queue, given.vhost);
    return {
      written: { ack: 'manual' },
      spec: {
        protocol: { name: 'stomp', destination, subscription: { queue, isDurable, ack, prefetch } },
        queue,
        ack: ack === 'auto' ? 'auto' : 'manual',
        requeue: given.requeue ?? true,
        nacks: true,
        heartbeatUs: heartbeat,
        declare: describeStompQueue(destination, isDurable, at.file.version.stompTopicQueuesAreExclusive),
        ...(exchange !== '' && { bind: [{ exchange, routingKey, arguments: {} }] }),
        ...(exchange !== '' && identity.count > 1 && { numbered: true as const }),
        citedAs: { client: { protocol: 'stomp' }, ack: { ack } },
      },
    };
  },
};
