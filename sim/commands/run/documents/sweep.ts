/** Many runs: the expectations that failed, the answer of all runs, and the configurations side by side. */
import { formatCellLabel, formatCellName } from '../../../../reports/sweep/label.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { countRunsWith, countUnfinishedRuns, selectEligible } from '../../../analysis/sweep/measures.ts';
import { scorecardColumns, hasProblem } from '../../../analysis/scorecard/scorecard.ts';
import type { SweepCell, SweepReport } from '../../../analysis/sweep/sweep.ts';
import type { Failure } from '../../../analysis/result/result.ts';
import { formatCounted, formatNumber, formatShortList } from '../../../text/phrases.ts';
import { toExcerpt } from '../../../text/printable.ts';
import { describeChoice, describeTried } from '../../../output/document/tried-changes.ts';
import { describeChange, describeChangeInFull, listAdviceCaveats } from '../../../output/document/advice.ts';
import {
  describeAnswerCaveats,
  describeHitServices,
  describeVerdict,
} from '../../../output/document/answer.ts';
import { describeWhy } from '../../../output/document/why.ts';
import {
  aside,
  type Blocks,
  details,
  figure,
  firstScreen,
  flatten,
  group,
  keepFirst,
  only,
  paragraph,
  pointToMore,
  remark,
  TERMINAL,
  titledCommand,
  literal,
} from '../../../output/document/blocks.ts';
import type { Document, Block } from '../../../output/document/document.ts';
import type { SeedSet } from '../seed-set.ts';
import { setNames } from '../set-names.ts';
import {
  announceFailure,
  describeNotJudged,
  describeAcceptingLines,
  formatFailureCause,
  formatFailure,
  omitRepetitions,
} from './failures.ts';
import { describePassedCheck } from './pass.ts';
import {
  describeConfigurations,
  describeEachWorstRun,
  describeMeans,
  describeWorstRuns,
} from './sweep-tables.ts';
import { tabulateWritten } from './length-map.ts';
import { AS_TEXT, describeComparison } from './matrix.ts';
import { describeMapLead } from '../../../output/comparison/map-headline.ts';
import { describeLead } from '../../../output/sweep/recommendation-words.ts';
import { isInconclusive } from '../../../output/sweep/map-rows.ts';
import { listKeyedFailures, locateFailure } from '../../../analysis/checks/stated-verdict.ts';

const FAILURES_MAX = 6;
const EXPECTED_CHARACTERS_MAX = 160;
const RIVALS_MAX = 12;
const PLACES_MAX = 3;

/** What only the command that made the runs knows. */
export interface SweepDocumentOptions {
  readonly sets: readonly SeedSet[];
  readonly rerun: string;
  readonly rerunSeed: (set: SeedSet, seed: number) => string;
  /** True if the caller prints `Next` later: after the variations, or once the page is written. */
  readonly defersMore: boolean;
}

export function describeSweep(sweep: SweepReport, options?: SweepDocumentOptions): Document {
  const { cells, names, descriptions } = sweep;
  const isComparison = cells.length > 1;
  const runs = cells.reduce((sum, cell) => sum + cell.runs, 0);
  return {
    title: names.join(', '),
    subtitle: `Simulated: ${formatCounted(cells.length, 'configuration')}, ${formatCounted(runs, 'run')}${sweep.answer.length_map ? ' as written, and other lengths' : ''}`,
    rerun: options?.rerun,
    footer: `Watership ${sweep.version}. These results are simulated, and identical on every machine for the same files, seeds and version. Shares across seeds show how much an outcome depends on timing, not how often it happens in production.`,
    blocks: flatten(
      firstScreen(
        only(AS_TEXT, options && describeFailures(options.sets)),
        only(TERMINAL, options && describeAcceptingLines(options.sets)),
        only('page', nameFailures(cells)),
        isComparison ? describeComparison(sweep) : describeSpread(sweep, options && findFailedRerun(options)),
        only(TERMINAL, options && describeNextSteps(options)),
      ),
      isComparison &&
        sweep.recommendations.length > 0 &&
        only('full', describeMeans(cells), group(explainChoice(sweep, formatCellName))),
      only(
        'page',
        isComparison && [group(tabulateWritten(sweep)), describeEachWorstRun(sweep)],
        details(
          { id: 'recommended', title: 'Why this choice', summary: 'against each rival' },
          !isInconclusive(sweep) && explainChoice(sweep, formatCellLabel),
        ),
        details({ title: 'Scenario', summary: 'description' }, descriptions.map(paragraph)),
        details(
          { id: 'outcomes', title: 'Outcomes', summary: 'across seeds' },
          isComparison && figure('each run'),
          figure('downtime'),
          figure('outcomes'),
        ),
        details(
          { id: 'spreads', title: 'Distribution', summary: 'of each metric across seeds' },
          figure('spreads'),
        ),
        describeWorstRuns(sweep),
        describeConfigurations(sweep),
        details({ title: 'Glossary' }, figure('glossary')),
      ),
    ),
  };
}

/** The seeds of a single configuration. `rerun` is the command that follows anyway, for a failed expectation. */
function describeSpread({ answer, cells: [cell] }: SweepReport, rerun: string | undefined): Blocks {
  const hasWorst = cell!.scorecards.some((run) => scorecardColumns.some((column) => hasProblem(run, column)));
  const { do_this: advice, table: trials } = answer;
  return [
    figure('key figures'),
    describeVerdict(answer),
    describeHitServices(answer),
    figure('each run'),
    figure('examples'),
    only(AS_TEXT, describeWhy(answer)),
    describeTried(trials),
    hasWorst && cell!.worstCommand !== rerun && only(AS_TEXT, titledCommand('Worst run', cell!.worstCommand)),
    describeChange({ do_this: advice }, { followsTable: true, omitsCaveats: true }),
    describeAnswerCaveats(answer, listAdviceCaveats(advice)),
    describeChangeInFull(advice),

    aside(figure('worst run')),
    figure('risk'),
    describeChoice(answer),
  ];
}

function explainChoice(
  { recommendations, cells, contenders = cells, answer: { length_map: map } }: SweepReport,
  name: (cell: SweepCell, nth: number) => string,
): Blocks {
  const pick = (nth: number): SweepCell => ({ ...cells[nth]!, name: name(cells[nth]!, nth) });
  const sentences = recommendations.flatMap(({ cell, losers, compared }) => {
    const eligible = selectEligible(compared.map((nth) => contenders[nth]!));
    return losers.map((nth) => {
      const isUnfinished = countUnfinishedRuns(contenders[nth]!) > 0;
      const isParted = !isUnfinished && !eligible.includes(contenders[nth]!);
      const risk = isParted ? " Resolving its partition discards one side's messages." : '';
      return (
        (map
          ? describeMapLead({ map, contenders }, cell, nth)
          : describeLead(pick(cell), pick(nth), isUnfinished)) + risk
      );
    });
  });
  return keepFirst(sentences.map(paragraph), RIVALS_MAX);
}

/** For a page: each failed expectation once, with the configurations in which it failed. */
function nameFailures(cells: readonly SweepCell[]): Blocks {
  const failures = cells.flatMap((cell) => {
    const where = cells.length > 1 ? ` with ${formatCellName(cell)}` : '';
    const ofRuns = (cell.runFailures ?? []).map((each) => ({
      ...each,
      where: `in ${formatNumber(each.runs)} of ${formatCounted(cell.runs, 'run')}${where}`,
    }));
    return [...ofRuns, ...cell.setFailures.map((each) => ({ ...each, where: `across the seeds${where}` }))];
  });
  const alerts = [...groupBy(failures, locateFailure).values()].map((own): Block => {
    const { line, expected } = own[0]!;
    const places = own.map(({ where, observed }) => `${where} (observed ${String(observed ?? 'nothing')})`);
    const text = ` (line ${line}) was not met ${formatShortList(places, PLACES_MAX)}.`;
    return { kind: 'alert', label: '', text: ['The expectation ', literal(expected), text] };
  });
  const unknown = cells.reduce((sum, cell) => sum + countRunsWith(cell, 'unknown'), 0);
  return [
    keepFirst(alerts, FAILURES_MAX),
    unknown > 0 && {
      kind: 'alert',
      label: '',
      text: `${formatCounted(unknown, 'run')} hit a simulation limit.`,
    },
  ];
}

/** Each failed expectation of each set, with the number of runs in which any failed. */
function describeFailures(sets: readonly SeedSet[]): Blocks {
  const names = setNames(sets);
  const alerts = sets.flatMap((set, nth) => {
    const { plan, counts, failing } = set;
    const where = sets.length > 1 && names[nth] !== '' ? ` (${names[nth]})` : '';
    const share = `${formatNumber(counts.failed)} of ${formatCounted(plan.seeds, 'run')} failed`;
    const describe = (failure: Failure): string =>
      plan.seeds === 1 || failure.gap !== undefined
        ? formatFailure(failure)
        : `expected ${toExcerpt(failure.expected, EXPECTED_CHARACTERS_MAX)}; ${share}${formatFailureCause(failure.cause)}`;
    const ofRuns = failing.flatMap(listKeyedFailures).toReversed();
    const distinct = new Map(ofRuns.map((failure) => [locateFailure(failure), failure]));
    return [
      ...omitRepetitions([...distinct.values()]).map((each) =>
        announceFailure(each, plan.file, describe(each) + where),
      ),
      ...set.setFailures().map((each) => announceFailure(each, plan.file, formatFailure(each) + where)),
    ];
  });
  return keepFirst(alerts, FAILURES_MAX);
}

function findFailedRerun({ sets, rerunSeed }: SweepDocumentOptions): string | undefined {
  const failed = sets.find(({ failing }) => failing.length > 0);
  return failed && rerunSeed(failed, failed.failing[0]!.seed);
}

function describeNextSteps(options: SweepDocumentOptions): Blocks {
  const { sets, defersMore } = options;
  const rerun = findFailedRerun(options);
  const interrupted = sets.find(({ ended, size }) => ended < size);
  return [
    sets.slice(0, 1).map((set) => describeNotJudged(set.notJudged(), set.plan.file)),
    interrupted && remark('Seeds', formatInterruption(interrupted)),
    sets.length === 1 && describePassedCheck(sets[0]!),
    rerun !== undefined && titledCommand('Rerun', rerun),
    !defersMore && pointToMore(null, options.rerun),
  ];
}

function formatInterruption({ ended, size, plan: { firstSeed } }: SeedSet): string {
  return `Interrupted after seeds ${firstSeed} to ${firstSeed + ended - 1} (of ${formatNumber(size)} requested).`;
}
