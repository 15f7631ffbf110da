/** Real timelines above simulated ones: for the terminal, for a picture, and in JSON. */
import { type Blocks, column, group, paragraph, strong, table } from '../../output/document/blocks.ts';
import type { ComparisonPicture } from '../../../reports/picture/comparison-picture.ts';
import type { Scenario } from '../../scenario/model.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { formatCounted, formatMoment, formatNumber, list } from '../../text/phrases.ts';
import { showsLosses } from './client-timelines.ts';
import {
  buildComparedLanes,
  type ComparedTimelines,
  hasFixedFaults,
  LANE_OUTCOMES,
} from './compared-lanes.ts';
import { LIKELY_ONE_IN } from './conformance/match.ts';
import {
  type ClientTimelines,
  COMPARED_TIMELINES,
  findMedianSecond,
  matchTimelines,
  sumCounts,
  TIMELINE_TOLERANCE,
  type TimelinesMatch,
} from './conformance/timelines.ts';
import { DOUBTS, describeSubscribers } from './subscriber-table.ts';

const { percent, messages, seconds } = TIMELINE_TOLERANCE;
const NEAR = `counts within ${percent}% or ${messages} messages, median times within ${seconds} s`;
const DATING = 'Both sides show what clients saw, so a lost message is drawn when it was published.';

export function describeTimelines(compared: ComparedTimelines | null): Blocks {
  if (compared === null) return [paragraph('Timelines were not compared: this recording has none.')];
  const { real, seeds } = compared;
  const { seed, timelines: own } = seeds[0]!;
  const lanes = buildComparedLanes(compared);
  const [above, below] = [lanes.real[0]!, lanes.simulated[0]!];
  const matches = matchRealRuns(compared);
  const headings = ['count at median time', ...Object.values(LANE_OUTCOMES), 'seeds near'];
  const rows = [
    ...real.map((run, nth) => [
      `real run ${nth + 1}`,
      ...formatCells(run),
      `${matches[nth]!.near_seeds} of ${seeds.length}`,
    ]),
    [`seed ${seed}`, ...formatCells(own), ''],
  ];
  return [
    describeSubscribers(compared),
    paragraph([strong(`Real: run 1 of ${real.length}`)]),
    { kind: 'lanes', lanes: above, beside: below },
    paragraph([strong(`Simulated: seed ${seed}`)]),
    { kind: 'lanes', lanes: below, beside: above },
    group(
      table(
        headings.map((heading) => column('text', heading)),
        rows,
      ),
    ),
    paragraph(
      `Real timelines that are likely (at least 1 in ${LIKELY_ONE_IN} seeds is near): ${matches.filter(({ likely }) => likely).length} of ${real.length}.`,
    ),
    [`Near: ${NEAR}.`, ...listRemarks(compared)].map((remark) => paragraph(remark)),
  ];
}

/** `version` is that of Watership. */
export function describeComparisonPicture(compared: ComparedTimelines, version: string): ComparisonPicture {
  const { scenario, broker, machine, real, seeds } = compared;
  const lanes = buildComparedLanes(compared);
  const likely = matchRealRuns(compared).filter((match) => match.likely).length;
  return {
    real: { title: `Real ${broker.split(',')[0]}`, first: 'run 1', noun: 'run', runs: lanes.real },
    simulated: { title: 'Simulated', first: `seed ${seeds[0]!.seed}`, noun: 'seed', runs: lanes.simulated },
    remarks: [
      `Real runs near at least 1 in ${LIKELY_ONE_IN} seeds: ${likely} of ${real.length} (${NEAR}).`,
      ...listRemarks(compared),
    ],
    provenance: `Simulated with Watership ${version}: ${scenario.name}. Recorded with ${broker}, on a ${machine} machine.`,
  };
}

export function summariseTimelines(compared: ComparedTimelines) {
  const matches = matchRealRuns(compared);
  return {
    real: compared.real.map((run, nth) => ({
      ...summariseRun(run),
      queues: run.queues ?? null,
      ...matches[nth]!,
    })),
    simulated: compared.seeds.map(({ seed, timelines }) => ({
      seed,
      ...summariseRun(timelines),
      queues: timelines.queues,
    })),
  };
}

function matchRealRuns({ real, seeds }: ComparedTimelines): readonly TimelinesMatch[] {
  const simulated = seeds.map(({ timelines }) => timelines);
  return real.map((run) => matchTimelines(run, simulated));
}

function summariseRun(run: ClientTimelines) {
  return Object.fromEntries(
    COMPARED_TIMELINES.map((kind) => [
      kind,
      run[kind] === undefined
        ? null
        : { count: sumCounts(run[kind]), median_second: findMedianSecond(run[kind]) },
    ]),
  );
}

function formatCells(run: ClientTimelines): readonly string[] {
  return Object.values(summariseRun(run)).map((summary) => {
    if (summary === null) return 'unknown';
    const { count, median_second: second } = summary;
    return second === null ? '0' : `${formatNumber(count)} at ${formatMoment(second)}`;
  });
}

function explainUnknownLosses(scenario: Scenario, run: ClientTimelines): string {
  if (!showsLosses(scenario)) return 'this scenario can remove messages on purpose, or leave them unread';
  if (run.queues === undefined) return 'the recording does not have them for each queue';
  const doubt = run.queues.find(({ unknown }) => unknown !== undefined)?.unknown;
  return DOUBTS[doubt ?? 'queue_down'];
}

function listRemarks({ scenario, real, seeds }: ComparedTimelines): readonly string[] {
  const sides = { 'real run': real, seed: seeds.map(({ timelines }) => timelines) };
  const unknown = Object.entries(sides).flatMap(([noun, runs]) =>
    runs
      .filter(({ lost }) => lost === undefined)
      .map((run) => ({ noun, why: explainUnknownLosses(scenario, run) })),
  );
  return [
    DATING,
    ...[...groupBy(unknown, ({ why }) => why)].map(([why, runs]) => {
      const counts = [...groupBy(runs, ({ noun }) => noun)].map(([noun, { length }]) =>
        formatCounted(length, noun),
      );
      return `Losses are unknown in ${list(counts)}: ${why}.`;
    }),
    ...(hasFixedFaults(scenario)
      ? []
      : [`The faults can differ from run to run. Only those of seed ${seeds[0]!.seed} are drawn.`]),
  ];
}
