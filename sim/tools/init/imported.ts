/** What a generated scenario takes from its cluster, and what it does not. */
import { formatCounted, formatNounWithNames, quote, list } from '../../text/phrases.ts';
import {
  applyRules,
  describeScenario,
  findRule,
  isInvented,
  knows,
  type ModelledCluster,
  rankByDamage,
} from '../rules/index.ts';
import { formatDisplayName } from '../../world/records/resource-name.ts';
import { readTicktimeS } from '../readers/cluster/cluster-rows.ts';
import { mayDecide } from '../readers/cluster/unread-settings.ts';
import { listGuessedKeys } from '../readers/cluster/set-rows.ts';
import { isUncompared } from '../../catalog/versions/old-releases/releases.ts';

export function summariseImport(cluster: ModelledCluster): string {
  const { name, model, queues, clients, metadataStore, partitionHandling, version, deployment } = cluster;
  const mark = (text: string, isGuess = false): string => (isGuess ? `${text} (assumed)` : text);
  const unmodelled = findUnmodelledSeries(cluster);
  const { nodes } = model.load();
  const names = [
    ...new Set(
      queues.filter((queue) => !isInvented(queue)).map((queue) => formatDisplayName(queue.vhost, queue.name)),
    ),
  ];
  const parts = [
    mark(
      formatCounted(nodes.length, 'node'),
      model.assumptions.some(({ kind }) => kind === 'nodes'),
    ),
    unmodelled === null
      ? mark(`RabbitMQ ${version.name}`, deployment?.scenario?.isVersionGuessed)
      : `RabbitMQ ${model.load().statedRelease ?? unmodelled} (simulated as ${version.name})`,
    ...(nodes.length > 1 && metadataStore === 'mnesia'
      ? [mark(`partition handling ${partitionHandling}`, isStrategyAssumed(cluster))]
      : []),
    names.length === 0 ? 'no declared queue' : formatNounWithNames('queue', names),
    clients.length === 0
      ? 'no recognised client'
      : formatCounted(new Set(clients.map((each) => each.name)).size, 'recognised client'),
  ];
  return `${quote(name)}: ${parts.join(', ')}.`;
}

function isStrategyAssumed(cluster: ModelledCluster): boolean {
  return (
    !knows(cluster, 'partitionHandling') ||
    (cluster.metadataStore === 'mnesia' && mayBeSetElsewhere(cluster, 'cluster_partition_handling'))
  );
}

/** For a setting that matters only between nodes. True if a source that was not read could set it. */
function mayBeSetElsewhere({ deployment, nodes }: ModelledCluster, key: string): boolean {
  return nodes.length > 1 && deployment?.gaps.some((gap) => mayDecide(gap, key)) === true;
}

/** The series that the files state, if it runs on the model of another. */
function findUnmodelledSeries({ deployment, model, version }: ModelledCluster): string | null {
  if (deployment?.scenario?.isVersionGuessed === true) return null;
  const stated = deployment?.version ?? model.load().rabbitmq ?? version.name;
  return stated === version.name ? null : stated;
}

/** The entries of `assumed`. */
export function listAssumed(cluster: ModelledCluster): readonly string[] {
  if (cluster.runtime !== null)
    return [
      'how clients recover, and what else the management API does not show (see the comments in the scenario)',
    ];
  const { guesses = [], set = null } = cluster.deployment?.scenario ?? {};
  const podKeys = set === null ? [] : listGuessedKeys(set).map((key) => `nodes.${key}`);
  const unmodelled = findUnmodelledSeries(cluster);
  return [
    // Every run names a series that was never compared.
    ...(unmodelled === null || isUncompared(unmodelled)
      ? []
      : [`that RabbitMQ ${unmodelled} behaves as ${cluster.version.name}`]),
    ...guesses.filter(({ kind }) => kind !== 'version' || unmodelled === null).map(({ entry }) => entry),
    // Where `audit` cannot tell, the scenario still needs a value.
    ...(isStrategyAssumed(cluster) ? [`partition handling ${cluster.partitionHandling}`] : []),
    ...(mayBeSetElsewhere(cluster, 'net_ticktime')
      ? [`net_ticktime ${readTicktimeS(cluster.deployment!.settings)}s`]
      : []),
    ...(knows(cluster, 'policies') ? [] : ['that no other policy applies to the queues']),
    ...(podKeys.length === 0 ? [] : [`the value of ${list(podKeys)}`]),
    ...listUnsimulatedRisks(cluster),
  ];
}

/** A scenario cannot express all that `audit` finds in files, and its pass must not seem to refute the rest. */
function listUnsimulatedRisks(cluster: ModelledCluster): readonly string[] {
  const found = rankByDamage(applyRules(cluster).risks).filter(
    ({ kind, severity }) => severity !== 'info' && !findRule(kind)?.hasOwnGuess,
  );
  if (found.length === 0) return [];
  const { risks } = applyRules(describeScenario(cluster.name, cluster.model.load()));
  const known = new Set(risks.map(({ kind }) => kind));
  // The faults of a check need not trigger a risk of pods.
  const checked = new Set(risks.filter(({ detail }) => !detail?.pod).map(({ kind }) => kind));
  const titles = found
    .filter(({ kind, severity }) => severity === 'critical' && !checked.has(kind))
    .map(({ title }) => title);
  const warnings = found
    .filter(({ kind, severity }) => severity === 'warning' && !known.has(kind))
    .map(({ title }) => title);
  return [
    titles.length > 0 &&
      `that you deal with ${formatCounted(titles.length, 'critical finding')} of audit separately (${titles.length > 1 ? 'first: ' : ''}${titles[0]})`,
    warnings.length > 0 &&
      `that you deal with the warnings of audit separately (${[...new Set(warnings)].join('; ')})`,
  ].filter((entry) => entry !== false);
}
