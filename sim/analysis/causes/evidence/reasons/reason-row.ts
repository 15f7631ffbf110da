/**
 * A reason for a wait is one row. For example, a publisher gets no confirm because its queue is full:
 *
 *     full: defineReason<{ queue: string }>({
 *       cites: ['HAZ-66', 'BRK-41'],
 *       say: ({ queue }) => `Queue "${queue}" reached its length limit and rejected new messages`,
 *     }),
 *
 * A detector in `../../waits/` finds that in the history of a run, and returns `state('full', { queue: 'orders' })`.
 * The analysis works with this statement. Only the output calls `say`, and only it has the words for that.
 */
import type { CitedHazard } from '../../../../catalog/rules/hazard-id.ts';
import type { Workload } from '../../../../scenario/model.ts';
import type { ProtocolName } from '../../../../world/records/protocols.ts';
import type { QueueTypeName } from '../../../../world/records/queue-types.ts';
import type { NodeOutage } from '../../../result/outage.ts';
import type { ChainEvent } from '../chain-event.ts';
import type { RouteFailure } from '../missing-route.ts';

/** `Subjects` is what the reason is about, as plain data. */
export interface WaitReasonRow<Subjects> {
  /** The hazard and the rule of the catalog. The search for a fix tries what prevents that hazard. */
  readonly cites?: Citation | ((subjects: Subjects) => Citation);
  /** What tells two reasons of this kind apart, if not all subjects do. Waits with the same reason share a sentence. */
  readonly identity?: (subjects: Subjects) => unknown;
  /** An earlier event that the sentence mentions. `Why` then leaves out the link of that event. */
  readonly covers?: (subjects: Subjects) => ChainEvent | undefined;
  /** True if the queue serves no client at all. */
  readonly isUnavailable?: true;
  /** True if a confirm may never come, although the connection is healthy. */
  readonly neverConfirms?: true;
  /** The sentence, without its last full stop. */
  readonly say: (subjects: Subjects, words: ReasonWords) => string;
}

export function defineReason<Subjects extends object = Record<string, never>>(
  row: WaitReasonRow<Subjects>,
): WaitReasonRow<Subjects> {
  return row;
}

/** Either may be empty. */
export type Citation = readonly [hazard: CitedHazard, rule: string];

export const NO_CITATION: Citation = ['', ''];

export type NodeNames = readonly string[];

/** The protocol of each client that a reason is about. Undefined stands for AMQP 0-9-1. */
export type ClientProtocols = readonly (ProtocolName | undefined)[];

export function listProtocols(workloads: readonly Workload[]): ClientProtocols {
  return workloads.map(({ protocol }) => protocol?.name);
}

/** What the output calls things, in all its sentences. Plain formatters, such as `list`, are in `sim/text/`. */
export interface ReasonWords {
  /** `queue "orders"`, or `stream "events"` */
  readonly nameQueue: (name: string, type?: QueueTypeName) => string;
  /** `shovel "move"` */
  readonly nameLink: (link: string) => string;
  /** `rabbit1`, or `"shop"` for the host of a client */
  readonly nameHost: (host: string) => string;
  /** `a majority of the cluster`, for the strategy `pause_minority` */
  readonly nameNeededPeers: (strategy: string) => string;
  /** `channel` and `nacks` in AMQP 0-9-1, `link` and `rejects` in AMQP 1.0 */
  readonly chooseVocabulary: (protocols: ClientProtocols) => Readonly<Record<'channel' | 'nacks', string>>;
  /** `rabbit1 was killed` */
  readonly describeOutage: (outage: NodeOutage) => string;
  /** `rabbit1 was never restarted` */
  readonly describeLastingOutages: (outages: readonly NodeOutage[]) => string;
  /** `Queue "orders" no longer existed` */
  readonly formatMissingRoute: (route: RouteFailure) => string;
}
