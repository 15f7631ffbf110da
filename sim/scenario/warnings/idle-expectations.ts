/** Warns of expectations whose result no run can change. */
import { toQueueKey } from '../../world/records/queue-key.ts';
import { computePlannedDuration } from '../build/order.ts';
import type { Checker } from '../checks/checker.ts';
import { collectDeclarations } from '../declared.ts';
import type { Bound, ExpectBlock, MetricExpectation, QueueExpectation } from '../expect-model.ts';
import type { Scenario } from '../model.ts';
import { applicationMetrics, isTimeMetric } from '../results.ts';
import { formatTime } from '../units.ts';
import {
  listSubjects,
  type MeasuredScope,
  type MetricObstacle,
  type MetricSubject,
  SECTION_PRECONDITIONS,
  TRAFFIC_METRICS,
  type TrafficMetric,
  WORKLOAD_SUBJECTS,
} from './metric-table.ts';

type BoundedMetric = Pick<MetricExpectation, 'figure' | 'bounds'>;

export function warnOfIdleExpectations(at: Checker, block: ExpectBlock, scenario: Scenario): void {
  warnOfTraffic(at, block, scenario);
  warnOfSections(at, block, scenario);
  warnOfTimeline(at.in('timeline'), block, scenario);
  block.at.forEach(({ timeUs, queues }, index) => {
    if (timeUs !== null) return;
    for (const queue of queues) warnOfEmptiedQueue(at.in('at', index, 'queues', queue.name), queue, scenario);
  });
}

function warnOfTraffic(at: Checker, block: ExpectBlock, scenario: Scenario): void {
  const check = (
    place: Checker,
    expected: readonly MetricExpectation<TrafficMetric>[],
    subjects: readonly MetricSubject[],
    scope: MeasuredScope = { scenario },
  ): void => {
    for (const each of expected) warnOfMetric(place, each, findObstacle(each.figure, subjects, scope));
  };
  check(at.in('messages'), block.messages, ['run']);
  check(at.in('availability'), block.availability, ['run']);
  for (const { name, figures: expected } of block.queues) check(at.in('queues', name), expected, ['queue']);
  const workloads = new Map(scenario.workloads.map((workload) => [workload.name, workload]));
  for (const { name, figures: expected } of block.workloads) {
    const workload = workloads.get(name) ?? workloads.get(name.replace(/\.\d+$/, ''))!;
    const isGroup = workload.name === name && workload.count > 1;
    check(at.in('workloads', name), expected, listSubjects(workload), { scenario, workload, isGroup });
  }
}

function findObstacle(
  metric: TrafficMetric,
  own: readonly MetricSubject[],
  scope: MeasuredScope,
): MetricObstacle | false {
  const { subjects, needs = [] } = TRAFFIC_METRICS[metric];
  const isMeasured = (subject: MetricSubject): boolean => subjects.includes(subject);
  if (own.some(isMeasured)) return needs.map((check) => check(scope)).find(Boolean) ?? false;
  const titles = subjects.flatMap((each) =>
    each === 'run' || each === 'queue' ? [] : WORKLOAD_SUBJECTS[each].title,
  );
  const owner = scope.scenario.workloads.find((workload) => listSubjects(workload).some(isMeasured));
  const places = [
    ...(owner === undefined ? [] : [`workloads.${owner.name}`]),
    ...(isMeasured('run') ? [isTimeMetric(metric) ? 'availability' : 'messages'] : []),
  ];
  const name = scope.workload === undefined ? 'a queue' : `"${scope.workload.name}"`;
  return {
    reason: `it counts for ${titles.join(' and ')}, and not for ${name}`,
    hint:
      places.length === 0
        ? 'remove it'
        : `move it to ${places.map((place) => `expect.${place}`).join(' or ')}`,
  };
}

function warnOfSections(at: Checker, block: ExpectBlock, scenario: Scenario): void {
  const { scorecard = [], outcomes = [], series = [], resources = [] } = block;
  const check = (
    section: keyof typeof SECTION_PRECONDITIONS,
    place: Checker,
    expected: readonly BoundedMetric[],
  ): void => {
    for (const each of expected)
      warnOfMetric(place, each, SECTION_PRECONDITIONS[section][each.figure]?.({ scenario }) ?? false);
  };
  // In a column, `>= 0` means `any`, which names the damage.
  for (const each of scorecard)
    if (each.column !== 'ends' && !admitsAll(each.bounds))
      check('scorecard', at, [{ figure: each.column, bounds: each.bounds }]);
  for (const each of outcomes.filter(({ bounds }) => bounds.length > 0))
    check('outcomes', at.in(...each.path.slice(0, -1)), [each]);
  series.forEach((row, index) => check('series', at.in('series', index), row.figures));
  for (const { node, figures: expected } of resources) check('resources', at.in('resources', node), expected);
}

function warnOfMetric(
  map: Checker,
  { figure: metric, bounds }: BoundedMetric,
  obstacle: MetricObstacle | false,
): void {
  const at = map.in(metric).key;
  const isCount = !isTimeMetric(metric) && !applicationMetrics.some((each) => each === metric);
  if (obstacle === false) {
    if (isCount && admitsAll(bounds))
      warnOfCertainty(at, `${metric} is never negative`, 'for at least one, write "> 0"');
    return;
  }
  const finding = `${metric} is ${isCount ? 'always 0' : 'never measured'}, because ${obstacle.reason}`;
  if (isCount && admitsZero(bounds)) warnOfCertainty(at, finding, obstacle.hint);
  else at.warn(finding, obstacle.hint);
}

function warnOfTimeline(at: Checker, { timeline }: ExpectBlock, scenario: Scenario): void {
  const { workloads, chaos, settleUs, settlesUntilQuiet } = scenario;
  const endUs = settlesUntilQuiet ? null : computePlannedDuration(workloads, chaos, settleUs);
  timeline.forEach(({ count, afterUs }, index) => {
    if (count === null || !admitsZero(count)) return;
    if (admitsAll(count))
      warnOfCertainty(
        at.in(index, 'count'),
        'a count is never negative',
        'for at least one event, leave it out',
      );
    else if (afterUs !== null && endUs !== null && afterUs >= endUs)
      warnOfCertainty(
        at.in(index, 'after'),
        `the run ends at ${formatTime(endUs)}`,
        'use an earlier time, or increase settle',
      );
  });
}

function warnOfEmptiedQueue(at: Checker, { name, fields }: QueueExpectation, scenario: Scenario): void {
  const hint = 'write time: before_drain';
  for (const each of fields) {
    if (each.kind !== 'count' || !each.anyOf.some(admitsZero)) continue;
    const { key } = at.in(each.field);
    if (each.field === 'messages_unacknowledged')
      key.warn(
        'this expectation misses unacknowledged messages: at "end", the consumers have been closed',
        hint,
      );
    else if (each.field === 'messages_ready' && scenario.drain && !isStream(name, scenario))
      key.warn('this expectation misses a backlog: at "end", the final drain has emptied the queue', hint);
  }
}

function isStream(key: string, scenario: Scenario): boolean {
  return collectDeclarations(scenario).queues.some(
    ({ cluster, name, type }) => type === 'stream' && toQueueKey(cluster, name) === key,
  );
}

/** A comparison with another metric depends on the run, so it is not known to hold. */
function admitsZero(bounds: readonly Bound[]): boolean {
  return bounds.every(({ comparison, than }) => {
    if (typeof than !== 'number') return false;
    if (than === 0) return ['=', '<=', '>='].includes(comparison);
    return comparison === '!=' || comparison.startsWith(than > 0 ? '<' : '>');
  });
}

function admitsAll(bounds: readonly Bound[]): boolean {
  return admitsZero(bounds) && bounds.every(({ comparison }) => comparison.startsWith('>'));
}

function warnOfCertainty(at: Checker, reason: string, hint?: string): void {
  at.warn(`this expectation cannot fail: ${reason}`, hint, { cannotFail: true });
}
