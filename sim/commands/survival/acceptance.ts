/** The `Accept` line of a file, with what `survives` and the flows add to it. */
import { type Scorecard, scorecardColumns } from '../../analysis/scorecard/scorecard.ts';
import type { RunFlows } from '../../analysis/result/flows.ts';
import { list } from '../../output/words/phrases.ts';
import type { Scenario } from '../../scenario/model.ts';
import { addedFaultKinds, isTimeMetric } from '../../scenario/results.ts';
import { toMap } from '../../scenario/text/document.ts';
import { listForbiddenGaps, writeAllowances } from './coverage.ts';
import { DECLARED_CONSUMERS_MAX, declareFlows } from './declare-flows.ts';
import { nestLimits, toLimitPath } from './metric-limits.ts';
import type { SurvivalCheck } from './survival-check.ts';
import {
  acceptServices,
  chooseLimit,
  type ExpectChange,
  formatAcceptingLine,
  type CheckedRunSummary,
} from '../../output/checks/accepting-line.ts';

/** What the cases of one file have shown. One `expect` serves all cells of its matrix. */
export interface FileEvidence {
  readonly checkedRuns: readonly CheckedRunSummary[];
  readonly checks: readonly SurvivalCheck[];
  /** Those of the first run of the scenario for which the line is made. */
  readonly flows: RunFlows | undefined;
}

/** Null if the check has passed, or no line would do. */
export function formatAcceptance(
  scenario: Scenario,
  { checkedRuns, checks, flows }: FileEvidence,
): string | null {
  const limits = writeFaultLimits(checks);
  if (limits === null) return null;
  // The flows of a failed check may be the mistake, so they are only offered in place of declared ones that failed.
  const isWanted = checkedRuns.some(({ breaksFlows }) => breaksFlows);
  const declared = isWanted ? declareStableFlows(scenario, flows) : null;
  const ofFlows: readonly ExpectChange[] = [
    ['receives', undefined],
    ['receives_only', declared],
  ];
  return formatAcceptingLine(scenario, checkedRuns, {
    changes: limits,
    allowances: [
      ...listFailures(checks).flatMap(({ hazards }) => hazards),
      ...writeAllowances(checks.flatMap(({ coverage }) => listForbiddenGaps(coverage))),
    ],
    flows: declared === null ? [] : ofFlows,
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
function writeFaultLimits(checks: readonly SurvivalCheck[]): readonly ExpectChange[] | null {
  const failures = listFailures(checks).filter(({ hazards }) => hazards.length === 0);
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
      .map((column) => [column, chooseLimit(column, scorecards)]);
    const ofServices = acceptServices(
      toMap(written[kind]),
      own.flatMap(({ service }) => service ?? []),
    );
    const lifted = own.flatMap(({ metric }) => (metric ? { path: toLimitPath(metric), limit: 'any' } : []));
    const waitsForReturn = own.some(({ isBeyondExpect, lacksFailover }) => isBeyondExpect && lacksFailover);
    return [
      [
        kind,
        nestLimits(
          {
            ...toMap(written[kind]),
            ...Object.fromEntries([...limits, ...ofServices]),
            ...(waitsForReturn && { outage: 'any' }),
          },
          lifted,
        ),
      ] as const,
    ];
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

/** The grave damage that the line's limits would allow, and any loss that its names would. Null if there is none. */
export function warnOfAcceptance({ checkedRuns, checks }: Omit<FileEvidence, 'flows'>): string | null {
  const ofCells = listFailures(checks).filter(
    ({ hazards, column }) => hazards.length === 0 || column === 'lost',
  );
  const allowed = [
    ...checkedRuns.flatMap(({ failedColumns, exceeded, scorecard }) =>
      // A higher limit on a counter also allows the messages that it counts.
      (exceeded.some(([path]) => !isTimeMetric(path.at(-1)!))
        ? [...failedColumns, ...MISSING]
        : failedColumns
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
  return damage.size === 0 ? null : `With this line, the check passes despite ${list([...damage])}.`;
}

/** A matrix may vary the routes, so that no declaration would fit all of its cells. */
function declareStableFlows(scenario: Scenario, flows: RunFlows | undefined) {
  const variesRoutes = Object.keys(scenario.matrix).some((path) =>
    /^(?:bindings|exchanges|workloads$)|\.(?:routing_key|exchange|queue|bind)\b/.test(path),
  );
  if (flows === undefined || variesRoutes || flows.consumers.length > DECLARED_CONSUMERS_MAX) return null;
  return declareFlows(scenario, flows);
}
