import type { ChannelMethodFromClient } from '../rabbitmq/broker/amqp/methods.ts';
import type { ClientTopology } from './workload-options.ts';

const DURABLE_EXCHANGE = { passive: false, durable: true, autoDelete: false, internal: false, arguments: {} };

/** The methods that declare a framework's objects, in the order in which they must be sent. */
export function listDeclarations(
  topology: ClientTopology | undefined,
  channel: number,
): readonly ChannelMethodFromClient[] {
  if (topology === undefined) return [];
  const { exchanges, queues, bindings } = topology;
  return [
    ...exchanges.map(
      (each) => ({ type: 'exchange.declare', channel, ...DURABLE_EXCHANGE, ...each }) as const,
    ),
    ...queues.map((each) => ({ type: 'queue.declare', channel, passive: false, ...each }) as const),
    ...bindings.map((each) => ({ type: 'queue.bind', channel, ...each }) as const),
  ];
}

/** The fields of a passive declaration, which only checks that a queue exists. The broker ignores its properties. */
export const PASSIVE = { passive: true, durable: false, exclusive: false, autoDelete: false, arguments: {} };
