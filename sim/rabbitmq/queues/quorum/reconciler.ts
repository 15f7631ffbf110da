/**
 * Replaces and adds members of quorum queues automatically, if that is configured (Q4-3). Each node checks the queues
 * that it leads, once an hour and soon after a change (`rabbit_quorum_queue_periodic_membership_reconciliation`).
 */
import type { MembershipReconciliation } from '../../../catalog/versions/defaults.ts';
import { isBeingDrained, excludeDrained } from '../../broker/connections/maintenance.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import type { QueueMembership } from '../../broker/queue-type.ts';
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { defineName, type Message } from '../../../world/erlang/message.ts';
import { inTurn } from '../../../kernel/callbacks.ts';
import { askLeader } from '../../../world/raft/leader-calls.ts';
import { memberAdded, memberRemoved } from '../../../world/records/cluster.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { createLeaderCall } from './queue-group.ts';

const { Q4_3 } = rulesByName;

const NAME = defineName<typeof CHANGED>('rabbit_quorum_queue_periodic_membership_reconciliation');
const LEADER_TIMEOUT_US = 500_000;
const LOOK: Message<'look'> = { type: 'look' };
const CHANGED: Message<'changed'> = { type: 'changed' };

type ReconcilerMailbox = typeof LOOK | typeof CHANGED;

export class Reconciler extends ErlangProcess<ReconcilerMailbox> {
  private timer = 0;
  /** True if a change was tried since the last check began. Then the next check comes soon. */
  private hasTried = false;

  private constructor(
    private readonly context: NodeContext,
    private readonly settings: MembershipReconciliation,
    private readonly membership: QueueMembership,
  ) {
    super(context.vm, NAME);
    context.vm.register(NAME, this);
  }

  /** Starts the reconciler on this node, if it is configured and does not run yet. */
  static start(context: NodeContext, membership: QueueMembership): void {
    const { membershipReconciliation: settings } = context.config;
    if (settings?.isEnabled === true && context.vm.whereis(NAME) === undefined)
      new Reconciler(context, settings, membership).lookAfter(settings.intervalUs);
  }

  /** Notes a change: a node came or went, a queue was declared, or a policy was set. */
  static changed({ vm }: NodeContext): void {
    vm.whereis(NAME)?.deliver(CHANGED);
  }

  static stop({ vm }: NodeContext): void {
    vm.whereis(NAME)?.exit('shutdown');
  }

  private lookAfter(delayUs: number): void {
    this.cancelTimer(this.timer);
    this.timer = this.startTimer(delayUs, LOOK);
  }

  protected handleMessage(message: ReconcilerMailbox): void {
    const { context, settings } = this;
    if (message.type === 'changed') return this.lookAfter(settings.triggeredUs);
    message satisfies typeof LOOK;
    const records = [...context.database.entries(rabbitQueue)].map(([, record]) => record);
    const led = records.filter((record) => record.type === 'quorum' && record.pid?.node === context.node);
    this.hasTried = false;
    inTurn(
      led,
      (record, next) => this.lookAt(record, next),
      () => this.lookAfter(this.hasTried ? settings.triggeredUs : settings.intervalUs),
    );
  }

  private lookAt(record: QueueRecord, done: () => void): void {
    const { node, database } = this.context;
    askLeader(createLeaderCall(this, record, LEADER_TIMEOUT_US, [node]), (answer) => {
      if ('error' in answer) {
        this.hasTried = true;
        done();
      } else if (answer.leader !== node || isBeingDrained(database, node)) done();
      else this.reconcile(record, answer.value, done);
    });
  }

  private reconcile(record: QueueRecord, members: readonly string[], done: () => void): void {
    const { database } = this.context;
    const cluster = database.members();
    const gone = members.filter((member) => !cluster.includes(member));
    if (this.settings.removes && gone.length > 0) {
      let current = record;
      const remove = (node: string, next: () => void): void =>
        this.change('remove', current, node, () => {
          current = database.read(rabbitQueue, record.name) ?? current;
          next();
        });
      return inTurn(gone, remove, done);
    }
    const node = this.placeForAnother(record, members);
    if (node === null) done();
    else this.change('add', record, node, done);
  }

  /**
   * A running node for another member, if the queue should have more members; null if there is none. No member is added
   * if that would leave an even number without a node for a further one.
   */
  private placeForAnother(record: QueueRecord, members: readonly string[]): string | null {
    const { node, database, vm } = this.context;
    const running = database.runningNodes();
    const free = excludeDrained(
      database,
      running.filter((other) => !members.includes(other)),
    );
    const isWanted = members.length < this.targetSize(record);
    const endsOdd = members.length % 2 === 0 || free.length > 1;
    const isWhole = members.every((member) => member === node || running.includes(member));
    if (free.length === 0 || !isWanted || !endsOdd || !isWhole) return null;
    return vm.simulation.random.stream(`reconciliation/${node}`).pick([...free]);
  }

  private targetSize({ arguments: declared, policy }: QueueRecord): number {
    const wishes = [declared['x-quorum-target-group-size'], policy?.definition['target-group-size']];
    return Math.max(this.settings.targetSize, ...wishes.map((wish) => (typeof wish === 'number' ? wish : 0)));
  }

  private change(kind: 'add' | 'remove', record: QueueRecord, node: string, done: () => void): void {
    const { context, membership } = this;
    context.vm.markRule(Q4_3);
    this.hasTried = true;
    membership[kind](context, this, record, node, (error) => {
      if (error === null) {
        const type = kind === 'add' ? memberAdded : memberRemoved;
        context.vm.simulation.journal.record(type, { queue: context.queueId(record.name), node });
      }
      done();
    });
  }
}
