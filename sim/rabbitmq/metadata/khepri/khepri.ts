/**
 * Khepri, the metadata store of 4.2 and later, on one node: a member of a Raft group, and the interface of the store
 * for the broker. Changes need a majority (K-2). Reads use the member's own tables, which may lag behind the leader
 * (K-6).
 */
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { defineName, type ExitReason } from '../../../world/erlang/message.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { askStatus, type MemberStatus } from '../../../world/raft/ask-status.ts';
import { Aten } from '../../../world/raft/aten.ts';
import { transferLeadership } from '../../../world/raft/leader-calls.ts';
import {
  MemberSupervisor,
  type MemberSpec,
  type RaftSupervisorCall,
} from '../../../world/raft/member-supervisor.ts';
import type { Member } from '../../../world/raft/member.ts';
import { RaftLog } from '../../../world/raft/raft-log.ts';
import { type LogCommand, type LogEntry, addressMember } from '../../../world/raft/raft-messages.ts';
import type { RaftSafety } from '../../../world/raft/raft-safety.ts';
import type { RaftRules } from '../../../world/raft/rules.ts';
import { StateMachine } from '../../../world/raft/state-machine.ts';
import { metadataLeader, metadataOverruled } from '../../../world/records/cluster.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { NO_RECORD } from '../../../kernel/record-values.ts';
import type { Database, MetadataGroup, NewerCopy, Transaction, TransactionOptions } from '../database.ts';
import { estimateSnapshotBytes, TableStore, type TableSnapshot } from '../table-store.ts';
import { KhepriChange } from './change.ts';
import { askMetadataLeader, METADATA_GROUP, request } from './request.ts';

const { K_1, K_2, K_3, K_5, K_6, K_8, K_9, K_11, K_13, K_14, K_19, K_35, K_36 } = rulesByName;

const RULES: RaftRules = {
  membership: K_2,
  majority: K_2,
  commit: K_2,
  election: K_8,
  detection: K_8,
  oldLeader: K_11,
  replication: K_6,
  redirection: K_3,
  leaderChange: K_9,
  restart: K_14,
  handover: K_35,
};

const SUPERVISOR = defineName<never, RaftSupervisorCall>('ra_coordination_sup');

/** The tick interval that Ra uses by default. */
const TICK_INTERVAL_US = 1_000_000;
/** The setting `metadata_store.khepri.default_timeout`. */
const CHANGE_TIMEOUT_US = 30_000_000;

export class Khepri extends TableStore implements Database, MetadataGroup {
  readonly group = this;
  private supervisor: MemberSupervisor | undefined;

  /** `running`: nodes whose application runs. `listOthers`: the stores of the other nodes, for records only. */
  constructor(
    private readonly vm: Vm,
    private readonly safety: RaftSafety,
    private readonly running: ReadonlySet<string>,
    private readonly listOthers: () => Iterable<Khepri> = () => [],
  ) {
    super(new Map());
  }

  /** Starts the member: from its log on the disk, or as a new member. */
  start(spec: MemberSpec): void {
    this.vm.markRule(K_1);
    this.supervisor = new MemberSupervisor({
      supervisor: SUPERVISOR,
      wal: 'ra_coordination_log_wal',
      vm: this.vm,
      safety: this.safety,
      rules: RULES,
      tickIntervalUs: TICK_INTERVAL_US,
      batchSize: 16,
      createMachine: (member) => new KhepriMachine(member, this),
      eraseLog: () => RaftLog.remove(this.vm.disk, METADATA_GROUP),
    });
    Aten.of(this.vm, K_8);
    this.supervisor.recover(spec);
  }

  get member(): Member | undefined {
    return this.supervisor?.member(METADATA_GROUP);
  }

  /** Stops the member, together with the application (K-13). */
  stop(reason: ExitReason): void {
    this.vm.markRule(K_13);
    const { member } = this;
    this.supervisor?.exit(reason);
    member?.exit(reason);
  }

  // --- Database --------------------------------------------------------------------------------------------

  members(): string[] {
    return [...(this.member?.state.members ?? [])];
  }

  runningNodes(): string[] {
    return this.members().filter((node) => this.isRunning(node));
  }

  isRunning(node: string): boolean {
    return this.running.has(node);
  }

  isCritical(silent: readonly string[]): boolean {
    this.vm.markRule(K_36);
    const members = this.members();
    const left = this.runningNodes().filter((node) => node !== this.vm.node && !silent.includes(node));
    return members.length > 1 && 2 * left.length <= members.length;
  }

  /** Hands the leadership to the first of these nodes that can take over. */
  handOver(caller: ErlangProcess, [to, ...others]: readonly string[], done: () => void): void {
    if (this.member?.state.isLeader !== true || to === undefined) return done();
    this.vm.markRule(K_35);
    const members = [this.vm.node];
    const call = { caller, group: METADATA_GROUP, members, timeoutUs: CHANGE_TIMEOUT_US, suspends: true };
    transferLeadership(call, to, (answer) => {
      if ('error' in answer) this.handOver(caller, others, done);
      else done();
    });
  }

  lacksMajority(): boolean {
    const members = this.members();
    return 2 * members.filter((node) => this.vm.why.apart(node) !== NO_RECORD).length >= members.length;
  }

  newerCopy(): NewerCopy | null {
    const { member } = this;
    if (member === undefined) return null;
    let newer: NewerCopy | null = null;
    let { lastApplied } = member.state;
    for (const database of this.listOthers()) {
      const other = database.member;
      if (other === undefined || other.state.lastApplied <= lastApplied) continue;
      ({ lastApplied } = other.state);
      newer = {
        database,
        isCutOff: member.state.leader === null || other.state.term > member.state.term,
        because: this.vm.why.apart(other.node),
      };
    }
    return newer;
  }

  awaitLeader(process: ErlangProcess, done: (hasAnswered: boolean) => void): void {
    const call = { process, suspends: true, timeoutUs: CHANGE_TIMEOUT_US, leader: () => this.leader() };
    askMetadataLeader(
      call,
      { type: 'ra_members' },
      () => done(true),
      () => done(false),
    );
  }

  askMembers(caller: ErlangProcess, done: (members: readonly MemberStatus[]) => void): void {
    const members = this.members()
      .toSorted()
      .map((node) => addressMember(node, METADATA_GROUP));
    askStatus(caller, members, done);
  }

  transaction<R>(
    process: ErlangProcess,
    { suspends = true, writes = 1 }: TransactionOptions,
    body: (transaction: Transaction) => R,
    done: (result: R) => void,
    timedOut: () => void = () => process.exit('timeout'),
  ): void {
    this.vm.markRule(K_2);
    const call = { process, suspends, timeoutUs: CHANGE_TIMEOUT_US, leader: () => this.leader() };
    const change = (): void => {
      const command = new KhepriChange(body);
      request<R>(call, command, done, () => {
        command.isGivenUp = true;
        this.vm.markRule(K_3);
        timedOut();
      });
    };
    // RabbitMQ's earlier writes come first. If one fails, only its time is lost.
    const begin = (left: number): void => {
      if (left === 0) change();
      else {
        const next = (): void => begin(left - 1);
        request(call, new KhepriChange(() => null), next, next);
      }
    };
    begin(writes - 1);
  }

  /** The node to send a request to: the leader that the local member knows, or this node if it knows none. */
  leader(): string {
    return this.member?.state.leader ?? this.vm.node;
  }
}

/** The number of commands after which a snapshot replaces the log (`metadata_store.khepri.snapshot_interval`). */
const SNAPSHOT_INTERVAL = 50_000;
const CHANGE_BYTES = 600;

/** The replicated state machine of the store: its state is the tables (`khepri_machine`). */
class KhepriMachine extends StateMachine {
  private readonly made = new WeakSet<KhepriChange>();

  /** Fills the tables from the snapshot, or from nothing, when the member's process starts (K-14). */
  constructor(
    member: Member,
    private readonly tables: TableStore,
  ) {
    super(member);
    const { snapshot } = member.log;
    tables.install((snapshot?.state as TableSnapshot | undefined) ?? { disc: new Map(), ram: new Map() });
  }

  override get subject(): StateMachine['subject'] {
    return { group: 'metadata' };
  }

  apply({ index, term, command }: LogEntry): unknown {
    const { member, tables } = this;
    const answer = command instanceof KhepriChange ? this.change(command) : undefined;
    const { log, members } = member.state;
    if (index - (log.snapshot?.index ?? 0) >= SNAPSHOT_INTERVAL) {
      member.vm.markRule(K_14);
      log.keepSnapshot({ index, term, members, state: tables.snapshot() });
    }
    return answer;
  }

  private change(change: KhepriChange): unknown {
    const isRepeated = this.made.has(change);
    if (change.isGivenUp) this.member.vm.markRule(K_5);
    this.made.add(change);
    return change.applyTo(this.tables, isRepeated);
  }

  install(state: unknown): void {
    this.tables.install(state as TableSnapshot);
  }

  override elected(): void {
    const { vm, node, state } = this.member;
    vm.simulation.journal.record(metadataLeader, { node, term: state.term });
  }

  /** Records why a member crashed: an operator had removed members by force, and these are back (K-19). */
  override terminate(reason: ExitReason): void {
    const { vm, node, safety, log } = this.member;
    if (reason !== 'crash') return;
    vm.markRule(K_19);
    vm.simulation.journal.record(metadataOverruled, {
      node,
      because: safety.stopOfChecks(log.cluster).because,
    });
  }

  override commandBytes(_command: LogCommand): number {
    return CHANGE_BYTES;
  }

  stateBytes(state: unknown): number {
    return estimateSnapshotBytes(state as TableSnapshot);
  }
}
