/**
 * The two commands with which the simulator moves a backlog out of a quorum queue and into it. RabbitMQ has neither.
 * They pass through the Raft log, so all members stay equal, also after a restart.
 */
import { Backlog } from '../shared/backlog.ts';
import type { CommandOf } from './commands.ts';
import { type ApplyContext, checkout } from './fifo-checkout.ts';
import type { FifoState } from './fifo-state.ts';

/** True if the ready messages leave in the order of their arrival, and nothing but a consumer removes them. */
export function hasPlainBacklog(state: FifoState): boolean {
  const { config, isPrioritised, mayExpire, delayed, deadLetters } = state;
  if (isPrioritised || mayExpire || config.messageTtlUs !== null) return false;
  if (delayed.length + deadLetters.count > 0) return false;
  for (const { acquiredCount, deliveryCount } of state.ready)
    if (acquiredCount + deliveryCount > 0) return false;
  return true;
}

/** Returned messages stay in the queue. They are delivered first in any case. */
export function takeBacklog(
  state: FifoState,
  { records }: ApplyContext,
  { what, taken }: CommandOf<'take_backlog'>,
): void {
  if (what === 'ready' && !hasPlainBacklog(state)) return records.once(() => taken(null));
  const backlog = new Backlog();
  for (const run of state.backlog.runs()) backlog.push(run);
  state.backlog = new Backlog();
  if (what === 'ready')
    while (state.ready.length > 0) backlog.push({ first: state.ready.shift()!.message, count: 1, stride: 1 });
  state.total -= backlog.length;
  state.readyBytes -= backlog.bodyBytes;
  records.once(() => taken(backlog));
}

/** The queue must have no ready messages, except returned ones. */
export function putBacklog(
  state: FifoState,
  context: ApplyContext,
  { backlog }: CommandOf<'put_backlog'>,
): void {
  state.backlog = backlog.copy();
  state.backlogIndex = context.index;
  state.total += backlog.length;
  state.readyBytes += backlog.bodyBytes;
  context.records.backlogStored(backlog);
  checkout(state, context);
  // The command is small. A member that joins later must get a snapshot instead, which has the size of the messages.
  context.effects.snapshot(context.index, state);
}
