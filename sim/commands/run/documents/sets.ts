/** Sets of runs: the metrics over the seeds of one set, a line for each of several sets, and their sum. */
import { describeHeld, describeOutcomes } from '../../../output/words/outcome-words.ts';
import { formatCounted, formatNumber } from '../../../text/phrases.ts';
import { toExcerpt } from '../../../text/printable.ts';
import {
  type Blocks,
  column,
  command,
  group,
  numberTable,
  paragraph,
  strong,
  table,
} from '../../../output/document/blocks.ts';
import type { TextSpan } from '../../../output/document/document.ts';
import { describeIncident } from '../../../output/document/run-answer.ts';
import { describeRunNotes } from '../../../output/document/run-notes.ts';
import { measureText } from '../../../output/document/terminal/lines.ts';
import { markOutcome } from '../../../output/document/tone.ts';
import { formatCell } from '../../../runner/plan.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { availabilityMetrics, messageMetrics } from '../../../scenario/results.ts';
import type { RunResult } from '../../../analysis/result/result.ts';
import { type FailingSeed, listDamageCounts, type SeedSet, type SetMetric } from '../seed-set.ts';
import {
  announceFailure,
  describeNotJudged,
  listRunFailures,
  tabulateFailures,
  omitRepetitions,
} from './failures.ts';
import { formatPreciseSeconds } from './run-details.ts';
import { isLeftOpen } from '../../../analysis/result/check-verdict.ts';
import type { ProblemSummary } from '../../../analysis/result/problem-summary.ts';
import { headlineKinds } from '../../../output/words/headline-kinds.ts';
import { listKeyedFailures, locateFailure } from '../../../analysis/checks/stated-verdict.ts';

type RerunSeed = (seed: number) => string;

const SENTENCE_CHARACTERS_MAX = 240;
const FAILURES_MAX = 6;
const OUTCOME_CHARACTERS = Math.max(...headlineKinds.map(({ label }) => label.length));

/** The only set of a command. */
export function describeSeeds(set: SeedSet, rerun: RerunSeed): Blocks {
  const { scenario, firstSeed, seeds } = set.plan;
  const { ended, worstProblem: problem } = set;
  const cell = formatCell(scenario.matrix);
  const asked = ended === seeds ? '' : ` (of ${formatNumber(seeds)} requested)`;
  const title = `${scenario.name}, seeds ${firstSeed} to ${firstSeed + ended - 1}${asked}${cell === '' ? '' : `, ${cell}`}`;
  const listRows = (metrics: readonly SetMetric[], format: (value: number) => string) =>
    metrics
      .map((metric) => ({ metric, ...set.spread(metric) }))
      .filter(({ metric, max }) => max > 0 || metric === 'published')
      .map(({ metric, min, median, max }) => [metric, format(min), format(median), format(max)]);
  const rows = [
    ...listRows(messageMetrics, formatNumber),
    ...listRows(availabilityMetrics, formatPreciseSeconds),
  ];
  return [
    paragraph([
      ...(problem === null ? [] : [markOutcome(problem), '  ']),
      strong(title),
      '  ',
      markExpectations(set),
    ]),
    paragraph(`${describeOutcomes(set.problems, 'seed')}.`),
    paragraph(toExcerpt(set.shownRun?.causeSentences[0] ?? '', SENTENCE_CHARACTERS_MAX)),
    group(numberTable(['', 'min', 'median', 'max'], rows)),
    listProblems(set, rerun).map((each) => group(each)),
  ];
}

/** One of several `sets`: a line that aligns with those of the others, and below it the failures. */
export function describeSet(set: SeedSet, sets: readonly SeedSet[], rerun: RerunSeed): Blocks {
  const problem = set.worstProblem;
  const columns = [
    { ...column('text'), characters: OUTCOME_CHARACTERS },
    { ...column('text'), characters: Math.max(...sets.map((each) => measureText(nameSet(each)))) },
    column('text'),
  ];
  const outcomes = set.plan.seeds > 1 ? describeOutcomes(set.problems, 'seed') : formatCounts(set);
  const row = [
    problem === null ? '' : [markOutcome(problem)],
    nameSet(set),
    [outcomes, '  ', markExpectations(set)],
  ];
  return [table(columns, [row]), listProblems(set, rerun)];
}

/** One of several runs: its outcome, and what failed. */
export function describeRunInShort(
  set: SeedSet,
  result: RunResult,
  name: string,
  rerun: RerunSeed,
  isQuiet: boolean,
): Blocks {
  const { plan, failing } = set;
  const failures = [...listRunFailures(result), ...set.setFailures()];
  return [
    describeIncident(result, { name, omitsLanes: isQuiet, omitsUntraced: true }),
    describeRunNotes(result, { omitsScope: true }),
    failures.slice(0, FAILURES_MAX).map((failure) => announceFailure(failure, plan.file)),
    describeNotJudged(set.notJudged(), plan.file),
    failing.length > 0 && command('Rerun', rerun(result.seed)),
  ];
}

function nameSet({ plan }: SeedSet): string {
  return [plan.file, formatCell(plan.scenario.matrix)].filter((part) => part !== '').join('  ');
}

/** Says whether the expectations held, both per seed and across seeds. */
function markExpectations(set: SeedSet): TextSpan {
  const havePassed = set.counts.failed + set.counts.unknown === 0;
  if (set.plan.scenario.expect === null && havePassed) return { text: 'no expectations' };
  const text =
    havePassed && set.setFailures().length > 0
      ? '✗ expectations across seeds failed'
      : describeHeld(set.counts, 'seed');
  return { text, tone: set.verdict() === 'failed' ? 'unsure' : undefined };
}

function formatCounts({ shownRun: run }: SeedSet): string {
  if (run === null) return '';
  const { published, confirmed } = run.result.messages;
  const counts = [
    ['published', published] as const,
    ['confirmed', confirmed] as const,
    ...listDamageCounts(run.result),
  ];
  return counts.map(([metric, value]) => `${metric} ${formatNumber(value)}`).join(', ');
}

/** Failures, and the commands that show them. */
function listProblems(set: SeedSet, rerun: RerunSeed): readonly Blocks[] {
  const { plan, counts, defects, refused } = set;
  const more = counts.failed + counts.unknown - set.failing.length;
  return [
    tabulateFailures(set.setFailures(), plan.file),
    ...groupAlike(set.failing).map(([first, ...others]) => {
      const { seed, failures, verdict, sentence } = first;
      return [
        plan.seeds > 1 && paragraph(formatFailedSeeds(first, others)),
        tabulateFailures(omitRepetitions(failures), plan.file),
        (failures.length === 0 || verdict === 'unknown') &&
          paragraph(toExcerpt(sentence, SENTENCE_CHARACTERS_MAX)),
        command('Rerun', rerun(seed)),
      ];
    }),
    more > 0 && paragraph(`and ${formatCounted(more, 'more failing seed')}`),
    refused > 0 && paragraph(`${formatCounted(refused, 'seed')} could not run`),
    defects > 0 && paragraph(`${formatCounted(defects, 'seed')} ended with an internal error`),
    describeNotJudged(set.notJudged(), plan.file),
  ];
}

/** Groups the seeds in which the same expectations failed, whatever values were observed. Each group is listed once. */
function groupAlike(failing: readonly FailingSeed[]): readonly (readonly [FailingSeed, ...FailingSeed[]])[] {
  const groups = new Map<string, FailingSeed[]>();
  for (const each of failing) {
    const key = JSON.stringify([each.verdict, listKeyedFailures(each).map(locateFailure)]);
    getOrInsert(groups, key, () => []).push(each);
  }
  return [...groups.values()] as [FailingSeed, ...FailingSeed[]][];
}

function formatFailedSeeds({ seed, verdict, failures }: FailingSeed, others: readonly FailingSeed[]): string {
  const unfinished = isLeftOpen(failures) ? 'met a limit of the model' : 'hit a limit';
  const how = verdict === 'unknown' ? unfinished : 'failed';
  if (others.length === 0) return `seed ${seed} ${how}`;
  return `seed ${seed} ${how}, as did ${others.length === 1 ? 'seed' : 'seeds'} ${others.map((other) => other.seed).join(', ')}`;
}

/** The sum of all sets: one sentence about messages, and one about expectations. */
export function formatTotals(sets: readonly SeedSet[]): string {
  const problems: ProblemSummary[] = [];
  const verdicts = { passed: 0, failed: 0, unknown: 0 };
  const hasMatrix = sets.some(({ plan }) => Object.keys(plan.scenario.matrix).length > 0);
  const what = hasMatrix ? 'configuration' : 'scenario';
  for (const set of sets) {
    if (set.worstProblem === null) continue;
    problems.push(set.worstProblem);
    verdicts[set.verdict()] += 1;
  }
  const wasChecked =
    verdicts.failed + verdicts.unknown > 0 || sets.some(({ plan }) => plan.scenario.expect !== null);
  const parts =
    problems.length === 0
      ? []
      : [describeOutcomes(problems, what), wasChecked ? describeHeld(verdicts, what) : 'no expectations'];
  const refused = sets.filter((set) => set.refused > 0).length;
  if (refused > 0) parts.push(`${refused} could not run`);
  const defects = sets.filter((set) => set.defects > 0).length;
  if (defects > 0) parts.push(`${defects} with an internal error`);
  return parts.join('; ');
}
