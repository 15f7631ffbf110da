/** The runs of one added fault, over all seeds. */
import type { RunResult } from '../../analysis/result/result.ts';
import {
  type WorstScorecard,
  type ScorecardColumn,
  mergeScorecards,
} from '../../analysis/scorecard/scorecard.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { UnavoidableHazardName } from '../../scenario/results.ts';
import type { AddedFault, GridPlace } from '../../faults/selections/survives.ts';
import { type CellState, cellStates } from './cell-state.ts';
import type { CellFailure, JudgedCellRun } from './judge-cell.ts';
import { takesClientsDown } from './failover.ts';
import { compareFailures, findWorstFailure } from './failure-order.ts';
import type { MeasuredService } from '../../analysis/result/checked-expectation.ts';
import { formatMainCause } from '../../output/words/main-cause.ts';
import { findMainCause } from '../../analysis/diagnosis/main-cause.ts';

/** A cell as the grid shows it. */
export interface CellOutcome extends GridPlace {
  /** The worst of all seeds. */
  readonly state: CellState;
  /** The worst of all seeds; null if no run ended. `parked` leaves out poison messages and probes. */
  readonly scorecard: WorstScorecard | null;
  /** The worst first. */
  readonly failedColumns: readonly ScorecardColumn[];
  /** Present if the worst failure is that of a workload's limit. */
  readonly failedService?: Omit<MeasuredService, 'columns'> | undefined;
  /** The outage failed because clients had to wait until the node was back. */
  readonly lacksFailover: boolean;
  readonly acceptedColumns: readonly ScorecardColumn[];
  readonly acceptedHazards: readonly UnavoidableHazardName[];

  /** With the repeats of a failed cell. */
  readonly seeds: { readonly failed: number; readonly tried: number };
}

export class GridCell {
  readonly counts: Record<CellState, number> = { failed: 0, not_applied: 0, accepted: 0, passed: 0 };
  /** The states of the further seeds of a failed cell. They decide nothing. */
  readonly repeats: CellState[] = [];
  /** The first failure of each expectation, in each seed that has one. */
  readonly failures: CellFailure[] = [];
  /** The longest outage of each workload, in seconds. */
  readonly outages = new Map<string, number>();

  /** The workloads that did not fail over, with any seed. */
  readonly withoutFailover = new Set<string>();
  /** The queues for which the broker nacked a message. */
  readonly nackingQueues = new Set<string>();
  /** The worst of all seeds, without the messages that an accepted hazard strands in some of them. */
  comparableScorecard: WorstScorecard | null = null;
  firstFailure: Pick<RunResult, 'seed' | 'trace_hash'> | null = null;
  /** The run with the worst failure, or else with the longest outage. */
  shownRun: Pick<RunResult, 'seed' | 'trace_hash'> | null = null;
  /** The cause of the longest outage; null if no record shows one. */
  outageCause: string | null = null;

  private scorecard: WorstScorecard | null = null;
  private readonly acceptedColumns = new Set<ScorecardColumn>();
  private readonly acceptedHazards = new Set<UnavoidableHazardName>();

  constructor(
    readonly added: AddedFault,
    readonly scenario: Scenario,
  ) {}

  get outcome(): CellOutcome {
    const { counts, repeats, added } = this;
    const state = cellStates.find((each) => counts[each] > 0) ?? 'not_applied';
    return {
      kind: added.kind,
      node: added.node,
      state,
      scorecard: this.scorecard,
      failedColumns: [
        ...new Set(this.failures.toSorted(compareFailures).flatMap(({ column }) => column ?? [])),
      ],
      failedService: findWorstFailure(this.failures)?.service,
      lacksFailover: this.failures.some(({ lacksFailover }) => lacksFailover === true),
      acceptedColumns: [...this.acceptedColumns],
      acceptedHazards: [...this.acceptedHazards],

      seeds: {
        failed: counts.failed + repeats.filter((each) => each === 'failed').length,
        tried:
          counts.failed +
          counts.accepted +
          counts.passed +
          repeats.filter((each) => each !== 'not_applied').length,
      },
    };
  }

  /** One seed cannot tell. */
  get failsWithEverySeed(): boolean {
    const { failed, tried } = this.outcome.seeds;
    return tried > 1 && failed === tried;
  }

  add(
    result: RunResult,
    { state, scorecard, outages, failures, withoutFailover, waived, acceptedColumns }: JudgedCellRun,
  ): void {
    this.counts[state] += 1;
    this.failures.push(...failures);
    const { seed, trace_hash, diagnosis, answer } = result;
    if (failures.length > 0) this.firstFailure ??= { seed, trace_hash };
    const worst = findWorstFailure(this.failures);
    const isLongest = scorecard.outage.seconds > (this.scorecard?.outage.seconds ?? -1);
    if (worst === undefined ? isLongest : failures.includes(worst)) this.shownRun = { seed, trace_hash };
    if (isLongest && !takesClientsDown(this.added)) {
      const isTraced = findMainCause(diagnosis, 'outage') !== undefined;
      this.outageCause = isTraced ? formatMainCause(answer, 'outage') : null;
    }
    for (const name of withoutFailover) this.withoutFailover.add(name);
    for (const column of acceptedColumns) this.acceptedColumns.add(column);
    for (const name of waived.flatMap(({ hazards }) => hazards)) this.acceptedHazards.add(name);
    const isWaived = (column: ScorecardColumn): boolean => waived.some((each) => each.column === column);
    const comparable = isWaived('stuck') ? { ...scorecard, stuck: 0 } : scorecard;
    this.scorecard = mergeScorecards([this.scorecard ?? scorecard, scorecard]);
    this.comparableScorecard = mergeScorecards([this.comparableScorecard ?? comparable, comparable]);
    if (!isWaived('not_recovered'))
      for (const [name, seconds] of outages)
        this.outages.set(name, Math.max(this.outages.get(name) ?? 0, seconds));
    for (const [queue, { nacked = 0 }] of Object.entries(result.by_queue))
      if (nacked > 0) this.nackingQueues.add(queue);
  }
}
