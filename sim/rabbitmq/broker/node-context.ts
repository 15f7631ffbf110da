/**
 * State that the processes of a broker share on one node while its application runs: the VM, the metadata, the
 * configuration, and hooks that `node/` connects. The pause guard belongs to partition handling, the queue types to
 * `queues/`.
 */
import type { Database } from '../metadata/database.ts';
import type { ErlangProcess } from '../../world/erlang/erlang-process.ts';
import type { Vm } from '../../world/erlang/vm.ts';
import type { MessageSerials } from './message-serials.ts';
import type { Behaviours } from '../../catalog/versions/behaviours.ts';
import type { BrokerConfig } from './broker-config.ts';
import type { NodeCounters } from './counters.ts';
import type { EffectivePolicy } from './queue-record.ts';
import type { QueueType } from './queue-type.ts';
import type { DelayPluginPort } from './routing/delayed-exchange.ts';
import type { Router } from './routing/router.ts';
import type { MissingTopology } from './routing/missing-topology.ts';
import type { NodeName, QueueId } from '../../world/records/names.ts';
import type { TextId } from '../../kernel/record-values.ts';

/** The settings of the node and the behaviours of its version, for the processes of a broker. */
export type ProcessConfig = Omit<BrokerConfig, 'unmodelled'> &
  Behaviours & {
    /** True: nodes of a newer version made this node deny mirrored queues, although its own version has them (U-7). */
    readonly deniesMirroring?: true;
  };

/** An exchange or queue whose policy was replaced, or edited in any way. */
export interface PolicyChange {
  readonly kind: 'exchange' | 'queue';
  readonly name: string;
  readonly former: EffectivePolicy | null;
}

/** What federation learns on the node where it happens, as a decorator of exchanges and queues. */
export interface FederationEvents {
  exchangeDeclared(name: string): void;
  policiesChanged(caller: ErlangProcess, changes: readonly PolicyChange[], done: () => void): void;
}

export interface NodeContext {
  readonly vm: Vm;
  readonly node: NodeName;
  readonly database: Database;
  readonly config: ProcessConfig;
  readonly queueTypes: ReadonlyMap<string, QueueType>;
  /** The router that finds the queues for a message. Channels use it, and queues with dead letters. */
  readonly router: Router;
  readonly serials: MessageSerials;
  /**
   * Lets the journal say why a route is missing, which a real broker would not know. All nodes share it, and it never
   * changes what they do. Absent: records contain only the broker's own knowledge.
   */
  readonly missingTopology?: MissingTopology;
  /** The feature flags of a node whose cluster may run several versions. Absent: the version never changes. */
  readonly featureFlags?: ReadonlySet<string>;
  /** True if the classic queues on this disk come from an older version that ended uncleanly (U-41). */
  readonly losesJournals?: boolean;
  /** The counters of this run of the application. Absent: nobody asks for metrics. */
  readonly counters?: NodeCounters;
  /** Returns whether confirms may be sent now. If not, they are held back (PAR-10). */
  mayConfirm(): boolean;
  /** Members that count as running although their Mnesia is partitioned from this node's (CLU-30). Absent: none. */
  listPartitionedPeers?(): readonly string[];
  /** The journal's number for a text. */
  intern<Text extends string>(text: Text): TextId<Text>;
  /** Called by a federated queue's leader. `run`: the queue is empty and a consumer waits (BRK-55). Absent: no link. */
  consumerStateChanged?(leader: ErlangProcess, queue: string, run: boolean): void;
  /** Absent: the plugin is not enabled. */
  federation?: FederationEvents;
  /** Absent: the plugin is not installed. */
  readonly delayedMessages?: DelayPluginPort;
  /** The journal's number for a queue. The journal knows queues by their `toQueueKey`. */
  queueId(queue: string): QueueId;
}
