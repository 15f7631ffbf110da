/** The common part of the commands that change the members of a cluster, for both metadata stores. */
import { memberForgotten } from '../../world/records/cluster.ts';
import type { Rule } from '../../catalog/rules/registry.ts';
import type { CommandOrigin, MemberNode } from './metadata-store.ts';
import type { Refusal } from './node-commands.ts';

export abstract class Membership<Store> {
  constructor(
    protected readonly node: MemberNode,
    protected readonly store: Store,
    protected readonly by: CommandOrigin,
  ) {}

  /** The reason why this node cannot remove a member while it runs, or null. */
  protected refusalToForget(dead: string): Refusal | null {
    const { name, vm, application } = this.node;
    if (vm === null) return { reason: 'nodedown' };
    if (application?.isUp !== true) return { reason: 'removing_node_from_offline_node' };
    const { database } = application.context;
    if (!database.members().includes(dead)) return { reason: 'not_a_cluster_node' };
    const isActive = dead === name || database.isRunning(dead);
    return isActive ? { reason: 'failed_to_remove_active_node', detail: dead } : null;
  }

  protected noteForgotten(dead: string, decidedBy: Rule): void {
    const { journal, name } = this.node;
    journal.record(memberForgotten, { node: dead, by: name, rule: decidedBy, because: this.by.because });
  }
}
