/**
 * The rule for passing. Besides a written expectation that does not hold, these fail a checked run by default:
 *
 * - messages that were lost, dropped, stuck, unconfirmed, unroutable, or left blocked by an alarm
 * - parked messages, except poison messages, which belong in a dead-letter queue
 * - a route that is out of service at the end (`../facts/routes/judge-routes.ts`), and its refusals
 * - a client that has not recovered, or that waits forever
 * - a cluster that ends with a lasting failure, such as a partition or an unavailable queue
 * - a node that reaches its memory limit
 * - a gap: something that the run did not test, such as a fault that met no traffic (except `STRICT_ONLY_GAPS`)
 *
 * Duplicates, waits that end, and other refusals, of which the publisher knows, pass by default, and fail under
 * `strict`. Damage that an expectation names is judged by that expectation instead. `other_damage: any` turns this
 * rule off, unless the check would then test nothing.
 *
 * This file only adds checks to the written ones. `../reach-verdict.ts` adds the faults that never happened, and
 * `decideVerdict` in `../result/check-verdict.ts` makes the final decision: `failed` if anything failed, and otherwise
 * `passed`. A run that a limit aborted is `unknown`, and so is one that would pass but whose routes were not tried.
 */
import type { ColumnExpectation, ExpectBlock, Expectations } from '../../scenario/expect-model.ts';
import { isKnownGap, type ProofGapKind, proofGapKinds, scopedOutcomes } from '../../scenario/results.ts';
import {
  type CountColumn,
  countColumns,
  type ScorecardColumn,
  scorecardColumns,
} from '../result/scorecard-columns.ts';
import type { JobGroup } from '../result/work.ts';
import type { FoundGap } from '../notes/found-gap.ts';
import type { Scorecard } from '../scorecard/scorecard.ts';
import { findEmptyCheck } from './empty-check.ts';
import type { RunEvidence } from './evidence.ts';
import { checkColumns, isUpperLimit } from './expect-columns.ts';
import { type JudgedCheck, makeDemand, makeCheckRemark, makeSighting } from './judged-check.ts';
import {
  findUnnamed,
  listCountedMessages,
  listNamedOutcomes,
  type UnnamedMessages,
  isMeantToBeParked,
} from './named-damage.ts';

type DamageTest = (group: JobGroup, evidence: RunEvidence) => boolean;

/**
 * Selects the messages of a column that fail a run by default. In the columns that are not listed, all messages count.
 */
const DAMAGE_BY_DEFAULT: Readonly<Partial<Record<CountColumn, DamageTest>>> = {
  parked: (group) => !isMeantToBeParked(group),
  // An alarm holds messages without refusing them, so their publisher may take them for sent.
  refused: (group, evidence) => group.reason === 'blocked' || hasNoRoute(group, evidence),
};

/** True if these refusals would go on for ever, and no other column says that their route is out of service. */
function hasNoRoute(
  { publishers, reason }: JobGroup,
  { brokenRoutes = [], scorecard }: RunEvidence,
): boolean {
  const isStated = scorecard.not_recovered + scorecard.ends.length > 0;
  return brokenRoutes.some(
    ({ sender, stop, hasWorked }) =>
      !(hasWorked && isStated) &&
      publishers.includes(sender.workload.name) &&
      (stop === 'binding' ? reason === 'returned' : stop !== 'readers'),
  );
}

/** The gaps that a sound setup can have. They fail `strict` and `survives`, and the first two also a `guarantee`. */
const STRICT_ONLY_GAPS: ReadonlySet<ProofGapKind> = new Set([
  'nothing_consumed',
  'idle_consumer',
  'idle_policy',
  'refused_definition',
]);

/**
 * Makes the checks that the file does not spell out. `written` are the checks that it does. `matched` are the nested
 * blocks that the run satisfies, such as an entry of `any_of`, which can name damage too. Paths are relative to
 * `expect`.
 */
export function checkUnwritten(
  expect: Expectations,
  written: readonly JudgedCheck[],
  matched: readonly ExpectBlock[],
  evidence: RunEvidence,
): readonly JudgedCheck[] {
  const { otherDamage } = expect;
  const blocks = otherDamage === 'strict' ? [expect] : [expect, ...matched];
  const path = otherDamage === 'strict' ? ['strict'] : [];
  const ofRun = otherDamage === 'any' ? [] : checkGaps(expect, evidence.gaps ?? []);
  // A guarantee is written, so what it needs counts under `other_damage: any` too.
  const needed = blocks.some(({ guarantee }) => guarantee) ? (evidence.listGuaranteeGaps?.() ?? []) : [];
  const unreported = needed.filter(({ kind }) => !ofRun.some(({ gap }) => gap === kind));
  const failedGaps = [...ofRun, ...checkGaps(expect, unreported, true)];
  // A gap in the traffic already says why the expectations had nothing to check.
  const isExplained = failedGaps.some(({ gap }) => gap === 'nothing_published' || gap === 'idle_expectation');
  const empty = isExplained ? null : findEmptyCheck(expect, written, evidence);
  const gaps = [...failedGaps, ...checkGaps(expect, empty === null ? [] : [empty])];
  const checked =
    otherDamage === 'any'
      ? gaps
      : [
          ...[...gaps, ...checkUnnamedColumns(expect, blocks, evidence)].map((check) => ({ ...check, path })),
          ...checkMemory(expect, blocks, evidence),
        ];
  return checked.map((check) => ({ ...check, impliedBy: otherDamage === 'strict' ? 'strict' : 'default' }));
}

/** Shortens the default checks: if all of them hold, they become one entry. Otherwise only the failed ones stay. */
export function foldUnwritten({ line }: Expectations, checked: readonly JudgedCheck[]): JudgedCheck[] {
  const unwritten = checked.filter(({ impliedBy }) => impliedBy === 'default');
  const shown = checked.filter(({ impliedBy, held }) => impliedBy !== 'default' || !held);
  if (unwritten.length === 0 || unwritten.some(({ held }) => !held)) return shown;
  const expected = makeDemand('noOtherDamage');
  return [...shown, { line, path: ['expect'], expected, observed: 'none', held: true, impliedBy: 'default' }];
}

function checkGaps(
  expect: Expectations,
  gaps: readonly FoundGap[],
  areNeeded = false,
): readonly JudgedCheck[] {
  const { otherDamage, survival, allowedGaps = [] } = expect;
  const failsOnAll = areNeeded || otherDamage === 'strict' || survival !== undefined;
  // Without a line, `nothing_published` is about a scenario that has no publisher.
  const isMinor = ({ kind, line }: FoundGap): boolean =>
    STRICT_ONLY_GAPS.has(kind) || (kind === 'nothing_published' && line === undefined);
  return gaps
    .filter((gap) => !allowedGaps.includes(gap.kind) && (failsOnAll || !isMinor(gap)))
    .map((gap) => ({
      line: gap.line ?? expect.line,
      path: [],
      expected: makeDemand('noGap', gap.kind),
      observed: 'none',
      held: false,
      gap: gap.kind,
      remarks: [makeCheckRemark('gap', gap)],
    }));
}

function checkUnnamedColumns(
  expect: Expectations,
  blocks: readonly ExpectBlock[],
  evidence: RunEvidence,
): readonly JudgedCheck[] {
  const { line } = expect;
  const isStrict = expect.otherDamage === 'strict';
  const namedColumns = new Set(blocks.flatMap(listNamedColumns));
  const expectNone = (column: ScorecardColumn): ColumnExpectation | readonly [] => {
    if (column === 'ends') return { line, column, anyOf: isStrict ? ['healthy'] : ['healthy', 'degraded'] };
    const isAllowed =
      !isStrict &&
      (column === 'duplicates' || (column === 'outage' && !hidesEndlessWait(evidence.scorecard)));
    return isAllowed ? [] : { line, column, bounds: [{ comparison: '=', than: 0 }] };
  };
  const limits = scorecardColumns.filter((column) => !namedColumns.has(column)).flatMap(expectNone);
  const unnamed = findUnnamedByColumn(expect, blocks, evidence);
  // Unroutable messages are in no group of jobs, so the ones that an expectation limits are subtracted here.
  const namedUnroutable = isStrict
    ? 0
    : Math.max(...blocks.map((block) => countLimitedUnroutable(block, evidence)));
  const scorecard = {
    ...evidence.scorecard,
    ...Object.fromEntries([...unnamed].map(([column, { count }]) => [column, count])),
    unroutable: Math.max(0, evidence.scorecard.unroutable - namedUnroutable),
  };
  return checkColumns(limits, scorecard).map((check) =>
    check.held ? check : { ...check, ...locateUnnamed(check.column!, unnamed) },
  );
}

/**
 * Finds the groups with the unnamed damage. The failure, and the line of `expect` that is suggested to accept it, then
 * leave out the damage that is named already.
 */
function locateUnnamed(
  column: ScorecardColumn,
  unnamed: ReadonlyMap<ScorecardColumn, UnnamedMessages>,
): Pick<JudgedCheck, 'brokenBy'> {
  const { groups = [], isPart = false } = unnamed.get(column) ?? {};
  return scopedOutcomes.some((each) => each === column) && isPart && groups.length > 0
    ? { brokenBy: groups }
    : {};
}

function listNamedColumns({ scorecard = [], openColumns = [] }: ExpectBlock): readonly ScorecardColumn[] {
  return [...scorecard.map(({ column }) => column), ...openColumns];
}

/** True if a client waits forever, and no other column says so. */
function hidesEndlessWait({ outage, not_recovered: unrecovered, stuck, ends }: Scorecard): boolean {
  return outage.end === 'never' && unrecovered + stuck + ends.length === 0;
}

/**
 * Finds, for each column, the damaged messages that no expectation names. Under `strict`, only a limit on an outcome
 * names messages, and a limit on a counter does not.
 */
function findUnnamedByColumn(
  expect: Expectations,
  blocks: readonly ExpectBlock[],
  evidence: RunEvidence,
): ReadonlyMap<ScorecardColumn, UnnamedMessages> {
  const isStrict = expect.otherDamage === 'strict';
  const allowances = blocks.flatMap((block) => [
    ...listNamedOutcomes(block),
    ...(isStrict ? [] : listCountedMessages(block, evidence)),
  ]);
  const selectDamage = (column: CountColumn) =>
    isStrict && (column !== 'parked' || expect.survival === undefined)
      ? undefined
      : DAMAGE_BY_DEFAULT[column];
  return new Map(
    countColumns.map((column) => [column, findUnnamed(column, allowances, evidence, selectDamage(column))]),
  );
}

function countLimitedUnroutable({ messages, workloads }: ExpectBlock, evidence: RunEvidence): number {
  const limits = (figures: ExpectBlock['messages'] | ExpectBlock['workloads'][number]['figures']): boolean =>
    figures.some(({ figure }) => figure === 'unroutable');
  if (limits(messages)) return evidence.messages['unroutable'] ?? 0;
  return workloads
    .filter(({ figures }) => limits(figures))
    .reduce((sum, { name }) => sum + (evidence.byWorkload.get(name)?.['unroutable'] ?? 0), 0);
}

/** Fails each node that reached its memory limit. A real node is killed then, even if the scenario leaves that out. */
function checkMemory(
  { line }: Expectations,
  blocks: readonly ExpectBlock[],
  { resources = {} }: RunEvidence,
): readonly JudgedCheck[] {
  const named = blocks
    .flatMap((block) => block.resources ?? [])
    .filter(({ figures }) =>
      figures.some(({ figure }) => ['peak_memory_bytes', 'oom_kills'].includes(figure)),
    );
  return Object.entries(resources)
    .filter(([node, { oom }]) => oom === 'reached' && !named.some((each) => each.node === node))
    .map(([node, { peak_memory_bytes: peakBytes, limits }]) => ({
      line,
      path: ['resources', node, 'peak_memory_bytes'],
      expected: makeDemand('withinMemory', node, limits.memory_bytes),
      observed: makeSighting('bytes', peakBytes),
      held: false,
      exceededWith: peakBytes,
      remarks: [makeCheckRemark('beyondMemory')],
    }));
}

/**
 * Adapts the rule to a run whose fault has another length. Exact counts are dropped, because they were written for the
 * original length. Gaps in the test are allowed, because it is not the author's mistake if the varied fault misses the
 * traffic. Known gaps of the model still have to be accepted.
 */
export function keepRule({
  written,
  otherDamage,
  scorecard = [],
  openColumns = [],
  allowedGaps: accepted = [],
}: Expectations): Pick<Expectations, 'written' | 'otherDamage' | 'openColumns' | 'allowedGaps'> {
  const exact = scorecard.filter((each) => !isUpperLimit(each)).map(({ column }) => column);
  const allowedGaps = proofGapKinds.filter((kind) => !isKnownGap(kind) || accepted.includes(kind));
  return { written, otherDamage, openColumns: [...openColumns, ...exact], allowedGaps };
}
