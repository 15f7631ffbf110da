/**
 * Operations on a queue whose leader may be dead at the moment (MIR-45). The queue's record is read and the operation
 * tried. If the leader does not answer, the process sleeps and tries again, because a mirror may be promoted meanwhile.
 */
import { rulesByName } from '../../../catalog/rules/registry.ts';
import * as errors from '../errors.ts';
import type { NodeContext } from '../node-context.ts';
import type { Operation } from './operation.ts';
import { isReplicated, isSkippedAsStopped } from '../queue-facts.ts';
import { rabbitDurableQueue, rabbitQueue, type QueueRecord } from '../queue-record.ts';

const { BRK_14, MIR_45 } = rulesByName;

const RETRY_INTERVAL_US = 30_000;
const RETRIES = 2000;

/** The reasons why an operation found no usable queue. */
export type QueueFailure = 'not_found' | 'home_node_down' | 'stopped' | 'crashed' | 'timeout';

/** Tries the operation with the queue's present record. Calls `retry` if the leader is dead. */
export type QueueAttempt = (record: QueueRecord, retry: () => void) => void;

/** Tries `attempt` at most 2000 times, 30 ms apart. `unavailable`: the queue does not exist or cannot be used. */
export function tryOnQueue(
  operation: Operation,
  name: string,
  attempt: QueueAttempt,
  unavailable = (_failure: QueueFailure, error: errors.ChannelError): void => operation.refuse(error),
): void {
  const { context } = operation;
  const retry = (record: QueueRecord, retriesLeft: number): void => {
    context.vm.markRule(MIR_45);
    const hasNoSuccessor = record.state === 'stopped' && !isReplicated(context, record);
    if (hasNoSuccessor) unavailable('stopped', errors.queueStopped(name));
    else operation.pause(RETRY_INTERVAL_US, () => tryOnce(retriesLeft - 1));
  };
  const tryOnce = (retriesLeft: number): void => {
    const record = context.database.read(rabbitQueue, name);
    if (record === undefined) unavailable(...explainAbsence(context, name));
    else if (record.state === 'crashed') unavailable('crashed', errors.queueCrashed(name));
    else if (isSkippedAsStopped(context, record)) unavailable('stopped', errors.queueStopped(name));
    else if (retriesLeft > 0) attempt(record, () => retry(record, retriesLeft));
    else if (record.state === 'stopped') unavailable('stopped', errors.queueStopped(name));
    else unavailable('timeout', errors.operationTimedOut(name));
  };
  tryOnce(RETRIES);
}

/** The reason why a queue has no live record: its home node is down (BRK-14), or the queue does not exist. */
function explainAbsence(context: NodeContext, name: string): [QueueFailure, errors.ChannelError] {
  const durable = context.database.read(rabbitDurableQueue, name);
  if (durable === undefined) return ['not_found', errors.queueNotFound(name)];
  context.vm.markRule(BRK_14);
  return ['home_node_down', errors.homeNodeDown(durable)];
}
