/** What work can wait for, and the periods in which it did. */
import type { Workload } from '../../../../scenario/model.ts';
import type { DecisionMoment } from '../../../facts/cluster/fact.ts';
import { measureOverlapUs, type Span } from '../../../facts/cluster/spans.ts';
import type { Reason } from '../../clauses/explanation.ts';

/** A period in which work did not go on. */
export interface HeldPeriod extends Readonly<Span> {
  /** The workloads of which any one could have ended the period. */
  readonly workloads: readonly Workload[];
  /** Empty if the work needs no queue, or if the queue is not known. */
  readonly queue: string;
  /**
   * `relief`: a queue wants its consumers to take messages before a limit is reached. `episode`: publishers were held
   * up in some part of the period.
   */
  readonly wants: 'confirm' | 'delivery' | 'publish' | 'declaration' | 'reply' | 'relief' | 'episode';
  /** It was not over when the run ended. */
  readonly isLasting: boolean;
  /** The number of messages that the workloads could not send. */
  readonly unsent?: number;
  /** The queues to which the workloads publish, for messages that have not reached any. */
  readonly targets?: readonly string[];
}

/** Something that work had to wait for, during these spans. */
export interface WaitObstacle {
  readonly spans: readonly Readonly<Span>[];
  readonly explain: () => Reason;
  /** The spans of other obstacles that are only its first phase, if the same fault is behind them. */
  readonly phases?: readonly Span[];
}

/** An obstacle that lasts from this moment to the end. */
export function since({ timeUs }: Pick<DecisionMoment, 'timeUs'>, explain: () => Reason): WaitObstacle {
  const span: Span = { fromUs: timeUs, untilUs: Infinity };
  return { spans: [span], explain };
}

/** The first of the spans that share most of the period. */
export function findLongest<S extends Span>(spans: readonly S[], period: Span): S {
  return spans.reduce((best, span) =>
    measureOverlapUs(span, period) > measureOverlapUs(best, period) ? span : best,
  );
}

/** The parts of the periods that lie outside all spans. */
export function subtractSpans(periods: readonly Span[], spans: readonly Span[]): readonly Span[] {
  const cut = (period: Span, span: Span): readonly Span[] =>
    measureOverlapUs(period, span) <= 0
      ? [period]
      : [
          { fromUs: period.fromUs, untilUs: span.fromUs },
          { fromUs: span.untilUs, untilUs: period.untilUs },
        ].filter(({ fromUs, untilUs }) => untilUs > fromUs);
  return spans.reduce((rest, span) => rest.flatMap((period) => cut(period, span)), periods);
}

export function measureSpansUs(spans: readonly Span[]): number {
  return spans.reduce((sum, { fromUs, untilUs }) => sum + untilUs - fromUs, 0);
}
