/** Meaning of the reason in an exit signal or a DOWN message for a queue (MIR-32). */
import type { ExitReason } from '../../../world/erlang/message.ts';

/** Exit reason of a replica that the policy no longer wants (MIR-22). */
export const DROPPED: ExitReason = '{shutdown, dropped}';

/** True for an orderly end, after which a supervisor does not restart the process. */
export function isOrderly(reason: ExitReason): boolean {
  return reason === 'normal' || reason === 'shutdown' || reason.startsWith('{shutdown,');
}

/** True if the reason of a DOWN message does not point to a fault: missing confirms need not be waited for. */
export function isBenign(reason: ExitReason): boolean {
  return isOrderly(reason) || reason === 'noproc' || reason === 'noconnection' || reason === 'nodedown';
}
