/** The leader that a member follows, monitors, and names to callers. Callers wait while no leader is known. */
import type { CallFrom, Destination, DownMessage, MonitorRef } from '../erlang/message.ts';
import { rulesByName } from '../../catalog/rules/registry.ts';
import { Aten } from './aten.ts';
import { addressMember, type LeaderRequest } from './raft-messages.ts';
import { MemberPart } from './raft-state.ts';

const { Q4_8 } = rulesByName;

interface PendingLeaderCall {
  readonly request: LeaderRequest;
  readonly from: CallFrom<LeaderRequest>;
}

export class FollowedLeader extends MemberPart<'demonitor' | 'monitor' | 'pid' | 'postponed', 'leader'> {
  private monitor: MonitorRef | null = null;
  private pending: PendingLeaderCall[] = [];

  /** Follows this leader from now on, and names it to the callers that have waited. */
  follow(leader: string): void {
    const { member, state } = this;
    const { leader: former } = state;
    if (former === leader && this.monitor !== null) return;
    state.leader = leader;
    this.stopWatching();
    this.monitor = member.monitor(addressMember(leader, state.group));
    const detector = Aten.of(member.vm, member.rules.detection);
    detector.watch(leader, member);
    // Ra stops watching the former leader after it has started to watch the new one, even if both are the same.
    if (former === leader) member.vm.markRule(Q4_8);
    if (former !== null) detector.unwatch(former, member);
    for (const { from } of this.takePending()) member.reply(from, { redirect: leader });
    member.postponed.retry();
  }

  stopWatching(): void {
    if (this.monitor !== null) this.member.demonitor(this.monitor);
    this.monitor = null;
  }

  /** True if the message reports the end of the leader. The monitor is then used up. */
  hasEnded({ ref }: DownMessage<Destination>): boolean {
    if (ref !== this.monitor) return false;
    this.monitor = null;
    return true;
  }

  /** Handles a call for the leader. The caller is told who leads, or waits until that is known. */
  redirect(request: LeaderRequest, from: CallFrom<LeaderRequest>): void {
    const { leader } = this.state;
    if (leader !== null && this.monitor !== null) this.member.reply(from, { redirect: leader });
    else this.pending.push({ request, from });
  }

  /** Removes and returns the calls that wait for a leader. */
  takePending(): readonly PendingLeaderCall[] {
    const { pending } = this;
    this.pending = [];
    return pending;
  }
}
