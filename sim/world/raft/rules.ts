import type { Rule } from '../../catalog/rules/registry.ts';

/** Rules that are cited for the steps of Raft. Each kind of group has its own rules. */
export interface RaftRules {
  /** The group's members change. */
  readonly membership: Rule;
  readonly majority: Rule;
  readonly commit: Rule;
  readonly election: Rule;
  /** A silent node is suspected. */
  readonly detection: Rule;
  /** A leader loses its majority; also for the loss of its uncommitted entries. */
  readonly oldLeader: Rule;
  readonly replication: Rule;
  /** A member that does not lead names the leader to a caller. */
  readonly redirection: Rule;
  readonly leaderChange: Rule;
  readonly restart: Rule;
  /** New members vote only when they have all earlier entries. Absent: they vote at once. */
  readonly learning?: Rule;
  /** The leader's role only goes to a voter to which all entries were sent. Absent: it can go to any member. */
  readonly handover?: Rule;
  /** True: that voter may still lack entries. */
  readonly handsOverToLaggards?: boolean;
  /** A member keeps commands while it waits for a successor or for entries. Absent: it drops them. */
  readonly postponing?: Rule;
  /**
   * Up to Ra 2.15, a follower treats its own last entries as its leader's without comparing them. A new leader first
   * sends an empty message, which removes such entries. Absent: a follower reports and applies only compared entries,
   * and keeps the others until the leader has other entries in their place.
   */
  readonly trustsOwnLog?: Rule;
  /** The end of a monitored process is written ahead of delayed commands. Absent: it waits behind them. */
  readonly downOvertakes?: Rule;
  /** Members of a deleted group are taken for members of the next group of that name. Absent: they are told apart. */
  readonly groupsOfOneName?: Rule;
  /** True: this also holds for a member whose node was down meanwhile. Absent: its old log is erased at the start. */
  readonly keepsFormerLogs?: true;
}
