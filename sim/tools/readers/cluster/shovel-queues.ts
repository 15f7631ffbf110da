/** The queues at the ends of the shovels in a definitions file. */
import { type Data, toMap } from '../../../scenario/text/document.ts';
import { parseAmqpUri } from '../../../rabbitmq/broker/amqp/uri.ts';
import { type DefinitionFields, type DefinitionLists, toRowKey } from './definitions.ts';

/** Queues that a shovel in this cluster drains. An additional consumer would take half of the messages. */
export function findShovelledQueues(
  definitions: DefinitionLists,
  nodes: readonly string[],
): ReadonlySet<string> {
  return new Set(listEndQueues(definitions, nodes, 'src').map((queue) => toRowKey(queue, 'name')));
}

/** Adds the queues that only their shovels declare, so that they get consumers too. */
export function addShovelDestinations(
  definitions: DefinitionLists,
  nodes: readonly string[],
): DefinitionLists {
  const added = new Map(
    listEndQueues(definitions, nodes, 'dest').map((queue) => [toRowKey(queue, 'name'), queue]),
  );
  for (const queue of definitions.queues) added.delete(toRowKey(queue, 'name'));
  return { ...definitions, queues: [...definitions.queues, ...added.values()] };
}

/** A shovel with an end in another cluster moves nothing in the scenario. */
function listEndQueues(
  { parameters }: DefinitionLists,
  nodes: readonly string[],
  end: 'src' | 'dest',
): readonly DefinitionFields[] {
  return parameters.flatMap(({ component, value }) => {
    const shovel = toMap(value);
    const [source, destination] = [
      findLocalVhost(shovel['src-uri'], nodes),
      findLocalVhost(shovel['dest-uri'], nodes),
    ];
    const name = shovel[`${end}-queue`];
    if (component !== 'shovel' || source === null || destination === null || typeof name !== 'string')
      return [];
    return {
      name,
      vhost: end === 'src' ? source : destination,
      durable: true,
      arguments: toMap(shovel[`${end}-queue-args`]),
    };
  });
}

function findLocalVhost(written: Data | undefined, nodes: readonly string[]): string | null {
  const [first] = [written].flat();
  const uri = parseAmqpUri(typeof first === 'string' ? first : '');
  return 'problem' in uri || (uri.host !== null && !nodes.includes(uri.host)) ? null : (uri.vhost ?? '/');
}
