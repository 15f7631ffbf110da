/** A Raft group of three members for tests. Its state machine keeps a list of words. */
import { ErlangProcess } from '../../../sim/world/erlang/erlang-process.ts';
import { Disk } from '../../../sim/world/erlang/disk.ts';
import { defineName, type Message } from '../../../sim/world/erlang/message.ts';
import type { Vm } from '../../../sim/world/erlang/vm.ts';
import {
  type LocalQuery,
  type LogCommand,
  type LogEntry,
  addressMember,
  type RaftStatus,
} from '../../../sim/world/raft/raft-messages.ts';
import { changeMembers, processCommand, type LeaderCall } from '../../../sim/world/raft/leader-calls.ts';
import type { Member } from '../../../sim/world/raft/member.ts';
import { MemberSupervisor, type MemberSpec } from '../../../sim/world/raft/member-supervisor.ts';
import { RaftLog } from '../../../sim/world/raft/raft-log.ts';
import { RaftSafety } from '../../../sim/world/raft/raft-safety.ts';
import type { RaftRules } from '../../../sim/world/raft/rules.ts';
import { StateMachine } from '../../../sim/world/raft/state-machine.ts';
import { getRule } from '../../../sim/catalog/rules/registry.ts';
import { NO_RECORD } from '../../../sim/kernel/record-values.ts';
import { SECOND, TestWorld } from '../erlang/world.ts';

const GROUP = 'words';
const RULE = getRule('QQ-5');
const RULES: RaftRules = {
  membership: RULE,
  majority: RULE,
  commit: RULE,
  election: RULE,
  detection: RULE,
  oldLeader: RULE,
  replication: RULE,
  redirection: RULE,
  leaderChange: RULE,
  restart: RULE,
};

interface Say extends LogCommand {
  readonly kind: 'say';
  readonly word: string;
}

class Words extends StateMachine {
  words: readonly string[] = [];

  constructor(member: Member) {
    super(member);
    if (member.log.snapshot !== null) this.install(member.log.snapshot.state);
  }

  apply({ command }: LogEntry): number {
    this.words = [...this.words, (command as Say).word];
    return this.words.length;
  }

  install(state: unknown): void {
    this.words = state as readonly string[];
  }

  stateBytes(): number {
    return 0;
  }
}

class Caller extends ErlangProcess {
  protected handleMessage(_message: Message): void {}
}

/** Three nodes, beginning with `a`. `replies` has the answers that callers got. */
export class TestGroup {
  readonly world = new TestWorld();
  readonly replies: string[] = [];
  readonly vms = new Map<string, Vm>();
  private readonly safety = new RaftSafety();
  private readonly cluster = this.safety.newCluster();
  private readonly disks = new Map<string, Disk>();

  constructor(...nodes: readonly string[]) {
    for (const node of nodes) this.disks.set(node, new Disk(this.world.simulation, () => 2_000));
    for (const node of nodes) this.start(node, nodes);
  }

  /** The rules of the members: those of the newest version of Ra. */
  protected get rules(): RaftRules {
    return RULES;
  }

  /** Slows down the disk of this node: each sync takes `fsyncUs`. */
  slowDown(node: string, fsyncUs: number): void {
    this.disks.get(node)!.setSpeed(() => fsyncUs, NO_RECORD);
  }

  /** Starts the node and its member with the content of the node's disk. */
  start(node: string, members: readonly string[]): void {
    const vm = this.world.vm(node, { disk: this.disks.get(node)! });
    this.vms.set(node, vm);
    const { safety, rules } = this;
    const supervisor = new MemberSupervisor({
      supervisor: defineName('supervisor'),
      wal: 'wal',
      vm,
      safety,
      rules,
      tickIntervalUs: 5_000_000,
      batchSize: 25,
      createMachine: (member) => new Words(member),
      eraseLog: (group) => RaftLog.remove(vm.disk, group),
    });
    const spec: MemberSpec = { group: GROUP, cluster: this.cluster, members, config: null };
    supervisor.recover(spec);
  }

  member(node: string): Member {
    return this.vms.get(node)!.whereis(GROUP) as Member;
  }

  words(node: string): readonly string[] {
    return (this.member(node).stateMachine as Words).words;
  }

  /** Replaces all applied entries in this member's log by a snapshot. */
  shorten(node: string): void {
    const { log, members, lastApplied: index } = this.member(node).state;
    log.keepSnapshot({ index, term: log.termAt(index)!, members, state: this.words(node) });
  }

  /**
   * Sends a request to the member on this node: to stand for election, to become the whole group, or to report its
   * status.
   */
  ask(node: string, type: LocalQuery['type'], then: (status: RaftStatus) => void = () => {}): void {
    const caller = new Caller(this.vms.get(node)!, 'caller');
    const failed = (reason: string): void => void this.replies.push(`${node}: ${reason}`);
    const request = type === 'force_shrink' ? { type, because: NO_RECORD } : { type };
    const reply = (answer: RaftStatus | 'ok'): void => {
      if (answer !== 'ok') then(answer);
    };
    caller.call(addressMember(node, GROUP), request, { reply, failed });
  }

  /** Sends a word to the group, from this node and through its member. */
  say(node: string, word: string, answeredBy: 'leader' | 'nearest' = 'leader'): void {
    const command: Say = { kind: 'say', word };
    processCommand(
      this.call(node),
      command,
      (answer) => {
        const seen = this.words(node).includes(word) ? 'seen' : 'not seen';
        this.replies.push(
          'error' in answer ? `${word}: ${answer.error}` : `${word}: ${answer.leader}, ${seen}`,
        );
      },
      answeredBy,
    );
  }

  change(node: string, change: 'join' | 'leave', who: string): void {
    changeMembers(this.call(node), change, who, (answer) =>
      this.replies.push('error' in answer ? answer.error : `${who} ${change}s`),
    );
  }

  private call(node: string): LeaderCall {
    const caller = new Caller(this.vms.get(node)!, 'caller');
    return { caller, group: GROUP, members: [node], timeoutUs: 30 * SECOND, suspends: true };
  }

  /** Cuts this node off from all others. */
  cut(node: string): void {
    for (const other of this.vms.keys()) if (other !== node) this.world.cut(node, other);
  }

  heal(node: string): void {
    for (const other of this.vms.keys()) if (other !== node) this.world.heal(node, other);
  }
}

/** A group with the rules of Ra up to 2.15: members take the last entries of their own log for the leader's. */
export class TrustingGroup extends TestGroup {
  protected override get rules(): RaftRules {
    return { ...RULES, trustsOwnLog: RULE };
  }
}
