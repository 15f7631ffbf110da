/** Peer discovery of a node with Mnesia and an empty disk: it finds a cluster, and joins it before it loads tables. */
import type { Vm } from '../../../world/erlang/vm.ts';
import { changeSchema, MembershipService } from '../../metadata/mnesia/membership.ts';
import {
  SCHEMA_KEY,
  schemaTable,
  type MnesiaDirectory,
  type SchemaNode,
} from '../../metadata/mnesia/directory.ts';
import { perform, wait, type Task } from '../../../kernel/task.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { PeerDiscovery } from '../../../catalog/versions/defaults.ts';
import type { TaskProcess } from '../../../world/erlang/task-process.ts';
import { rehomeDurableQueues } from '../../queues/mirrored/rehome.ts';
import type { StoreOwner } from '../metadata-store.ts';
import { discover, type DiscoveryGroup } from '../peer-discovery.ts';

const { KB_64 } = rulesByName;

function groupOn(vm: Vm): DiscoveryGroup | null {
  const view = MembershipService.view(vm);
  return view === null ? null : { cluster: 0, members: view.members };
}

/** Joins the cluster that the node finds. `done` is called with or without one: the node then loads its tables. */
export function joinFound(
  steps: TaskProcess,
  discovery: PeerDiscovery,
  owner: StoreOwner,
  directory: MnesiaDirectory,
  done: () => void,
): void {
  perform(runJoin(steps, discovery, owner, directory), done);
}

function* runJoin(
  steps: TaskProcess,
  discovery: PeerDiscovery,
  owner: StoreOwner,
  directory: MnesiaDirectory,
): Task {
  const { vm } = steps;
  const found = yield* discover(steps, discovery, groupOn);
  if (found === null) return;
  const { node: seed, group } = found;
  if (group.members.includes(vm.node) && discovery.listed !== 'joins') {
    // The node has itself removed first. Its classic queues go with the old member (CLU-19).
    vm.markRule(KB_64);
    yield* changeSchema(steps, seed, { type: 'remove_member', node: vm.node });
    const context = owner.everyNode().find(({ name }) => name === seed)?.application?.context;
    if (context !== undefined) yield* wait((moved) => rehomeDurableQueues(context, steps, vm.node, moved));
  }
  const member: SchemaNode = { name: vm.node, type: 'disc' };
  const schema = yield* changeSchema(steps, seed, { type: 'add_member', member });
  if (schema !== null) directory.discTables.set(schemaTable.name, new Map([[SCHEMA_KEY, schema]]));
}
