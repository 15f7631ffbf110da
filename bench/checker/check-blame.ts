/**
 * Checks that the blamed step of `chaos` is a cause, by running the scenario without it.
 *
 * Two steps may each suffice for an effect, so that removing one changes nothing. A step therefore counts as a cause if
 * it makes the difference beside some subset of the other steps. Removing a step also shifts later random choices, so a
 * step that makes no difference with this seed gets other seeds before it is reported.
 */
import {
  listWaitCauses,
  listWaitingWorkloads,
  getPeriod,
  type MeasuredWaitCause,
} from '../../sim/analysis/result/wait-cause.ts';
import { tryIfValid } from '../../sim/fixes/edits/change.ts';
import { confirmBlame } from '../../sim/runs/confirm-blame.ts';
import type { CauseSummary, RunResult } from '../../sim/analysis/result/result.ts';
import type { ChaosRow } from '../../sim/scenario/model.ts';
import { counters, duplicated, buildScope, wholeRun, countByFate } from './counts.ts';
import { fatesOf, isServing, measureDepth } from './fates.ts';
import { type TrackedMessage, RunRecording } from './recording.ts';
import { measureSpan, spansOf, type UncertainSpan, waitKinds } from './spans.ts';
import { largest, type Violation } from './violation.ts';
import { replaceSteps } from './variants.ts';
import { findHeadlineEntry } from '../../sim/analysis/causes/chain/blame.ts';
import { describeRun } from '../../sim/output/describe-run.ts';

/** An effect that a result attributes to a step. */
interface Blame {
  readonly effect: string;
  readonly line: number;
  /** The size of the effect in a run, in messages, seconds, nodes or queues. */
  readonly measure: (recording: RunRecording) => number;
  /** The part of the effect that is attributed to the step. */
  readonly size: number;
}

const SUBSETS_MAX = 32;
const OTHER_SEEDS = 3;

/** Checks the blame as `watership run` reports it, after its own reruns. */
export function checkConfirmedBlame(recording: RunRecording): readonly Violation[] {
  const reruns = new Reruns(recording);
  const rounds = confirmBlame(recording.scenario, recording.run);
  for (let step = rounds.next(); ; step = rounds.next()) {
    if (step.done === true)
      return checkBlame(describeRun(recording.run, { blame: step.value }).result, recording, reruns);
    for (const [nth, { chaos, seed }] of step.value.scenarios.entries())
      step.value.onRun(nth, reruns.with(chaos, seed)?.run ?? null);
  }
}

/** Checks the steps behind the worst cause and the worst stall, and every fault that "Why" names. */
export function checkBlame(
  result: RunResult,
  recording: RunRecording,
  reruns = new Reruns(recording),
): readonly Violation[] {
  const [cause] = result.causes;
  const [waitCause] = listWaitCauses(result);
  const ofCause = cause?.fault === undefined ? [] : [blameOfCause(cause, cause.fault.line, recording)];
  const ofStall =
    waitCause?.fault === undefined ? [] : [blameStall(waitCause, waitCause.fault.line, recording)];
  const named = (result.answer.chain?.links ?? []).flatMap(({ key, fault }) => (key && fault?.line) || []);
  const ofHeadline = named.map((line) => blameOfHeadline(result, line, recording));
  const distinct = new Map(
    [...ofHeadline, ...ofCause, ...ofStall].map((each) => [`${each.effect} ${each.line}`, each]),
  );
  return [
    ...[...distinct.values()].flatMap((blame) => checkCause(blame, recording, reruns)),
    ...checkAttribution(result, recording, reruns),
  ];
}

/** What "Why" says of all steps together: that the impact stays without them, or that it does not. */
function checkAttribution(result: RunResult, recording: RunRecording, reruns: Reruns): readonly Violation[] {
  const { cause, steps = [] } = result.answer.chain?.attribution ?? {};
  if (cause !== 'setup' && cause !== 'several_steps') return [];
  const faultLines = (recording.run.faults ?? []).map(({ fault }) => fault!.line);
  // A consumer that gets nothing either way is no better off for keeping its subscription.
  const entry = findHeadlineEntry(result);
  const isStarving =
    entry !== null &&
    !('outcome' in entry) &&
    entry.kind === 'not_consumed' &&
    listWaitingWorkloads(entry).length > 0;
  const { effect, measure, size } = isStarving
    ? blameWait(entry, 0, recording)
    : blameOfHeadline(result, 0, recording);
  const rest = recording.scenario.chaos.filter(({ line }) => !faultLines.includes(line));
  const without = size === 0 ? null : reruns.with(rest, recording.seed);
  if (without === null || without.isIncomplete) return [];
  const goes = measure(recording) - measure(without) > size / 2;
  if (goes === (cause === 'several_steps')) return [];
  return [
    {
      kind: `wrongly attributed to ${cause}: ${effect}`,
      claim: `${effect}: due to ${cause}, with ${steps.length} steps in question`,
      problem: `the effect is ${measure(recording)} with the steps and ${measure(without)} without them`,
    },
  ];
}

function blameOfHeadline(result: RunResult, line: number, recording: RunRecording): Blame {
  const entry = findHeadlineEntry(result);
  if (entry !== null)
    return 'outcome' in entry ? blameOfCause(entry, line, recording) : blameStall(entry, line, recording);
  // `check-work.ts` vouches for the groups.
  const reasons = [...new Set(result.answer.lead?.groups?.map(({ reason }) => reason))];
  const measure = ({ run }: RunRecording): number =>
    run.result.work.groups.reduce((sum, { reason, jobs }) => sum + (reasons.includes(reason) ? jobs : 0), 0);
  return { effect: `jobs (${reasons.join(', ')})`, line, measure, size: measure(recording) };
}

function blameOfCause(
  { outcome, messages, confirmed, first }: CauseSummary,
  line: number,
  recording: RunRecording,
): Blame {
  const measure =
    outcome === 'lost' || outcome === 'stuck'
      ? endingLike(first, confirmed > 0, recording)
      : messageMeasures[outcome];
  return {
    effect: `${outcome} messages`,
    line,
    size: Math.min(messages, measure(recording)),
    measure,
  };
}

/**
 * Counts the messages that end as this one did. Without the step, the same messages may be lost in another way, for
 * example to a full queue, and the step has still caused their loss in this run. If any were confirmed, the answer is
 * about these.
 */
function endingLike(id: string, isConfirmed: boolean, original: RunRecording): Blame['measure'] {
  const example = original.messages.find(({ client, sequence }) => `${client}-${sequence}` === id);
  const ending = example === undefined ? null : describeEnding(example, original);
  return (recording) =>
    recording.messages.filter(
      (message) =>
        (message.confirmedUs !== null) === isConfirmed && describeEnding(message, recording) === ending,
    ).length;
}

/** How far a message came, and what became of it there. */
function describeEnding(message: TrackedMessage, recording: RunRecording): string {
  const { copies, unroutable } = message;
  const { judgeMessage, judgeCopy } = fatesOf(recording);
  if (copies.some(({ isLockedUp, isFinished }) => isLockedUp && !isFinished)) return 'locked up';
  // A publish that the broker has not read when the run ends is blocked, not lost.
  if (copies.length === 0 && unroutable === null && isUnread(message, recording)) return 'unread';
  if (copies.length === 0) return unroutable === null ? 'not routed' : `no route to ${unroutable.queue}`;
  const stages = copies.map(
    (copy) =>
      `${copy.storedUs === null ? 'routed' : 'stored'} ${copy.isRefused ? 'refused' : judgeCopy(copy)}`,
  );
  return `${judgeMessage(message)}: ${[...new Set(stages)].toSorted().join()}`;
}

function isUnread({ client, discardedUs, lastAttemptUs }: TrackedMessage, recording: RunRecording): boolean {
  if (discardedUs !== null) return discardedUs > recording.endUs;
  return spansOf(recording).some(
    ({ kind, names, from, isOpen }) =>
      kind === 'blocked' && isOpen && names.includes(client) && from.min <= lastAttemptUs,
  );
}

const messageMeasures: Record<'duplicated' | 'missed' | 'reordered', Blame['measure']> = {
  duplicated: (recording) => duplicated(wholeRun(recording)).max,
  missed: (recording) =>
    recording
      .events('stream_jumped')
      .reduce(
        (sum, { fields }) => sum + Math.max(0, Number(fields['offset']) - Number(fields['expected'])),
        0,
      ),
  reordered: ({ deliveries }) => {
    const highest = new Map<string, number>();
    return deliveries.filter((delivery) => {
      const { queue, message, deliveries: all } = delivery.copy;
      if (all[0] !== delivery) return false;
      const key = `${queue}\n${message.client}`;
      const before = highest.get(key) ?? -1;
      highest.set(key, Math.max(before, message.sequence));
      return message.sequence < before;
    }).length;
  },
};

type WaitReading = (span: UncertainSpan) => number;

/** A gap between deliveries may be idle time, so the strictest reading that shows a wait of a second is used. */
const WAIT_READINGS: readonly WaitReading[] = [
  ({ certainUs }) => certainUs,
  (span) => (span.isIdle === true ? 0 : measureSpan(span).min),
  (span) => measureSpan(span).max,
];

function blameStall(waitCause: MeasuredWaitCause, line: number, recording: RunRecording): Blame {
  const { kind } = waitCause;
  const { until } = getPeriod(waitCause);
  const clients = listWaitingWorkloads(waitCause);
  // For a consumer that ends without a subscription, that is the effect, whether messages wait for it or not.
  const unsubscribed = (each: RunRecording): number =>
    clients.filter((name) => isUnsubscribed(name, each)).length;
  // A subscription to a queue that is down is no better.
  const starved = (each: RunRecording): number =>
    waitCause.queues.flatMap((queue) => each.run.result.queues[queue] ?? []).every(isServing)
      ? unsubscribed(each)
      : clients.length;
  if (kind !== 'left_behind' && until === null && unsubscribed(recording) > 0)
    return { effect: kind, line, measure: starved, size: starved(recording) };
  // A publisher without confirms waits for nothing, so no span shows that it never got through again.
  const countDetached = ({ run }: RunRecording): number =>
    clients.filter((name) => run.result.clients?.[name] === 'not_recovered').length;
  if (kind === 'long_wait' && until === null && countDetached(recording) > 0)
    return { effect: kind, line, measure: countDetached, size: countDetached(recording) };
  // Without a client that waits, the effect is the messages that stay in the queues. Deleting these frees none.
  const countHeld = ({ run }: RunRecording): number =>
    waitCause.queues
      .flatMap((queue) => run.result.queues[queue] ?? recording.run.result.queues[queue] ?? [])
      .reduce((sum, queue) => sum + measureDepth(queue), 0);
  const held = Math.min(waitCause.messages, countHeld(recording));
  if (kind === 'not_consumed' && clients.length === 0 && until === null && held > 0)
    return { effect: kind, line, measure: countHeld, size: held };
  return blameWait(waitCause, line, recording);
}

function blameWait(waitCause: MeasuredWaitCause, line: number, recording: RunRecording): Blame {
  const reading =
    WAIT_READINGS.find((each) => measureWait(waitCause, recording, recording, each) >= 1) ??
    WAIT_READINGS.at(-1)!;
  const measure = (each: RunRecording): number => measureWait(waitCause, each, recording, reading);
  return { effect: waitCause.kind, line, measure, size: measure(recording) };
}

function measureWait(
  waitCause: MeasuredWaitCause,
  recording: RunRecording,
  original: RunRecording,
  measureWaitUs: WaitReading,
): number {
  const { kind, nodes, queues, messages } = waitCause;
  const { from, until } = getPeriod(waitCause);
  const clients = listWaitingWorkloads(waitCause);
  const { result } = recording.run;
  if (kind === 'not_published' && messages > 0)
    return counters.unsent(buildScope(recording, clients))[0]!.min;
  if (kind === 'not_consumed' && messages === 0)
    return Number(queues.some((queue) => isStarved(queue, recording)));
  switch (kind) {
    case 'cluster_down':
      return Number(nodes.every((node) => result.nodes[node]?.state !== 'running'));
    case 'node_down': {
      const pods = new Map(
        recording.events('pod_state').map(({ fields }) => [fields['node'], fields['state']]),
      );
      // A node that hangs in its boot without the step does not show that the step did not stop it.
      const isAsInOriginal = (node: string): boolean =>
        result.nodes[node]?.state === original.run.result.nodes[node]?.state;
      // A pod that was never created is not down.
      const isDown = (node: string): boolean =>
        recording.scenario.statefulSet === undefined
          ? result.nodes[node]?.state !== 'running' && isAsInOriginal(node)
          : (pods.get(node) ?? 'ready') !== 'ready';
      return nodes.filter(isDown).length;
    }
    case 'cluster_split':
    case 'partitioned':
      return Number(
        nodes.some(
          (node) => result.nodes[node]?.partitions.length !== 0 || result.members[node]?.length === 1,
        ),
      );
    case 'queue_down':
      return Number(
        queues.some((queue) => {
          const state = result.queues[queue];
          // A queue that is deleted without the step does not show that the step did not leave it unavailable.
          const before = original.run.result.queues[queue];
          if (state === undefined) return before === undefined;
          // Nor does one that some nodes still serve, if none does with the step.
          if (before !== undefined && !isServing(before)) return !isServing(state);
          const views = Object.values(result.views).flatMap((view) => view[queue] ?? []);
          return !isServing(state) || views.some((view) => view.state !== 'running');
        }),
      );
    case 'left_behind':
      return countByFate(wholeRun(recording), ['waiting', 'unreachable']).min;
    default: {
      // The longest wait of these clients within the reported period, in seconds.
      const untilUs = until === null ? recording.endUs : until * 1_000_000;
      const names = clients.length > 0 ? clients : queues;
      const waits = spansOf(recording).filter(
        (span) => waitKinds.includes(span.kind) && span.names.some((name) => names.includes(name)),
      );
      // A wait that ends is no wait for good.
      const alike = until === null ? waits.filter(({ isOpen }) => isOpen) : waits;
      const overlaps = alike.map((span) =>
        Math.min(
          measureWaitUs(span),
          Math.min(span.until.max, untilUs) - Math.max(span.from.min, from * 1_000_000),
        ),
      );
      return largest(overlaps) / 1_000_000;
    }
  }
}

/** True if messages for this queue wait, or are routed nowhere, when the run ends. */
function isStarved(queue: string, recording: RunRecording): boolean {
  return spansOf(recording).some(
    ({ kind, names, isOpen }) => kind === 'delivery' && isOpen && names[0] === queue,
  );
}

/** True if the workload is a consumer, and none of its clients subscribes or polls when the run ends. */
function isUnsubscribed(workload: string, recording: RunRecording): boolean {
  const kind = recording.scenario.workloads.find(({ name }) => name === workload)?.kind;
  if (kind !== 'consume' && kind !== 'service' && kind !== 'get') return false;
  const events = recording.events(
    'consumer_started',
    'polling_started',
    'consumer_cancelled',
    'channel_closed',
    'connection_lost',
  );
  return !buildScope(recording, [workload]).clients.some((client) => {
    const last = events.findLast(
      ({ fields, timeUs }) =>
        [client, workload].includes(String(fields['workload'])) && timeUs < recording.endUs,
    );
    return ['consumer_started', 'polling_started'].includes(String(last?.fields['record']));
  });
}

/** Runs of the scenario with some of its steps. Each is made once. */
class Reruns {
  private readonly known = new Map<string, RunRecording | null>();

  constructor(private readonly original: RunRecording) {}

  /** Null if the cluster does not form with this seed. */
  with(rows: readonly ChaosRow[], seed: number): RunRecording | null {
    const { scenario, endUs } = this.original;
    if (rows.length === scenario.chaos.length && seed === this.original.seed) return this.original;
    const key = `${seed} ${rows.map(({ index }) => index).join()}`;
    if (!this.known.has(key))
      this.known.set(
        key,
        tryIfValid(() => new RunRecording(replaceSteps(scenario, rows, endUs), seed)),
      );
    return this.known.get(key) ?? null;
  }
}

function checkCause(
  { effect, line, measure, size }: Blame,
  recording: RunRecording,
  reruns: Reruns,
): Violation[] {
  const { chaos } = recording.scenario;
  const blamed = chaos.filter((row) => row.line === line);
  const others = chaos.filter((row) => row.line !== line);
  const claim = `${effect}: caused by line ${line} (${blamed.map(({ text }) => text).join('; ')})`;
  if (!recording.events('fault_began').some(({ fields }) => Math.abs(Number(fields['line'])) === line))
    return [{ kind: 'blames a step that never ran', claim, problem: 'the journal has no such step' }];
  if (size === 0) return [];
  const makesDifference = (rest: readonly ChaosRow[], seed: number): boolean => {
    const all = chaos.filter((row) => row.line === line || rest.includes(row));
    const run = reruns.with(all, seed);
    const withIt = run === null ? 0 : measure(run);
    if (withIt < size / 2) return false;
    const without = reruns.with(rest, seed)!;
    // A run that hits a limit proves nothing.
    return without.isIncomplete || withIt - measure(without) >= size / 2;
  };
  const seeds = Array.from({ length: OTHER_SEEDS }, (_, nth) => recording.seed + 1 + nth);
  if (listSubsets(others).some((rest) => makesDifference(rest, recording.seed))) return [];
  // With many steps, those subsets may all lack the ones that end a fault, such as the start of a killed node.
  const faultLines = new Set(recording.run.faults?.map(({ fault }) => fault!.line));
  const repairs = others.filter((row) => !faultLines.has(row.line));
  const withRepairs = listSubsets(others.filter((row) => faultLines.has(row.line))).map((faults) =>
    others.filter((row) => faults.includes(row) || repairs.includes(row)),
  );
  if (withRepairs.some((rest) => makesDifference(rest, recording.seed))) return [];
  if (seeds.some((seed) => makesDifference(others, seed) || makesDifference([], seed))) return [];
  const sizes = [recording, reruns.with(others, recording.seed)!].map((each) =>
    Number(measure(each).toFixed(1)),
  );
  const problem = `the effect is ${sizes[0]} with the step and ${sizes[1]} without it; nor does the step matter beside fewer steps, or with other seeds`;
  return [{ kind: `wrong step blamed: ${effect}`, claim, problem }];
}

/** Subsets of the steps, the most telling first: all, none, each prefix, all but one, then the others. */
function listSubsets(rows: readonly ChaosRow[]): readonly (readonly ChaosRow[])[] {
  const masks = Array.from({ length: Math.min(2 ** rows.length, SUBSETS_MAX) }, (_, mask) => mask);
  const subsets = [
    rows,
    ...rows.map((_, index) => rows.slice(0, index)),
    ...rows.map((_, index) => rows.toSpliced(index, 1)),
    ...masks.map((mask) => rows.filter((_, index) => index < 31 && (mask >> index) % 2 === 1)),
  ];
  return [...new Map(subsets.map((each) => [each.map(({ index }) => index).join(), each])).values()].slice(
    0,
    SUBSETS_MAX,
  );
}
