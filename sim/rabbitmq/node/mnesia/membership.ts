/**
 * Commands that change the members of a cluster with Mnesia: join, reset, forget (CLU-2, CLU-3, CLU-6, CLU-19, CLU-20).
 */
import {
  changeSchema,
  MembershipService,
  type AddMember,
  type MemberView,
  type RemoveMember,
} from '../../metadata/mnesia/membership.ts';
import { changeOffline, SCHEMA_KEY, schemaTable, type SchemaNode } from '../../metadata/mnesia/directory.ts';
import { Membership } from '../membership.ts';
import type { MembershipCommands } from '../metadata-store.ts';
import type { Answered, Done, NodeType, Refusal } from '../node-commands.ts';
import { rehomeDurableQueues, rehomeWithin } from '../../queues/mirrored/rehome.ts';
import { forgetMembers } from '../queue-operations.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { perform, wait, type Task } from '../../../kernel/task.ts';
import { rulesByName, type Rule } from '../../../catalog/rules/registry.ts';
import { TaskProcess } from '../../../world/erlang/task-process.ts';
import type { MnesiaStore } from './mnesia-store.ts';

const { CLU_2, CLU_3, CLU_4, CLU_6, CLU_19, CLU_20 } = rulesByName;

export class MnesiaMembership extends Membership<MnesiaStore> implements MembershipCommands {
  readonly joinsWhileRunning = this.node.settings.config.joinsWhileRunning;
  readonly forgetsEarlyStarts = false;

  /** The reason why this node cannot change its own membership, or null: its VM must run, its application must not. */
  private refusalToChange(): Refusal | null {
    if (this.node.vm === null) return { reason: 'nodedown' };
    return this.node.application === null ? null : { reason: 'mnesia_unexpectedly_running' };
  }

  private otherMembers(): string[] {
    return this.store.members().flatMap(({ name }) => (name === this.node.name ? [] : [name]));
  }

  private isOnlyDiscNode(): boolean {
    const schema = this.store.members();
    const discNodes = schema.filter((member) => member.type === 'disc');
    return schema.length > 1 && discNodes.length === 1 && discNodes[0]!.name === this.node.name;
  }

  /**
   * Asks a member's Mnesia for its view of the cluster. Null: that Mnesia cannot be asked, or its tables are not
   * loaded.
   */
  private view(target: string, answer: (view: MemberView | null) => void): void {
    this.node.vm!.remoteCall(target, MembershipService.view, { reply: answer, failed: () => answer(null) });
  }

  join(target: string, type: NodeType, done: Answered<boolean>): void {
    const { node } = this;
    const refusal = this.joinsWhileRunning && node.vm !== null ? null : this.refusalToChange();
    if (refusal !== null) return done(refusal, false);
    if (target === node.name) return done({ reason: 'cannot_cluster_node_with_itself' }, false);
    this.by.markRule(CLU_3);
    if (this.isOnlyDiscNode()) return done({ reason: 'clustering_only_disc_node' }, false);
    this.view(target, (view) => {
      if (view === null) {
        const isRefused = node.vm?.netKernel.refusedBy.has(target) === true;
        return done({ reason: isRefused ? 'cookie_refused' : 'cannot_reach_node', detail: target }, false);
      }
      if (view.members.includes(node.name)) {
        if (this.store.members().some((member) => member.name === target)) return done(null, true);
        const detail =
          `Node rabbit@${target} thinks it's clustered with node rabbit@${node.name}, ` +
          `but rabbit@${node.name} disagrees`;
        return done({ reason: 'inconsistent_cluster', detail }, false);
      }
      perform(this.joinCluster(target, type), (refusal) => done(refusal, false));
    });
  }

  private *joinCluster(target: string, type: NodeType): Task<Refusal | null> {
    const { node, by } = this;
    const { vm } = node;
    const wasRunning = node.application !== null;
    if (wasRunning) yield* wait((stopped) => node.stopApplication('stop_app', stopped, by.because));
    if (node.vm !== vm) return { reason: 'nodedown' };
    by.markRule(CLU_2);
    this.wipe('joined', CLU_2);
    const schema = yield* wait<readonly SchemaNode[] | null>((changed) =>
      this.changeSchema(target, { type: 'add_member', member: { name: node.name, type } }, changed),
    );
    if (schema !== null) this.store.saveMembers(schema);
    if (wasRunning) yield* wait((started) => node.startApplication('start_app', started, by.because));
    return schema === null ? { reason: 'cannot_reach_node', detail: target } : null;
  }

  /** Leaves the cluster, if the node is in one, and wipes the disk. */
  reset(done: Done): void {
    const refusal = this.refusalToChange();
    if (refusal !== null) return done(refusal);
    const others = this.otherMembers();
    if (others.length === 0) return this.forceReset(done);
    this.by.markRule(CLU_6);
    if (this.isOnlyDiscNode()) return done({ reason: 'resetting_only_disc_node' });
    this.askRunning(others, { type: 'remove_member', node: this.node.name }, (schema, member) => {
      if (schema === null) return done({ reason: 'no_online_cluster_nodes' });
      this.abandonQueues(member);
      this.wipe('reset', CLU_6);
      done(null);
    });
  }

  /** The member that has removed this node goes on to move or delete its queues (CLU-19). */
  private abandonQueues(member: string | undefined): void {
    const { node, by } = this;
    const context = node.everyNode().find(({ name }) => name === member)?.application?.context;
    if (context === undefined) return;
    TaskProcess.start(context.vm, 'leave_cluster', (steps) => {
      context.vm.why.noteRequest(steps, by.because);
      rehomeDurableQueues(context, steps, node.name, () => steps.finish(), 'home_reset');
    });
  }

  forceReset(done: Done): void {
    const refusal = this.refusalToChange();
    if (refusal !== null) return done(refusal);
    this.by.markRule(CLU_6);
    this.wipe('reset', CLU_6);
    done(null);
  }

  /** Wipes the disk and disconnects the node from the members of its old cluster. */
  private wipe(kind: 'reset' | 'joined', decidedBy: Rule): void {
    const { node, store, by } = this;
    const members = store.members();
    node.wipe(kind, decidedBy, by.because);
    for (const { name } of members) node.vm?.netKernel.disconnect(name);
  }

  changeType(type: NodeType, done: Done): void {
    const refusal = this.refusalToChange();
    if (refusal !== null) return done(refusal);
    const others = this.otherMembers();
    if (others.length === 0) return done({ reason: 'not_clustered' });
    if (type === 'ram' && this.isOnlyDiscNode()) return done({ reason: 'resetting_only_disc_node' });
    this.askRunning(others, { type: 'add_member', member: { name: this.node.name, type } }, (schema) => {
      if (schema === null) return done({ reason: 'no_online_cluster_nodes' });
      this.store.saveMembers(schema);
      done(null);
    });
  }

  /**
   * Copies the list of members from another node, for a node whose own list no longer leads to any running member.
   * RabbitMQ also fetches all tables at this point. Here the tables come when the node starts, as they do in any case
   * (CLU-11).
   */
  updateFrom(seed: string, done: Done): void {
    const { node } = this;
    const refusal = this.refusalToChange();
    if (refusal !== null) return done(refusal);
    if (seed === node.name) return done({ reason: 'cannot_cluster_node_with_itself' });
    node.vm!.remoteCall(seed, MembershipService.view, {
      reply: (view) => {
        if (view === null) return done({ reason: 'invalid', detail: 'mnesia_not_running' });
        if (!view.members.includes(node.name)) {
          const detail = 'The nodes provided do not have this node as part of the cluster.';
          return done({ reason: 'inconsistent_cluster', detail });
        }
        this.by.markRule(CLU_4);
        this.store.saveMembers(view.schema);
        done(null);
      },
      failed: () => done({ reason: 'cannot_reach_node', detail: seed }),
    });
  }

  /** Asks a member for a change of the schema. The answer is null if the member cannot be reached. */
  private changeSchema(
    member: string,
    request: AddMember | RemoveMember,
    answer: (schema: readonly SchemaNode[] | null) => void,
  ): void {
    const steps = new TaskProcess(this.node.vm!, 'rabbitmqctl_worker');
    perform(changeSchema(steps, member, request), (schema) => {
      steps.finish();
      answer(schema);
    });
  }

  /** Sends a request to the first member that can answer. The answer is null if none can. */
  private askRunning(
    [member, ...others]: readonly string[],
    request: AddMember | RemoveMember,
    answer: (schema: readonly SchemaNode[] | null, member?: string) => void,
  ): void {
    if (member === undefined) return answer(null);
    this.changeSchema(member, request, (schema) => {
      if (schema === null) this.askRunning(others, request, answer);
      else answer(schema, member);
    });
  }

  /**
   * Removes a member whose Mnesia is down. The member's queues go to their mirrors, stopped mirrors included (CLU-19).
   */
  forget(dead: string, done: Done): void {
    const { node } = this;
    const refusal = this.refusalToForget(dead);
    if (refusal !== null) return done(refusal);
    const { context } = node.application!;
    this.by.markRule(CLU_19);
    const steps = new TaskProcess(node.vm!, 'forget_cluster_node');
    perform(this.removal(context, steps, dead), (refusal) => {
      steps.finish();
      done(refusal);
    });
  }

  private *removal(context: NodeContext, steps: TaskProcess, dead: string): Task<Refusal | null> {
    const schema = yield* changeSchema(steps, this.node.name, { type: 'remove_member', node: dead });
    if (schema === null) return { reason: 'nodedown' };
    this.noteForgotten(dead, CLU_19);
    yield* wait((moved) => rehomeDurableQueues(context, steps, dead, moved));
    yield* wait((removed) => forgetMembers(context, steps, dead, removed));
    return null;
  }

  /** Removes a member on the disk of this stopped node, which may then load its tables without waiting (CLU-20). */
  forgetOffline(dead: string, done: Done): void {
    const { node } = this;
    if (node.vm !== null) return done({ reason: 'online_node_offline_flag' });
    const schema = this.store.members();
    const isMember = (name: string): boolean => schema.some((member) => member.name === name);
    if (!isMember(dead)) return done({ reason: 'not_a_cluster_node' });
    if (schema.find((member) => member.name === node.name)?.type === 'ram')
      return done({ reason: 'removing_node_from_offline_node' });
    this.by.markRule(CLU_20);
    changeOffline(this.store.directory, (transaction) => {
      const left = schema.filter((member) => member.name !== dead);
      transaction.write(schemaTable, SCHEMA_KEY, left);
      // This node and all other remaining members are stopped, so each of their mirrors qualifies.
      rehomeWithin(transaction, dead, isMember);
    });
    this.forceBoot();
    this.noteForgotten(dead, CLU_20);
    done(null);
  }

  forceBoot(): void {
    const { directory } = this.store;
    directory.forceLoad = true;
    directory.forcedBy = this.by.because;
  }
}
