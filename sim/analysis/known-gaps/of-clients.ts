/** Finds the known gaps in client libraries and their connections. */
import type { Workload } from '../../scenario/model.ts';
import { getWorkloadClients, getWorkloadQueues } from '../../scenario/workload-clients.ts';
import { computeLongestWorkUs, isPublisher, isSubscriber } from '../../scenario/workload-roles.ts';
import { SCRIPTED_LOSSES } from '../../world/records/scripted-losses.ts';
import type { History } from '../facts/cluster/history.ts';
import { CLIENT_HOST_PREFIX } from '../facts/cluster/recipients.ts';
import type { Span } from '../facts/cluster/spans.ts';
import type { KnownGap } from '../notes/known-gap.ts';
import { SECOND_US } from '../../time.ts';
import { type GapFacts, sumPublishingRates } from './gap-facts.ts';

type SubscribingWorkload = Extract<Workload, { readonly kind: 'consume' | 'service' }>;

const PREFETCH_REDUCTION = 'worker_enable_prefetch_count_reduction';

export function findClientGaps(facts: GapFacts): readonly KnownGap[] {
  return [
    ...toGap('messages_in_flight', 'lasting', 'bunnyRecovery', listRecoveredBunnies(facts)),
    ...toGap('messages_in_flight', 'lasting', 'libraryBuffer', listKilledWithBuffer(facts)),
    ...toGap('messages_in_flight', 'loss', 'qos0AtCrash', listQos0AtCrash(facts)),
    ...toGap('connection_retries', 'lasting', 'addressResolution', listRetryingDeadHost(facts)),
    ...toGap('framework_recovery', 'waits', 'prefetchReduction', listReducedWorkers(facts)),
    ...toGap('extra_duplicates', 'duplicates', 'readsAfterClose', listDepartedWhileBlocked(facts)),
  ];
}

function toGap(
  name: KnownGap['name'],
  damage: KnownGap['damage'],
  kind:
    | 'bunnyRecovery'
    | 'libraryBuffer'
    | 'qos0AtCrash'
    | 'addressResolution'
    | 'prefetchReduction'
    | 'readsAfterClose',
  workloads: readonly Workload[],
): readonly KnownGap[] {
  const names = workloads.map((each) => each.name);
  return names.length === 0 ? [] : [{ name, damage, statement: { kind, subjects: [names] } }];
}

function covers({ fromUs, untilUs }: Span, timeUs: number): boolean {
  return fromUs < timeUs && timeUs <= untilUs;
}

function hasReconnected(history: History, { name, count }: Workload): boolean {
  return history.client(name).connections.all.length > count;
}

/** The connections that a workload lost while one of its clients was in a wait of these kinds. */
function listLossesDuring(history: History, workload: Workload, kinds: readonly string[]) {
  const losses = history.client(workload.name).troubles.all.filter(({ kind }) => kind === 'disconnected');
  if (losses.length === 0) return [];
  const waits = getWorkloadClients(workload)
    .flatMap(({ name }) => history.waits.list('host', CLIENT_HOST_PREFIX + name))
    .filter(({ kind }) => kinds.includes(kind));
  return losses.filter(({ fromUs }) => waits.some((wait) => covers(wait, fromUs)));
}

/** A real Bunny can write a publish into the handshake of its new connection, which breaks that handshake. */
function listRecoveredBunnies({ scenario, history }: GapFacts): readonly Workload[] {
  return scenario.workloads
    .filter(isPublisher)
    .filter(({ library, confirms, transaction }) => library === 'bunny' && !confirms && !transaction)
    .filter((each) => hasReconnected(history, each));
}

/** The model hands all that a process has written to its kernel, also what did not fit the socket (NET-31). */
function listKilledWithBuffer({ scenario, history, rules }: GapFacts): readonly Workload[] {
  if (!rules.includes('NET-31')) return [];
  return scenario.workloads
    .filter(isPublisher)
    .filter((each) =>
      listLossesDuring(history, each, ['blocked', 'silence']).some(
        ({ text }) => text === SCRIPTED_LOSSES.killed,
      ),
    );
}

/** A real node can still publish from a blocked connection that its client has left (NET-32). */
function listDepartedWhileBlocked({ scenario, history }: GapFacts): readonly Workload[] {
  return scenario.workloads
    .filter(isPublisher)
    .filter(({ confirms, protocol }) => confirms && protocol !== undefined && protocol.name !== 'stomp')
    .filter((each) => listLossesDuring(history, each, ['blocked']).length > 0);
}

function listQos0AtCrash({ scenario, history }: GapFacts): readonly Workload[] {
  const kills = [...history.nodes.all].flatMap((node) => node.listOutages('killed'));
  return scenario.workloads
    .filter(isSubscriber)
    .filter(({ protocol }) => protocol !== undefined && 'qos' in protocol && protocol.qos === 0)
    .filter(({ name }) =>
      history.client(name).connections.all.some((span) => kills.some(({ fromUs }) => covers(span, fromUs))),
    );
}

/** Clients with limited retries can use them up sooner, because ARP is not modelled. */
function listRetryingDeadHost({ scenario, history }: GapFacts): readonly Workload[] {
  const outages = [...history.nodes.all].flatMap((node) => node.listOutages('powered_off'));
  const lastUs = history.phaseFromUs('drain') ?? Number.MAX_SAFE_INTEGER;
  return scenario.workloads.filter(
    (each) =>
      ((each.maxReconnects ?? 0) > 0 || 'sendRetry' in each) &&
      outages.some(
        ({ node, untilUs }) =>
          each.via.some(({ name }) => name === node) &&
          history.client(each.name).nodeAt(Math.min(untilUs, lastUs) - 1) === null,
      ),
  );
}

/**
 * At a reconnect, Celery lowers its prefetch by the share of its pool that is busy. Only the limit of a whole channel
 * recovers for a running consumer, and quorum queues have no such limit.
 */
function listReducedWorkers({ scenario, history, metrics }: GapFacts): readonly Workload[] {
  const tasksPerSecond = sumPublishingRates(scenario);
  const mayFallBehind = (worker: SubscribingWorkload): boolean => {
    const { name, prefetch, count, concurrency = 1 } = worker;
    const tasks = metrics.byWorkload.get(name)?.delivered ?? 0;
    const isBurst = scenario.workloads.some((each) => isPublisher(each) && each.ratePerSecond === null);
    const needed = isBurst ? tasks : (tasksPerSecond * computeLongestWorkUs(worker)) / SECOND_US;
    const busy = Math.min(concurrency, Math.ceil(needed / count));
    return (prefetch / concurrency) * Math.max(1, concurrency - busy) < busy;
  };
  return scenario.workloads
    .filter(isSubscriber)
    .filter(
      ({ framework }) => framework?.name === 'celery' && !framework.ignored.includes(PREFETCH_REDUCTION),
    )
    .filter(({ name, prefetch }) => prefetch > 0 && history.client(name).disconnections.size > 0)
    .filter(mayFallBehind)
    .filter((each) => getWorkloadQueues(each).some((name) => history.queues.find(name)?.type === 'quorum'));
}
