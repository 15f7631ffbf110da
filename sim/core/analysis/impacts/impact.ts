/** One thing that went wrong in a run: what, when, to whom and why. */
import type { CitedHazard } from '../../../model/catalog/rules/hazard-id.ts';
import type { Shortage } from '../history/fact.ts';
import type { MessageOutcome, StallKind } from '../result/result.ts';
import type { DescribedCause } from '../explain/cause-list.ts';

/**
 * Besides the fates of messages. `lost_from_queue`: one of several queues lost its copy. `dropped`: a queue discarded
 * messages as configured. `stalled`: a cluster, queue or client stopped working. `waited`: the longest wait of any
 * client, however short.
 */
export type ImpactKind = MessageOutcome | 'lost_from_queue' | 'dropped' | 'unroutable' | 'stalled' | 'waited';

/** Why a queue discarded messages. Dead-lettered messages are counted separately, and are not among these. */
export type DropReason = 'dropped_by_limit' | 'expired' | 'dropped_by_delivery_limit' | 'rejected' | 'purged';

/** One thing that went wrong in a run. Which optional fields it has depends on its `kind`. */
export interface Impact {
  readonly kind: ImpactKind;
  /** Only for `stalled`. */
  readonly stall?: StallKind;
  /** Only for `dropped`. */
  readonly drop?: DropReason;
  /** Only for `waited`. */
  readonly awaited?: 'confirm' | 'delivery';
  /** Only for `unroutable`; empty for replies to a client that has gone. */
  readonly exchange?: string;
  readonly sentence: string;

  /** In seconds; null if the time is unknown. */
  readonly fromS: number | null;
  /** In seconds; null if the time is unknown, or if the impact lasts to the end of the run. */
  readonly untilS: number | null;

  readonly messages: number;
  readonly nodes: readonly string[];
  readonly queues: readonly string[];
  /** The publishers of the messages, or the clients that waited. */
  readonly clients: readonly string[];
  /** Only for the fates of messages: the broker had confirmed some of them. */
  readonly isConfirmed?: boolean;
  /** Only for the fates of messages: a publisher uses neither confirms nor transactions, so it never finds out. */
  readonly isUnnoticed?: boolean;
  /** Only for the fates of messages: all the queues are exclusive or auto-delete, so they end with their clients. */
  readonly endsWithClient?: boolean;

  /** The entry in the run's list of causes; null if the list has none for this impact. */
  readonly cause: DescribedCause | null;
  /** The cause in words, without a full stop; empty if it is unknown. */
  readonly reason: string;
  readonly hazard: CitedHazard;
  readonly rule: string;
  /** The step of `chaos` behind the impact; null if none is known. */
  readonly fault: DescribedCause['fault'];
  /**
   * Absent unless the impact goes back to a node that ran short of memory or disk. `growth`: the planned time of
   * publishing, as a multiple of the time until the shortage.
   */
  readonly shortage?: Shortage & { readonly growth: number };
}

/** The defaults of an impact: no time, no subjects and no cause. */
export const BLANK_IMPACT = {
  sentence: '',
  fromS: null,
  untilS: null,
  messages: 0,
  nodes: [],
  queues: [],
  clients: [],
  cause: null,
  reason: '',
  hazard: '',
  rule: '',
  fault: null,
} as const satisfies Omit<Impact, 'kind'>;

/** Several impacts as one, with the kind, sentence and cause of the first; null if there are none. */
export function mergeImpacts(impacts: readonly Impact[]): Impact | null {
  const [first] = impacts;
  if (first === undefined) return null;
  const timed = impacts.flatMap(({ fromS, untilS }) => (fromS === null ? [] : [{ fromS, untilS }]));
  const untilS = Math.max(...timed.map((each) => each.untilS ?? Infinity));
  const union = (key: 'nodes' | 'queues' | 'clients') => [...new Set(impacts.flatMap((each) => each[key]))];
  return {
    ...first,
    fromS: timed.length === 0 ? null : Math.min(...timed.map(({ fromS }) => fromS)),
    untilS: Number.isFinite(untilS) ? untilS : null,
    messages: impacts.reduce((sum, { messages }) => sum + messages, 0),
    nodes: union('nodes'),
    queues: union('queues'),
    clients: union('clients'),
  };
}
