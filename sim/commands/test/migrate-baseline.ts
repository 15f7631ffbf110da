/**
 * Brings a baseline of format 1, which releases up to 2.9.0 wrote, into today's shape. Only this file knows what each
 * of them recorded. An update of some scenarios keeps the other entries, so one file can have entries of several
 * releases.
 */

import * as z from 'zod';
import { renameFormerMetric, renameFormerMetrics } from '../../analysis/result/former-metrics.ts';
import { type ScorecardColumn, scorecardColumns } from '../../analysis/scorecard/scorecard.ts';
import { concealCookie } from '../../scenario/redaction/cookies.ts';
import { burstTotals } from './bursts.ts';
import { formerResilience, migrateResilience } from './migrate-report.ts';
import { readScorecard, storedScorecard, storeScorecard } from './stored-scorecard.ts';
import { BURSTS, COLUMN_METRICS } from './tolerance.ts';

const formerRun = z.looseObject({
  seed: z.int(),
  figures: z.record(z.string(), z.number().nullable()),
  scorecard: storedScorecard.optional(),
});

const formerEntry = z.looseObject({
  file: z.string(),
  cell: z.string(),
  /** 2.3.0 wrote 2, and each minor release after it added one. */
  revision: z.int().optional(),
  runs: z.array(formerRun),
  resilience: formerResilience.optional(),
});

export const formerBaseline = z.looseObject({
  watership_baseline: z.literal(1),
  version: z.string(),
  figures: z.array(z.string()),
  tolerances: z.record(z.string(), z.unknown()).optional(),
  entries: z.array(formerEntry),
});

type FormerBaselineRun = z.infer<typeof formerRun>;
type FormerEntry = z.infer<typeof formerEntry>;
type FormerBaseline = z.infer<typeof formerBaseline>;

/** Returns the text of an entry's file; null if it is gone. */
type ScenarioReader = (file: string) => string | null;

/** These came in 2.9.0, together with `services`. */
const METRICS_OF_2_9 = ['confirm_timeouts', 'out_of_order', 'ahead_of_urgent'];

/** Returns the content in format 2, for the caller to validate. */
export function migrateBaseline(stored: FormerBaseline, readScenario: ScenarioReader): unknown {
  const entries = stored.entries.map((entry) => {
    // Fingerprints were computed in another way, so they would match none of today's.
    const { revision: _revision, fingerprint: _fingerprint, runs, resilience, ...kept } = entry;
    return {
      ...kept,
      cell: concealCookies(entry, readScenario),
      version: findRelease(entry, stored),
      unknown: {
        figures: listUnknownMetrics(entry, stored.figures),
        columns: scorecardColumns.filter((column) => !runs.every((run) => hasColumn(run, column))),
      },
      runs: runs.map((run) => ({
        ...run,
        figures: renameFormerMetrics(run.figures),
        scorecard: run.scorecard ?? storeScorecard(readScorecard({})),
      })),
      resilience:
        resilience && migrateResilience(resilience, { first: runs[0]?.seed ?? 1, count: runs.length }),
    };
  });
  const { figures, tolerances } = stored;
  return {
    ...stored,
    watership_baseline: 2,
    figures: figures.map(renameFormerMetric),
    ...(tolerances && { tolerances: renameFormerMetrics(tolerances) }),
    entries,
  };
}

/** The file names only the release of its last update. Null for an entry from before 2.3.0 that such an update kept. */
function findRelease({ revision }: FormerEntry, { version, entries }: FormerBaseline): string | null {
  if (entries.every((other) => (other.revision ?? 0) <= (revision ?? 0))) return version;
  return revision === undefined ? null : `2.${revision + 1}.0`;
}

function listUnknownMetrics({ runs, services }: FormerEntry, ofFile: readonly string[]): readonly string[] {
  const lacksWork = runs.some(({ figures: metrics }) => !('work.total' in metrics));
  const lacksBursts = runs.some(
    ({ figures: metrics, bursts }) =>
      bursts === undefined && Object.values(burstTotals).some((total) => (metrics[total] ?? 0) > 0),
  );
  return [
    ...(lacksWork ? ofFile.filter((metric) => metric.startsWith('work.')) : []),
    ...(services === undefined ? METRICS_OF_2_9 : []),
    ...(lacksBursts ? [BURSTS] : []),
  ];
}

function hasColumn({ scorecard, figures: metrics }: FormerBaselineRun, column: ScorecardColumn): boolean {
  const metric = COLUMN_METRICS[column];
  // The metric counts in another way, so it only tells that the column was 0.
  const wasZero = metric !== undefined && (metrics[metric] ?? 0) === 0;
  if (scorecard === undefined) return wasZero && 'work.total' in metrics;
  if (column === 'unroutable') return wasZero || scorecard.messages.unroutable !== undefined;
  return column !== 'not_recovered' || scorecard.not_recovered !== undefined;
}

/** Up to 2.2.0, the name of a cell had its Erlang cookie. */
function concealCookies({ file, cell }: FormerEntry, readScenario: ScenarioReader): string {
  const text = cell.includes('cookie') ? readScenario(file) : null;
  if (text === null) return cell;
  return cell.replaceAll(/(?<=\.cookie=|"cookie":")[^\s"]+/g, (cookie) => concealCookie(cookie, { text }));
}
