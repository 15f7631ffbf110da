/**
 * The circumstances of a host, which records use to explain why something has ended. Each value is the number of
 * another record, or `NO_RECORD` if there is none. No process makes decisions based on these values.
 */
import type { Rule } from '../../catalog/rules/registry.ts';
import type { NodeName } from './names.ts';
import type { RecordNumber } from '../../kernel/record-values.ts';

/** The present circumstances of a host and its node. */
export interface Circumstances {
  /** The present outage of the node. */
  outage: RecordNumber;
  /** The latest loss of a peer. */
  lostPeer: RecordNumber;
  /** The partition that the node reports. */
  partition: RecordNumber;
  /** The forced boot since which the node has been running. */
  forcedBoot: RecordNumber;
  /** The step of `chaos` for which the host exists. */
  step: RecordNumber;
  /** The start of the handler that keeps a client from sending heartbeats now. */
  blockingHandler: RecordNumber;
}

/**
 * The loss of everything on the disk of a node. `cluster` is the same as in `toQueueKey`. `because` is the record of
 * the outage during which the disk is lost.
 */
export interface DiskEnd {
  readonly cluster: string;
  readonly node: NodeName;
  readonly rule: Rule;
  readonly because: RecordNumber;
}
