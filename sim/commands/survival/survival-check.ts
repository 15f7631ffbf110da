/** Judges `survives` for one scenario: the runs of its grid, and the coverage of its run as written. */
import type { ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import type { ProofGap } from '../../analysis/result/proof.ts';
import type { Verdict } from '../../analysis/result/result.ts';
import { formatCounted, list } from '../../text/phrases.ts';
import type { RunJob } from '../../runner/job.ts';
import type { PlannedSet } from '../../runner/plan.ts';
import { chooseMetadataStore } from '../../scenario/predictions/metadata-store.ts';
import { ScenarioError } from '../../scenario/problem.ts';
import { cellVerdicts } from './cell-state.ts';
import { type CheckCoverage, listForbiddenGaps, listNotedRisks } from './coverage.ts';
import { listCellFailures, listGapFailures, type SurvivalFailure } from './failures.ts';
import { GridCell } from './grid-cell.ts';
import { SurvivalGrid } from './grid.ts';
import { type CellFailure, judgeCellRun, type JudgedCellRun } from './judge-cell.ts';
import { describeOmittedFaults } from '../../output/caveats/omitted-faults.ts';
import { listZones } from '../../scenario/zones.ts';
import { listSurvivalScopes } from '../../faults/selections/survives.ts';
import { isKnownGap, survivalScopes } from '../../scenario/results.ts';
import { compareFailures, findWorstFailure, rankDamage } from './failure-order.ts';
import { abridgeRisks, type LeadingRisk, listLeadingRisks } from './leading-risks.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import { describeRun, dropReport } from '../../output/describe-run.ts';
import { findCellFocus } from './cell-focus.ts';

export interface CellJob extends RunJob {
  readonly cell: GridCell;
}

/** Enough to tell a race from a certain failure. */
const TELLING_SEEDS = 5;
/** With more failed cells, luck is not the problem, and the repeats would take longer than the grid. */
const REPEATED_CELLS_MAX = 6;
const NAMED_RISKS_MAX = 6;

interface FailedCellRun {
  readonly cell: GridCell;
  /** Its answer is about `failure`. */
  readonly run: ScenarioRun;
  readonly failure: CellFailure;
}

export class SurvivalCheck {
  readonly plan: PlannedSet;
  readonly cells: readonly GridCell[] = [];
  /** The owner sets it after the first run of the scenario as it is written. */
  coverage: CheckCoverage | null = null;
  private readonly worstRuns = new Map<GridCell, FailedCellRun>();
  private readonly grid: SurvivalGrid | null = null;
  /** Why the faults could not be added; null if they were. */
  private readonly obstacle: string | null = null;

  /** The scenario must expect `survives`. */
  constructor(plan: PlannedSet) {
    this.plan = { ...plan, seeds: plan.baseSeeds ?? plan.seeds };
    try {
      const grid = new SurvivalGrid(plan.scenario);
      this.cells = grid.faults.map((added) => new GridCell(added, grid.stageFault(added)));
      this.grid = grid;
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      this.obstacle = error.problems[0]!.message;
    }
  }

  get runCount(): number {
    return this.cells.length * this.plan.seeds;
  }

  get verdict(): Verdict {
    const verdicts = this.cells.map(({ outcome }) => cellVerdicts[outcome.state]);
    if (verdicts.includes('failed') || listForbiddenGaps(this.coverage).length > 0) return 'failed';
    return this.obstacle !== null || verdicts.includes('unknown') ? 'unknown' : 'passed';
  }

  /** The worst first. */
  get failedCells(): readonly GridCell[] {
    return this.rankRuns()
      .map(({ cell }) => cell)
      .filter(({ counts }) => counts.failed > 0);
  }

  /** The run that explains the check. The repeats can change it. */
  get shown(): FailedCellRun | null {
    return this.rankRuns()[0] ?? null;
  }

  get leadingRisks(): readonly LeadingRisk[] {
    const { shown, plan, coverage } = this;
    return listLeadingRisks(
      plan.scenario,
      coverage,
      shown && { run: shown.run, columns: shown.cell.outcome.failedColumns },
    );
  }

  get caveats(): readonly string[] {
    return [
      ...(this.grid?.caveats ?? []),
      ...this.describeNotedRisks(),
      ...this.describeRace(),
      ...this.describeUntestedFaults(),
    ];
  }

  *jobs(): Iterable<CellJob> {
    const { firstSeed, seeds } = this.plan;
    for (const cell of this.cells)
      for (let nth = 0; nth < seeds; nth++) yield { cell, scenario: cell.scenario, seed: firstSeed + nth };
  }

  /** Further seeds for the cells that failed, once all `jobs` have ended. */
  *repeats(): Iterable<CellJob> {
    const { firstSeed, seeds } = this.plan;
    for (const cell of this.failedCells.slice(0, REPEATED_CELLS_MAX))
      for (let nth = seeds; nth < TELLING_SEEDS; nth++)
        yield { cell, scenario: cell.scenario, seed: firstSeed + nth };
  }

  judge(cell: GridCell, run: ScenarioRun): JudgedCellRun {
    return judgeCellRun(this.grid!, cell.added, run, this.listOwnGaps(run));
  }

  add(cell: GridCell, run: ScenarioRun): JudgedCellRun {
    const judged = this.judge(cell, run);
    cell.add(run.result, judged);

    const failure = findWorstFailure(cell.failures);
    if (failure === undefined || !judged.failures.includes(failure)) return judged;
    const focused = describeRun(run, { cell: { failure: findCellFocus(cell.added, failure) } });
    this.worstRuns.set(cell, { cell, failure, run: dropReport(focused) });
    return judged;
  }

  /** Whether the worst cell says more than the run as written, which failed in these columns. */
  outweighs(written: readonly ScorecardColumn[]): boolean {
    const rank = (column: ScorecardColumn | null): number => rankDamage({ column, hazards: [] });
    const { shown } = this;
    // The simpler run wins a tie, and a cell that proved nothing has no damage to explain.
    if (shown === null || rankDamage(shown.failure) >= Math.min(...[null, ...written].map(rank)))
      return false;
    // If every cell repeats a failure that needs no fault, only a loss is more urgent.
    const isInherited = this.failedCells.every(({ outcome }) =>
      outcome.failedColumns.some((column) => written.includes(column)),
    );
    return !isInherited || shown.cell.outcome.failedColumns.includes('lost');
  }

  /** The sentences do not repeat `explained`, which is the cause under "Why". */
  listFailures(explained?: string): readonly SurvivalFailure[] {
    const { scenario } = this.plan;
    const { line } = scenario.expect!.survival!;
    if (this.obstacle !== null) {
      const cause = `The faults cannot be added to this scenario: ${this.obstacle}`;
      return [
        {
          line,
          expected: 'a run for each fault of "survives"',
          observed: 'none',
          cause,
          sentence: cause,
          run: null,
        },
      ];
    }
    return [
      ...listCellFailures(scenario, this.cells, explained),
      ...listGapFailures(listForbiddenGaps(this.coverage), line),
    ];
  }

  private rankRuns(): readonly FailedCellRun[] {
    const weigh = ({ cell, failure }: FailedCellRun) => ({ ...failure, isCertain: cell.failsWithEverySeed });
    return this.cells
      .flatMap((cell) => this.worstRuns.get(cell) ?? [])
      .toSorted((a, b) => compareFailures(weigh(a), weigh(b)));
  }

  /** Why a cell proves less than the run as written. A fault may well hit a node that nobody uses. */
  private listOwnGaps({ result }: ScenarioRun): readonly ProofGap[] {
    const isOfFile = ({ kind }: ProofGap): boolean => kind === 'idle_policy' || kind === 'refused_definition';
    const known = (this.coverage?.proofGaps ?? []).filter((gap) => !isOfFile(gap));
    const isKnown = ({ kind, line }: ProofGap): boolean =>
      known.some((each) =>
        each.kind === kind ? each.line === line : each.line === undefined && !isKnownGap(kind),
      );
    const { allowedGaps = [] } = this.plan.scenario.expect!;
    return result.proof.gaps.filter(
      (gap) =>
        !allowedGaps.includes(gap.kind) && gap.kind !== 'idle_fault' && !isOfFile(gap) && !isKnown(gap),
    );
  }

  /** Without those that open the failure. */
  describeNotedRisks(leading = this.leadingRisks): readonly string[] {
    const stated = abridgeRisks(leading).map(({ subject }) => subject);
    const risks = listNotedRisks(this.plan.scenario, this.coverage).filter(
      ({ gaps }) => !stated.includes(gaps[0]!.subject),
    );
    const entries = [
      ...(this.coverage?.channelErrors ?? []),
      ...risks.map(({ title, severity, kind }) => ({ kind, text: `${title} (${severity}: ${kind})` })),
    ];
    if (entries.length === 0) return [];
    const texts = entries.map(({ text }) => text);
    const rest = entries.slice(NAMED_RISKS_MAX).map(({ kind }) => kind);
    const more = rest.length > 0 ? `${rest.length} more (${[...new Set(rest)].join(', ')}), and ` : '';
    const lead =
      this.failedCells.length > 0 ? 'Risks of this setup' : 'Risks that these faults may not reveal';
    return [
      `${lead}: ${texts.slice(0, NAMED_RISKS_MAX).join('. ')}. "watership check" lists ${more}the fixes.`,
    ];
  }

  /** Only a pass could be taken for more than it shows. */
  private describeUntestedFaults(): readonly string[] {
    if (this.verdict !== 'passed') return [];
    const { scenario } = this.plan;
    const { proxies, workloads } = scenario;
    const isPossible = {
      any_node: true,
      any_zone: listZones(scenario).length > 1,
      any_proxy: proxies.length > 0,
    };
    const further = survivalScopes.filter(
      (scope) => isPossible[scope] && !listSurvivalScopes(scenario).includes(scope),
    );
    const only = proxies.find(({ name }) =>
      workloads.every(({ via }) => via.every((host) => host.name === name)),
    );
    const sentences = [
      ...describeOmittedFaults(
        scenario,
        this.cells.map(({ added }) => added.fault),
      ),
      ...(only && further.includes('any_proxy') ? [`Every client depends on proxy "${only.name}".`] : []),
      ...(further.length > 0 ? [`Add ${list(further)} to "survives".`] : []),
    ];
    return [sentences.join(' ')];
  }

  /** A file that accepts the race does not depend on who wins it. */
  private describeRace(): readonly string[] {
    const { scenario, seeds } = this.plan;
    const isRace =
      chooseMetadataStore(scenario) === 'mnesia' &&
      scenario.expect!.survival!.accepted?.includes('mnesia_split_brain') !== true &&
      this.cells.some(({ added, outcome }) => added.kind === 'isolate' && outcome.state === 'passed');
    if (!isRace || seeds >= TELLING_SEEDS) return [];
    return [
      `With Mnesia, a race decides whether a frozen or isolated node rejoins, so a pass with ${formatCounted(seeds, 'seed')} proves little. Try "--seeds 10", or expect "accept: mnesia_split_brain".`,
    ];
  }
}
