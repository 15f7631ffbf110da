/** Why a queue with at-least-once dead-lettering could not pass its dead letters on. */
import type { History } from '../../../facts/cluster/history.ts';
import type { LoggedRecord } from '../../../facts/cluster/record-log.ts';
import { findMissingRouteOfLetters } from '../../evidence/missing-route.ts';
import { state } from '../../evidence/reasons/reason-table.ts';
import { createReason, type WaitReason } from '../../evidence/wait-reason.ts';

/**
 * Explains why a queue holds dead letters. `held` has the records of the unroutable ones. If it is empty, the reason
 * begins at `sinceUs`.
 */
export function explainHeldLetters(
  history: History,
  kind: 'lettersUnwanted' | 'lettersHeldUp',
  queue: string,
  held: readonly LoggedRecord[],
  sinceUs: number,
): WaitReason {
  const [first] = held;
  if (first === undefined)
    return createReason(history, state(kind, { queue, route: null }), { timeUs: sinceUs });
  const statement = state(kind, { queue, route: findMissingRouteOfLetters(history, held) });
  return { ...createReason(history, statement, { timeUs: first.timeUs }), causes: first.causes.slice(0, 1) };
}
