/**
 * Applies the advice for one textbook scenario and measures the result, on seeds and failures that its search lacked.
 */
import { parse, stringify } from 'yaml';
import type { Advice, RunAnswer } from '../../sim/analysis/result/answer.ts';
import { isGrave, measureScorecard, type Scorecard } from '../../sim/analysis/scorecard/scorecard.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { loadText } from '../../sim/scenario/load.ts';
import { type Override, parseOverride } from '../../sim/scenario/settings/overrides.ts';
import { RunRecording } from '../checker/recording.ts';
import type { TextbookCase } from './draw.ts';
import { listWrongMetrics } from './wrong-metrics.ts';
import { listComparedRuns } from '../checker/compared-runs.ts';
import { readMetric } from '../checker/check-claims.ts';

export interface TextbookAdviceScore {
  /** Empty if no change is advised. */
  readonly set: readonly string[];
  /** The figures of the answer that a rerun does not have. */
  readonly wrong: readonly string[];
  /** The runs that are sound as written and grave with the advice, in a column where its rows show nothing. */
  readonly harmed: readonly string[];
  /** Null unless the outcome is grave with some seed, and the standard setup cures it with all. */
  readonly isCured: boolean | null;
}

/** Beyond those of the scenarios and their variations. */
const UNUSED_SEEDS = [1_001, 1_002, 1_003];

/** None has the node, the moment and the length of one that the search tries. */
const OTHER_FAILURES: Readonly<Record<string, readonly object[]>> = {
  'a freeze of 35 s': [{ at: '12s', freeze: 'mq2', for: '35s' }],
  'a partition of 100 s': [{ at: '12s', partition: ['mq2'], for: '100s' }],
  'a crash': [
    { at: '12s', kill: 'mq1' },
    { at: '40s', start: 'mq1' },
  ],
};

const GRAVE_COLUMNS = ['lost', 'stuck', 'ends'] as const;

export function scoreTextbookAdvice(
  { text }: TextbookCase,
  answer: RunAnswer,
  checksMetrics: boolean,
): TextbookAdviceScore {
  const load = (overrides: readonly Override[], source = text) =>
    loadText('textbook.yaml', source, { overrides })[0]!;
  const measure = (overrides: readonly Override[], seed: number, source = text): Scorecard =>
    measureScorecard(simulate(load(overrides, source), { seed }).result);
  const scenario = load([]);
  const recording = new RunRecording(scenario, scenario.seed);
  const { set = [] } = answer.do_this ?? {};
  const fix = set.map(parseOverride);

  const seeds = [scenario.seed, ...UNUSED_SEEDS];
  const before = [measureScorecard(recording.run.result), ...UNUSED_SEEDS.map((seed) => measure([], seed))];
  const after = fix.length === 0 ? before : seeds.map((seed) => measure(fix, seed));
  const shown = listShownColumns(answer.do_this);
  const describeHarm = (name: string, changed: Scorecard, asWritten: () => Scorecard): readonly string[] => {
    const hidden = GRAVE_COLUMNS.filter(
      (column) => !shown.has(column) && (column === 'ends' ? changed.ends.length : changed[column]) > 0,
    );
    return hidden.length === 0 || isGrave(asWritten())
      ? []
      : [`${name}: ${hidden.map((column) => `${column} ${String(changed[column])}`).join(', ')}`];
  };
  const harmed = [
    ...seeds.flatMap((seed, nth) => describeHarm(`seed ${seed}`, after[nth]!, () => before[nth]!)),
    ...Object.entries(fix.length === 0 ? {} : OTHER_FAILURES).flatMap(([name, chaos], nth) => {
      const failure: Override = ['chaos', JSON.stringify(chaos)];
      const seed = UNUSED_SEEDS[nth]!;
      return describeHarm(name, measure([...fix, failure], seed), () => measure([failure], seed));
    }),
  ];
  const isCurable =
    before.some(isGrave) &&
    ['pause_minority', 'autoheal'].some((strategy) =>
      seeds.every((seed) => !isGrave(measure([], seed, adoptStandardSetup(text, strategy)))),
    );
  const wrong = checksMetrics ? listWrongMetrics(answer, recording, load) : [];
  return { set, wrong, harmed, isCured: isCurable ? !after.some(isGrave) : null };
}

/** The grave columns that the advice shows for a run with the whole change. */
function listShownColumns(advice: Advice | null): ReadonlySet<string> {
  const fixed = listComparedRuns(advice).map(({ after }) => after.scorecard);
  const remaining = (advice?.claims ?? []).flatMap(({ kind, measure }) =>
    kind === 'remains' ? measure : [],
  );
  return new Set([
    ...remaining,
    ...GRAVE_COLUMNS.filter((column) => fixed.some((run) => readMetric(run, column) > 0)),
  ]);
}

/** Written apart from the search, for the one shape that textbook scenarios have. */
function adoptStandardSetup(text: string, strategy: string): string {
  const { policies: _, ...scenario } = parse(text) as {
    nodes: string[];
    policies?: unknown;
    queues: { type: string }[];
    workloads: [{ publish: Record<string, unknown> }, { consume: Record<string, unknown> }];
    chaos: { partition?: [string[], string[]] }[];
  };
  if (scenario.nodes.length === 2) {
    scenario.nodes.push('mq3');
    for (const { partition } of scenario.chaos) partition?.[1].push('mq3');
  }
  const [{ publish }, { consume }] = scenario.workloads;
  for (const queue of scenario.queues) if (queue.type === 'classic') queue.type = 'quorum';
  for (const client of [publish, consume])
    client['via'] = [...new Set([client['via'], scenario.nodes].flat())];
  Object.assign(publish, { republish_unconfirmed: true, watchdog: '15s' });
  return stringify({ ...scenario, cluster_partition_handling: strategy });
}
