/** Many runs: the expectations that failed, the answer of all runs, and the configurations side by side. */
import { omitRecovery } from '../../../document/advice-steps.ts';

import { selectCompared, selectDrawn } from '../../../../../reports/sweep/answer.ts';
import { formatCellLabel, formatCellName } from '../../../../../reports/sweep/label.ts';
import {
  countRunsWith,
  countUnfinishedRuns,
  dependsOnLength,
  describeLead,
  hasImpact,
  isCleanRow,
  isInconclusive,
  scorecardColumns,
  selectEligible,
  type SweepCell,
  type SweepOutcome,
  type SweepReport,
} from '../../../analysis/verdict/index.ts';
import type { Failure } from '../../../analysis/result/result.ts';
import { formatCounted, formatNumber } from '../../../analysis/words/phrases.ts';
import { toExcerpt } from '../../../analysis/words/printable.ts';
import { describeChoice, describeLines, describeTried } from '../../../document/tried-changes.ts';
import { describeChange, describeChangeInFull } from '../../../document/advice.ts';
import { describeAnswer, describeLimits, describeVerdict, describeWhy } from '../../../document/answer.ts';
import {
  aside,
  BEYOND_BRIEF,
  type Blocks,
  command,
  details,
  field,
  figure,
  firstScreen,
  flatten,
  group,
  keepFirst,
  note,
  only,
  paragraph,
  pointToMore,
  TERMINAL,
} from '../../../document/blocks.ts';
import { tabulateConfigurations } from '../../../document/configurations.ts';
import type { Document, Medium } from '../../../document/document.ts';
import { parseOverride } from '../../../scenario/settings/overrides.ts';
import type { SeedSet } from '../seed-set.ts';
import { setNames } from '../set-names.ts';
import {
  announceFailure,
  describeNotJudged,
  describeAcceptingLines,
  formatFailureCause,
  formatFailure,
} from './failures.ts';
import {
  describeConfigurations,
  describeEachWorstRun,
  describeMeans,
  describeWorstRuns,
} from './sweep-tables.ts';
import { listAssumedLines } from '../../../analysis/words/assumed.ts';
import { describeMap, describePlacements, explainMap, tabulateWritten } from './length-map.ts';
import {
  describeCircumstances,
  describeMapLead,
  explainChangedChoice,
  listChoiceLines,
} from '../../../analysis/answer/index.ts';
import { describeStackedRuns, explainStackedRuns } from '../../../document/stacked-runs.ts';
import { listMapRemains, listRemains } from '../../../document/comparison.ts';

const FAILURES_MAX = 6;
const EXPECTED_CHARACTERS_MAX = 160;
const RIVALS_MAX = 12;
const AS_TEXT: readonly Medium[] = [...TERMINAL, 'markdown'];

/** What only the command that made the runs knows. */
export interface SweepDocumentOptions {
  readonly sets: readonly SeedSet[];
  readonly rerun: string;
  readonly rerunSeed: (set: SeedSet, seed: number) => string;
  /** `More` is printed later, after the variations or once the page is written. */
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
        only('page', countFailures(cells)),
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

/** The answer for the scenario as written, then the map of other lengths, and then what follows from both. */
function describeComparison(sweep: SweepReport): Blocks {
  const { length_map: map } = sweep.answer;
  const { taken } = selectCompared(sweep);
  return [
    only(
      'page',
      describeVerdict(sweep.answer),
      sweep.recommendations.length > 0 && paragraph(describeWrittenLead(sweep)),
    ),
    figure('timelines'),
    figure('map'),
    only(
      AS_TEXT,
      describeWritten(sweep),
      map && [
        describeMap(map, taken),
        dependsOnLength(map) && only(BEYOND_BRIEF, explainMap(map, sweep)),
        describePlacements(map, taken),
      ],
      isOpenToOtherFaults(sweep) && describeConclusion(sweep),
      describeNotes(sweep),
      describeFix(sweep),
      only('markdown', describeSettings(sweep)),
    ),
  ];
}

/** For a page, whose headline is the conclusion: what the timelines show, and why the conclusion may differ. */
function describeWrittenLead(sweep: SweepReport): string {
  const { in_short: lead } = (sweep.written ?? sweep).answer;
  const isHeadline = lead === sweep.answer.what_happened;
  return [isHeadline ? '' : `As written: ${lead}`, explainChangedChoice(sweep)].join(' ').trim();
}

/** True if there is a choice, and another length of the fault might change it. */
function isOpenToOtherFaults({ cells, recommendations }: SweepReport): boolean {
  return recommendations.length > 0 && cells.some(({ fault }) => fault !== undefined);
}

/** It is the same whether or not a map follows, so it leaves the label to the conclusion. */
function describeWritten(sweep: SweepReport): Blocks {
  const { answer } = sweep.written ?? sweep;
  const drawn = selectDrawn(sweep);
  const timelines = describeStackedRuns(drawn);
  const table = group(tabulateConfigurations(answer));
  const verdict = describeVerdict(answer);
  return [
    isOpenToOtherFaults(sweep) ? { ...verdict, label: 'As written', tone: 'fault' } : verdict,
    timelines,
    timelines && drawn.length === sweep.cells.length ? only(BEYOND_BRIEF, table) : table,
    timelines ? explainStackedRuns(drawn) : explainWorstRun(sweep),
  ];
}

function describeConclusion(sweep: SweepReport): Blocks {
  const {
    answer,
    written,
    recommendations: [choice],
  } = sweep;
  const change = explainChangedChoice(sweep);
  const isExplained = written === undefined || written.answer.in_short === answer.in_short;
  const inBrief = answer.do_this === null ? 'These runs show no winner.' : answer.what_happened;
  // The first line or the change has the reason already.
  const isBrief = isExplained || (change !== '' && answer.do_this !== null);
  const text = isBrief ? describeCircumstances(choice!) + inBrief : answer.in_short;
  return group({ ...describeVerdict(answer), text }, field('', change));
}

function describeNotes({ answer }: SweepReport): Blocks {
  return [
    [...answer.smaller_harms, ...listAssumedLines(answer), ...answer.caveats].map(note),
    describeLimits(answer),
  ];
}

/** What a page says below its map. */
export function describeBelowMap(sweep: SweepReport): Blocks {
  const { length_map: map } = sweep.answer;
  return [
    map && !dependsOnLength(map) && describeMap(map, null),
    map && describePlacements(map, selectCompared(sweep).taken),
    describeNotes(sweep),
    describeFix(sweep),
    describeSettings(sweep),
  ];
}

/** The lines to copy: those of the best configuration, and of its fix. */
function describeSettings({ cells, winnerAnswer, answer, recommendations: [choice] }: SweepReport): Blocks {
  const fix = winnerAnswer?.do_this && omitRecovery(winnerAnswer.do_this);
  if (!fix?.set?.length) return describeLines(answer.do_this?.lines);
  const replaced = fix.set.map((change) => parseOverride(change)[0]);
  return describeLines([...listChoiceLines(cells[choice!.cell]!, choice!, replaced), ...fix.lines]);
}

/** What is left to change in the best configuration. */
function describeFix({
  cells,
  winnerAnswer,
  winnerRun,
  answer,
  recommendations: [choice],
}: SweepReport): Blocks {
  const advice = winnerAnswer?.do_this && omitRecovery(winnerAnswer.do_this);
  if (!winnerAnswer) return null;
  const { name } = cells[choice!.cell]!;
  const { length_map: map } = answer;
  if (!advice?.set?.length) {
    const remains = [`No fix was found for ${name}.`, ...listRemains(advice ?? null)];
    return map && !isCleanRow(map.rows[choice!.cell]!) && field('Remains', remains.join(' '));
  }
  // The last row of the map has the other runs of the fix.
  const isOnMap = map !== undefined && dependsOnLength(map) && map.rows.at(-1)!.isFix;
  const { other_runs: _, ...withoutTable } = advice;
  const shown = isOnMap
    ? { ...withoutTable, claims: advice.claims?.filter(({ kind }) => kind !== 'checked') }
    : advice;
  return [
    describeChange(
      { do_this: shown },
      {
        followsTable: winnerRun === undefined,
        start: winnerRun ?? `as written, with ${name}`,
        remains: isOnMap ? listMapRemains(map, advice) : undefined,
      },
    ),
    describeChangeInFull(advice),
  ];
}

/** For configurations that get no timelines. */
function explainWorstRun({ cells, worst: [first] }: SweepReport): Blocks {
  const { name, worstAnswer, worstSeed } = cells[first?.cell ?? -1] ?? {};
  return worstAnswer?.why ? field('Why', `With ${name}, seed ${worstSeed}: ${worstAnswer.why}`) : null;
}

/** The seeds of a single configuration. `rerun` is the command that follows anyway, for a failed expectation. */
function describeSpread({ answer, cells: [cell] }: SweepReport, rerun: string | undefined): Blocks {
  const hasWorst = cell!.scorecards.some((run) => scorecardColumns.some((column) => hasImpact(run, column)));
  const { do_this: advice, trials = null } = answer;
  return [
    figure('key figures'),
    describeAnswer({ ...answer, why: '', chain: undefined, do_this: null }),
    figure('each run'),
    figure('examples'),
    only(AS_TEXT, describeWhy(answer)),
    hasWorst && cell!.worstCommand !== rerun && only(AS_TEXT, command('Worst', cell!.worstCommand)),
    describeTried(trials),
    describeChange({ do_this: advice }, { followsTable: true }),
    describeChangeInFull(advice),

    aside(figure('worst run')),
    figure('risk'),
    describeChoice(answer),
  ];
}

function explainChoice(
  {
    recommendations,
    cells,
    contenders = cells,
    ranksByLightTraffic = false,
    ranksByPlacement = false,
    answer: { length_map: map },
  }: SweepReport,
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
          ? describeMapLead({ map, contenders, ranksByLightTraffic, ranksByPlacement }, cells, cell, nth)
          : describeLead(pick(cell), pick(nth), isUnfinished)) + risk
      );
    });
  });
  return keepFirst(sentences.map(paragraph), RIVALS_MAX);
}

function countFailures(cells: readonly SweepCell[]): Blocks {
  const count = (outcome: SweepOutcome): number =>
    cells.reduce((sum, cell) => sum + countRunsWith(cell, outcome), 0);
  const failed = count('failed');
  const unknown = count('unknown');
  return [
    failed > 0 && {
      kind: 'alert',
      label: '',
      text: `An expectation failed in ${formatCounted(failed, 'run')}.`,
    },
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
      plan.seeds === 1
        ? formatFailure(failure)
        : `expected ${toExcerpt(failure.expected, EXPECTED_CHARACTERS_MAX)}; ${share}${formatFailureCause(failure.cause)}`;
    const ofRuns = failing.flatMap(({ failures }) => failures).toReversed();
    const distinct = new Map(ofRuns.map((failure) => [`${failure.line} ${failure.expected}`, failure]));
    return [
      ...[...distinct.values()].map((each) => announceFailure(each, plan.file, describe(each) + where)),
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
    interrupted && field('Seeds', formatInterruption(interrupted)),
    describeAcceptingLines(sets),
    rerun !== undefined && command('Rerun', rerun),
    !defersMore && pointToMore(null),
  ];
}

function formatInterruption({ ended, size, plan: { firstSeed } }: SeedSet): string {
  return `Interrupted after seeds ${firstSeed} to ${firstSeed + ended - 1} (of ${formatNumber(size)} requested).`;
}
