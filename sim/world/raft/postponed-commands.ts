/**
 * Commands without a waiting caller, at a member that does not lead. The member refuses them, or keeps them until a
 * transfer of leadership is decided.
 */
import { addressMember, type RaftCommand } from './raft-messages.ts';
import { MemberPart } from './raft-state.ts';

export class PostponedCommands extends MemberPart<'applying' | 'deliverUrgent' | 'leading' | 'send'> {
  private commands: RaftCommand[] = [];

  /** Handles a command as the member's role demands. A member in an election drops it. */
  handle(command: RaftCommand): void {
    const { member, state } = this;
    const { postponing } = member.rules;
    if (state.role === 'leader') member.leading.command(command);
    else if (state.role === 'follower') this.refuse(command);
    else if (state.role === 'await_condition' && postponing !== undefined) {
      member.vm.markRule(postponing);
      this.commands.push(command);
    }
  }

  /** Handles the kept commands again, ahead of the mailbox, because the role or the leader has changed. */
  retry(): void {
    if (this.commands.length === 0) return;
    this.member.deliverUrgent(() => {
      const { commands } = this;
      this.commands = [];
      for (const command of commands) this.handle(command);
    });
  }

  /** If the leader is known, the sender is notified, or the command is forwarded. */
  private refuse(message: RaftCommand): void {
    const { member, state } = this;
    const { leader } = state;
    const { replyTo } = message;
    if (leader === null) return;
    if (leader === state.node) {
      // A former leader forwards the command to itself until its successor is known.
      if (replyTo === null) this.commands.push(message);
    } else if (replyTo === null) member.send(addressMember(leader, state.group), message);
    else if (replyTo.mode === 'notify') {
      member.vm.markRule(member.rules.redirection);
      member.applying.notLeader(replyTo.pid, leader);
    }
  }
}
