/** The routes by which messages reach an application, from its consumers and the broker's bindings. */
import type { BindingRecord } from '../../rabbitmq/broker/routing/binding.ts';
import { toPlainName, toResourceName } from '../../world/records/resource-name.ts';
import { NodeQuestions } from '../serve/index.ts';
import type { DrillAddress, DrilledCluster, QueueOfApplication } from './drilled-cluster.ts';

/** An address for a test message, and the queue from which the application has to take that message. */
export interface Inlet {
  readonly address: DrillAddress;
  readonly queueKey: string;
}

export interface DrilledIntake {
  readonly inlets: readonly Inlet[];
  /** Each consumer and binding, as the object of "did not restore". Two queues can have equal entries. */
  readonly setup: readonly string[];
}

/** The types of exchanges for which a binding's key is enough to reach its queue. */
const KEYED_TYPES: ReadonlySet<string> = new Set(['direct', 'topic', 'fanout']);

/** `shared`: the queues of the application that others can reach by name. Rejects if no node answers. */
export async function readIntake(
  drilled: DrilledCluster,
  shared: readonly QueueOfApplication[],
): Promise<DrilledIntake> {
  const consumers = drilled.consumed();
  const vhosts = [...new Set(consumers.map(({ vhost }) => vhost))];
  const questions = new NodeQuestions(drilled.cluster, drilled.runningNode());
  const bindings = await drilled.listBindings(vhosts);
  const exchanges = await questions.list('exchanges', vhosts);
  const keyed = new Map(
    exchanges.flatMap(({ name, type, internal }) =>
      KEYED_TYPES.has(type) && !internal ? [[name, type]] : [],
    ),
  );
  const inlets: Inlet[] = [];
  const setup: string[] = [];
  for (const { vhost, queue, queueKey, noAck, isSession } of consumers) {
    const isShared = shared.some((each) => each.vhost === vhost && each.name === queue);
    const own = selectBindings(bindings, 'queue', toResourceName(vhost, queue));
    setup.push(
      isShared ? `its consumer on queue "${queue}"` : 'all its consumers',
      ...addUpstream(own, bindings).map(describeBinding),
      ...(noAck ? [] : ['manual acknowledgements']),
    );
    // A test message can break a reply queue or a framework's control queue, as it does in Celery. Without
    // acknowledgements, it would show no more than the consumer and its bindings do.
    const isPrivate = own.length === 0 || (noAck && !isSession && shared.length > 0);
    if (isPrivate && !isShared) continue;
    const bound = own
      .filter(({ source }) => keyed.has(source))
      .map(({ source, routingKey }) => ({
        exchange: toPlainName(source),
        routingKey: keyed.get(source) === 'topic' ? fillWildcards(routingKey) : routingKey,
      }));
    for (const address of bound.length > 0 ? bound : [{ exchange: '', routingKey: queue }])
      inlets.push({ address: { vhost, ...address }, queueKey });
  }
  return { inlets, setup };
}

function fillWildcards(key: string): string {
  return key.replaceAll(/(?<=^|\.)[*#](?=\.|$)/g, 'drill');
}

export function selectBindings(
  bindings: readonly BindingRecord[],
  kind: BindingRecord['destinationKind'],
  name: string,
): readonly BindingRecord[] {
  return bindings.filter(
    ({ destinationKind, destination }) => destinationKind === kind && destination === name,
  );
}

/** Adds the bindings between exchanges that lead to `own`. */
function addUpstream(own: readonly BindingRecord[], all: readonly BindingRecord[]): readonly BindingRecord[] {
  const found = new Set(own);
  // A set also iterates over what is added on the way.
  for (const { source } of found) for (const each of selectBindings(all, 'exchange', source)) found.add(each);
  return [...found];
}

function describeBinding({ source, routingKey, arguments: given }: BindingRecord): string {
  const key = routingKey === '' ? '' : ` with key "${routingKey}"`;
  const table = Object.keys(given).length === 0 ? '' : ` ${JSON.stringify(given)}`;
  return `the binding to exchange "${toPlainName(source)}"${key}${table}`;
}
