/** The parts of a node that its shovels and federation links need, and the status of these links. */
import type { Alarms } from '../../broker/alarms/alarms.ts';
import type { NodeContext } from '../../broker/node-context.ts';

export interface LinkContext {
  readonly context: NodeContext;
  readonly statuses: LinkStatuses;
  /** The alarms that the node knows. */
  readonly alarms: Pick<Alarms, 'list' | 'oldest'>;
  /** The setting `cluster_name`. Links write it into headers and names. */
  readonly clusterName: string;
  /**
   * The key of a host's cluster, for queue names in the journal (`toQueueKey`). Without a host: the link's own node.
   */
  findCluster(host: string): string;
  /** The cluster name that the brokers on a host report to their clients. */
  getClusterName(host: string): string;
  /** True before time 0, while the scenario's topology is declared. */
  isSettingUp(): boolean;
}

/** The status of a link, as its process has reported it. The command line tools print it. */
export interface LinkStatus {
  readonly kind: 'shovel' | 'federation';
  /** The type, source and destination of the link, with the tools' names for them. The state is not included. */
  readonly facts: Readonly<Record<string, string>>;
  readonly state: 'starting' | 'running' | 'terminated';
  /** The reason why the link ended. */
  readonly reason: string;
}

/** The links of a node by name, in the order of their first report. */
export type LinkStatuses = Map<string, LinkStatus>;
