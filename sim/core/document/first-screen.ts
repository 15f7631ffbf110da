/** What follows "Why" in a terminal and in Markdown: a worse variation, the change, its table, and what remains. */
import type { Advice, Answer } from '../analysis/result/answer.ts';
import type { Scorecard, TriedVariation } from '../analysis/result/measured-run.ts';
import { compareScorecards } from '../analysis/scorecard/compare-scorecards.ts';
import { compareRunsByImpact, impactOrder } from '../analysis/scorecard/impact-order.ts';
import { countColumns } from '../analysis/scorecard/scorecard.ts';
import { hasImpact, mergeScorecards, nameAmount } from '../analysis/scorecard/scorecard-table.ts';
import {
  describeFaultLengths,
  findWorstVariation,
  formatColumn,
} from '../analysis/scorecard/scorecard-words.ts';
import { capitalise, formatNumber } from '../analysis/words/phrases.ts';
import { quoteShellWord } from '../analysis/words/shell-word.ts';
import { describeAdviceInWords, describeLines, describeTable, splitCoverage } from './answer.ts';
import {
  BEYOND_BRIEF,
  type Blocks,
  command,
  details,
  field,
  group,
  IN_FULL,
  only,
  paragraph,
  pointToMore,
  TERMINAL,
  tint,
} from './blocks.ts';
import {
  type ComparedAnswer,
  describeRemains,
  findComparison,
  formatComparison,
  tabulateComparison,
} from './comparison.ts';
import { CHANGED_LINES_MAX, describeDiff } from './diff.ts';
import { describeMigrations, describeVariations } from './run-answer.ts';

const COMMAND_CHARACTERS_MAX = 300;
/** Beyond this many rows, those that the change brings to zero are left to `--details`. */
const MEASURES_MAX = 5;

/** A variation with a worse kind of outcome. The others are summed up only where no table of the advice does it. */
export function describeOtherLengths(answer: Pick<Answer, 'variations' | 'do_this'>, opening = ''): Blocks {
  const all = describeVariations(answer, opening);
  const worse = describeWorseKind(answer.variations ?? [], opening);
  const summary = findComparison(answer.do_this) === undefined && all;
  return [only(['brief', 'markdown'], worse ?? summary), only(IN_FULL, all)];
}

function describeWorseKind([own, ...others]: readonly TriedVariation[], opening: string): Blocks {
  if (own === undefined) return null;
  const worst = findWorstVariation(others.filter(({ scorecard }) => findWorseKind(scorecard, own.scorecard)));
  if (worst === undefined) return null;
  const { scorecard, fault, faultSeconds, seed } = worst;
  const column = findWorseKind(scorecard, own.scorecard)!;
  const isLong = worst.command.length > COMMAND_CHARACTERS_MAX;
  const length = faultSeconds === null ? '' : `${describeFaultLengths(fault, [faultSeconds])}, `;
  const outcome =
    column === 'ends' || column === 'outage'
      ? formatColumn([scorecard], column)
      : nameAmount(formatNumber(scorecard[column]), column, [scorecard]);
  const traffic =
    worst.hasMoreTraffic && column !== 'ends' && column !== 'outage'
      ? ', with traffic extended to match'
      : '';
  const text = capitalise(`${opening}${length}seed ${seed}: ${outcome}${traffic}.`);
  return [
    { ...field('Worse', isLong ? `${text} --details prints the command.` : text), tone: 'unsure' },
    !isLong && [
      only('brief', command('', worst.command)),
      only('markdown', command('Rerun the worse run', worst.command)),
    ],
  ];
}

/** The gravest column of `run`, if `own` has nothing as grave. More of the same is no other kind. */
function findWorseKind(run: Scorecard, own: Scorecard) {
  const column = impactOrder.find((each) => hasImpact(run, each) || hasImpact(own, each));
  if (column === undefined || !compareScorecards([own], [run]).worse.includes(column)) return undefined;
  if (!hasImpact(own, column)) return column;
  if (column === 'ends')
    return compareRunsByImpact(run, own) > 0 && run.ends[0] !== own.ends[0] ? column : undefined;
  return column === 'outage' && run.outage.end === 'never' && own.outage.end !== 'never' ? column : undefined;
}

/** The change, the scenario without and with it, and what remains. Below another table, the figures are a sentence. */
export function describeChange(answer: ComparedAnswer, { followsTable = false } = {}): Blocks {
  const { advice } = splitCoverage(answer.do_this);
  if (advice === null) return null;
  const table = tabulateComparison(answer);
  const { lines, diff } = advice;
  // A patch has the scenario's syntax, which says nothing about a framework's.
  const ofApplications = lines.filter(({ place, file }) => place === 'clients' && file !== undefined);
  const ofCluster =
    table === null && diff === undefined ? lines.filter(({ place }) => place !== 'clients') : [];
  return [
    describeAdviceInWords(
      table === null ? advice : { ...advice, gain: '' },
      only('brief', describeLines(ofApplications), describeLines(ofCluster, CHANGED_LINES_MAX)),
    ),
    only(
      'brief',
      followsTable
        ? field('', formatComparison(answer))
        : group(field('', '', tabulateComparison(answer, MEASURES_MAX))),
    ),
    only('full', group(field('', '', table))),
    only(['markdown', 'page'], table),
    table !== null && field('', describeMoreTraffic(answer.variations ?? [])),
    describeRemains(advice),
  ];
}

/** Empty unless a count of the worst runs comes from one that published more messages than the scenario does. */
function describeMoreTraffic(variations: readonly TriedVariation[]): string {
  const longer = variations.filter(({ hasMoreTraffic }) => hasMoreTraffic);
  const others = variations.filter((each) => !longer.includes(each));
  if (longer.length === 0 || others.length === 0) return '';
  const [extended, written] = [longer, others].map((runs) => runs.map(({ scorecard }) => scorecard));
  const { worse } = compareScorecards([mergeScorecards(written!)], [mergeScorecards(extended!)]);
  return countColumns.some((column) => worse.includes(column))
    ? `In longer ${longer[0]!.fault}s, publishers also go on for longer.`
    : '';
}

/** For `--details`. `shown` may have shortened node names, but the diff and the command need those of `exact`. */
export function describeChangeInFull(exact: Advice | null, shown = exact): Blocks {
  if (exact === null || shown === null) return null;
  const { steps, worse_in: worseIn } = shown;
  return [
    only(
      'full',
      steps !== undefined && steps.rows.length > 2 && group(describeTable(steps)),
      worseIn && group(describeTable(worseIn)),
      describeHowToApply(exact),
      describeSecondChoice(exact),
      exact.choice && command('Compare', exact.choice.command),
    ),
    only('page', describeEvidence(shown)),
    only(BEYOND_BRIEF, describeMigrations(exact)),
  ];
}

/** For pages: the tables behind the comparison, folded. */
export function describeEvidence({ steps, worse_in: worseIn }: Advice): Blocks {
  return [
    details(
      { title: 'Steps of the change', summary: 'what each one gains' },
      steps && steps.rows.length > 2 && describeTable(steps),
    ),
    details(
      { title: 'Other failures', summary: 'in which the change does worse, or is not enough' },
      worseIn && describeTable(worseIn),
    ),
  ];
}

export function describeSecondChoice({ second_choice: second }: Advice): Blocks {
  const options = second?.set.map((change) => `--set ${quoteShellWord(change)}`).join(' ') ?? '';
  return second && [field('Or', second.sentence), command('', options)];
}

/** The change as a diff and as a command. */
export function describeHowToApply({ diff, set = [], command: tryIt }: Advice): Blocks {
  const isLong = tryIt.length > COMMAND_CHARACTERS_MAX;
  return [
    field('Change', '', diff && describeDiff(diff)),
    set.length > 0 && only(isLong ? 'full' : TERMINAL, command('Try it', tryIt)),
    isLong && only('brief', field('Try it', 'Rerun with --details for the command.')),
  ];
}

/** The last line of the short answer. `report` is the file of the page; null if none was written. */
export function pointToNext(advice: Advice | null, report: string | null): Blocks {
  if (!advice?.set?.length) return pointToMore(report);
  const page = report ?? '--report FILE';
  const text =
    advice.diff === undefined
      ? ['--details prints the fix. ', tint('muted', `More: ${page}`)]
      : ['--patch fix.diff writes the fix. ', tint('muted', `More: ${page}, --details`)];
  return only('brief', field('Next', '', paragraph(text)));
}
