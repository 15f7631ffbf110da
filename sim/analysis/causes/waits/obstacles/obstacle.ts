/**
 * Declares the obstacle: something that a client has to wait for, such as an alarm or an election, with its periods.
 */
import type { Workload } from '../../../../scenario/model.ts';
import type { DecisionMoment } from '../../../facts/cluster/fact.ts';
import { measureOverlapUs, type Span } from '../../../facts/cluster/spans.ts';
import { SHORT_WAIT_US } from '../../../facts/messages/accounts.ts';
import type { WaitEnding } from '../../evidence/wait-ending.ts';
import type { ExplanationRemark } from '../../evidence/explanation-source.ts';
import type { WaitReason } from '../../evidence/wait-reason.ts';

/** A period in which work did not go on. */
export interface HeldPeriod extends Readonly<Span> {
  /** The workloads of which any one could have ended the period. */
  readonly workloads: readonly Workload[];
  /** The queue that the waiting client needs. Empty if it needs none, or if the queue is not known. */
  readonly queue: string;
  /**
   * `relief`: a queue wants its consumers to take messages before a limit is reached. `episode`: publishers were held
   * up in some part of the period.
   */
  readonly wants: 'confirm' | 'delivery' | 'publish' | 'declaration' | 'reply' | 'relief' | 'episode';
  /** It was not over when the run ended. */
  readonly isLasting: boolean;
  /** True if the period only ended because the workloads or their traffic stopped. */
  readonly isCutShort?: boolean | undefined;
  /** True if the workloads only feed the workloads whose wait is being explained. */
  readonly isUpstream?: boolean | undefined;
  /** The number of messages that the workloads could not send. */
  readonly unsent?: number;
  /** The queues to which the workloads publish, for messages that have not reached any. */
  readonly targets?: readonly string[];
}

/** A recorded wait, or a state that work had to wait for, during these spans. */
export interface WaitObstacle {
  readonly spans: readonly Readonly<Span>[];
  /** Why it held up the work in this period. Absent if only the obstacles behind it can say that. */
  readonly explain?: (period: Span) => WaitReason;
  /** What it waited for in turn. */
  readonly listBehind?: (period: Span) => readonly WaitObstacle[];
  /** What ended it at about this time; undefined if it went on. */
  readonly findEnding?: (timeUs: number) => WaitEnding | undefined;
  /** For an obstacle that stops the client altogether: its start, as the ending of the piece that it interrupts. */
  readonly beginning?: WaitEnding | undefined;
  /**
   * True for a fault that would have stopped the work too. It has its piece of the wait, but does not change the
   * reason, because the obstacle before it still decided what became of the messages.
   */
  readonly isConcurrent?: true;
  /** Adds to the reason that the obstacles behind it give. */
  readonly remark?: ExplanationRemark;
  /** The upstream workload that the obstacle held up, if the client only waited for that workload's messages. */
  readonly upstream?: string;
}

/** True if the two times are so close that the event is taken to have let the work resume. */
export function follows(timeUs: number, eventUs: number): boolean {
  return Math.abs(timeUs - eventUs) <= SHORT_WAIT_US;
}

/** An obstacle that holds during these spans. `describe` says what ended each of them. */
export function during<S extends Readonly<Span>>(
  spans: readonly S[],
  describe: (span: S) => WaitEnding | undefined,
): WaitObstacle {
  const findEnding = (timeUs: number): WaitEnding | undefined => {
    const span = spans.findLast(({ untilUs }) => follows(timeUs, untilUs));
    return span && describe(span);
  };
  return { spans, findEnding };
}

/** An obstacle without a reason of its own, which limits the obstacles behind it to these spans. */
export function limitTo(
  spans: readonly Readonly<Span>[],
  listBehind: NonNullable<WaitObstacle['listBehind']>,
): WaitObstacle {
  return { spans, listBehind };
}

export function intersect(span: Readonly<Span>, period: Readonly<Span>): Span {
  return { fromUs: Math.max(span.fromUs, period.fromUs), untilUs: Math.min(span.untilUs, period.untilUs) };
}

/** An obstacle that lasts from this moment to the end. */
export function since({ timeUs }: Pick<DecisionMoment, 'timeUs'>, explain: () => WaitReason): WaitObstacle {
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

/** The kinds of period in which work was only held up at times, so that their end is not where it resumed. */
const INTERMITTENT: ReadonlySet<HeldPeriod['wants']> = new Set(['relief', 'episode', 'reply']);

export function hasResumed({ wants, isLasting, isCutShort }: HeldPeriod): boolean {
  return !INTERMITTENT.has(wants) && !isLasting && isCutShort !== true;
}
