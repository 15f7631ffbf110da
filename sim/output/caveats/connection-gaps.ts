/** The conditions and notes of the known gaps in the connections and channels of clients. */
import { SCRIPTED_LOSSES } from '../../world/records/scripted-losses.ts';
import { getWorkloadClients, getWorkloadQueues } from '../../scenario/workload-clients.ts';
import { isSubscriber } from '../../scenario/workload-roles.ts';
import type { Workload } from '../../scenario/model.ts';
import type { History } from '../../analysis/facts/cluster/history.ts';
import { CLIENT_HOST_PREFIX } from '../../analysis/facts/cluster/recipients.ts';
import type { Span } from '../../analysis/facts/cluster/spans.ts';
import { formatNounWithNames } from '../words/phrases.ts';
import type { GapFacts } from './known-gaps.ts';

/** How far a busy channel can be behind its mailbox. */
const CHANNEL_LAG_US = 1_000_000;

function describeWorkloads(
  noun: string,
  workloads: readonly Workload[],
  describe: (names: string) => string,
): readonly string[] {
  const names = workloads.map(({ name }) => name);
  return names.length === 0 ? [] : [describe(formatNounWithNames(noun, names))];
}

function covers({ fromUs, untilUs }: Span, timeUs: number): boolean {
  return fromUs < timeUs && timeUs <= untilUs;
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

/** The model hands all that a process has written to its kernel, also what did not fit the socket (NET-31). */
export function describeLibraryBuffers({
  scenario,
  explainer: { history },
  rules,
}: GapFacts): readonly string[] {
  if (!rules.includes('NET-31')) return [];
  const killed = scenario.workloads.filter(
    (each) =>
      each.kind === 'publish' &&
      listLossesDuring(history, each, ['blocked', 'silence']).some(
        ({ text }) => text === SCRIPTED_LOSSES.killed,
      ),
  );
  return describeWorkloads(
    'publisher',
    killed,
    (names) =>
      `Not modelled: the loss of what ${names} still had in the client library's buffer when the process ended.`,
  );
}

/** Warns that a real node can still publish from a blocked connection that its client has left (NET-32). */
export function describeReadsAfterClose({ scenario, explainer: { history } }: GapFacts): readonly string[] {
  const departed = scenario.workloads.filter(
    (each) =>
      each.kind === 'publish' &&
      each.confirms &&
      each.protocol !== undefined &&
      each.protocol.name !== 'stomp' &&
      listLossesDuring(history, each, ['blocked']).length > 0,
  );
  return describeWorkloads(
    'publisher',
    departed,
    (names) =>
      `A real node can publish more from the blocked connection that ${names} left, which causes duplicates.`,
  );
}

export function describeQos0AtCrash({
  scenario,
  explainer: { history },
  metrics,
}: GapFacts): readonly string[] {
  const { confirmed_lost: confirmed, unconfirmed_lost: unconfirmed } = metrics.messages;
  if (confirmed + unconfirmed > 0) return [];
  const kills = [...history.nodes.all].flatMap((node) => node.listOutages('killed'));
  const connected = scenario.workloads
    .filter(isSubscriber)
    .filter(({ protocol }) => protocol !== undefined && 'qos' in protocol && protocol.qos === 0)
    .filter(({ name }) =>
      history.client(name).connections.all.some((span) => kills.some(({ fromUs }) => covers(span, fromUs))),
    );
  return describeWorkloads(
    'subscriber',
    connected,
    (names) => `With QoS 0, ${names} can lose a few messages when a real node crashes.`,
  );
}

/** Warns that clients with limited retries can use them up sooner, because ARP is not modelled. */
export function describeAddressResolution({ scenario, explainer: { history } }: GapFacts): readonly string[] {
  const outages = [...history.nodes.all].flatMap((node) => node.listOutages('powered_off'));
  const lastUs = history.phaseFromUs('drain') ?? Number.MAX_SAFE_INTEGER;
  const limited = scenario.workloads.filter(
    (each) =>
      ((each.maxReconnects ?? 0) > 0 || 'sendRetry' in each) &&
      outages.some(
        ({ node, untilUs }) =>
          each.via.some(({ name }) => name === node) &&
          history.client(each.name).nodeAt(Math.min(untilUs, lastUs) - 1) === null,
      ),
  );
  return describeWorkloads(
    'client',
    limited,
    (names) =>
      `Not modelled: ARP. On one subnet, connecting to a host without power fails after 3 s, so ${names} can run out of retries sooner.`,
  );
}

/** A real channel that finds the new queue subscribes to it, and then forgets it together with the old one. */
export function describeRedeclarationRace({ scenario, explainer: { history } }: GapFacts): readonly string[] {
  const racing = scenario.workloads.filter(isSubscriber).filter((each) => {
    // A consumer that declares the queue itself does so only after its channel has seen the deletion.
    if (each.declare !== null && each.count === 1) return false;
    return getWorkloadQueues(each).some((name) => {
      const queue = history.queues.find(name);
      if (queue?.type !== 'classic') return false;
      const declarations = [...queue.leaderships.values()].filter(({ how }) => how === 'declared');
      return queue.deletions.some(
        ({ why, timeUs }) =>
          why === 'deleted' &&
          history.client(each.name).nodeAt(timeUs) !== null &&
          declarations.some((next) =>
            covers({ fromUs: timeUs, untilUs: timeUs + CHANNEL_LAG_US }, next.timeUs),
          ),
      );
    });
  });
  return describeWorkloads(
    'consumer',
    racing,
    (names) =>
      `Not modelled: a race that can leave ${names} without deliveries when a queue is deleted and declared again at once.`,
  );
}
