/** Translation of the names that a client uses into the broker's full names, which contain the virtual host. */
import type { ChannelMethodFromClient } from '../amqp/methods.ts';
import { DEFAULT_VHOST, toResourceName } from '../../../world/records/resource-name.ts';

/** The method with the broker's full names. An empty queue name stays empty, because the server replaces it. */
export function qualifyNames(method: ChannelMethodFromClient, vhost: string): ChannelMethodFromClient {
  if (vhost === DEFAULT_VHOST) return method;
  const resource = (name: string): string => toResourceName(vhost, name);
  const queue = (name: string): string => (name === '' ? '' : resource(name));
  switch (method.type) {
    case 'exchange.declare':
    case 'exchange.delete':
      return { ...method, exchange: resource(method.exchange) };
    case 'exchange.bind':
    case 'exchange.unbind':
      return { ...method, destination: resource(method.destination), source: resource(method.source) };
    case 'queue.declare':
    case 'queue.delete':
    case 'queue.purge':
    case 'basic.consume':
    case 'basic.get':
      return { ...method, queue: queue(method.queue) };
    case 'queue.bind':
    case 'queue.unbind':
      return { ...method, queue: queue(method.queue), exchange: resource(method.exchange) };
    default:
      return method;
  }
}
