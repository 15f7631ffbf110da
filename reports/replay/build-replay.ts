/** Makes the replay of a run from the data of its report. */
import type { NodeState } from '../../sim/analysis/result/result.ts';
import { listWaitCauses, listWaitingWorkloads, getPeriod } from '../../sim/analysis/result/wait-cause.ts';
import type { QueueLane, RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { formatNumber } from '../../sim/text/phrases.ts';
import { listNodeConditions } from './node-conditions.ts';
import { REPLICA_WORDS } from '../data/replica-words.ts';
import { buildClients } from './clients.ts';
import { type NodeBox, arrangeBoxes, haveSameQueue } from './boxes.ts';
import type { Replay, ReplayLoss, ReplayNode, ReplaySpan, PileEntry } from './replay.ts';
import { type Affected, listAffectedMessages } from './affected.ts';
import { planParts, chooseStills } from './moments.ts';
import { NodePiles } from './piles.ts';
import { buildProxies } from './proxies.ts';
import { traceRoles } from './roles.ts';
import { covers, joinSpans, findPeriods } from './periods.ts';
import { cutBursts, isInstant } from '../../sim/analysis/result/bursts.ts';
import { findWaitKind } from '../../sim/analysis/result/problem-summary.ts';

/** The picture adds up the messages of at most this many queues: the affected ones, and then the longest. */
const QUEUES_MAX = 60;
/** The number of regular points of a pile. */
const GRID = 160;
/** The longest time that lost messages take to fall, if nothing else happens on their node. */
const FALL_US = 1_000_000;
/** Within this time, only damage replaces a step as the caption. */
const STEP_SHOWN_US = 1_000_000;

interface ReplayWait extends ReplaySpan {
  readonly clients: readonly string[];
}

export function buildReplay(whole: RunReport): Replay {
  // The drain at the end of a run says nothing about the cluster, and may take minutes.
  const endUs = whole.drainFromUs ?? whole.endUs;
  const report = { ...whole, endUs };
  const affected = listAffectedMessages(report);
  const lanes = selectShownLanes(report, affected);
  const losing = new Set(affected.filter(({ outcome }) => outcome === 'lost').map(({ node }) => node));
  const boxes = arrangeBoxes(report, lanes, losing);
  const piles = new NodePiles(lanes, report, affected);
  const conditions = listNodeConditions(report);
  const nodes = boxes.map((box) => ({
    ...buildReplayNode(box, report, lanes, piles, affected),
    conditions: conditions.filter(({ node }) => box.nodes.includes(node)),
  }));
  const waitSpans = selectWaitSpans(report);
  const queues = lanes.map(({ queue }) => queue);
  const [type = 'stream', otherType] = new Set(lanes.map((lane) => lane.type));
  const replay = {
    endUs,
    queues,
    subject: describeSubject(queues, report.queueLanes.length),
    replicaWord: otherType === undefined ? REPLICA_WORDS[type] : 'replica',
    nodes,
    links: buildLinks(boxes, report.partitions),
    clients: buildClients(report, boxes),
    proxies: buildProxies(report),
    waits: splitWaits(waitSpans, report),
  };
  const captions = listCaptions(report);
  const areRivals = (a: number, b: number): boolean => haveSameQueue(boxes[a]!, boxes[b]!, lanes);
  const { stills, worstUs } = chooseStills(replay, report.faults, waitSpans, areRivals);
  const parts = planParts(replay, captions, stills);
  return { ...replay, captions, stills, worstUs, parts };
}

function listCaptions({ story: events, faults }: RunReport): Replay['captions'] {
  const hidesStep = (us: number): boolean =>
    faults.every(({ fromUs }) => fromUs !== us) &&
    faults.some(({ fromUs }) => fromUs < us && us < fromUs + STEP_SHOWN_US);
  return events
    .filter(
      ({ timeUs, because }, nth) =>
        because !== undefined || (timeUs !== events[nth - 1]?.timeUs && !hidesStep(timeUs)),
    )
    .map(({ timeUs, sentence, plainSentence = sentence, because }) => {
      const steps = faults.filter(({ fromUs }) => fromUs === timeUs && !because).map(({ now }) => now);
      return [timeUs, steps.join('. ') || plainSentence] as const;
    });
}

function describeSubject(queues: readonly string[], queueCount: number): string {
  if (queueCount === 0) return 'No queues';
  const [only] = queues;
  if (queues.length === 1)
    return `Queue "${only}"${queueCount > 1 ? `, 1 of ${formatNumber(queueCount)}` : ''}`;
  if (queues.length === 2 && queueCount === 2) return 'Both queues';
  return `${queues.length === queueCount ? 'All' : `${queues.length} of`} ${formatNumber(queueCount)} queues`;
}

function selectShownLanes(
  { queueLanes, piles, result }: RunReport,
  affected: readonly Affected[],
): readonly QueueLane[] {
  const { headline } = result;
  const waitCauses = listWaitCauses(result);
  const of = (outcome: Affected['outcome']): ReadonlySet<string> =>
    new Set(affected.filter((each) => each.outcome === outcome).map(({ queue }) => queue));
  const stuck = new Set(
    waitCauses.filter(({ kind }) => kind === findWaitKind(headline.problem)).flatMap(({ queues }) => queues),
  );
  const refused = new Set(
    result.work.groups.filter(({ state }) => state === 'refused').map(({ queue }) => queue),
  );
  const choice = [of('lost'), stuck, refused, of('duplicated')].find((queues) =>
    queueLanes.some(({ queue }) => queues.has(queue)),
  );
  // The queue of the same name in another cluster belongs to the picture: clients move from one to the other.
  const names = choice && new Set([...choice].map(stripCluster));
  const wanted = queueLanes.filter(({ queue }) => names === undefined || names.has(stripCluster(queue)));
  if (wanted.length <= QUEUES_MAX) return wanted;
  const peaks = new Map<string, number>();
  for (const { queue, points } of piles)
    peaks.set(
      queue,
      points.reduce((most, [, messages]) => Math.max(most, messages), peaks.get(queue) ?? 0),
    );
  return wanted
    .toSorted((a, b) => (peaks.get(b.queue) ?? 0) - (peaks.get(a.queue) ?? 0))
    .slice(0, QUEUES_MAX);
}

/** The plain name of a queue: `orders` for `orders@frankfurt`. */
function stripCluster(queue: string): string {
  return queue.replace(/@[^@]+$/, '');
}

function buildReplayNode(
  { name, nodes, side }: NodeBox,
  report: RunReport,
  lanes: readonly QueueLane[],
  piles: NodePiles,
  affected: readonly Affected[],
): Omit<ReplayNode, 'conditions'> {
  const states = mergeStates(nodes, report);
  const leads = joinSpans(
    lanes.flatMap(({ leaders }) =>
      leaders.filter(({ node, toUs, fromUs }) => nodes.includes(node) && toUs > fromUs),
    ),
  );
  const [first, ...others] = nodes.map((node) => report.zones.find((each) => each.node === node));
  const shared = others.every((each) => each?.zone === first?.zone) ? first : undefined;
  const lost = collectLosses(nodes, affected, report);
  const times = chooseSampleTimes(report, lanes, nodes, lost);
  const pile = keepCorners(
    times.map((us): PileEntry => {
      const all = piles.messages(nodes, us);
      const toBeLost = Math.min(all, piles.affectedMessages('lost', nodes, us));
      const toBeDuplicated = Math.min(all - toBeLost, piles.affectedMessages('duplicated', nodes, us));
      return [us, all, toBeLost, toBeDuplicated];
    }),
  );
  return {
    name,
    nodes,
    side,
    states,
    leads,
    pile,
    roles: traceRoles(nodes, lanes, report.endUs),
    losses: lost.map((loss) => ({ ...loss, fallsUs: computeFallUs(loss.atUs, pile) })),
    zone: shared?.zone ?? null,
    ...(shared && { zoneName: shared.name }),
  };
}

/** The states of a box. A box has the state of most of its nodes, or else runs if any of them does. */
function mergeStates(nodes: readonly string[], { nodeLanes }: RunReport): ReplayNode['states'] {
  const lanes = nodeLanes.filter(({ node }) => nodes.includes(node));
  const times = [...new Set(lanes.flatMap(({ spans }) => spans.map(({ fromUs }) => fromUs)))];
  const stateAt = (us: number): NodeState =>
    findMajorityState(lanes.map(({ spans }) => spans.findLast(({ fromUs }) => fromUs <= us)!.state));
  return dropRepeats(times.toSorted((a, b) => a - b).map((us): [number, NodeState] => [us, stateAt(us)]));
}

function findMajorityState(states: readonly NodeState[]): NodeState {
  const hasMajority = (state: NodeState): boolean =>
    states.filter((other) => other === state).length * 2 > states.length;
  return states.find(hasMajority) ?? (states.includes('running') ? 'running' : states[0]!);
}

/** Times at which a pile is looked at: regular ones, and each change, with the moment before it. */
function chooseSampleTimes(
  { endUs, linkCuts, nodeLanes }: RunReport,
  lanes: readonly QueueLane[],
  nodes: readonly string[],
  losses: readonly Pick<ReplayLoss, 'atUs'>[],
): readonly number[] {
  const finestUs = endUs / 2_000;
  const states = nodeLanes.filter(({ node }) => nodes.includes(node)).flatMap(({ spans }) => spans);
  const changes = [...lanes.flatMap(({ leaders, mirrors }) => [...leaders, ...mirrors]), ...linkCuts].flatMap(
    ({ fromUs, toUs }) => [fromUs, toUs],
  );
  const own = [...new Set([...changes, ...losses.map(({ atUs }) => atUs)])].toSorted((a, b) => a - b);
  // Many queues change at almost the same time. One look is enough for changes that the picture cannot show apart.
  const distinct =
    lanes.length <= 3 ? own : own.filter((us, nth) => nth === 0 || us - own[nth - 1]! > finestUs);
  const regular = Array.from({ length: GRID + 1 }, (_, nth) => Math.round((nth / GRID) * endUs));
  const exact = [...distinct, ...states.map(({ fromUs }) => fromUs)];
  return [...new Set([...regular, ...exact.flatMap((us) => [Math.max(0, us - 1), us])])]
    .filter((us) => us <= endUs)
    .toSorted((a, b) => a - b);
}

/** The bursts of losses on these nodes, in order. */
function collectLosses(
  nodes: readonly string[],
  affected: readonly Affected[],
  report: RunReport,
): Omit<ReplayLoss, 'fallsUs'>[] {
  const own = affected.filter(({ outcome, node }) => outcome === 'lost' && nodes.includes(node));
  const cells = own.flatMap((each) => each.cells);
  return cutBursts(cells, { faultsUs: report.faults.map(({ fromUs }) => fromUs) }).map((burst) => ({
    atUs: burst.toUs,
    messages: burst.count,
    ...(!isInstant(burst) && { steps: burst.cells.map(({ atUs, count }) => [atUs, count] as const) }),
  }));
}

/** The messages have fallen before new ones come to the node. */
function computeFallUs(atUs: number, pile: readonly PileEntry[]): number {
  const after = pile.findIndex(([us]) => us >= atUs);
  const left = pile[after]?.[1] ?? 0;
  const nextUs = pile.find(([us, messages], nth) => nth > after && us > atUs && messages > left)?.[0];
  return Math.max(1_000, Math.min(FALL_US, (nextUs ?? Infinity) - atUs - 1));
}

function buildLinks(boxes: readonly NodeBox[], partitions: RunReport['partitions']): Replay['links'] {
  return boxes.flatMap((a, first) =>
    boxes.slice(first + 1).map((b, nth) => ({
      between: [first, first + 1 + nth] as const,
      cuts: findCuts(a, b, partitions),
    })),
  );
}

/** The ranges in which two boxes do not reach each other. */
function findCuts(a: NodeBox, b: NodeBox, partitions: RunReport['partitions']): readonly ReplaySpan[] {
  const hasBoth = (names: readonly string[]): boolean =>
    names.includes(a.nodes[0]!) && names.includes(b.nodes[0]!);
  const areSingle = a.nodes.length === 1 && b.nodes.length === 1;
  return joinSpans(
    partitions.filter(({ apart, sides }) => (areSingle ? apart.some(hasBoth) : !sides.some(hasBoth))),
  );
}

/** Each entry that differs from the one before. */
function dropRepeats<Entry extends readonly [number, ...unknown[]]>(entries: readonly Entry[]): Entry[] {
  return entries.filter((entry, nth) => {
    const before = entries[nth - 1];
    return before === undefined || entry.some((value, at) => at > 0 && value !== before[at]);
  });
}

/** Each entry that differs from the one before or after, so that lines between the entries are true. */
function keepCorners(pile: readonly PileEntry[]): PileEntry[] {
  const isLike = (a: PileEntry, b: PileEntry | undefined): boolean =>
    b !== undefined && a[1] === b[1] && a[2] === b[2] && a[3] === b[3];
  return pile.filter((entry, nth) => !isLike(entry, pile[nth - 1]) || !isLike(entry, pile[nth + 1]));
}

/** The wait causes of the result that begin within the replay. */
function selectWaitSpans({ result, endUs }: RunReport): readonly ReplayWait[] {
  return listWaitCauses(result)
    .map((waitCause) => {
      const { from, until } = getPeriod(waitCause);
      return {
        clients: listWaitingWorkloads(waitCause),
        fromUs: Math.round(from * 1_000_000),
        toUs: Math.min(endUs, Math.round((until ?? Infinity) * 1_000_000)),
      };
    })
    .filter(({ fromUs, toUs }) => fromUs < toUs);
}

/** The times within these spans at which their clients wait. A new range begins whenever the set of clients changes. */
function splitWaits(
  waitSpans: readonly ReplayWait[],
  { clientLanes, endUs }: RunReport,
): readonly ReplaySpan[] {
  const lanes = clientLanes.filter(({ name }) => waitSpans.some(({ clients }) => clients.includes(name)));
  return findPeriods([...waitSpans, ...lanes.flatMap(({ waits }) => waits)], endUs, (us) => {
    const stalled = new Set(waitSpans.flatMap((span) => (covers(span, us) ? span.clients : [])));
    const waiting = lanes.filter(
      ({ name, waits }) => stalled.has(name) && waits.some((wait) => covers(wait, us)),
    );
    return waiting.length > 0 ? waiting.map(({ name }) => name) : null;
  }).map(({ fromUs, toUs }) => ({ fromUs, toUs }));
}
