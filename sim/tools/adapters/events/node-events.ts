/** What a node notices of itself, its peers, its queues and its clients: the events that RabbitMQ logs. */
import { getVersion, type Version } from '../../../catalog/versions/versions.ts';
import type { Journal, RecordType } from '../../../kernel/journal.ts';
import * as records from '../../../world/records/cluster.ts';
import type { ObservedNodeState } from '../../../world/records/observation.ts';
import type { HeardRecord } from '../../../world/records/record.ts';
import type { History } from '../../../analysis/facts/cluster/history.ts';
import type { Scenario } from '../../../scenario/model.ts';

/** An event on `node`. Kinds have the names of the timeline in results, where that has the event. */
export type RabbitNodeEvent = { readonly timeUs: number; readonly node: string } & NodeEventDetails;

type NodeEventDetails =
  // Peers
  | { readonly kind: 'nodedown'; readonly peer: string; readonly reason: records.PeerLoss }
  | { readonly kind: 'nodeup' | 'rabbit_down' | 'rabbit_up'; readonly peer: string }
  | { readonly kind: 'member_forgotten'; readonly by: string }
  // The node itself
  | {
      readonly kind: 'node_state';
      readonly state: ObservedNodeState;
      readonly why: string;
      readonly version: Version;
    }
  | { readonly kind: 'outage_began'; readonly outage: records.OutageKind }
  | { readonly kind: 'node_paused' | 'node_resumed' | 'node_stopped' | 'node_started' | 'waiting_for_tables' }
  | { readonly kind: 'boot_failed'; readonly reason: string }
  | { readonly kind: 'alarm_set' | 'alarm_cleared'; readonly resource: string }
  // Partitions
  | { readonly kind: 'partition_detected' | 'intentional_disconnect'; readonly peer: string }
  /** `proxy` is a third node that still sees the peer. */
  | { readonly kind: 'partial_partition_detected'; readonly peer: string; readonly proxy: string }
  | { readonly kind: 'autoheal_winner'; readonly winner: string; readonly losers: readonly string[] }
  | { readonly kind: 'node_restarting'; readonly by: string }
  | { readonly kind: 'autoheal_finished' }
  | { readonly kind: 'autoheal_aborted'; readonly reason: string }
  // Queues and metadata
  | { readonly kind: 'queue_declared' | 'queue_promoted'; readonly queue: string; readonly isQuorum: boolean }
  | { readonly kind: 'mirror_added'; readonly queue: string; readonly leader: string }
  | { readonly kind: 'metadata_leader' }
  // Clients
  | { readonly kind: 'connection_opened' | 'connection_lost'; readonly workload: string };

export interface NodeEventSource {
  readonly scenario: Scenario;
  readonly journal: Journal;
  readonly history: History;
  /** The present version of a node, which the journal does not record. Otherwise the scenario's version counts. */
  readonly findVersion?: (node: string) => Version | undefined;
}

export function watchNodes(
  { scenario, journal, history, findVersion }: NodeEventSource,
  listener: (event: RabbitNodeEvent) => void,
): void {
  const text = (id: number): string => journal.text(id);
  const on = <Fields extends HeardRecord<'node'>>(
    type: RecordType<Fields>,
    read: (record: Fields) => NodeEventDetails,
  ): void =>
    journal.on(type, (record) =>
      listener({ timeUs: record.timeUs, node: text(record.node), ...read(record) }),
    );

  on(records.nodedown, ({ peer, reason }) => ({
    kind: 'nodedown',
    peer: text(peer),
    reason: text(reason) as records.PeerLoss,
  }));
  on(records.nodeup, ({ peer }) => ({ kind: 'nodeup', peer: text(peer) }));
  on(records.rabbitDown, ({ peer }) => ({ kind: 'rabbit_down', peer: text(peer) }));
  on(records.rabbitUp, ({ peer }) => ({ kind: 'rabbit_up', peer: text(peer) }));
  on(records.memberForgotten, ({ by }) => ({ kind: 'member_forgotten', by: text(by) }));

  on(records.nodeState, ({ node, state, why }) => ({
    kind: 'node_state',
    state: text(state) as ObservedNodeState,
    why: text(why),
    version: findVersion?.(text(node)) ?? getInitialVersion(scenario, text(node)),
  }));
  on(records.outageBegan, ({ kind }) => ({ kind: 'outage_began', outage: text(kind) as records.OutageKind }));
  on(records.nodePaused, () => ({ kind: 'node_paused' }));
  on(records.nodeResumed, () => ({ kind: 'node_resumed' }));
  on(records.nodeStopped, () => ({ kind: 'node_stopped' }));
  on(records.nodeStarted, () => ({ kind: 'node_started' }));
  on(records.waitingForTables, () => ({ kind: 'waiting_for_tables' }));
  on(records.bootFailed, ({ reason }) => ({ kind: 'boot_failed', reason: text(reason) }));
  on(records.alarmSet, ({ resource }) => ({ kind: 'alarm_set', resource: text(resource) }));
  on(records.alarmCleared, ({ resource }) => ({ kind: 'alarm_cleared', resource: text(resource) }));

  on(records.partitionDetected, ({ peer }) => ({ kind: 'partition_detected', peer: text(peer) }));
  on(records.intentionalDisconnect, ({ peer }) => ({ kind: 'intentional_disconnect', peer: text(peer) }));
  on(records.partialPartitionDetected, ({ peer, proxy }) => ({
    kind: 'partial_partition_detected',
    peer: text(peer),
    proxy: text(proxy),
  }));
  on(records.autohealWinner, ({ winner, losers }) => ({
    kind: 'autoheal_winner',
    winner: text(winner),
    losers: text(losers).split(' ').filter(Boolean),
  }));
  on(records.nodeRestarting, ({ by }) => ({ kind: 'node_restarting', by: text(by) }));
  on(records.autohealFinished, () => ({ kind: 'autoheal_finished' }));
  on(records.autohealAborted, ({ reason }) => ({ kind: 'autoheal_aborted', reason: text(reason) }));

  on(records.queueDeclared, ({ queue, type }) => ({
    kind: 'queue_declared',
    queue: text(queue),
    isQuorum: text(type) === 'quorum',
  }));
  on(records.queuePromoted, ({ queue }) => ({
    kind: 'queue_promoted',
    queue: text(queue),
    isQuorum: history.queue(text(queue)).type === 'quorum',
  }));
  on(records.mirrorAdded, ({ queue, leader }) => ({
    kind: 'mirror_added',
    queue: text(queue),
    leader: text(leader),
  }));
  on(records.metadataLeader, () => ({ kind: 'metadata_leader' }));

  on(records.connectionOpened, ({ workload }) => ({ kind: 'connection_opened', workload: text(workload) }));
  on(records.connectionLost, ({ workload }) => ({ kind: 'connection_lost', workload: text(workload) }));
}

function getInitialVersion({ nodes, rabbitmq }: Scenario, node: string): Version {
  return getVersion(nodes.find(({ name }) => name === node)?.rabbitmq ?? rabbitmq);
}
