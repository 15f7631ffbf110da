/**
 * Commands that change the members of a cluster with Khepri: join, reset, forget, and the remaining emergency commands
 * (K-18 to K-25).
 */
import { deleteQueueRecords } from '../../broker/routing/binding.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { rabbitQueue } from '../../broker/queue-record.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { perform, wait, type Task } from '../../../kernel/task.ts';
import { Khepri } from '../../metadata/khepri/khepri.ts';
import { METADATA_GROUP } from '../../metadata/khepri/request.ts';
import { addressMember, type LocalQuery } from '../../../world/raft/raft-messages.ts';
import { RaftLog } from '../../../world/raft/raft-log.ts';
import { queueDeleted } from '../../../world/records/cluster.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { Membership } from '../membership.ts';
import type { MembershipCommands } from '../metadata-store.ts';
import type { Answered, Done, NodeType, Refusal } from '../node-commands.ts';
import { forgetMembers } from '../queue-operations.ts';
import { TaskProcess } from '../../../world/erlang/task-process.ts';
import type { DiscoveryGroup } from '../peer-discovery.ts';
import { catchUp } from './boot.ts';
import { groupOn } from './discovery.ts';
import type { KhepriStore } from './khepri-store.ts';
import { CHANGE_TIMEOUT_US, changeGroup, MINORITY } from './member-change.ts';

const { K_18, K_19, K_21, K_22, K_24, K_25 } = rulesByName;

export class KhepriMembership extends Membership<KhepriStore> implements MembershipCommands {
  readonly joinsWhileRunning = true;
  readonly forgetsEarlyStarts = true;

  // --- joining ---------------------------------------------------------------------------------------------

  join(target: string, type: NodeType, done: Answered<boolean>): void {
    const { node } = this;
    const { vm } = node;
    if (vm === null) return done({ reason: 'nodedown' }, false);
    if (type === 'ram') return done({ reason: 'invalid', detail: 'RAM nodes are not supported.' }, false);
    if (target === node.name) return done({ reason: 'cannot_cluster_node_with_itself' }, false);
    vm.remoteCall(target, groupOn, {
      reply: (group) => {
        if (group === null) done({ reason: 'cannot_reach_node', detail: target }, false);
        else if (this.isIn(group)) done(null, true);
        else perform(this.joinGroup(vm, target, group), (refusal) => done(refusal, false));
      },
      failed: () => {
        const isRefused = vm.netKernel.refusedBy.has(target);
        done({ reason: isRefused ? 'cookie_refused' : 'cannot_reach_node', detail: target }, false);
      },
    });
  }

  private isIn({ cluster, members }: DiscoveryGroup): boolean {
    return this.store.spec.cluster === cluster && members.includes(this.node.name);
  }

  /**
   * Joins a Raft group. A running application is stopped for the command (K-21). The disk is emptied. Then the node's
   * member runs until it has all data of the group. Returns the refusal, or null.
   */
  private *joinGroup(vm: Vm, target: string, { cluster, members }: DiscoveryGroup): Task<Refusal | null> {
    const { node, store, by } = this;
    const wasRunning = node.application !== null;
    if (wasRunning) yield* wait((stopped) => node.stopApplication('stop_app', stopped, by.because));
    by.markRule(K_21);
    node.wipe('joined', K_21, by.because);
    const others = members.filter((name) => name !== node.name);
    store.joined(cluster, [...others, node.name]);
    RaftLog.create(vm.disk, store.spec);
    const khepri = new Khepri(vm, store.safety, new Set());
    khepri.start(store.spec);
    const steps = new TaskProcess(vm, 'join_cluster');
    let refusal = yield* changeGroup(steps, [target], 'join', node.name);
    if (refusal === null && !(yield* catchUp(steps, () => target, CHANGE_TIMEOUT_US))) refusal = MINORITY;
    khepri.stop('shutdown');
    steps.finish();
    if (refusal !== null) {
      RaftLog.remove(vm.disk, METADATA_GROUP);
      store.forget();
    } else if (wasRunning) yield* wait((started) => node.startApplication('start_app', started, by.because));
    return refusal;
  }

  // --- leaving ---------------------------------------------------------------------------------------------

  reset(done: Done): void {
    const { node, by, store } = this;
    const { vm } = node;
    if (vm === null) return done({ reason: 'nodedown' });
    if (node.application !== null) return done({ reason: 'application_running' });
    by.markRule(K_25);
    const others = store
      .members()
      .map(({ name }) => name)
      .filter((name) => name !== node.name);
    const wipe = (): void => {
      node.wipe('reset', K_25, by.because);
      done(null);
    };
    if (others.length === 0) return wipe();
    const steps = new TaskProcess(vm, 'reset');
    perform(changeGroup(steps, others, 'leave', node.name), (refusal) => {
      steps.finish();
      if (refusal === null) wipe();
      else done(refusal);
    });
  }

  forceReset(done: Done): void {
    const { node, by } = this;
    if (node.settings.config.khepriRefusesForceReset)
      return this.refuse('Forced reset is unsupported with Khepri', done);
    if (node.vm === null) return done({ reason: 'nodedown' });
    if (node.application !== null) return done({ reason: 'application_running' });
    by.markRule(K_18);
    node.wipe('reset', K_18, by.because);
    done(null);
  }

  changeType(_type: NodeType, done: Done): void {
    this.refuse('RAM nodes are not supported.', done);
  }

  updateFrom(_seed: string, done: Done): void {
    this.refuse('Updating the list of cluster nodes is unsupported with Khepri', done);
  }

  forgetOffline(_dead: string, done: Done): void {
    this.refuse('Forgetting a node offline is unsupported with Khepri', done);
  }

  /** Reports success but changes nothing. */
  forceBoot(): void {
    this.by.markRule(K_18);
  }

  /** Turns this node into a cluster of its own, even while it waits for a leader. Then its boot goes on (K-19). */
  readonly standAlone = (done: Done): void => {
    const { vm } = this.node;
    if (vm?.whereis(METADATA_GROUP) === undefined) return done({ reason: 'nodedown' });
    this.by.markRule(K_19);
    const steps = new TaskProcess(vm, 'force_standalone_khepri_boot');
    const over = (): void => {
      steps.finish();
      done(null);
    };
    const force: LocalQuery = { type: 'force_shrink', because: this.by.because };
    steps.call(addressMember(vm.node, METADATA_GROUP), force, { reply: over, failed: over });
  };

  private refuse(detail: string, done: Done): void {
    this.by.markRule(K_18);
    done({ reason: 'invalid', detail });
  }

  /** Removes a node: first its members of queues and streams, then its membership, then its classic queues (K-22). */
  forget(dead: string, done: Done): void {
    const { node, by } = this;
    const refusal = this.refusalToForget(dead);
    if (refusal !== null) return done(refusal);
    by.markRule(K_22);
    const steps = new TaskProcess(node.vm!, 'forget_cluster_node', () => done(MINORITY));
    perform(this.removal(node.application!.context, steps, dead), (refusal) => {
      steps.finish();
      done(refusal);
    });
  }

  private *removal(context: NodeContext, steps: TaskProcess, dead: string): Task<Refusal | null> {
    const { node, by } = this;
    yield* wait((removed) => forgetMembers(context, steps, dead, removed));
    const refusal = yield* changeGroup(steps, [node.name], 'leave', dead);
    if (refusal !== null) return refusal;
    yield* wait((deleted) => this.forgetQueues(context, steps, dead, deleted));
    // If the removed node's VM responds, its disk is wiped immediately. A node whose application has started since the
    // command began was unreachable then, and keeps its data.
    const wipe = (): void => {
      const removed = this.store.peer(dead);
      if (removed?.application === null) removed.wipe('reset', K_22, by.because);
    };
    node.vm?.remoteCall(dead, wipe, { reply: () => {}, failed: () => {} });
    return null;
  }

  /**
   * Deletes the records of the node's classic queues. Their exchanges are not notified, so hash rings keep their
   * buckets (K-22). The command reports success even if this fails (K-24).
   */
  private forgetQueues(context: NodeContext, steps: TaskProcess, dead: string, done: () => void): void {
    context.database.transaction(
      steps,
      { locks: [], writes: 2 },
      (transaction) => {
        const deleted: string[] = [];
        for (const name of transaction.keys(rabbitQueue)) {
          const record = transaction.read(rabbitQueue, name);
          if (record?.type !== 'classic' || record.pid?.node !== dead) continue;
          deleteQueueRecords(transaction, name, { keepsBuckets: true });
          deleted.push(name);
        }
        return deleted;
      },
      (deleted) => {
        this.noteForgotten(dead, K_22);
        const { journal } = this.node;
        const by = context.intern(context.node);
        const why = context.intern('forget_cluster_node');
        for (const name of deleted)
          journal.record(queueDeleted, {
            queue: context.queueId(name),
            node: by,
            why,
            because: this.by.because,
          });
        done();
      },
      () => {
        this.by.markRule(K_24);
        done();
      },
    );
  }
}
