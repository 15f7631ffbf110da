/**
 * Dialects hold the differences between versions of real brokers: the Erlang functions that answer questions about the
 * cluster, and the installation. No other file of the laboratory depends on the version.
 */
import type { Scenario } from '../../scenario/model.ts';
import { compareVersions, getVersion } from '../../catalog/versions/versions.ts';

/** Erlang expressions that are evaluated on a node. */
export interface Questions {
  readonly running: string;
  /** Nodes from which this node reports a partition. */
  readonly partitions: string;
  /** Keys that a classic queue is asked for, besides its state and depth. */
  readonly classicKeys: string;
}

export interface BrokerDialect {
  /** The series that the scenario names, even if it runs on the model of another. */
  readonly version: string;
  /** The series of that model. Its broker serves if the named one is not installed. */
  readonly model: string;
  /** Full number of the modelled release. */
  readonly release: string;
  /** Installation command, shown as a hint if the broker is missing. */
  readonly install: string;
  /** True: peer discovery may take no lock, so nodes that boot together could form several clusters. */
  readonly bootsInTurn: boolean;
  readonly questions: Questions;
  /** An Erlang expression that makes a node, by its full name, lead the metadata store. Null: it has no leader. */
  readonly leadMetadata: ((erlangName: string) => string) | null;
}

/** Erlang expression that makes the node with this full name the leader of the metadata store's Raft group. */
const formatMetadataTakeover = (erlangName: string): string => `
To = {rabbitmq_metadata, '${erlangName}'},
Move = fun
  Again(0) -> exit(no_metadata_leader);
  Again(Times) ->
    case ra:members(To) of
      {ok, _, To} -> ok;
      {ok, _, Leader} -> ra:transfer_leadership(Leader, To), timer:sleep(200), Again(Times - 1);
      _ -> timer:sleep(200), Again(Times - 1)
    end
end,
Move(50).`;

/** Dialect of the version that a scenario runs. */
export function chooseDialect({ rabbitmq }: Pick<Scenario, 'rabbitmq'>): BrokerDialect {
  const version = getVersion(rabbitmq);
  const { name, release, metadataStore, mirrorsQueues } = version;
  const hasMnesia = metadataStore === 'mnesia';
  const isOlderThanModel = rabbitmq !== undefined && compareVersions(rabbitmq, name) < 0;
  const series = isOlderThanModel ? rabbitmq : name;
  const fallback = isOlderThanModel ? ` (or ${name}, if no Debian release has ${series})` : '';
  return {
    version: series,
    model: name,
    bootsInTurn: isOlderThanModel,
    release: release.rabbitmq,
    install:
      mirrorsQueues && !isOlderThanModel
        ? 'on Debian 12: apt-get install rabbitmq-server iproute2 nftables'
        : `on Debian: apt-get install iproute2 nftables mmdebstrap, then docs/install-broker.sh ${series}${fallback}`,
    questions: {
      running: version.asksWhoIsRunning
        ? 'rabbit_nodes:list_running()'
        : 'rabbit_mnesia:cluster_nodes(running)',
      // A metadata store that is a Raft group reports no partitions.
      partitions: hasMnesia ? 'rabbit_node_monitor:partitions()' : '[]',
      classicKeys: mirrorsQueues ? 'pid, slave_pids, synchronised_slave_pids' : 'pid',
    },
    leadMetadata: hasMnesia ? null : formatMetadataTakeover,
  };
}
