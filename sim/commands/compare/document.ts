/** A comparison: the answer, the changed settings, the differing metrics, and where the two runs diverge. */
import type { Scalar, TimelineEvent } from '../../analysis/result/result.ts';
import { formatCounted, formatNumber, formatShortList } from '../../text/phrases.ts';
import { toExcerpt } from '../../text/printable.ts';
import { describeChoice, describeTried } from '../../output/document/tried-changes.ts';
import { describeAnswerCaveats, describeHitServices, describeVerdict } from '../../output/document/answer.ts';
import {
  type Blocks,
  code,
  column,
  countRest,
  details,
  command,
  field,
  topic,
  figure,
  firstScreen,
  flatten,
  group,
  IN_FULL,
  numberTable,
  only,
  paragraph,
  section,
  table,
  TERMINAL,
} from '../../output/document/blocks.ts';
import { tabulateConfigurations } from '../../output/document/configurations.ts';
import type { Document, Inline, VerdictBlock } from '../../output/document/document.ts';
import {
  describeStackedRuns,
  type DrawnConfiguration,
  explainStackedRuns,
} from '../../output/document/stacked-runs.ts';
import { markOutcome } from '../../output/document/tone.ts';
import { readPackageVersion } from '../../engine/package.ts';
import { buildComparisonAnswer } from './compare-pair.ts';
import { type Comparison, FAILED_PREFIX, type ValueDifference } from './differences.ts';
import type { SeedsVerdict } from './over-seeds.ts';
import type { TraceRecord } from './parting.ts';
import type { SetAnswer } from '../../analysis/result/answer.ts';
import { readHeadlineName } from '../../output/words/headline-kinds.ts';
import type { HeadlineName } from '../../analysis/result/json-result.ts';
import { describeWhy } from '../../output/document/why.ts';

/** That one side is better is neither an alarm nor an all-clear. The lanes show the damage. */
const NEUTRAL = 'fault';
const ROWS_MAX = 40;
const RULES_MAX = 20;
const HEADLINE_SETTINGS_MAX = 2;
const VALUE_CHARACTERS_MAX = 40;
const PATH_CHARACTERS_MAX = 60;
const RECORD_CHARACTERS_MAX = 160;

export interface ComparisonDocumentOptions {
  readonly files: readonly [a: string, b: string];
  readonly rerun?: string;
  /** The two runs, for the timelines in a text. */
  readonly sides?: readonly DrawnConfiguration[];
  /** All pairs of runs, for a page that draws one of them. */
  readonly all?: readonly Comparison[];
  /** The verdict over all seeds, with which such a page opens. */
  readonly verdict?: SeedsVerdict | undefined;
}

export function describeComparison(
  comparison: Comparison,
  { files, rerun, sides = [], all = [], verdict }: ComparisonDocumentOptions,
): Document {
  const { same, only: side, scenario: settings, figures: differences } = comparison;
  const answer = buildComparisonAnswer(comparison, files);
  const name = namePair(comparison);
  const different = all.filter((each) => !each.same).length;
  const scope = `This page draws ${name}. ${formatNumber(different)} of ${formatCounted(all.length, 'pair')} of runs ${different === 1 ? 'differs' : 'differ'}.`;
  const tried = describeTried(answer.table);
  return {
    title: [...new Set(files)].join(' and '),
    subtitle: `Simulated: comparison, ${name}`,
    rerun,
    footer: `Watership ${readPackageVersion()}. One pair of runs shows what happened with that seed; --seeds compares many.`,
    blocks: flatten(
      firstScreen(
        only(
          comparison.answer === null ? 'markdown' : [...TERMINAL, 'markdown'],
          describeWithTimelines(answer, same ? [] : sides, tried),
        ),
        comparison.answer === null && tried,
        only(
          'page',
          verdict === undefined
            ? [
                describePairVerdict(comparison, answer),
                paragraph(answer.sentence),
                describeHitServices(answer),
                describeAnswerCaveats(answer, [], all.length > 1 ? [scope] : []),
              ]
            : [
                describeVerdict(verdict.answer, verdict.better === null ? undefined : NEUTRAL),
                flatten(describeSeedsAnswer(verdict, [])).filter(({ kind }) => kind !== 'verdict'),
                paragraph(scope),
              ],
        ),
        figure('timelines'),
        describeChoice(answer),
        only('markdown', field('Compared', name)),
      ),
      only('page', details({ title: 'The cluster', summary: 'at the worst moment' }, figure('worse run'))),
      describeSides(comparison, files),
      side === null && [
        only(TERMINAL, group(tabulateDifferences('Changed settings', settings, ROWS_MAX))),
        only('full', group(tabulateDifferences('Metrics', differences, ROWS_MAX))),
        only(
          'page',
          details(
            { title: 'Scenario differences', summary: formatCounted(settings.length, 'setting') },
            tabulateDifferences('Setting', settings),
          ),
          details(
            { title: 'Result differences', summary: formatCounted(differences.length, 'metric') },
            explainVerdicts(comparison),
            tabulateDifferences('Metric', differences),
          ),
        ),
        describeDivergence(comparison),
        !same && pointToDetails(rerun, 'all metrics, and where the runs diverge'),
      ],
      all.length > 1 &&
        details(
          { title: 'All pairs of runs', summary: `${formatNumber(different)} different` },
          tabulatePairs(all, files),
        ),
    ),
  };
}

function pointToDetails(rerun: string | undefined, about: string): Blocks {
  const again = rerun !== undefined && command('', `${rerun} --details`);
  return only('brief', topic('Next', paragraph(`--details shows ${about}${again ? ':' : '.'}`), again));
}

/** Puts the timelines of both sides and their "Why" after the verdict, as in a matrix. The verdict is all the advice. */
function describeWithTimelines(
  answer: SetAnswer,
  sides: readonly DrawnConfiguration[],
  table: Blocks,
): Blocks {
  const timelines = describeStackedRuns(sides);
  return [
    describeVerdict(answer),
    describeHitServices(answer),
    timelines ? [timelines, explainStackedRuns(sides)] : describeWhy(answer),
    table,
    describeAnswerCaveats(answer),
  ];
}

function describeSeedsAnswer({ answer }: SeedsVerdict, sides: readonly DrawnConfiguration[]): Blocks {
  return describeWithTimelines(answer, sides, group(tabulateConfigurations(answer)));
}

/** The verdict over all seeds of a configuration, for the terminal. */
export function describeSeedsVerdict(verdict: SeedsVerdict, files: readonly [a: string, b: string]): Blocks {
  const { comparisons } = verdict;
  const [first] = comparisons as [Comparison];
  const wins = (side: Comparison['better']): string =>
    formatNumber(comparisons.filter(({ better }) => better === side).length);
  const seeds = formatCounted(comparisons.length, 'seed');
  const rows = files.map((file, nth) => ({ mark: { text: 'AB'[nth]! }, cells: [file] }));
  const differs = comparisons.some(({ same }) => !same);
  const sides = verdict.cells.flatMap(({ name, drawn, scorecards }) =>
    differs && drawn ? { name, drawn, scorecards } : [],
  );
  return [
    firstScreen(describeSeedsAnswer(verdict, sides)),
    section(
      `Compared: ${[first.name, seeds, first.cell].filter(Boolean).join(', ')}`,
      { kind: 'table', columns: [column('text')], rows },
      differs &&
        paragraph(
          `Seed by seed, A is better in ${wins('a')}, B in ${wins('b')}, and neither in ${wins(null)}.`,
        ),
    ),
    only(
      'brief',
      group(tabulateDifferences('Changed settings', first.scenario, ROWS_MAX)),
      pointToDetails(undefined, 'each pair of runs'),
    ),
  ];
}

export function describeTotals(all: readonly Comparison[]): Blocks {
  const different = all.filter(({ same }) => !same).length;
  const outcome = different === 0 ? 'all identical' : `${different} different`;
  return all.length > 1 && group(paragraph(`${formatCounted(all.length, 'pair')} compared, ${outcome}`));
}

export function namePair({ name, seed, cell }: Comparison): string {
  return [name, `seed ${seed}`, cell].filter(Boolean).join(', ');
}

export function describePairVerdict(comparison: Comparison, answer: SetAnswer): VerdictBlock {
  return {
    ...describeVerdict(answer, comparison.better === null ? undefined : NEUTRAL),
    headline: stateWinner(comparison),
  };
}

/** Names the winner by its settings, if only a few differ. */
function stateWinner({ same, only: side, better, scenario: settings }: Comparison): string {
  if (side !== null) return 'There is no run to compare with.';
  if (same) return 'The two runs are identical.';
  if (better === null) return 'Neither run is better.';
  const isNamed = settings.length > 0 && settings.length <= HEADLINE_SETTINGS_MAX;
  if (!isNamed) return `Run ${better.toUpperCase()} is better.`;
  const given = settings.flatMap(({ path, [better]: value }) =>
    value === null ? [] : `${path}: ${toExcerpt(String(value), VALUE_CHARACTERS_MAX)}`,
  );
  const unset = settings.flatMap(({ path, [better]: value }) => (value === null ? path : []));
  const clauses = [
    ...(given.length > 0 ? [`with ${given.join(' and ')}`] : []),
    ...(unset.length > 0 ? [`without ${unset.join(' or ')}`] : []),
  ];
  return `The run ${clauses.join(' and ')} is better.`;
}

/** A scenario may expect the damage that it shows, so that the better run is the one that fails. */
function explainVerdicts({ figures: differences }: Comparison): Blocks {
  const failures = differences.flatMap(({ path, a, b }) =>
    path.startsWith(FAILED_PREFIX) && (a === null || b === null)
      ? `Only run ${a === null ? 'B' : 'A'} fails the check "${path.slice(FAILED_PREFIX.length)}" (observed ${formatValue(a ?? b)}).`
      : [],
  );
  const meaning = 'The verdict says whether a run met the expectations of its file, not which run is better.';
  return differences.some(({ path }) => path === 'verdict') && paragraph([meaning, ...failures].join(' '));
}

/** The short form has one verdict only: that of the answer. */
function describeSides(comparison: Comparison, files: readonly [string, string]): Blocks {
  const { answer, same, only: side, outcomes } = comparison;
  const name = namePair(comparison);
  const list = (kinds: readonly (HeadlineName | null)[]): Blocks => {
    if (side !== null) {
      const [has, lacks] = side === 'a' ? files : files.toReversed();
      return paragraph(`  only in ${has}, not in ${lacks}`);
    }
    const rows = files.map((file, nth) => {
      const kind = kinds[nth] ?? null;
      return {
        mark: { text: 'AB'[nth]! },
        cells: [file, kind === null ? '' : [markOutcome(readHeadlineName(kind))]],
      };
    });
    return { kind: 'table', columns: [column('text'), column('text')], rows };
  };
  const inFull = section(`${same ? 'SAME' : 'DIFFERENT'}  ${name}`, list([outcomes.a, outcomes.b]));
  return [
    only('brief', answer === null ? inFull : section(`Compared: ${name}`, list([]))),
    only('full', inFull),
  ];
}

/** Without `rowsMax` nothing is shortened, since two values may differ only at their ends. */
function tabulateDifferences(title: string, rows: readonly ValueDifference[], rowsMax?: number): Blocks {
  const shorten = (text: string, limit: number): string =>
    rowsMax === undefined ? text : toExcerpt(text, limit);
  const cells = rows
    .slice(0, rowsMax)
    .map(({ path, a, b }) => [
      shorten(path, PATH_CHARACTERS_MAX),
      shorten(formatValue(a), VALUE_CHARACTERS_MAX),
      shorten(formatValue(b), VALUE_CHARACTERS_MAX),
      formatChange(a, b),
    ]);
  return [numberTable([title, 'A', 'B', ''], cells), countRest(rows.length - cells.length)];
}

function tabulatePairs(all: readonly Comparison[], files: readonly [string, string]): Blocks {
  const rows = all.map((pair) => {
    const { label, sentence: outcome } = buildComparisonAnswer(pair, files);
    return [namePair(pair), label, outcome];
  });
  return table([column('text', 'Runs'), column('text', 'Verdict'), column('prose', 'Outcome')], rows);
}

function formatValue(value: Scalar): string {
  if (typeof value === 'number') return formatNumber(value);
  return value === null ? '-' : String(value);
}

function formatChange(a: Scalar, b: Scalar): string {
  if (typeof a !== 'number' || typeof b !== 'number') return '';
  const difference = Number((b - a).toPrecision(6));
  return difference > 0 ? `+${formatNumber(difference)}` : formatNumber(difference);
}

function describeDivergence({
  same,
  rules,
  timeline,
  parting,
  figures: differences,
  journals,
  hashes,
}: Comparison): Blocks {
  const listRules = (side: string, ids: readonly string[]): Blocks =>
    ids.length > 0 && paragraph(`Rules applied only in ${side}: ${formatShortList(ids, RULES_MAX)}`);
  const isUnexplained = !same && differences.length === 0 && !journals && hashes.a !== hashes.b;
  return only(
    IN_FULL,
    details(
      { title: 'Where the runs diverge' },
      group(listRules('A', rules.onlyA), listRules('B', rules.onlyB)),
      timeline &&
        section(
          `The timelines diverge at event ${timeline.event}`,
          code([`A ${formatEvent(timeline.a)}`, `B ${formatEvent(timeline.b)}`]),
        ),
      parting && section(`The runs diverge at journal record ${parting.record}`, code(listRecords(parting))),
      isUnexplained &&
        paragraph(
          'The metrics and timelines match, but the trace hashes differ. This happens with a different Watership version, or a difference that only the journal shows.',
        ),
    ),
  );
}

function listRecords({ before, a, b }: NonNullable<Comparison['parting']>): readonly Inline[] {
  return [
    ...before.map((record) => `  ${formatRecord(record)}`),
    `A ${formatRecord(a)}`,
    `B ${formatRecord(b)}`,
  ];
}

function formatEvent(event: TimelineEvent | null): string {
  if (event === null) return '(end of run)';
  const { time, event: name, ...fields } = event;
  return formatFields(`${time.toFixed(3)} s`, name, fields);
}

function formatRecord(record: TraceRecord | null): string {
  if (record === null) return '(end of run)';
  const { time, record: name, ...fields } = record;
  return formatFields(`${String(time)} s`, String(name), fields);
}

function formatFields(time: string, name: string, fields: Readonly<Record<string, unknown>>): string {
  const rest = Object.entries(fields).map(
    ([key, value]) => `${key}=${typeof value === 'string' ? value : JSON.stringify(value)}`,
  );
  return toExcerpt(`${time.padStart(14)}  ${name}  ${rest.join(' ')}`, RECORD_CHARACTERS_MAX);
}
