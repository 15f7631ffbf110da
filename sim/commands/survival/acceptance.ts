/** The `Accept` line of a file, with what `survives` and the flows add to it. */
import {
  type Scorecard,
  type ScorecardColumn,
  scorecardColumns,
} from '../../analysis/scorecard/scorecard.ts';
import type { RunFlows } from '../../analysis/result/flows.ts';
import { list } from '../../text/phrases.ts';
import type { FieldTable, Scenario } from '../../scenario/model.ts';
import { addedFaultKinds, isKnownGap, isTimeMetric, scopedOutcomes } from '../../scenario/results.ts';
import { toMap } from '../../scenario/text/document.ts';
import { listForbiddenGaps, writeAllowances } from './coverage.ts';
import { DECLARED_CONSUMERS_MAX, declareFlows } from './declare-flows.ts';
import { toLimitPath } from './metric-limits.ts';
import type { SurvivalCheck } from './survival-check.ts';
import {
  acceptServices,
  chooseLimit,
  type ExpectChange,
  dropsGuarantee,
  formatExpectEntry,
  type PlacedLimit,
  putLimits,
  raiseLimits,
  writeAcceptingExpect,
  writePlacedLimits,
  type CheckedRunSummary,
} from '../../output/checks/accepting-line.ts';
import { locateDamage } from '../../output/checks/damage-places.ts';
import { failoverCosts } from '../../analysis/checks/judge-damage.ts';

/** What the cases of one file have shown. One `expect` serves all cells of its matrix. */
export interface FileEvidence {
  readonly checkedRuns: readonly CheckedRunSummary[];
  readonly checks: readonly SurvivalCheck[];
  /** Those of the first run of the scenario for which the line is made. */
  readonly flows: RunFlows | undefined;
}

export interface AcceptingLine {
  readonly line: string;
  /** What the line gives up; null if that is nothing grave. */
  readonly warning: string | null;
}

/** Null if the check has passed, or no line would do. */
export function formatAcceptance(scenario: Scenario, evidence: FileEvidence): AcceptingLine | null {
  if (scenario.expect === null) return null;
  const { checkedRuns, checks, flows } = evidence;
  const placedColumns = scopedOutcomes.filter((column) => canPlace(scenario, column, evidence));
  const limits = writeFaultLimits(scenario, checks, placedColumns);
  if (limits === null) return null;
  // The flows of a failed check may be the mistake, so they are only offered in place of declared ones that failed.
  const isWanted = checkedRuns.some(({ breaksFlows }) => breaksFlows);
  const declared = isWanted ? declareStableFlows(scenario, flows) : null;
  const ofFlows: readonly ExpectChange[] = [
    ['receives', undefined],
    ['receives_only', declared],
  ];
  const accepting = writeAcceptingExpect(scenario, checkedRuns, {
    changes: limits,
    allowances: [
      ...listFailures(checks).flatMap(({ hazards }) => hazards),
      ...listFailures(checks).flatMap(({ gap }) => (isKnownGap(gap) ? gap : [])),
      ...writeAllowances(checks.flatMap(({ coverage }) => listForbiddenGaps(coverage))),
    ],
    flows: declared === null ? [] : ofFlows,
    placedColumns,
    hasFurtherDuplicates: listFailures(checks).some(({ column }) => column === 'duplicates'),
  });
  if (accepting === null) return null;
  // These keys live on in others.
  const moved = new Set(['allow', 'receives', 'receives_only', ...placedColumns]);
  const dropped = listDroppedLimits(scenario.expect.written, accepting).filter(([[key]]) => !moved.has(key!));
  const sentences = [
    ...describeAllowedDamage(evidence),
    ...(dropped.length === 0
      ? []
      : [
          `The line drops ${list(dropped.map(([path, limit]) => formatExpectEntry(path.join('.'), limit)))}.`,
        ]),
  ];
  return { line: formatExpectEntry('expect', accepting), warning: sentences.join(' ') || null };
}

/**
 * True if limits on single queues and workloads can accept a column, and leave the rest of it to the rule for passing.
 * A limit for the whole run would override them, and a known hazard is only recognised in a whole column.
 */
function canPlace(
  scenario: Scenario,
  column: ScorecardColumn,
  { checkedRuns, checks }: FileEvidence,
): boolean {
  const { written, otherDamage } = scenario.expect!;
  const hasFailed = checkedRuns.some(({ failedColumns }) => failedColumns.includes(column));
  const isLeftToRule =
    otherDamage === 'strict' || (otherDamage === 'fails' && !failoverCosts.includes(column));
  if (!isLeftToRule || !(written[column] === undefined || (written[column] === 0 && hasFailed))) return false;
  if (
    hasFailed &&
    !writePlacedLimits(
      scenario,
      column,
      checkedRuns.map(({ damage }) => damage),
    )
  )
    return false;
  const underFaults = toMap(written['under_faults']);
  const isLimited = [underFaults, ...addedFaultKinds.map((kind) => toMap(underFaults[kind]))].some(
    (block) => column in block,
  );
  const isWaived = checks.some(({ cells }) =>
    cells.some(
      ({ outcome }) => outcome.acceptedHazards.length > 0 && outcome.acceptedColumns.includes(column),
    ),
  );
  if (isLimited || isWaived) return false;
  const failures = listFailures(checks).filter(
    (each) => each.column === column && each.service === undefined,
  );
  if (failures.length === 0) return true;
  return (
    // An added fault has probes among its parked messages, and allows what any failover costs.
    column !== 'parked' &&
    !failoverCosts.includes(column) &&
    (written['guarantee'] === undefined || dropsGuarantee(checkedRuns)) &&
    failures.every(
      ({ hazards, damage }) => hazards.length === 0 && locateDamage(scenario, column, [damage]),
    ) &&
    locateDamage(
      scenario,
      column,
      failures.map(({ damage }) => damage),
    ) !== null
  );
}

/** The limits of `written` that `accepting` lacks or lifts, and a guarantee that it weakens. */
function listDroppedLimits(written: FieldTable, accepting: FieldTable): readonly PlacedLimit[] {
  return Object.entries(written).flatMap(([key, was]): readonly PlacedLimit[] => {
    const is = accepting[key];
    if (typeof was === 'object' && typeof is === 'object')
      return listDroppedLimits(toMap(was), toMap(is)).map(([path, limit]) => [[key, ...path], limit]);
    return is !== was && (is === undefined || is === 'any' || key === 'guarantee') ? [[[key], was]] : [];
  });
}

function listFailures(checks: readonly SurvivalCheck[]) {
  return checks
    .flatMap(({ cells }) => cells)
    .flatMap(({ added, failures }) => failures.map((failure) => ({ ...failure, added })));
}

/**
 * The `under_faults` for the failures that no name accepts. Each kind of fault gets its own limits, so that the others
 * stay strict. Null if no limit would do.
 */
function writeFaultLimits(
  scenario: Scenario,
  checks: readonly SurvivalCheck[],
  placedColumns: readonly ScorecardColumn[],
): readonly ExpectChange[] | null {
  const failures = listFailures(checks).filter(
    ({ hazards, gap }) => hazards.length === 0 && !isKnownGap(gap),
  );
  if (
    checks.some(({ cells }) => cells.length === 0) ||
    failures.some(({ column, metric }) => column === null && !metric)
  )
    return null;
  const outcomes = checks.flatMap(({ cells }) => cells).map(({ outcome }) => outcome);
  const written = toMap(checks[0]?.plan.scenario.expect!.written['under_faults']);
  const changes = addedFaultKinds.flatMap((kind) => {
    const own = failures.filter(({ added }) => added.kind === kind);
    if (own.length === 0) return [];
    const scorecards = outcomes
      .filter((each) => each.kind === kind)
      .flatMap(({ scorecard }) => scorecard ?? []);
    const limits = scorecardColumns
      .filter((column) => own.some((each) => each.column === column && each.service === undefined))
      .flatMap((column): readonly PlacedLimit[] =>
        placedColumns.includes(column)
          ? writePlacedLimits(
              scenario,
              column,
              own.map(({ damage }) => damage),
            )!
          : [[[column], chooseLimit(column, scorecards)]],
      );
    const ofServices = acceptServices(
      toMap(written[kind]),
      own.flatMap(({ service }) => service ?? []),
    );
    const exceeded = own.flatMap(({ metric, exceededWith = Infinity }) =>
      metric ? [[toLimitPath(metric), exceededWith] as const] : [],
    );
    const waitsForReturn = own.some(({ isBeyondExpect, lacksFailover }) => isBeyondExpect && lacksFailover);
    const block = putLimits({ ...toMap(written[kind]), ...(Object.fromEntries(ofServices) as FieldTable) }, [
      ...limits,
      ...(waitsForReturn ? [[['outage'], 'any'] as const] : []),
      ...raiseLimits(exceeded, 'any'),
    ]);
    return [[kind, block] as const];
  });
  return changes.length === 0 ? [] : [['under_faults', { ...written, ...Object.fromEntries(changes) }]];
}

const MISSING = ['lost', 'unconfirmed', 'dropped'] as const;

const ENDINGS: Readonly<Record<Scorecard['ends'][number], string>> = {
  cluster_down: 'a cluster that stays down',
  queue_down: 'a queue that stays down',
  partitioned: 'a cluster that stays partitioned',
  node_down: 'a node that stays down',
};

/** The grave damage that the line's limits would allow, and any loss that its names would. */
function describeAllowedDamage({ checkedRuns, checks }: FileEvidence): readonly string[] {
  const ofCells = listFailures(checks).filter(
    ({ hazards, column }) => hazards.length === 0 || column === 'lost',
  );
  const allowed = [
    ...checkedRuns.flatMap(({ failedColumns, brokenColumns, exceeded, scorecard }) =>
      // A higher limit on a counter also allows the messages that it counts.
      (exceeded.some(([path]) => !isTimeMetric(path.at(-1)!))
        ? [...failedColumns, ...MISSING]
        : [...failedColumns, ...(brokenColumns ?? [])]
      ).map((column) => ({ column, scorecard })),
    ),
    ...ofCells.filter(({ service }) => service === undefined),
  ];
  const services = [
    ...checkedRuns.flatMap((run) => run.failedServices),
    ...ofCells.flatMap(({ service }) => service ?? []),
  ];
  const damage = new Set([
    ...(['lost', 'unconfirmed', 'dropped', 'unroutable', 'stuck', 'not_recovered'] as const)
      .filter((grave) => allowed.some(({ column, scorecard }) => column === grave && scorecard[grave] > 0))
      .map((column) => (column === 'not_recovered' ? 'clients that never recover' : `${column} messages`)),
    ...(services.some(({ measure, size }) => measure === 'unprocessed' && size > 0)
      ? ['unprocessed messages']
      : []),
    ...(ofCells.some(({ lacksFailover }) => lacksFailover === true) ? ['the lack of a failover'] : []),
    ...allowed
      .flatMap(({ column, scorecard }) => (column === 'ends' ? scorecard.ends.slice(0, 1) : []))
      .map((ending) => ENDINGS[ending]),
  ]);
  return damage.size === 0 ? [] : [`With this line, the check passes despite ${list([...damage])}.`];
}

/** A matrix may vary the routes, so that no declaration would fit all of its cells. */
function declareStableFlows(scenario: Scenario, flows: RunFlows | undefined) {
  const variesRoutes = Object.keys(scenario.matrix).some((path) =>
    /^(?:bindings|exchanges|workloads$)|\.(?:routing_key|exchange|queue|bind)\b/.test(path),
  );
  if (flows === undefined || variesRoutes || flows.consumers.length > DECLARED_CONSUMERS_MAX) return null;
  return declareFlows(scenario, flows);
}
