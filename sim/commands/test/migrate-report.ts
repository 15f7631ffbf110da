/**
 * Brings a test report or shard of an earlier release into today's shape. Only this file knows format 1. Releases up to
 * 2.2 had some values only in their sentences, so it reads them from there, which no other code may do.
 */
import * as z from 'zod';
import { scoreCounters, summariseCounts } from '../../analysis/result/counter-scorecard.ts';
import { renameFormerHeadline } from '../../analysis/result/former-headline.ts';
import { renameFormerMetrics } from '../../analysis/result/former-metrics.ts';
import type { MessageMetrics } from '../../analysis/result/result.ts';
import { INCOMPLETE, rateSummary } from '../../analysis/result/problem-summary.ts';
import { getHeadlineWords, headlineNames, readHeadlineName } from '../../output/words/headline-kinds.ts';
import type { HeadlineName } from '../../analysis/result/json-result.ts';

const formerRun = z.looseObject({
  seed: z.int(),
  verdict: z.enum(['passed', 'failed', 'unknown']),
  figures: z.record(z.string(), z.number().nullable()),
  outcome: z.enum(headlineNames).optional(),
  headline: z.enum(headlineNames).optional(),
});

const formerSummary = z.looseObject({
  seed: z.int(),
  sentence: z.string(),
  causes: z.array(z.string()),
  remarks: z.array(z.string()).optional(),
  why_remark: z.int().optional(),
  lines: z.array(z.looseObject({})),
  accept: z.string().optional(),
  answer: z
    .looseObject({ verdict: z.string(), label: z.string().optional(), in_short: z.string(), why: z.string() })
    .optional(),
});

export const formerResilience = z.looseObject({ waits: z.record(z.string(), z.unknown()) });

const formerSurvival = z.looseObject({ cells: z.array(z.looseObject({})), resilience: formerResilience });

const formerCase = z.looseObject({
  seeds: z.looseObject({ first: z.int(), count: z.int() }),
  survival: formerSurvival.optional(),
  runs: z.array(formerRun),
  notes: z.array(z.string()),
  story: formerSummary.nullable(),
});

const formerReport = z.looseObject({
  watership_test: z.literal(1),
  obsolete: z.array(z.looseObject({ fails: z.boolean() })).optional(),
  files: z.array(z.looseObject({ cases: z.array(formerCase) })),
});

const namedRun = z.looseObject({
  headline: z.enum(headlineNames),
  scorecard: z.looseObject({ messages: z.record(z.string(), z.number()) }).optional(),
});

const namedReport = z.looseObject({
  files: z.array(z.looseObject({ cases: z.array(z.looseObject({ runs: z.array(namedRun) })) })),
});

/** Returns anything else as it is, for the caller to validate. */
export function migrateTestReport(stored: unknown): unknown {
  return renameHeadlines(migrateFirstFormat(stored));
}

function renameHeadlines(stored: unknown): unknown {
  const { data: report } = namedReport.safeParse(stored);
  if (report === undefined) return stored;
  for (const { runs } of report.files.flatMap(({ cases }) => cases))
    for (const run of runs) run.headline = renameFormerHeadline(run.headline, run.scorecard?.messages);
  return report;
}

function migrateFirstFormat(stored: unknown): unknown {
  const { data: report } = formerReport.safeParse(stored);
  if (report === undefined) return stored;
  const files = report.files.map((file) => ({ ...file, cases: file.cases.map(migrateCase) }));
  const { folders: _folders, obsolete = [], ...kept } = report;
  // The scenarios that were gone and failed nothing are among the notes.
  const failed = obsolete.flatMap(({ fails, ...scenario }) => (fails ? scenario : []));
  return { ...kept, watership_test: 2, files, ...(failed.length > 0 && { obsolete: failed }) };
}

function migrateCase({
  headline,
  story,
  survival,
  fingerprint: _fingerprint,
  suggestion: _suggestion,
  flows_note: _flowsNote,
  ...report
}: z.infer<typeof formerCase>): object {
  const runs = report.runs.map(migrateRun);

  return {
    ...(story?.accept !== undefined && { accept: story.accept }),
    ...report,
    runs,
    story: story && migrateSummary(story, runs.find(({ seed }) => seed === story.seed)?.headline),
    // Only a case that checked nothing had a headline.
    ...(headline !== undefined && { expects: false }),
    ...(survival && { survival: migrateSurvival(survival, report.seeds) }),
  };
}

function migrateSurvival(
  { cells, resilience, ...survival }: z.infer<typeof formerSurvival>,
  seeds: object,
): object {
  return {
    ...survival,
    cells: cells.map(({ gaps: _gaps, open_risks: _openRisks, ...cell }) => cell),
    resilience: migrateResilience(resilience, seeds),
  };
}

/** Baselines have this part too. `waits` had a key for each kind of fault, and each cell had all seeds of its case. */
export function migrateResilience(
  { waits, ...resilience }: z.infer<typeof formerResilience>,
  seeds: object,
): object {
  return { ...resilience, faults: Object.keys(waits), seeds };
}

function migrateRun({ outcome, corrections: _corrections, ...run }: z.infer<typeof formerRun>) {
  const figures = renameFormerMetrics(run.figures);
  const counts = scoreCounters({ messages: figures as MessageMetrics, nodes: {} });
  return {
    ...run,
    figures,
    headline: run.headline ?? outcome ?? getHeadlineWords(summariseCounts(run, counts)).name,
  };
}

function migrateSummary(
  { answer, sentence, causes, lines, ...summary }: z.infer<typeof formerSummary>,
  name: HeadlineName | undefined,
): object {
  const problem = name === undefined ? INCOMPLETE : readHeadlineName(name);
  const {
    verdict,
    label,
    in_short: inShort,
    lost: _lost,
    twice: _twice,
    ...rest
  } = answer ?? {
    verdict: getHeadlineWords(problem).label,
    label: undefined,
    in_short: sentence,
    lost: 0,
    twice: 0,
    why: causes[0] ?? '',
    do_this: '',
  };
  const whyRemark =
    summary.why_remark ??
    summary.remarks?.findIndex((remark) => remark.replace(/^line \d+: /, '') === rest.why) ??
    -1;
  return {
    ...summary,
    lines: lines.map(({ time, sentence: text, rule }) => ({ time, sentence: text, rule })),
    answer: {
      headline: { label: label ?? verdict, sentence: inShort, gravity: rateSummary(problem) },
      ...rest,
    },
    ...(whyRemark >= 0 && { why_remark: whyRemark }),
  };
}
