/**
 * Switches a queue to a newer version of its state machine, if its members run different versions (U-32). U-35
 * describes how this can fail. Only the leader does this, and only in clusters that may run several versions.
 */
import { Priority, type EventHandle } from '../../../kernel/virtual-clock.ts';
import { Member } from '../../../world/raft/member.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { QuorumMachine } from './quorum-machine.ts';

const { U_32, U_38 } = rulesByName;

/** First version whose leader asks all members before it switches. */
const ASKS_SINCE = 7;
/**
 * The interval of the checks. A member counts it from its own start, not from its election. So all queues that one node
 * leads switch at the same time, and those of another node some seconds earlier or later.
 */
const LOOK_INTERVAL_US = 5_000_000;

export class MachineVersions {
  /** The newest versions that members can run, as far as this leader knows. */
  private known = new Map<string, number>();
  /** Members at the last check. */
  private members: readonly string[] = [];
  private readonly startedUs: number;
  private nextLook: EventHandle = 0;

  constructor(private readonly machine: QuorumMachine) {
    this.startedUs = machine.member.nowUs;
  }

  private get isBehind(): boolean {
    const { own, effective } = this.machine.runs;
    return own > effective;
  }

  elected(): void {
    const { state, own, member } = this.machine;
    this.known = new Map(state.memberVersions ?? []);
    const asksPeers = own >= ASKS_SINCE && member.state.members.length > 1;
    if (this.isBehind && !asksPeers) this.switch();
    this.look();
  }

  /** Checks whether all members can run a newer version, now and at each interval. */
  private look(): void {
    const { member, own } = this.machine;
    const { simulation } = member.vm;
    simulation.cancel(this.nextLook);
    if (!member.alive || !member.state.isLeader) return;
    const leftUs = LOOK_INTERVAL_US - ((member.nowUs - this.startedUs) % LOOK_INTERVAL_US);
    this.nextLook = simulation.after(leftUs, Priority.timer, () => this.look());
    this.limitDeliveries();
    if (!this.isBehind) return;
    this.known.set(member.node, own);
    this.noteRemoval();
    for (const node of member.state.peers()) if ((this.known.get(node) ?? 0) < own) this.ask(node);
  }

  /** Writes the known versions into the log after a removal. So the next leader does not ask the members again. */
  private noteRemoval(): void {
    const { members } = this.machine.member.state;
    const isRemoved = this.members.some((node) => !members.includes(node));
    this.members = members;
    if (!isRemoved) return;
    this.known = new Map([...this.known].filter(([node]) => members.includes(node)));
    this.machine.process({ kind: 'note_versions', versions: new Map(this.known) });
  }

  private ask(node: string): void {
    const { member, own } = this.machine;
    const answered = (version: number): void => {
      if (!member.state.isLeader || version === 0) return;
      this.known.set(node, version);
      const canAll = member.state.members.every((each) => (this.known.get(each) ?? 0) >= own);
      if (canAll && this.isBehind) this.switch();
    };
    member.vm.remoteCall(
      node,
      (vm) => {
        const other = vm.whereis(member.group);
        return other instanceof Member ? (other.stateMachine as QuorumMachine).own : 0;
      },
      { reply: answered, failed: () => {} },
    );
  }

  /** Switches to this node's version, with the limits that the queue has there. */
  private switch(): void {
    const { machine } = this;
    machine.member.vm.markRule(U_32);
    machine.process({ kind: 'switch_version', version: machine.parts.fifo });
    const config = machine.ownConfig();
    if (config !== null) machine.process({ kind: 'update_config', config });
  }

  /** Sets a delivery limit for queues that never had one. A leader of 4.x does this (U-38). */
  private limitDeliveries(): void {
    const { machine } = this;
    if (machine.state.config.deliveryLimit !== null) return;
    const config = machine.ownConfig();
    if (config === null || config.deliveryLimit === null) return;
    machine.member.vm.markRule(U_38);
    machine.process({ kind: 'update_config', config });
  }
}
