/** Expectations of a scenario, compared with a run. */
import type { Path } from '../../scenario/text/document.ts';
import type { ColumnExpectation, ServiceExpectation } from '../../scenario/expect-model.ts';
import type { Failure, MessageOutcome, Scalar } from './result.ts';
import type { JobGroup } from './work.ts';

/** An expectation with its result. Expectations keep the order of the file. */
export interface CheckedExpectation extends Pick<Failure, 'cause' | 'gap' | 'origins'> {
  /** Identifies the expectation, as the `failure_keys` of a result do. */
  readonly key: string;
  /** The line in the scenario file, counted from 1. */
  readonly line: number;
  /** The path of the expectation in the scenario, such as `expect`, `messages`, `confirmed_lost`. */
  readonly path: Path;
  /** The expectation as the scenario wrote it, on one line: `confirmed_lost = 0`. */
  readonly expected: string;
  /** The observed value; null if nothing was observed. */
  readonly observed: Scalar;
  readonly held: boolean;
  /** True if the expectation has not held only because the run leaves its count in doubt. */
  readonly isUndecided?: true;
  /** What implies the expectation, if the file does not spell it out: the rule for passing, or `strict`. */
  readonly impliedBy?: 'default' | 'strict';
  /** For a failed upper limit that is not a column: the value that a higher limit has to allow. */
  readonly exceededWith?: number;
  /** The field of `result.messages` or `result.availability` beside which the report shows the expectation. */
  readonly figure?: string;
  /** The column of the scorecard that the expectation is about. */
  readonly column?: ColumnExpectation['column'];
  /** The messages on which it has failed, if they are only a part of their column. */
  readonly brokenBy?: readonly JobGroup[];
  /** The service that was measured, for a workload's `unprocessed`, `duplicates` and `outage`. */
  readonly service?: MeasuredService;
  /** The metrics or reasons that broke a guarantee, or a limit that failed although its own figure was within it. */
  readonly brokenMetrics?: readonly string[];
  /** The columns of the scorecard that count the messages which broke a guarantee. */
  readonly brokenColumns?: readonly ColumnExpectation['column'][];
  /** The problems of messages that the expectation is about; absent if there are none. */
  readonly problems?: readonly ExpectedProblem[];
}

export interface MeasuredService extends Pick<ServiceExpectation, 'workload' | 'measure'> {
  /** Messages, or seconds. */
  readonly size: number;
  /** False if the run shows only a lower bound. */
  readonly isExact: boolean;
  /** The columns in which its damage counts where it began, the worst first. Empty if there is none. */
  readonly columns: readonly ColumnExpectation['column'][];
}

/** The columns of the scorecard that have the damage which a check is about. */
export function listCheckedColumns({
  column,
  service,
}: Pick<CheckedExpectation, 'column' | 'service'>): MeasuredService['columns'] {
  return column === undefined ? (service?.columns ?? []) : [column];
}

export function listFailedServices(
  checked: readonly Pick<CheckedExpectation, 'held' | 'service'>[],
): readonly MeasuredService[] {
  return checked.flatMap(({ held, service }) => (held ? [] : (service ?? [])));
}

/** A problem of messages, as an expectation describes it. Null stands for any value. */
export interface ExpectedProblem {
  readonly outcomes: readonly (MessageOutcome | 'dropped')[];
  readonly confirmed: boolean | null;
  readonly hazard: string | null;
  readonly queue: string | null;
  /** The expectation holds only if there is such a problem. If false, the expectation limits it. */
  readonly wanted: boolean;
}
