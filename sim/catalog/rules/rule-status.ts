/**
 * Rules that no code cites. Most rules are decided somewhere, and that code cites them (`const MIR_16 =
 * rule('MIR-16')`). The others follow from the structure of the simulator or from several cited rules, or they are not
 * modelled. test/catalog/rules/rule-status.scenarios.push.test.ts compares these lists with the code: if code
 * begins to cite a rule, remove its line here.
 */

export interface BuiltIn {
  /** Files that would change if the rule changed. */
  readonly where: readonly string[];
  readonly how: string;
}

/** Rules that the engine does not model, with the reason. */
export const notModelled: ReadonlyMap<string, string> = new Map([
  ['CLU-16', 'nodes start clustered or standalone, and join on command; peer discovery is not modelled'],
  ['V44-3', 'shovels speak only AMQP 0-9-1 in the model'],
  ['MQ-17', 'a will has no delay in the model: it is published when its connection ends'],
]);

/** Hazards without a scenario, with the reason. */
export const notShown: ReadonlyMap<string, string> = new Map([
  ['U-HAZ-7', 'clients that republish a message with its headers are not modelled'],
  ['U-HAZ-14', 'Erlang versions are not modelled'],
  ['U-HAZ-19', 'these settings are not modelled'],
  ['U-HAZ-30', 'real clusters have shown it only after a lost link (HAZ4-Q-41), and not after a restart'],
  ['U-HAZ-36', 'restoring a disk from a backup is not modelled'],
  ['U-HAZ-28', 'the time to convert a large queue has not been measured'],
  ['KB-HAZ-21', 'node names are unique in the model: the old node stops when the new one starts'],
  ['KB-HAZ-25', 'all pods of a StatefulSet share one Erlang cookie'],
]);

/** Modelled rules that no code cites. */
export const builtIn: ReadonlyMap<string, BuiltIn> = new Map([
  ['OVR-1', at('the simulator has the same processes', 'sim/rabbitmq/node/application.ts')],
  ['V44-4', at('it is the default of a setting', 'sim/catalog/versions/behaviours/settings.ts')],
  ['QQ-62', at('the keys have their first releases', 'sim/catalog/versions/old-releases/releases.ts')],
  ['BRK-78', at('the store gets a second band', 'sim/rabbitmq/queues/classic/content.ts')],
  ['QQ-42', at('listings ask the local member first', 'sim/rabbitmq/queues/quorum/queue-group.ts')],
  ['QQ-43', at('only numbers become a limit', 'sim/rabbitmq/queues/quorum/fifo-config.ts')],
  [
    'U-61',
    at(
      'each node has the limits of its own version',
      'sim/rabbitmq/broker/connections/handshake.ts',
      'sim/rabbitmq/broker/channels/publishing.ts',
    ),
  ],
  [
    'OVR-3',
    at('MIR-8, MIR-10, MIR-12, MIR-30 and MIR-31 together', 'sim/rabbitmq/queues/mirrored/copy-matcher.ts'),
  ],
  ['MEM-5', at('the size is drawn from the seed', 'sim/rabbitmq/queues/quorum/wal-space.ts')],
  ['MEM-8', at('tables are counted from the snapshot on', 'sim/rabbitmq/queues/quorum/log-space.ts')],
  ['MEM-12', at('bodies count with their measured waste', 'sim/rabbitmq/queues/quorum/log-space.ts')],
  ['MEM-16', at('only the files of a stream are counted', 'sim/rabbitmq/queues/stream/stream-space.ts')],
  ['DSK-3', at('the last file keeps its garbage', 'sim/rabbitmq/queues/classic/store-space.ts')],
  ['OVR-4', at('each process reacts to its own down notification', 'sim/world/erlang/vm.ts')],
  [
    'OVR-5',
    at(
      'the simulator merges only the processes that this rule allows',
      'sim/rabbitmq/broker/connections/connection.ts',
    ),
  ],
  ['OVR-6', at('each random choice has its own named random stream', 'sim/kernel/random.ts')],
  [
    'NET-2',
    at(
      'the tick timer asks TCP when it last received data from the peer',
      'sim/world/erlang/net-ticktime.ts',
    ),
  ],
  ['NET-4', at('the TCP model accounts for how often brokers write', 'sim/world/erlang/net-kernel.ts')],
  ['NET-6', at('a sender whose acknowledgements are lost stalls too', 'sim/world/network/tcp-stall.ts')],
  [
    'NET-7',
    at('data that is sent during a stall waits and arrives in order', 'sim/world/network/tcp-stream.ts'),
  ],
  [
    'NET-8',
    at('a stalled connection retransmits with exponential backoff', 'sim/world/network/tcp-stall.ts'),
  ],
  ['NET-26', at('chatter is sent and lost like data', 'sim/world/network/packet-flow.ts')],
  ['NET-29', at('writes wait for room in the buffer', 'sim/world/network/send-buffer.ts')],
  ['NET-27', at('each loss halves the congestion window', 'sim/world/network/packet-flow.ts')],
  [
    'NET-12',
    at(
      'one ordered stream carries all signals of a link',
      'sim/world/network/tcp.ts',
      'sim/world/erlang/vm.ts',
    ),
  ],
  [
    'NET-16',
    at('only the node monitor reacts to a partial partition', 'sim/rabbitmq/partitions/node-monitor.ts'),
  ],
  [
    'NET-18',
    at(
      'sending opens a connection, and a pending attempt notices when the network heals',
      'sim/world/network/dial.ts',
    ),
  ],
  [
    'NET-21',
    at('a socket stays open while its VM is frozen', 'sim/rabbitmq/broker/connections/broker-socket.ts'),
  ],
  [
    'NET-22',
    at("replicas detect each other's failure through monitors only", 'sim/rabbitmq/queues/mirrored/gm.ts'),
  ],
  [
    'CLU-1',
    at(
      'members, running nodes and alive nodes each have their own function',
      'sim/rabbitmq/metadata/database.ts',
      'sim/rabbitmq/partitions/alive.ts',
    ),
  ],
  [
    'CLU-24',
    at(
      'a killed VM leaves its flushed entries behind, renumbered',
      'sim/rabbitmq/queues/classic/queue-index.ts',
    ),
  ],
  [
    'CLU-25',
    at('at boot a node knows only its Mnesia directory', 'sim/rabbitmq/metadata/mnesia/directory.ts'),
  ],
  ['CLU-31', at('each key has its own way of merging', 'sim/rabbitmq/broker/policies/operator-policies.ts')],
  ['PAR-11', at('a node detects a partition only through nodedown', 'sim/world/erlang/net-kernel.ts')],
  ['PAR-15', at('follows from PAR-13 and PAR-14', 'sim/rabbitmq/partitions/node-monitor.ts')],
  [
    'PAR-31',
    at('the ring and the node monitor are notified independently', 'sim/rabbitmq/queues/mirrored/gm.ts'),
  ],
  ['PAR-32', at('follows from CLU-22, MIR-43 and PAR-5', 'sim/rabbitmq/node/application.ts')],
  ['PAR-33', at('follows from CLU-10 and BRK-11', 'sim/rabbitmq/metadata/mnesia/mnesia.ts')],
  [
    'MIR-6',
    at(
      'the record has these fields',
      'sim/rabbitmq/broker/queue-record.ts',
      'sim/rabbitmq/queues/mirrored/queue-store.ts',
    ),
  ],
  ['MIR-52', at('follows from NET-3, NET-9, MIR-15 and MIR-16', 'sim/rabbitmq/queues/mirrored/gm.ts')],
  ['BRK-11', at("routing reads the node's own copy of the tables", 'sim/rabbitmq/broker/routing/router.ts')],
  ['BRK-18', at('a channel talks to the leader on any node', 'sim/rabbitmq/queues/classic/client.ts')],
  [
    'BRK-20',
    at('each queue has one file, for messages of any size', 'sim/rabbitmq/queues/classic/queue-index.ts'),
  ],
  [
    'BRK-25',
    at(
      'the index keeps each message until its ack is flushed',
      'sim/rabbitmq/queues/classic/variable-queue.ts',
    ),
  ],
  [
    'BRK-49',
    at(
      'the kernel closes the sockets of dead processes',
      'sim/world/network/tcp.ts',
      'sim/world/erlang/vm.ts',
    ),
  ],
  [
    'QQ-8',
    at(
      'the strategies ignore quorum queues; stopping a node stops its members',
      'sim/rabbitmq/partitions/node-monitor.ts',
    ),
  ],
  [
    'K-10',
    at(
      'follows from K-3 and K-8: an election only delays a request to the right member',
      'sim/rabbitmq/metadata/khepri/request.ts',
    ),
  ],
  ['K-26', at('a majority of members has to agree', 'sim/world/raft/electing.ts')],
  [
    'K-33',
    at('a channel is notified when the connection times out', 'sim/rabbitmq/queues/classic/client.ts'),
  ],
  ['K-12', at('follows from the voting rules in K-8 and K-9', 'sim/world/raft/electing.ts')],
  ['K-23', at('follows from K-16 and K-22', 'sim/rabbitmq/node/khepri/boot.ts')],
  [
    'K-34',
    at('the record is written before the queue closes', 'sim/rabbitmq/queues/classic/leader-lifecycle.ts'),
  ],
  [
    'C4-10',
    at(
      'follows from K-31: the record of a lost node still names its owner',
      'sim/rabbitmq/broker/connections/connection.ts',
    ),
  ],
  [
    'K-37',
    at(
      'the metadata store does not track partitions',
      'sim/rabbitmq/node/khepri/peer-monitor.ts',
      'sim/rabbitmq/node/operator/tools.ts',
    ),
  ],
  ['C4-12', at('rabbitmqctl skips these queues', 'sim/rabbitmq/node/operator/queue-commands.ts')],
  [
    'C4-24',
    at('a broker without this storage version rejects it', 'sim/rabbitmq/broker/policies/queue-arguments.ts'),
  ],
  [
    'CLI-9',
    at('a publisher waits for a confirm until its timeout, if it has one', 'sim/clients/publisher.ts'),
  ],
  ['CLI-16', at('a health check only opens and closes a TCP connection', 'sim/clients/haproxy.ts')],
  ['CLI-21', at('these are the journal records about messages', 'sim/world/records/messages.ts')],
]);

function at(how: string, ...where: string[]): BuiltIn {
  return { where, how };
}
