/** The check of `survives` as a part of a test report, and that part as a grid. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { Blocks } from '../../output/document/blocks.ts';
import type { Scenario } from '../../scenario/model.ts';
import { countPlannedMessages } from '../../scenario/queries/planned-size.ts';
import { ScenarioQueueSettings } from '../../scenario/queries/queue-settings.ts';
import { isSubscriber } from '../../scenario/workload-roles.ts';
import {
  type CellOutcome,
  type CellState,
  cellVerdicts,
  type CheckCoverage,
  describeGrid,
  formatFaultId,
  type GridCell,
  listFailureRoutes,
  listPodSafeguards,
  type SurvivalCheck,
  toLeadingRisk,
} from '../survival/index.ts';
import type { GridTally, TalliedCells } from './grid-tally.ts';
import type { CaseReport, Resilience, SurvivalReport } from './report.ts';
import { readScorecard, roundSeconds, storeScorecard } from './stored-scorecard.ts';
import { surveyQueues } from '../../runs/setup-risks.ts';
import { getWorkloadClients } from '../../scenario/workload-clients.ts';
import { computeDetectionUs } from '../../faults/catalog.ts';
import { mergeScorecards } from '../../analysis/scorecard/scorecard.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';

type GridRuns = NonNullable<SurvivalReport['by_seed']>[number];
type ReplayCell = (seed: number, fault: string) => string;

export function reportSurvival(
  { cells, coverage, plan }: SurvivalCheck,
  runs: GridTally,
  { latencies, flows }: Pick<Resilience, 'latencies'> & Pick<ScenarioRun, 'flows'>,
  replay: ReplayCell,
): SurvivalReport {
  const all = reportRuns(plan.scenario, { cells, damage: runs.damage, firstSeed: plan.firstSeed }, replay);
  const bySeed = runs.listSeeds().map((each) => reportRuns(plan.scenario, each, replay));
  return {
    cells: all.cells,
    resilience: {
      faults: [...new Set(cells.map(({ added }) => added.kind))],
      ...all.resilience,
      latencies,
      deduplicates: Object.fromEntries(
        plan.scenario.workloads
          .filter(isSubscriber)
          .map(({ name, dedupe, tracksOffset }) => [name, dedupe || tracksOffset === true]),
      ),
      routes: listFailureRoutes(plan.scenario, flows),
      ...storeRisks(plan.scenario, coverage),
    },
    ...(bySeed.length > 1 && { by_seed: bySeed }),
    seeds_per_cell: plan.seeds,
    downtime_seconds: computeDetectionUs(plan.scenario) / 1_000_000,
  };
}

function reportRuns(
  scenario: Scenario,
  { cells, damage, firstSeed }: TalliedCells,
  replay: ReplayCell,
): GridRuns {
  const scorecards = cells.flatMap(({ comparableScorecard }) => comparableScorecard ?? []);
  return {
    cells: cells.map(({ outcome, counts, firstFailure, shownRun, outageCause, outages }) => ({
      fault: outcome.kind,
      node: outcome.node,
      verdict: cellVerdicts[outcome.state],
      state: outcome.state,
      passed: counts.passed + counts.accepted,
      ...(counts.accepted > 0 && {
        accepted: { columns: outcome.acceptedColumns, hazards: outcome.acceptedHazards },
      }),
      ...(outcome.state === 'failed' && { seeds: outcome.seeds }),
      ...(outcome.scorecard && { scorecard: storeScorecard(outcome.scorecard) }),
      outages: storeSeconds(outages),
      failed_columns: outcome.failedColumns,
      ...storeFailedService(outcome),
      ...(outcome.lacksFailover && { lacks_failover: true as const }),
      ...(firstFailure && { first_failure: firstFailure }),
      ...(shownRun && { shown_run: shownRun }),
      ...(outageCause !== null && { outage_cause: outageCause }),
      replay: replay(shownRun?.seed ?? firstSeed, formatFaultId(outcome)),
    })),
    resilience: {
      seeds: { first: firstSeed, count: Object.values(cells[0]?.counts ?? {}).reduce((a, b) => a + b, 0) },
      ...(scorecards.length > 0 && { scorecard: storeScorecard(mergeScorecards(scorecards)) }),
      outages: storeOutages(cells),
      damage: damage.list(),
      full_queues: listFullQueues(scenario, cells),
    },
  };
}

/** Each risk is stored by queue, as a risk of the pods, or else among `latent_risks`. */
function storeRisks({ statefulSet }: Scenario, coverage: CheckCoverage | null) {
  const { queues = [], risks = [], ruleSet } = coverage?.setup ?? {};
  const ofPods = risks.filter(({ isAboutPods, since }) => isAboutPods && since === undefined);
  const latent = risks.flatMap(({ storedAs, since, severity, queues: exposed, gaps, title }) => {
    const isUnlisted = since !== undefined && severity !== 'info' && exposed.length === 0;
    return storedAs ?? (isUnlisted ? gaps.map(({ subject }) => ({ kind: subject, text: title, since })) : []);
  });
  return {
    ...(statefulSet && {
      pods: {
        safeguards: listPodSafeguards(statefulSet),
        risks: Object.fromEntries(ofPods.map(({ kind, title }) => [kind, title])),
      },
    }),
    ...(coverage && { latent_risks: [...coverage.channelErrors, ...latent] }),
    queues: queues.map(({ name }) => name),
    risks: [...groupBy(risks, ({ since }) => since)].flatMap(([since, own]) =>
      surveyQueues({ queues, risks: own }).risks.map(({ severity: _severity, ...risk }) => ({
        ...risk,
        ...(since && { since }),
      })),
    ),
    ...(ruleSet && { rule_set: ruleSet }),
  };
}

export function reportCoverage({
  sparedNodes,
  gaps,
  setup,
}: CheckCoverage): NonNullable<CaseReport['coverage']> {
  const risks = setup?.risks.map((risk) => {
    const { kind, severity, title, fix } = risk;
    const { subject: _first, ...stated } = toLeadingRisk(risk);
    return { kind, severity, title, subjects: risk.gaps.map(({ subject }) => subject), fix, ...stated };
  });
  return { spared_nodes: sparedNodes, gaps, ...(risks && { risks }) };
}

/** By consumer with a flow: the median time from a publish to its delivery, in seconds, at its quickest instance. */
export function measureLatencies(
  { workloads }: Scenario,
  { flows, result }: ScenarioRun,
): Readonly<Record<string, number>> {
  return Object.fromEntries(
    (flows?.consumers ?? []).flatMap(({ name, flows: own }) => {
      const seconds = workloads
        .filter((workload) => workload.name === name)
        .flatMap(getWorkloadClients)
        .flatMap((client) => result.by_workload[client.name]?.['end_to_end_latency_p50'] ?? []);
      return seconds.length === 0 || own.length === 0 ? [] : [[name, roundSeconds(Math.min(...seconds))]];
    }),
  );
}

/** A nack has other causes too, so it counts only for a queue whose length limit the traffic can reach. */
function listFullQueues(scenario: Scenario, cells: readonly GridCell[]): readonly string[] {
  const settings = new ScenarioQueueSettings(scenario);
  const full = cells.flatMap((cell) =>
    [...cell.nackingQueues].filter(
      (queue) =>
        (settings.smallest(queue, 'max-length')?.value ?? Infinity) < countPlannedMessages(cell.scenario) ||
        settings.smallest(queue, 'max-length-bytes') !== null,
    ),
  );
  return [...new Set(full)];
}

function storeSeconds(byWorkload: ReadonlyMap<string, number>): Record<string, number> {
  return Object.fromEntries([...byWorkload].map(([name, seconds]) => [name, roundSeconds(seconds)]));
}

function storeOutages(cells: readonly GridCell[]): Resilience['outages'] {
  const { workloads = [], nodes = [] } = cells[0]?.scenario ?? {};
  const kinds = [...groupBy(cells, ({ added }) => added.kind)];
  const measured = workloads.flatMap(({ name, via }) => {
    const longest = kinds.flatMap(([kind, own]) => {
      const all = own.flatMap(({ outages }) => outages.get(name) ?? []);
      return all.length === 0 ? [] : [[kind, roundSeconds(Math.max(...all))] as const];
    });
    const proxies = via.map((host) => host.name).filter((host) => nodes.every((node) => node.name !== host));
    return longest.length === 0 ? [] : [[name, { proxies, seconds: Object.fromEntries(longest) }] as const];
  });
  return Object.fromEntries(measured);
}

export function readCellState({ state, verdict }: SurvivalReport['cells'][number]): CellState {
  return state ?? (verdict === 'unknown' ? 'not_applied' : verdict);
}

export function describeSurvival(
  { survival, seeds }: CaseReport,
  toQuery?: (cell: CellOutcome) => string,
): Blocks {
  return describeGrid(
    (survival?.cells ?? []).map(readCellOutcome),
    survival?.seeds_per_cell ?? seeds.count,
    toQuery,
  );
}

function storeFailedService({
  failedService,
}: CellOutcome): Pick<SurvivalReport['cells'][number], 'failed_workload'> {
  if (failedService === undefined) return {};
  const { workload: name, measure, size, isExact } = failedService;
  return { failed_workload: { name, measure, size, is_exact: isExact } };
}

export function readCellOutcome(cell: SurvivalReport['cells'][number]): CellOutcome {
  const { failed_workload: failed } = cell;
  return {
    kind: cell.fault,
    node: cell.node,
    state: readCellState(cell),
    scorecard: cell.scorecard === undefined ? null : mergeScorecards([readScorecard(cell)]),
    failedColumns: cell.failed_columns,
    failedService: failed && {
      workload: failed.name,
      measure: failed.measure,
      size: failed.size,
      isExact: failed.is_exact,
    },
    lacksFailover: cell.lacks_failover === true,
    acceptedColumns: cell.accepted?.columns ?? [],
    acceptedHazards: cell.accepted?.hazards ?? [],

    seeds: cell.seeds ?? { failed: 0, tried: 0 },
  };
}
