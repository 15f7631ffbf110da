/** Finds what a fault hits, and for how long: until it is repaired, and nodes and clients have finished reacting. */
import type { RecordNumber } from '../../kernel/record-values.ts';
import { listActionNodes } from '../../scenario/chaos/action-nodes.ts';
import type { ChaosAction } from '../../scenario/chaos/actions.ts';
import {
  EVERY_LINK,
  isLink,
  toApplicationKey,
  toHostKeys,
  toLinkKey,
  toProcessKeys,
} from '../../scenario/chaos/verb.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import type { Scenario, Workload } from '../../scenario/model.ts';
import type { PerformedChaos } from '../../scenario/run-ending.ts';
import { shufflesAddresses } from '../../scenario/workload-clients.ts';
import type { StepFact } from '../facts/cluster/fact.ts';
import type { History } from '../facts/cluster/history.ts';
import type { Span } from '../facts/cluster/spans.ts';
import { listHosts } from '../facts/cluster/states.ts';

/** Unlike the spans of the history, these include their end, because a step or a message can take no time. */
export function meet(a: Readonly<Span>, b: Readonly<Span>): boolean {
  return a.fromUs <= b.untilUs && b.fromUs <= a.untilUs;
}

/** The time from the beginning of a fault until the reactions to it end. */
export function measureReach(
  step: StepFact,
  action: ChaosAction,
  { rowsOfSteps }: PerformedChaos,
  history: History,
): Span {
  const { fromUs } = step;
  const verb = getVerb(action);
  const findRepairUs = (part: string): number =>
    history.steps.all.find(({ number }) => {
      const later = number > step.number ? rowsOfSteps.get(number)?.action : undefined;
      const parts = (later && getVerb(later).repairs?.(later)) ?? [];
      return parts === EVERY_LINK ? isLink(part) : parts.includes(part);
    })?.fromUs ?? Infinity;
  const findEndUs = (): number => {
    if (step.untilUs > fromUs) return step.untilUs;
    // A step that is over at once, such as a kill, leaves something broken until another one repairs it.
    const broken = verb.breaks(action);
    if (broken.length > 0) return Math.max(...broken.map(findRepairUs));
    // A client reconnects. Any other change, such as a wiped disk, stays.
    return listHitClients(action).length > 0 && action.verb !== 'move_clients' ? fromUs : Infinity;
  };
  const follows = (record: RecordNumber): boolean => history.behind(record, 'step') === step;
  const outages = [...history.nodes.all]
    .flatMap((node) => node.outages.all)
    .filter(({ number }) => follows(number));
  const troubles = history.clients
    .connected()
    .flatMap((name) => history.client(name).troubles.all)
    .filter(({ because }) => follows(because));
  const untilUs = findLatestUs([...outages, ...troubles], findEndUs());
  // Nodes report a partition when they find each other again, and it lasts until one side restarts.
  const nextStepUs = history.steps.all.find((later) => later.fromUs > untilUs)?.fromUs ?? Infinity;
  const splits = history.partitions.listings.all.filter(
    (split) => split.fromUs >= fromUs && split.fromUs < nextStepUs,
  );
  return { fromUs, untilUs: findLatestUs(splits, untilUs) };
}

function findLatestUs(spans: readonly Span[], earliestUs: number): number {
  return spans.reduce((lastUs, { untilUs }) => Math.max(lastUs, untilUs), earliestUs);
}

export function listHitClients(action: ChaosAction): readonly string[] {
  return 'workloads' in action ? action.workloads : [];
}

/** True if the fault hits nothing but hosts that are not `used`, and links that lead to one of them. */
export function hitsOnlyUnused(action: ChaosAction, used: readonly string[], scenario: Scenario): boolean {
  // A node on the smaller side of a partition loses its majority, even if nobody uses the other nodes.
  const sides = action.verb === 'partition' ? action.groups : [];
  const largest = Math.max(0, ...sides.map(({ length }) => length));
  if (sides.some((side) => side.length < largest && side.some((host) => used.includes(host)))) return false;
  const verb = getVerb(action);
  const isLocal = action.verb === 'slow_disk' || action.verb === 'cut_clients' || action.verb === 'wipe_disk';
  const parts = isLocal
    ? toHostKeys(listActionNodes(action))
    : [...verb.breaks(action), ...(verb.mayBreak?.(action) ?? [])];
  const all = listParts([...scenario.nodes, ...scenario.proxies].map(({ name }) => name));
  const inUse = listParts(used);
  return parts.length > 0 && parts.every((part) => all.has(part) && !inUse.has(part));
}

/** Everything that a step can break on these hosts and between them. */
function listParts(hosts: readonly string[]): ReadonlySet<string> {
  return new Set([
    ...toHostKeys(hosts),
    ...toProcessKeys(hosts),
    ...hosts.map(toApplicationKey),
    ...hosts.flatMap((a) => hosts.map((b) => toLinkKey([a, b]))),
  ]);
}

/** The nodes that ever had a replica. A shovel or federation link may run on any node, and connect to any. */
export function listQueueHosts(
  name: string,
  { nodes, proxies }: Scenario,
  history: History,
): readonly string[] {
  const queue = history.queue(name);
  if (queue.link !== null) return [...nodes, ...proxies].map((host) => host.name);
  return [...listHosts(queue), ...queue.members.lists.all.flatMap(({ members }) => members)];
}

/**
 * The nodes and proxies that a client used or tried in this period. If chance picks its node, all candidates count, so
 * that a fault is not idle with one seed and sound with the next.
 */
export function listClientHosts(
  client: string,
  workload: Workload | undefined,
  period: Span,
  { nodes, proxies }: Scenario,
  history: History,
): readonly string[] {
  const { connections, troubles } = history.getWorkload(client);
  const states = history.clients.states.get(client)?.all.filter((span) => meet(span, period)) ?? [];
  const seen = [
    ...states.flatMap(({ node, proxy }) => (proxy === undefined ? node : [node, proxy])),
    ...[...connections.all, ...troubles.all].flatMap((span) => (meet(span, period) ? span.node : [])),
  ];
  const via = workload?.via ?? [];
  if (via.some(({ kind }) => kind === 'service')) return [...seen, ...nodes.map(({ name }) => name)];
  const candidates = workload !== undefined && shufflesAddresses(workload) ? via.map(({ name }) => name) : [];
  const servers = proxies.filter(({ name }) => candidates.includes(name)).flatMap((proxy) => proxy.servers);
  return [...seen, ...candidates, ...servers];
}
