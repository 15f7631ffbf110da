/** The scorecard of a run, as test reports and baselines store it. */
import * as z from 'zod';
import {
  badEndings,
  type CountColumn,
  countColumns,
  type Scorecard,
  type AnyScorecard,
} from '../../analysis/scorecard/scorecard.ts';

export const storedScorecard = z.strictObject({
  /** Counts that are zero are absent. */
  messages: z.partialRecord(z.enum(countColumns), z.number().min(0)),
  /** What `messages.refused` consists of, in words. No comparison reads it. */
  refusals: z.array(z.string()).readonly().optional(),
  outage: z.strictObject({ seconds: z.number(), end: z.enum(['recovered', 'cut_short', 'never']) }),
  /** Absent if an earlier version recorded the run. */
  not_recovered: z.int().min(0).optional(),
  ends: z.array(z.enum(badEndings)).readonly(),
  absent_nodes: z.array(z.string()).readonly().optional(),
  incomplete: z.literal(true).optional(),
});

type StoredScorecard = Readonly<z.infer<typeof storedScorecard>>;

/** The steps of `chaos` that disturb the cluster, by whether they met traffic. */
export const storedFaults = z.strictObject({ with_traffic: z.int(), idle: z.int() });

/** The same seed in the baseline and now. */
export type BaselinePair = readonly [before: StoredRun, after: StoredRun];

export interface StoredRun {
  /** Absent if an earlier version recorded the run. */
  readonly faults?: Readonly<z.infer<typeof storedFaults>> | undefined;
  readonly figures: Readonly<Record<string, number | null>>;
  /** Absent if an earlier version recorded the run. */
  readonly scorecard?: StoredScorecard | undefined;
}

export function storeScorecard(scorecard: AnyScorecard): StoredScorecard {
  const { outage, ends, absentNodes, isIncomplete } = scorecard;
  const counts = countColumns
    .filter((column) => scorecard[column] > 0)
    .map((column) => [column, scorecard[column]]);
  return {
    messages: Object.fromEntries(counts),
    ...(scorecard.refusals && { refusals: scorecard.refusals }),
    outage: { seconds: roundSeconds(outage.seconds), end: outage.end },
    not_recovered: scorecard.not_recovered,
    ends,
    ...(absentNodes && { absent_nodes: absentNodes }),
    ...(isIncomplete && { incomplete: true }),
  };
}

export function roundSeconds(seconds: number): number {
  return Math.round(seconds * 1_000) / 1_000;
}

/** Columns that the run lacks are empty. A baseline lists those that it did not record. */
export function readScorecard({ scorecard }: Pick<StoredRun, 'scorecard'>): Scorecard {
  const counts = countColumns.map((column) => [column, scorecard?.messages[column] ?? 0]);
  return {
    ...(Object.fromEntries(counts) as Record<CountColumn, number>),
    ...(scorecard?.refusals && { refusals: scorecard.refusals }),
    outage: scorecard?.outage ?? { seconds: 0, end: 'recovered' },
    not_recovered: scorecard?.not_recovered ?? 0,
    ends: scorecard?.ends ?? [],
    ...(scorecard?.absent_nodes && { absentNodes: scorecard.absent_nodes }),
    isIncomplete: scorecard?.incomplete === true,
  };
}
