/** Connects an application's queues and clients, by the names in its settings and by its bindings. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type { AppConsumer, Application, AppPublisher, QueueName } from '../application-facts.ts';
import type { CodeQueue } from './code-queues.ts';
import { DefinitionRoutes } from './definition-routes.ts';
import { type DefinitionLists, readTextField, readVhost, toRowKey } from './definitions.ts';

const toName = (text: string): QueueName => ({ text, isLiteral: true });

function configure(name: QueueName): QueueName {
  return name.configured && !name.isLiteral ? { ...toName(name.configured), written: name.text } : name;
}

export function applyConfiguredNames(application: Application): Application {
  const connect = <Client extends AppPublisher | AppConsumer>(client: Client): Client => ({
    ...client,
    queue: client.configuredQueue ? toName(client.configuredQueue) : client.queue && configure(client.queue),
  });
  return {
    ...application,
    queues: application.queues.map((queue) => ({ ...queue, name: configure(queue.name) })),
    publishers: application.publishers.map(connect),
    consumers: application.consumers.map(connect),
  };
}

/** Adds the bindings of these queues, and the exchanges that the definitions lack. */
export function addCodeBindings(definitions: DefinitionLists, queues: readonly CodeQueue[]): DefinitionLists {
  const vhost = '/';
  const defined = new Set(definitions.exchanges.map((exchange) => toRowKey(exchange, 'name')));
  const exchanges = [
    ...groupBy(
      queues.flatMap((queue) => queue.bindings),
      ({ exchange }) => exchange,
    ),
  ]
    .map(([name, [first]]) => ({ name, vhost, type: first!.type, durable: true }))
    .filter((exchange) => !exchange.name.startsWith('amq.') && !defined.has(toRowKey(exchange, 'name')));
  const bindings = queues.flatMap((queue) =>
    queue.bindings.map(({ exchange, key }) => ({
      vhost,
      source: exchange,
      destination: queue.name,
      routing_key: key,
    })),
  );
  const distinct = new Map(bindings.map((binding) => [JSON.stringify(binding), binding]));
  return {
    ...definitions,
    exchanges: [...definitions.exchanges, ...exchanges],
    bindings: [...definitions.bindings, ...distinct.values()],
  };
}

/** Repeats a publisher for each queue that its exchange and routing key reach. Code does not show its virtual host. */
export function routePublishers(application: Application, definitions: DefinitionLists): Application {
  const routes = new DefinitionRoutes(definitions);
  const vhosts = [...new Set(definitions.bindings.map(readVhost))];
  const publishers = application.publishers.flatMap((publisher) => {
    const { exchange, routingKey, queue } = publisher;
    if (queue !== null || exchange === undefined) return publisher;
    const reached = vhosts
      .filter((vhost) => routingKey !== undefined || routes.findType(vhost, exchange) === 'fanout')
      .flatMap((vhost) => routes.route(vhost, exchange, routingKey ?? ''));
    if (reached.length === 0) return publisher;
    return reached.map((row) => ({ ...publisher, queue: toName(readTextField(row, 'name')) }));
  });
  return { ...application, publishers };
}
