/** "Why" for a run without an impact: the faults that it survived, how, and what that does not prove. */
import { groupBy } from '../../../../model/kernel/get-or-insert.ts';
import { getVerb } from '../../../scenario/chaos/verbs.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { TimelineEvent } from '../../result/result.ts';
import { describeRecord } from '../../why/clauses/record-clauses.ts';
import { findRecords } from '../../why/clauses/trace.ts';
import { formatMoment, formatNumber, formatSeconds, formatTimes } from '../../words/phrases.ts';
import type { PerformedStep } from '../../../scenario/chaos/row-model.ts';
import type { ChaosAction } from '../../../scenario/chaos/actions.ts';
import type { PerformedChaos } from '../../facts/ended-run.ts';
import { hasHit, TOOK_EFFECT } from '../../../../model/world/records/step-report.ts';
import { describePerformed } from '../../words/step-outcomes.ts';
import { computeDurationUs } from '../../../scenario/chaos/endings.ts';
import { isStaging } from '../../../scenario/chaos/clients.ts';

/** Of more different steps, the faults come first. */
const STEPS_NAMED_MAX = 3;

/** `isUndetectedKnown`: a caveat says that no node detected the fault. */
export function describeSurvived(
  { chaos, steps: performed }: Pick<PerformedChaos, 'chaos' | 'steps'>,
  timeline: readonly TimelineEvent[],
  history?: History,
  isUndetectedKnown = false,
): string {
  const hits = performed.filter(
    ({ action, report }) => isDisturbance(action) && !isStaging(action) && hasHit(report),
  );
  // The faults of a nemesis make one sentence.
  const steps = [...groupBy(hits, ({ row }) => row)].map(([row, [step]]) =>
    row.action.verb === 'nemesis' ? { ...step!, action: row.action, report: TOOK_EFFECT } : step!,
  );
  const alike = [
    ...groupBy(steps, (step) =>
      describePerformed(step, computeDurationUs({ ...step.row, action: step.action }, chaos)),
    ),
  ];
  const isFault = ([, [step]]: (typeof alike)[number]): boolean =>
    getVerb(step!.action).breaks(step!.action).length > 0;
  const named = alike.toSorted((a, b) => Number(isFault(b)) - Number(isFault(a))).slice(0, STEPS_NAMED_MAX);
  const faults = alike
    .filter((each) => named.includes(each))
    .map(([text, { length }]) => (length === 1 ? `${text}.` : `${text}, ${formatTimes(length)}.`));
  const timesS = steps.map(({ timeUs }) => timeUs / 1_000_000);
  const isTimed = steps.every(({ action }) => action.verb !== 'nemesis');
  return [
    ...faults,
    ...(named.length < alike.length ? ['The report lists the other steps.'] : []),
    ...(history && !isUndetectedKnown ? [...describeDetection(history), ...describePause(history)] : []),
    ...(isTimed ? describeNewLeaders(timeline, timesS) : []),
  ].join(' ');
}

export function describeNotCovered(steps: readonly PerformedStep[]): string {
  return steps.some(({ action, report }) => isDisturbance(action) && hasHit(report))
    ? 'Other faults, and bugs in RabbitMQ itself, are not covered.'
    : `No fault ${steps.some(({ action }) => isDisturbance(action)) ? 'ran as written' : 'was injected'}, and bugs in RabbitMQ itself are not covered.`;
}

function isDisturbance(action: ChaosAction): boolean {
  const verb = getVerb(action);
  return verb.kind !== 'harmless' && !['query', 'health_check'].includes(verb.purpose(action));
}

function describeDetection(history: History): readonly string[] {
  const lost = history.peers.all.find(({ reason }) => reason === 'net_tick_timeout');
  const hasFailover = history.queues.all.some(({ promotions }) =>
    promotions.some(({ timeUs }) => timeUs > 0),
  );
  if (lost !== undefined)
    return hasFailover ? [] : [`${lost.node} declared ${lost.peer} down, but no queue changed its leader.`];
  const names = new Set([...history.nodes.all].map(({ name }) => name));
  const silences = [...names].flatMap((node) =>
    history.waits.list('host', node).filter(({ kind, on }) => kind === 'silence' && names.has(on)),
  );
  const areOver = silences.length > 0 && silences.every(({ untilUs }) => untilUs !== Infinity);
  return areOver && history.peers.all.length === 0 ? ['No node was declared down.'] : [];
}

function describePause(history: History): readonly string[] {
  const [pause] = [...history.nodes.all]
    .flatMap(({ outages }) => outages.all.filter(({ how }) => how === 'paused'))
    .toSorted((a, b) => a.number - b.number);
  const [record] = findRecords(history, pause?.number);
  return record === undefined
    ? []
    : [`At ${formatMoment(record.timeUs / 1_000_000)}, ${describeRecord(record, history)!.text}.`];
}

/** Says which queues got a new leader after a fault, and how soon. `faults` are the times of the faults, in order. */
function describeNewLeaders(
  timeline: readonly TimelineEvent[],
  faults: readonly number[],
): readonly string[] {
  const faultBefore = (time: number): number => faults.findLast((fault) => fault <= time) ?? Infinity;
  const elected = timeline.filter(
    ({ event, time }) => faultBefore(time) !== Infinity && event === 'queue_promoted',
  );
  const byQueue = new Map(elected.toReversed().map((each) => [each['queue'], each]));
  const [only, ...others] = byQueue.values();
  if (only === undefined) return [];
  const last = Math.max(...[...byQueue.values()].map(({ time }) => time - faultBefore(time)));
  return others.length === 0
    ? [
        `${String(only['node'])} became the leader of queue "${String(only['queue'])}" after ${formatSeconds(last)}.`,
      ]
    : [`${formatNumber(byQueue.size)} queues had new leaders within ${formatSeconds(last)}.`];
}
