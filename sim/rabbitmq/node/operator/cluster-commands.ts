/**
 * The commands of `rabbitmqctl` that start and stop a node and change the members of its cluster. With Mnesia, nodes
 * have types, and an operator can tell a node about the other members. With Khepri, the metadata store is a Raft group
 * (K-36), and some of these commands have no effect.
 */
import { perform, wait, type Task } from '../../../kernel/task.ts';
import type { ClusterStatus } from '../node-commands.ts';
import {
  askNode,
  readTimeoutSeconds,
  checkPositiveInteger,
  doNothing,
  type Call,
  type ToolCommand,
  type Finish,
} from './command.ts';
import type { CommandEnding } from './refusals.ts';
import {
  badArguments,
  EXIT_DATA,
  EXIT_SOFTWARE,
  failure,
  toFullName,
  toShortName,
  succeedIdly,
  success,
} from './results.ts';

/** Joins a cluster. `already` is the output if the node is a member of that cluster already. */
function join({ control, arguments: [member = ''], flags }: Call, finish: Finish, already: string): void {
  control.joinCluster(toShortName(member), flags.has('ram') ? 'ram' : 'disc', (refusal, isMember) =>
    finish(refusal ?? (isMember ? succeedIdly('the node was already a member', already) : null)),
  );
}

const joinCluster: ToolCommand = {
  usage: 'join_cluster [--disc] <existing_cluster_member>',
  needs: ({ control }) => (control.membership.joinsWhileRunning ? 'vm' : 'app-stopped'),
  banner: ({ node, arguments: [member = ''] }) => `Clustering node ${node} with ${toFullName(member)}`,
  run: (call, finish) => join(call, finish, ''),
};

/** The commands that every version has. */
export const clusterCommands: readonly ToolCommand[] = [
  {
    usage: 'start_app',
    needs: 'vm',
    banner: ({ node }) => `Starting node ${node} ...`,
    run: ({ control }, finish) => control.startApp(finish),
  },
  {
    usage: 'stop_app',
    needs: 'vm',
    banner: ({ node }) => `Stopping rabbit application on node ${node} ...`,
    run: ({ control }, finish) => {
      const idle = control.isAppStopped() ? succeedIdly('the application was already stopped') : null;
      control.stopApp((refusal) => finish(refusal ?? idle));
    },
  },
  {
    usage: 'stop',
    needs: 'vm',
    banner: ({ node }) => `Stopping and halting node ${node} ...`,
    run: ({ control }, finish) => control.stopAndHalt(finish),
  },
  {
    usage: 'reset',
    needs: 'app-stopped',
    banner: ({ node }) => `Resetting node ${node} ...`,
    run: ({ control }, finish) => control.membership.reset(finish),
  },
  {
    usage: 'force_reset',
    needs: 'app-stopped',
    banner: ({ node }) => `Forcefully resetting node ${node} ...`,
    run: ({ control }, finish) => control.membership.forceReset(finish),
  },
  {
    usage: 'force_boot',
    needs: 'nothing',
    run: ({ control }, finish) => {
      control.membership.forceBoot();
      finish(null);
    },
  },
  {
    usage: 'forget_cluster_node [--offline] <existing_cluster_member_node>',
    needs: ({ flags }) => (flags.has('offline') ? 'vm-down' : 'vm'),
    banner: ({ arguments: [member = ''], flags }) =>
      `Removing node ${toFullName(member)} from the cluster` +
      (flags.has('offline') ? '. Warning: quorum queues cannot be shrunk in offline mode' : ''),
    run: ({ control: { membership }, arguments: [member = ''], flags }, finish) => {
      if (flags.has('offline')) membership.forgetOffline(toShortName(member), finish);
      else membership.forget(toShortName(member), finish);
    },
  },
  {
    usage: 'suspend_listeners',
    banner: ({ node }) =>
      `Will suspend client connection listeners on node ${node}. The node will no longer accept client connections!`,
    run: ({ control }, finish) => control.maintenance.setListeners(false, finish),
  },
  {
    usage: 'resume_listeners',
    banner: ({ node }) =>
      `Will resume client connection listeners on node ${node}. The node will now accept client connections`,
    run: ({ control }, finish) => control.maintenance.setListeners(true, finish),
  },
  {
    usage: 'await_online_nodes <count> [--timeout <timeout>]',
    hasOwnTimeout: true,
    banner: (call) =>
      `Will wait for at least ${call.arguments[0]} nodes to join the cluster of ${call.node}. ` +
      `Timeout: ${readTimeoutSeconds(call, WAIT_S)} seconds.`,
    check: checkPositiveInteger,
    run: (call, finish) => perform(awaitOnlineNodes(call), finish),
  },
];

const WAIT_S = 300;

/** Counts the running nodes once a second, until they are enough or the time is up. */
function* awaitOnlineNodes(call: Call): Task<CommandEnding | null> {
  const timedOut = `Error: timed out while waiting. Not enough nodes joined ${call.node}'s cluster.`;
  for (let looksLeft = readTimeoutSeconds(call, WAIT_S); ; looksLeft--) {
    const { refusal, answer: status } = yield* askNode<ClusterStatus | null>((done) =>
      call.control.clusterStatus(done),
    );
    if (status === null) return refusal ?? { reason: 'nodedown' };
    if (status.runningNodes.length >= Number(call.arguments[0])) return null;
    if (looksLeft === 0) return failure(timedOut, EXIT_SOFTWARE);
    yield* wait((over) => call.after(1_000_000, over));
  }
}

const BAD_NODE_TYPE = badArguments('Bad argument: The node type must be either disc or ram.', EXIT_DATA);

export const mnesiaCommands: readonly ToolCommand[] = [
  {
    ...joinCluster,
    usage: 'join_cluster [--disc|--ram] <existing_cluster_member>',
    check: ({ flags }) => (flags.has('disc') && flags.has('ram') ? BAD_NODE_TYPE : null),
    run: (call, finish) => join(call, finish, 'The node is already a member of this cluster'),
  },
  {
    usage: 'change_cluster_node_type <disc | ram>',
    needs: 'app-stopped',
    banner: ({ node, arguments: [type] }) => `Turning ${node} into a ${type} node`,
    check: ({ arguments: [type = ''] }) => (['disc', 'disk', 'ram'].includes(type) ? null : BAD_NODE_TYPE),
    run: ({ control, arguments: [asked] }, finish) => {
      const type = asked === 'ram' ? 'ram' : 'disc';
      if (control.nodeType() === type) finish(success(`Node type is already ${type}`));
      else control.membership.changeType(type, finish);
    },
  },
  {
    usage: 'update_cluster_nodes <seed_node>',
    needs: 'app-stopped',
    banner: ({ node, arguments: [seed = ''] }) => `Will seed ${node} from ${toFullName(seed)} on next start`,
    run: ({ control, arguments: [seed = ''] }, finish) =>
      control.membership.updateFrom(toShortName(seed), finish),
  },
];

const describeIncompatible = (what: string): string =>
  `DEPRECATED. This command is a no-op. Node ${what} is incompatible with Raft-based features such as quorum queues, streams, Khepri. `;

export const khepriCommands: readonly ToolCommand[] = [
  joinCluster,
  {
    usage: 'force_standalone_khepri_boot',
    // The application may be waiting for the other nodes during its boot.
    needs: 'vm',
    run: ({ control }, finish) => control.membership.standAlone?.(finish),
  },
  {
    usage: 'update_cluster_nodes <seed_node>',
    arguments: [1, Infinity],
    needs: 'app-stopped',
    banner: () => describeIncompatible('update'),
    run: doNothing,
  },
  {
    usage: 'rename_cluster_node <oldnode1> <newnode1> [oldnode2] [newnode2] ...',
    arguments: [2, Infinity],
    needs: 'vm',
    banner: () => describeIncompatible('renaming'),
    run: doNothing,
  },
];
