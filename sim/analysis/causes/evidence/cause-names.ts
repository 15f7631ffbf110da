/** Declares the names that a cause can mention in its sentence: nodes, queues, clients and exchanges. */
import type { QueueTypeName } from '../../../world/records/queue-types.ts';
import type { RouteFailure } from './missing-route.ts';
import type { Dialect } from '../../result/dialects.ts';

/**
 * A name is empty if it is unknown.
 */
export interface CauseNames {
  /** The node on which the outcome was decided. */
  readonly node: string;
  readonly queue: string;
  readonly queueType: QueueTypeName;
  /** The leader that went on without the message, and the mirrors that counted as synchronised when it began. */
  readonly leader: string;
  readonly synchronised: readonly string[];
  readonly holders: readonly string[];
  /** `link` is a shovel or federation link, `ackMode` its acknowledgement mode. */
  readonly link: string;
  readonly ackMode: string;
  /** The queue from which a link or a dead letter came. */
  readonly source: string;
  /** The only node that has the queue. */
  readonly home: string;
  /** A second node, pod or worker node. */
  readonly other: string;
  readonly client: string;
  /** The `x-stream-offset` with which a consumer has subscribed. */
  readonly offset: string;
  /** The queue that a dead letter missed, or that did not accept a publish. */
  readonly target: string;
  /** Why it missed that queue, or found none. */
  readonly missingRoute: RouteFailure | null;
  /** The queue that nacked the output of a service. */
  readonly refusedBy: string;
  /** The exchange that found no queue; empty for the default exchange. */
  readonly exchange: string;
  /** The deleted exchange to which a hash ring led. */
  readonly deletedExchange: string;
  /** The error with which the broker closed a channel. */
  readonly reply: { readonly code: number; readonly text: string } | null;
  /** `dialect` has the terms of the publisher's protocol, and `consumerDialect` the terms of the queue's consumers. */
  readonly dialect: Dialect;
  readonly consumerDialect: Dialect;
}
