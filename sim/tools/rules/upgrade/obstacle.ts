/** Obstacle to an upgrade: a part of the cluster that a new version refuses or treats differently. */
import type { Change } from '../../../fixes/edits/change.ts';
import type { AdviceLine } from '../../../analysis/result/answer.ts';
import type { Finding, FindingLocation } from '../../../analysis/result/finding.ts';
import type { HazardId } from '../../../catalog/rules/hazard-id.ts';
import type { DeprecatedFeature } from '../../../catalog/versions/version.ts';
import { capitalise, chooseVerb, listFew, NAMES_MAX, quote } from '../../../text/phrases.ts';
import { quoteShellWord } from '../../../scenario/text/shell-words.ts';
import type { Hop } from '../cluster/hop.ts';
import type { Cluster, ModelledCluster } from '../cluster/cluster.ts';
import { findSetting, type QueueDefinition, setsKey } from '../cluster/definitions.ts';

/**
 * Weight of an obstacle. `refused`: a node does not start, or a client is refused. `lost`: messages can be lost.
 * `changes`: the part still works, but behaves differently.
 */
export type ObstacleWeight = 'refused' | 'lost' | 'changes';

/** In the order in which a plan lists the obstacles of one weight and one release series. */
export const OBSTACLE_KINDS = [
  // The cluster
  'khepri_too_early',
  'missing_feature_flag',
  'still_mnesia',
  'unfinished_upgrade',
  'faulty_patch',
  'single_node',
  'ram_node',
  'two_nodes',
  'skipped_series',
  'early_feature_flags',
  'not_drained',
  'update_strategy',
  // Policies and parameters
  'mirroring_policy',
  'imported_mirroring',
  'manual_sync',
  'lazy_policy',
  'first_storage_policy',
  'old_locator_policy',
  'unverified_link',
  'unknown_uri_option',
  'shovel_refusals',
  // Settings and plugins
  'refused_setting',
  'renamed_setting',
  'idle_setting',
  'small_frames',
  'mqtt_packet_size',
  'amqp10_clients',
  'amqp10_addresses',
  'login_plugin',
  'foreign_plugin',
  'oauth_discovery',
  'rewritten_stomp',
  'changed_unit',
  'two_limits',
  'partition_strategy',
  // Clients
  'client_frames',
  'large_messages',
  'many_channels',
  'no_confirms',
  'own_x_death',
  'priorities',
  'global_prefetch',
  'no_cancel_notify',
  'nack_without_limit',
  // Queues and exchanges
  'transient_queue',
  'refused_transient_queue',
  'single_copy',
  'lazy_queue',
  'converted_storage',
  'refused_storage',
  'new_message_store',
  'old_messages',
  'old_locator_queue',
  'retry_queue',
  'delayed_exchange',
  'delay_plugin_build',
  'modulus_hash',
  'delivery_limit',
  'mirrored_queue',
  'refused_timeout',
  'slow_consumer',
  'single_active_consumer',
  'exclusive_name',
  // A line that the newer version refuses for a reason that no other rule knows
  'refused_line',
] as const;

export type ObstacleKind = (typeof OBSTACLE_KINDS)[number];

/** A command of an operator. `on` is the node; absent: any node. */
export interface OperatorCommand {
  readonly command: string;
  readonly on?: string;
}

/** A command of `rabbitmqctl` that works on one virtual host. */
export function formatVhostCommand(name: string, vhost: string, ...words: readonly string[]): string {
  return [name, '-p', vhost, ...words].map(quoteShellWord).join(' ');
}

export interface UpgradeObstacle {
  readonly kind: ObstacleKind;
  readonly weight: ObstacleWeight;
  /** First release series with this obstacle. */
  readonly since: string;
  /** Place in the files of the cluster that causes the obstacle; null if no line does. */
  readonly place: FindingLocation | null;
  /** Every line with this obstacle, if there can be several. */
  readonly places?: readonly FindingLocation[];
  /** Subject of the sentence, such as `policy "ha-all"`. */
  readonly subject: string;
  /** Rest of the sentence after the subject: `prevents 4.2 nodes from starting`. */
  readonly effect: string;
  /** The instruction against the obstacle, without capital and full stop, and without the text of `copy`. */
  readonly remedy: string;
  /** The line or command of the remedy, to copy; absent if there is none. */
  readonly copy?: AdviceLine;
  /** The commands and comments that lead to `changes` on a running cluster, in their order. */
  readonly procedure?: readonly AdviceLine[];
  /** ID of the hazard for `watership explain`; absent if there is none. */
  readonly hazard?: HazardId;
  /** The remedy as commands of `rabbitmqctl`, for people and for the trial. */
  readonly commands?: readonly OperatorCommand[];
  /** Commands that take the remedy back when all nodes run the next series. */
  readonly undo?: readonly OperatorCommand[];
  /** The remedy as changes of the scenario. The cluster of the trial has these changes from the beginning. */
  readonly changes?: readonly Change[];
  /** Names of all the queues that `subject` stands for, with their virtual hosts. */
  readonly queues?: readonly string[];
  /** The name of the client that `subject` stands for. */
  readonly client?: string;
  /** Names of the queues that the remedy migrates to quorum queues. */
  readonly migrates?: readonly string[];
  /** Nothing removes it from this cluster, so only a blue-green migration is possible. */
  readonly needsNewCluster?: true;
}

/** True for an obstacle that has to be removed before the upgrade. */
export function isBlocker({ weight }: UpgradeObstacle): boolean {
  return weight !== 'changes';
}

/** An obstacle as a sentence: `Policy "ha-all" enables mirroring, so 4.2 nodes refuse to start.` */
export function formatObstacle({ subject, effect }: UpgradeObstacle): string {
  return toSentence(`${subject} ${effect}`);
}

/** The remedy with its command or line: `enable the plugin: rabbitmq-plugins enable rabbitmq_mqtt`. */
export function formatWholeRemedy({ remedy, copy }: UpgradeObstacle): string {
  return copy === undefined ? remedy : `${remedy}: ${copy.text}`;
}

/** The text with a capital and a full stop. Settings and commands keep their small letter. */
export function toSentence(text: string): string {
  const isCode = /^\S*[._=/]\S|^\S+ = /.test(text);
  return `${isCode ? text : capitalise(text)}.`;
}

export function toObstacleFinding(obstacle: UpgradeObstacle): Finding {
  const { kind, place, hazard = null, since, remedy, copy, procedure = [], commands = [] } = obstacle;
  const lines = commands.map(({ command }) => ({ place: 'shell', text: `rabbitmqctl ${command}` }) as const);
  return {
    feature: 'upgrade',
    kind,
    status: 'failed',
    severity: isBlocker(obstacle) ? 'critical' : 'warning',
    message: formatObstacle(obstacle),
    location: place,
    hazard,
    evidence: [`Found by a static check of the upgrade to RabbitMQ ${since}.`],
    // A rehearsal applies all fixes together, so it does not prove any single one.
    fix: { summary: toSentence(remedy), lines: [copy ?? [], procedure, lines].flat(), tested: false },
  };
}

/** An obstacle as a check reports it. The plan adds the series. */
export type HopObstacle = Omit<UpgradeObstacle, 'since'>;

/** Where a condition for an obstacle does not hold, the list may have `false`. */
export type CheckOutcome = readonly (HopObstacle | false)[];

/**
 * Check for one kind of obstacle. Checks ask for features and changes, so they also work for versions that are added to
 * the tables later.
 */
export type UpgradeCheck = (hop: Hop, cluster: ModelledCluster) => CheckOutcome;

type AboutQueues = Omit<HopObstacle, 'place' | 'subject'> & {
  /** Argument that causes the obstacle, if one does. */
  readonly argument?: string;
  /** The remedy for one queue, as changes of the scenario. */
  readonly change?: (queue: QueueDefinition) => Change;
};

/** Names an obstacle once for all queues that share it. Words can differ for one queue and several: `{is|are}`. */
export function groupQueueObstacles(
  queues: readonly QueueDefinition[],
  { argument, change, effect, remedy, ...obstacle }: AboutQueues,
): readonly HopObstacle[] {
  if (queues.length === 0) return [];
  const names = [...new Set(queues.map(({ shownName }) => shownName))];
  const places = queues.flatMap(
    ({ arguments: table, locate, location }) =>
      (argument !== undefined && argument in table ? locate?.('arguments', argument) : null) ??
      location ??
      [],
  );
  const inNumber = (text: string): string =>
    text.replaceAll(/\{([^{}|]*)\|([^{}|]*)\}/g, names.length === 1 ? '$1' : '$2');
  return [
    {
      ...obstacle,
      place: places[0] ?? null,
      places,
      subject: nameQueues(queues),
      queues: names,
      effect: inNumber(effect),
      remedy: inNumber(remedy),
      ...(change !== undefined && { changes: queues.map(change) }),
    },
  ];
}

/** The path of the queue's declaration in the scenario, as for `--set`. */
export function toQueuePath({ name, declarer }: QueueDefinition): string {
  return declarer === undefined ? `queues.${name}` : `workloads.${declarer.name}.${declarer.kind}.declare`;
}

/** Without those whose name or arguments only the running application knows. */
export function listKnownQueues({ definitions }: Cluster): readonly QueueDefinition[] {
  return definitions.queues.filter(({ isPartlyKnown }) => isPartlyKnown !== true);
}

/** The change that takes an argument out of the declaration of a queue. */
export function removeArgument(argument: string): (queue: QueueDefinition) => Change {
  return (queue) => ({
    path: `${toQueuePath(queue)}.arguments`,
    value: Object.fromEntries(Object.entries(queue.arguments).filter(([key]) => key !== argument)),
  });
}

/** True if this hop removes classic queue mirroring. */
export function endsMirroring({ before, after }: Hop): boolean {
  return before.mirrorsQueues && !after.mirrorsQueues;
}

/** True if this hop removes mirroring, and the cluster has a mirroring policy. */
export function losesMirrors(hop: Hop, { definitions }: Cluster): boolean {
  return endsMirroring(hop) && definitions.policies.some((policy) => setsKey(policy, 'ha-mode'));
}

/** True if this hop denies a deprecated feature that the cluster does not explicitly permit. */
export function denies({ before, after }: Hop, cluster: Cluster, feature: DeprecatedFeature): boolean {
  return (
    after.defaults.deniedFeatures?.includes(feature) === true &&
    before.defaults.deniedFeatures?.includes(feature) !== true &&
    findSetting(cluster, toPermitKey(feature)) !== 'true'
  );
}

function toPermitKey(feature: DeprecatedFeature): string {
  return `deprecated_features.permit.${feature}`;
}

/** The line of `rabbitmq.conf` that permits a feature. */
export function permitLine(feature: DeprecatedFeature): string {
  return `${toPermitKey(feature)} = true`;
}

/** `"orders" in vhost "shop"`. The short form `"shop/orders"` is ambiguous if either name has a slash. */
export function quoteInVhost({ name, vhost }: { readonly name: string; readonly vhost: string }): string {
  return vhost === '/' ? quote(name) : `${quote(name)} in vhost ${quote(vhost)}`;
}

/** `queue "orders"`, `queues "orders" and "mails"`, or `5 queues`. */
export function nameQueues(queues: readonly QueueDefinition[]): string {
  const names = [...new Set(queues.map(quoteInVhost))];
  const shown = listFew(names, 'queues');
  return names.length > NAMES_MAX ? shown : `${chooseVerb(names, 'queue', 'queues')} ${shown}`;
}
