/**
 * The actions of `chaos`: the fields that each verb has after its row was checked. The library's types contain them.
 */
import type { AmqpCall } from '../../rabbitmq/broker/amqp/amqp-call.ts';
import type { ToolName } from '../../rabbitmq/node/operator/tools.ts';
import type { Duration, LinkEnds, LinkSides, NodePair } from '../model-parts.ts';
import type { KubectlTask } from '../../kubernetes/kubectl-task.ts';
import type { WrittenSetChange } from '../../kubernetes/written.ts';
import type { CommandLine } from './target.ts';
import type { Zone } from '../zones.ts';

interface NodeListFields {
  readonly nodes: readonly string[];
}

export interface HostFields extends NodeListFields {
  /** Present if the step names a zone. `nodes` then has its hosts. */
  readonly zone?: Zone;
}

interface QueueOnNode {
  readonly queue: string;
  readonly on: string;
}

export interface Clients {
  readonly workloads: readonly string[];
}

interface ActionFields {
  readonly partition: LinkSides & {
    /** The nodes of the cluster that are in no group, and so stay connected to all of them. Absent if none is. */
    readonly bystanders?: readonly string[];
  };
  readonly cut: LinkEnds;
  readonly cut_one_way: Pick<LinkEnds, 'sides'> & { readonly from: string; readonly to: string };
  readonly delay: LinkEnds & { readonly latency: Duration; readonly jitterUs?: number };
  readonly drop: LinkEnds & { readonly loss: number };
  readonly throttle: LinkEnds & { readonly bandwidthBitsPerSecond: number };
  /** Null heals every link. */
  readonly heal: { readonly pairs: readonly NodePair[] | null };
  readonly reset: LinkEnds;
  readonly cut_clients: NodeListFields;
  readonly kill: NodeListFields;
  readonly power_off: HostFields;
  readonly wipe_disk: NodeListFields;
  readonly freeze: NodeListFields;
  readonly unfreeze: NodeListFields;
  readonly start: HostFields & { readonly to?: string };
  readonly crash_queue: QueueOnNode;
  readonly stop_member: QueueOnNode;
  readonly suspend: { readonly process: string; readonly on: string };
  readonly amqp: { readonly via: string; readonly vhost?: string; readonly call: AmqpCall };
  /** `peers` are the only nodes and proxies whose connections are reset. Absent: any. */
  readonly reset_client: Clients & { readonly peers?: readonly string[] };
  readonly half_open: Clients;
  /** `keepsHandlers` is present if one of the clients only loses its connection. */
  readonly kill_client: Clients & { readonly keepsHandlers?: true };
  readonly kill_handler: Clients;
  readonly restart_client: Clients & { readonly graceUs: number; readonly downtimeUs: number };
  readonly dependency_down: Clients;
  readonly freeze_client: Clients & { readonly isStaging?: true };
  /** `target` is the name of a cluster, or hosts. `via` has the hosts in each case. */
  readonly move_clients: Clients & { readonly target: readonly string[]; readonly via: readonly string[] };
  readonly slow_disk: { readonly node: string; readonly fsync: Duration };
  readonly fill_disk: NodeListFields;
  readonly fill_memory: NodeListFields;
  readonly rolling_restart: NodeListFields & {
    readonly downtimeUs: number;
    readonly pauseUs: number;
    readonly giveUpUs?: number;
  };
  readonly upgrade: NodeListFields & {
    readonly to: string;
    /** The nodes run a newer version before this step. It only changes how the step is described. */
    readonly isDowngrade?: true;
    readonly pauseUs: number;
    /** Each node first waits until the cluster can do without it, and then goes into maintenance mode. */
    readonly drain: boolean;
    readonly followUp?: { readonly command: CommandLine<'rabbitmqctl'>; readonly inUs: number };
    /** Time limit for the start of a node. A node that has not started by then ends the upgrade. */
    readonly giveUpUs: number;
  };
  readonly nemesis: DrawnFrom;
  readonly kubectl: { readonly command: string; readonly task: KubectlTask };
  readonly apply: { readonly change: WrittenSetChange };
  readonly replace_machines: { readonly machines: readonly string[] };
  readonly cut_off: { readonly zone: string };
}

export interface DrawnFrom {
  readonly kinds: readonly NemesisKind[];
  readonly everyUs: number;
  readonly lastingUs: readonly [number, number];
  /** Time after which no step begins, from the start of the scenario. */
  readonly untilUs: number;
}

export const nemesisKinds = [
  'partition',
  'cut',
  'cut_one_way',
  'delay',
  'drop',
  'reset',
  'kill',
  'power_off',
  'freeze',
  'stop_app',
  'cut_clients',
  'slow_disk',
] as const;
export type NemesisKind = (typeof nemesisKinds)[number];

type Actions = { readonly [Name in keyof ActionFields]: { readonly verb: Name } & ActionFields[Name] } & {
  readonly [Name in ToolName]: CommandLine<Name>;
};

export type ChaosVerb = keyof Actions;
export type ChaosAction<Name extends ChaosVerb = ChaosVerb> = Actions[Name];
