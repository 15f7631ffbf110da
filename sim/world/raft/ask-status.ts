/** The status of all members of a group, for operators. */
import type { ErlangProcess } from '../erlang/erlang-process.ts';
import type { ExitReason, Message, NamedRecipient } from '../erlang/message.ts';
import { inTurn } from '../../kernel/callbacks.ts';
import type { LocalQuery, RaftStatus } from './raft-messages.ts';

const STATUS: Message<'ra_status'> = { type: 'ra_status' };
/** Time to wait for each member, as for `sys:get_status`. */
const STATUS_TIMEOUT_US = 5_000_000;

/** The status of one member, or the reason why it did not answer. */
export interface MemberStatus {
  readonly node: string;
  readonly answer: RaftStatus | ExitReason;
}

/** Asks all members for their status, one at a time. */
export function askStatus(
  caller: ErlangProcess,
  members: readonly NamedRecipient<never, LocalQuery>[],
  done: (answers: readonly MemberStatus[]) => void,
  timeoutUs = STATUS_TIMEOUT_US,
): void {
  const found: MemberStatus[] = [];
  const ask = (member: NamedRecipient<never, LocalQuery>, next: () => void): void => {
    const answered = (answer: RaftStatus | ExitReason): void => {
      found.push({ node: member.node, answer });
      next();
    };
    caller.call(member, STATUS, { reply: answered, failed: answered, timeoutUs });
  };
  inTurn(members, ask, () => done(found));
}
