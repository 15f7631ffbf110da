/** The wording of a version's tools for replicated queues. */
import type { RaftStatus } from '../../../world/raft/raft-messages.ts';
import type { Version } from '../../../catalog/versions/versions.ts';
import type { BalanceRow } from '../node-commands.ts';
import type { ResultCell } from './results.ts';

/** The table of a Raft group's members. The first column has their names. */
export interface StatusTable {
  readonly columns: readonly (readonly [column: string, of: (status: RaftStatus) => ResultCell])[];
  /** The text for the state of a member that does not answer. Absent: the member has no row. */
  readonly silent?: (node: string, reason: string) => string;
}

export interface QueueTexts {
  /** The types of queues that can be rebalanced. */
  readonly types: readonly string[];
  /** The columns of the table after a rebalance, with the number for each node. */
  readonly counts: readonly (readonly [column: string, of: (row: BalanceRow) => number])[];
  /** The name for replicated queues, such as `quorum queues`. */
  readonly replicated: string;
  /** The name for a single replicated queue, and for one of its members. */
  readonly statusOf: string;
  readonly member: string;
  readonly status: StatusTable;
  /** True: changes of members are printed as a drawn table. */
  readonly drawsChanges: boolean;
  /** Messages for errors of single members. Other errors are printed as they are. */
  readonly memberErrors: Readonly<Record<string, string>>;
  /** True: a regular expression that does not compile is refused. False: it matches no queue. */
  readonly refusesPatterns: boolean;
  /** True: `grow`, `shrink` and `add_member` accept only running nodes. */
  readonly insistsOnRunning: boolean;
  /** The name for the things that may need a node. */
  readonly needing: string;
  /** The names for the queues that a rolling upgrade waits for: in the banner, and in the message about a timeout. */
  readonly awaited: readonly [all: string, some: string];
  /** The message about a queue or component that would become unavailable without the node. */
  readonly lost: (thing: string, node: string) => string;
}

function buildTexts3(machineVersion: number): QueueTexts {
  return {
    types: ['all', 'classic', 'quorum'],
    counts: [
      ['Number of quorum queues', ({ quorum }) => quorum],
      ['Number of replicated classic queues', ({ classic }) => classic],
    ],
    replicated: 'quorum queues',
    statusOf: 'quorum queue',
    member: 'replica',
    drawsChanges: true,
    memberErrors: {},
    refusesPatterns: true,
    insistsOnRunning: false,
    status: {
      columns: [
        ['Raft State', ({ role }) => role],
        ['Log Index', ({ lastIndex }) => lastIndex],
        ['Commit Index', ({ commitIndex }) => commitIndex],
        ['Snapshot Index', ({ snapshotIndex }) => (snapshotIndex <= 0 ? 'undefined' : snapshotIndex)],
        ['Term', ({ term }) => term],
        ['Machine Version', () => machineVersion],
      ],
      silent: (node, reason) => (reason === 'noconnection' ? `{nodedown,${node}}` : reason),
    },
    needing: 'quorum queues',
    awaited: ['quorum queues', 'quorum queues'],
    lost: (queue, node) => `${queue} would lose quorum if node ${node} is stopped`,
  };
}

/** The table in the tools of 4.x. `machineVersion` is the version of the group's state machine. */
export function listMemberColumns(machineVersion: number): StatusTable['columns'] {
  return [
    ['Raft State', ({ role }) => role],
    ['Membership', () => 'voter'],
    ['Last Log Index', ({ lastIndex }) => lastIndex],
    ['Last Written', ({ lastIndex }) => lastIndex],
    ['Last Applied', ({ commitIndex }) => commitIndex],
    ['Commit Index', ({ commitIndex }) => commitIndex],
    ['Snapshot Index', ({ snapshotIndex }) => (snapshotIndex <= 0 ? -1 : snapshotIndex)],
    ['Term', ({ term }) => term],
    ['Machine Version', () => machineVersion],
  ];
}

function buildTexts4(machineVersion: number): QueueTexts {
  return {
    types: ['all', 'quorum', 'stream'],
    counts: [
      ['Number of quorum queues', ({ quorum }) => quorum],
      ['Number of streams', ({ stream }) => stream],
    ],
    replicated: 'queues',
    statusOf: 'queue',
    member: 'member',
    drawsChanges: false,
    memberErrors: {
      last_node: 'the last node cannot be removed',
      timeout: 'the operation timed out and may not have been completed',
    },
    refusesPatterns: false,
    insistsOnRunning: true,
    status: { columns: listMemberColumns(machineVersion), silent: (_node, reason) => reason },
    needing: 'queues/streams',
    awaited: ['quorum queues and streams', 'quorum queues or streams'],
    lost: (what, node) => `${what} will become unavailable if node ${node} stops`,
  };
}

export function getQueueTexts({ toolWords, quorumMachine }: Version): QueueTexts {
  return toolWords === 3 ? buildTexts3(quorumMachine) : buildTexts4(quorumMachine);
}
