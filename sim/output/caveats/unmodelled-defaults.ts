/** Caveats for what clients and links do by default, and the model does not. Each needs its conditions in the run. */
import { getVersion } from '../../catalog/versions/versions.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { findFramework } from '../../scenario/frameworks/frameworks.ts';
import { getWorkloadClients, getWorkloadQueues, needsRecoveryCode } from '../../scenario/workload-clients.ts';
import type { Scenario, Workload } from '../../scenario/model.ts';
import type { Explainer } from '../../analysis/causes/chain/explainer.ts';
import type { History } from '../../analysis/facts/cluster/history.ts';
import type { Span } from '../../analysis/facts/cluster/spans.ts';
import { isFederationLink, nameLink } from '../words/names.ts';
import { chooseVerb, formatNounWithNames } from '../words/phrases.ts';

type SubscribingWorkload = Extract<Workload, { readonly kind: 'consume' | 'service' }>;

const PREFETCH_REDUCTION = 'worker_enable_prefetch_count_reduction';

export function describeIgnoredSettling(consumers: readonly SubscribingWorkload[]): readonly string[] {
  const names = consumers
    .filter(
      ({ ack, handlerModule, protocol, framework }) =>
        ack === 'auto' && handlerModule && !protocol && !framework,
    )
    .map(({ name }) => name);
  if (names.length === 0) return [];
  return [
    `Not modelled: with "ack: auto", a real broker closes the channel (406, unknown delivery tag) if the handler of ${formatNounWithNames('consumer', names)} acknowledges or rejects a message.`,
  ];
}

/** Each node has its own store (MQ-15), and a stale message counts as delivered like any other. */
export function describeRetainedByNode(workloads: readonly Workload[], history: History): readonly string[] {
  const nodes = workloads
    .filter(({ protocol }) => protocol !== undefined && 'retain' in protocol)
    .flatMap(({ name }) => history.client(name).connections.all.map(({ node }) => node));
  return new Set(nodes).size < 2
    ? []
    : [
        'Not checked: whether new subscribers get the latest retained message. Each node keeps only those that were published through it.',
      ];
}

/** Warns that Celery lowers its prefetch at a reconnect. A worker that sets the key has another caveat. */
export function describePrefetchReduction(reconnected: readonly SubscribingWorkload[]): readonly string[] {
  // Only the limit of a whole channel recovers for a running consumer, and quorum queues have no such limit.
  const workers = reconnected.filter(
    ({ framework, prefetch }) =>
      prefetch > 0 && framework?.name === 'celery' && !framework.ignored.includes(PREFETCH_REDUCTION),
  );
  if (workers.length === 0) return [];
  const names = formatNounWithNames(
    'worker',
    workers.map(({ name }) => name),
  );
  return [
    `Not modelled: if tasks are still running at a reconnect, Celery lowers the prefetch of ${names} (${PREFETCH_REDUCTION}). On a quorum queue it stays that low, which can leave most of the pool idle.`,
  ];
}

export function describeResubscription(
  reconnected: readonly SubscribingWorkload[],
  explainer: Explainer,
): readonly string[] {
  const names = reconnected.flatMap(({ name, resubscribe }) =>
    !resubscribe && explainer.isWritten(name, 'resubscribe') ? name : [],
  );
  if (names.length === 0) return [];
  return [
    `Not modelled: a client that reconnects without restarting its consumers. "resubscribe: false" only applies when the broker cancels a subscription, so ${formatNounWithNames('consumer', names)} subscribed again on each new connection.`,
  ];
}

/** A consumer that names its library seems to recover through it, even where the model only assumes that it does. */
export function describeAssumedRecovery(
  consumers: readonly SubscribingWorkload[],
  explainer: Explainer,
): readonly string[] {
  const { history } = explainer;
  const findDoubt = (consumer: SubscribingWorkload): string | undefined => {
    const { name, framework, library } = consumer;
    const retries = getWorkloadClients(consumer)
      .flatMap((client) => history.waits.list('client', client.name))
      .filter(({ kind }) => kind === 'reconnect' || kind === 'reopen');
    if (framework !== undefined) {
      const outages = getWorkloadQueues(consumer).flatMap((queue) => history.queue(queue).outages);
      const isTooEarly = ({ untilUs: timeUs }: Span): boolean =>
        outages.some(({ fromUs, untilUs }) => fromUs < timeUs && timeUs < untilUs);
      return findFramework(framework.name)?.mayStayDetached && retries.some(isTooEarly)
        ? `With ${framework.title}, a real one can stay detached if it reconnects while its queue is down`
        : undefined;
    }
    if (!needsRecoveryCode(consumer) || retries.length === 0) return undefined;
    return explainer.isWritten(name, 'client') && !explainer.isWritten(name, 'reconnect')
      ? `That takes your own code, because the ${library ?? 'amqplib'} client does not recover by itself`
      : undefined;
  };
  return [...groupBy(consumers, findDoubt)].flatMap(([doubt, alike]) => {
    if (doubt === undefined) return [];
    const names = alike.map(({ name }) => name);
    const subject = formatNounWithNames('consumer', names);
    return `The model assumes that ${subject} ${chooseVerb(names, 'subscribes', 'subscribe')} again. ${doubt}.`;
  });
}

export function describeUnboundedLinks(
  scenario: Pick<Scenario, 'nodes' | 'rabbitmq'>,
  { links, waits }: History,
): readonly string[] {
  const isBounded = (node: string, ackMode: string): boolean => {
    const version = getVersion(
      scenario.nodes.find(({ name }) => name === node)?.rabbitmq ?? scenario.rabbitmq,
    );
    return ackMode === 'on-confirm' || (ackMode === 'on-publish' && version.shovelsUseCreditFlow);
  };
  const blocked = links.placements.find(
    ({ link, node, ackMode }) =>
      !isFederationLink(link) &&
      !isBounded(node, ackMode) &&
      waits.list('host', node).some(({ kind }) => kind === 'blocked'),
  );
  if (blocked === undefined) return [];
  const { link, node, ackMode } = blocked;
  const fix = ackMode === 'on-publish' ? ' Shovels in this mode have flow control from RabbitMQ 3.11.0.' : '';
  return [
    `Not modelled: the memory that ${nameLink(link)} fills on ${node} while its destination is blocked. With ack-mode ${ackMode} it keeps taking messages, which can raise an alarm there. They are lost if its connection closes.${fix}`,
  ];
}
