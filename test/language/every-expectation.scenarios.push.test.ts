// Every key of `expect` passes in one run and fails in another, for each kind of subject that has it. Wherever
// validation warns instead, no run moves the metric.
import { expect, test } from 'vitest';
import { verify } from '../../sim/app/api/verify.ts';
import { formerKeys } from '../../sim/scenario/former-keys.ts';
import {
  expectedCounts,
  serviceMeasures,
  workMetrics,
  coverageGapKinds,
  isKnownGap,
  proofGapKinds,
} from '../../sim/scenario/results.ts';
import { LanguageSection } from '../../sim/scenario/spelling/section.ts';
import { replacePath } from '../../sim/scenario/text/data-paths.ts';
import type { Data, Path } from '../../sim/scenario/text/document.ts';
import { writtenEventFields } from '../../sim/scenario/events/event-schema.ts';
import { listSubjects, TRAFFIC_METRICS } from '../../sim/scenario/warnings/metric-table.ts';
import { collectDeclarations } from '../../sim/scenario/declared.ts';
import { toQueueKey } from '../../sim/world/records/queue-key.ts';
import { METRIC_EXAMPLES, OTHER_KEYS } from './expectation-examples.ts';
import { readExample } from './one-run.ts';
import { getVersion } from '../../sim/catalog/versions/versions.ts';
import { isSubscriber } from '../../sim/scenario/workload-roles.ts';
import { loadText, simulate } from '../simulation.ts';

function listKeys(...path: Path): readonly string[] {
  return [...LanguageSection.at(['expect', ...path]).keys];
}

const COLUMNS = [...expectedCounts, 'outage'];
/** The sections whose keys are bounds, and that have one kind of subject. */
const SECTIONS = {
  scorecard: COLUMNS,
  services: serviceMeasures,
  work: workMetrics,
  by_consumer: workMetrics,
  resources: listKeys('resources', 'NODE'),
  series: listKeys('series', 0).filter((key) => key !== 'after' && key !== 'before'),
  at: listKeys('at', 0, 'queues', 'QUEUE').filter((key) => key.startsWith('messages_')),
};

function load(data: Data) {
  return loadText('example.yaml', JSON.stringify(data, null, 1))[0]!;
}

/** Runs an example with a bound on every metric of every subject. A case is a kind of subject with a metric. */
function judgeAll(example: string, chooseLimit: (cases: readonly string[]) => number) {
  const data = readExample(example);
  const plain = load(data);
  const casesByPath = new Map<string, readonly string[]>();
  let written: Data = { other_damage: 'any', series: [{}], at: [{ time: 'before_drain' }] };
  const add = (path: Path, subjects: readonly string[], metrics = listKeys(...path)): void => {
    for (const metric of metrics) {
      // The former name of a counter is the same limit as its name.
      if (Object.values<string>(formerKeys.counters).includes(metric)) continue;
      if (metric.startsWith('highest_') && !getVersion(plain.rabbitmq).hasTimedQuorumQueues) continue;
      const cases = subjects.map((subject) => `${subject} ${metric}`);
      casesByPath.set(['expect', ...path, metric].join(), cases);
      written = replacePath(written, [...path, metric], {
        max: metric === 'outage' ? '1s' : chooseLimit(cases),
      });
    }
  };
  add([], ['scorecard'], COLUMNS);
  add(['messages'], ['run']);
  add(['availability'], ['run']);
  add(['work'], ['work'], SECTIONS.work);
  add(['series', 0], ['series'], SECTIONS.series);
  add(['resources', plain.nodes[0]!.name], ['resources']);
  for (const workload of plain.workloads) {
    add(['workloads', workload.name], listSubjects(workload), Object.keys(TRAFFIC_METRICS));
    if (isSubscriber(workload)) add(['workloads', workload.name], ['services'], SECTIONS.services);
    add(['work', 'by_consumer', workload.name], ['by_consumer']);
  }
  for (const { cluster, name } of collectDeclarations(plain).queues) {
    add(['queues', toQueueKey(cluster, name)], ['queue']);
    add(['at', 0, 'queues', toQueueKey(cluster, name)], ['at'], SECTIONS.at);
  }
  const scenario = load({ ...data, expect: written });
  const warned = new Set(scenario.warnings?.map(({ line }) => line));
  return simulate(scenario).judgement.checked.flatMap(({ path, line, observed, held }) =>
    (casesByPath.get(path.join()) ?? []).map((name) => ({
      example,
      name,
      observed,
      held,
      isWarned: warned.has(line),
    })),
  );
}

test('every metric passes and fails for each of its subjects, and stays 0 wherever validation warns', () => {
  const measured = METRIC_EXAMPLES.flatMap((example) => judgeAll(example, () => 0));
  expect(measured.filter(({ isWarned, observed }) => isWarned && (observed ?? 0) !== 0)).toEqual([]);

  // A latency is never 0, so the limit is the lowest value of any run.
  const lowest = new Map<string, number>();
  for (const { name, observed, isWarned } of measured)
    if (!isWarned && typeof observed === 'number')
      lowest.set(name, Math.min(observed, lowest.get(name) ?? Infinity));
  const chooseLimit = (cases: readonly string[]): number =>
    Math.max(...cases.map((name) => lowest.get(name) ?? 0));
  const seen = new Set(
    METRIC_EXAMPLES.flatMap((example) => judgeAll(example, chooseLimit))
      .filter(({ isWarned, observed }) => !isWarned && observed !== null)
      .map(({ name, held }) => `${name} ${held ? 'passes' : 'fails'}`),
  );
  const wanted = [
    ...Object.entries(TRAFFIC_METRICS).flatMap(([metric, { subjects }]) =>
      subjects.map((subject) => `${subject} ${metric}`),
    ),
    ...Object.entries(SECTIONS).flatMap(([section, metrics]) =>
      metrics.map((metric) => `${section} ${metric}`),
    ),
  ].flatMap((name) => [`${name} passes`, `${name} fails`]);
  expect(wanted.filter((each) => !seen.has(each))).toEqual([]);
});

test('every other key has an example', () => {
  const below = (name: string, path: Path, others: readonly string[] = []): readonly string[] =>
    listKeys(...path).flatMap((key) => (others.includes(key) ? [] : `${name}${key}`));
  const ofMetrics = [...COLUMNS, 'messages', 'availability', 'workloads', 'queues', 'work', 'resources'];
  const wanted = [
    // `when` only selects other keys, and has tests of its own.
    ...below('', [], [...ofMetrics, 'at', 'timeline', 'series', 'causes', 'hazard', 'when']),
    // The known gaps of the model have tests of their own.
    ...[...proofGapKinds, ...coverageGapKinds]
      .filter((kind) => !isKnownGap(kind))
      .map((kind) => `accept.${kind}`),
    ...below('at.', ['at', 0]),
    ...below('at.queues.', ['at', 0, 'queues', 'QUEUE'], SECTIONS.at),
    // The test of every event has their fields.
    ...below('timeline.', ['timeline', 0], Object.keys(writtenEventFields)),
    ...below('series.', ['series', 0], SECTIONS.series),
    ...below('causes.', ['causes', 0]),
    ...below('hazard.', ['hazard']),
  ];
  expect([...new Set(OTHER_KEYS.map(([key]) => key))].toSorted()).toEqual(wanted.toSorted());
});

test.each(OTHER_KEYS)('%s passes and fails', async (_, setup, expectation) => {
  const statuses: string[] = [];
  for (const side of ['$1', '$2']) {
    // Unless an example is about the rule for passing, only its own key may decide.
    const isOfRule = /strict|survives|other_damage|accept/.test(expectation);
    const release =
      /^rabbitmq:/m.test(setup) || expectation.includes('no_version') ? '' : 'rabbitmq: "3.10"\n';
    const written = isOfRule ? expectation : `other_damage: any, ${expectation}`;
    const text = `name: example\n${release}${setup}\nexpect: { ${written} }`.replaceAll(
      /\(([^|)]*)\|([^)]*)\)/g,
      side,
    );
    const [scenario] = loadText('example.yaml', text);
    statuses.push((await verify(scenario!, { seeds: scenario!.seeds ?? 1, fix: false })).status);
  }
  expect(statuses).toEqual(['passed', 'failed']);
});
