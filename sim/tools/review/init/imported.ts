/** What a generated scenario takes from its cluster, and what it does not. */
import { formatCounted, formatNounWithNames, quote, list } from '../../../core/public/wording.ts';
import { applyRules, describeScenario, type ModelledCluster } from '../rules/index.ts';
import { formatDisplayName } from '../../../core/public/rabbitmq.ts';
import { listGuessedKeys } from '../readers/cluster/set-rows.ts';

export function summariseImport({
  name,
  model,
  queues,
  clients,
  metadataStore,
  partitionHandling,
  version,
}: ModelledCluster): string {
  const { nodes } = model.load();
  const names = [...new Set(queues.map((queue) => formatDisplayName(queue.vhost, queue.name)))];
  const parts = [
    formatCounted(nodes.length, 'node'),
    `RabbitMQ ${version.name}`,
    ...(nodes.length > 1 && metadataStore === 'mnesia' ? [`partition handling ${partitionHandling}`] : []),
    names.length === 0 ? 'no declared queue' : formatNounWithNames('queue', names),
    clients.length === 0
      ? 'no recognised client'
      : formatCounted(new Set(clients.map((each) => each.name)).size, 'client'),
  ];
  return `${quote(name)}: ${parts.join(', ')}.`;
}

/** The entries of `assumed`. */
export function listAssumed(cluster: ModelledCluster): readonly string[] {
  if (cluster.runtime !== null)
    return [
      'how clients recover, and what else the management API does not show (see the comments in the scenario)',
    ];
  const { guesses = [], set = null } = cluster.deployment?.scenario ?? {};
  const podKeys = set === null ? [] : listGuessedKeys(set).map((key) => `nodes.${key}`);
  return [
    ...guesses.map(({ entry }) => entry),
    ...(podKeys.length === 0 ? [] : [`the value of ${list(podKeys)}`]),
    ...listUnsimulatedRisks(cluster),
  ];
}

/** These findings have a guess of their own. */
const GUESSED_KINDS = ['refused_setting', 'mqtt_packet_size', 'never_join'];

/** A scenario cannot express all that `audit` finds in files, and its pass must not seem to refute the rest. */
function listUnsimulatedRisks(cluster: ModelledCluster): readonly string[] {
  const critical = applyRules(cluster).risks.filter(({ severity }) => severity === 'critical');
  if (critical.length === 0) return [];
  const { risks } = applyRules(describeScenario(cluster.name, cluster.model.load()));
  const covered = new Set([...GUESSED_KINDS, ...risks.map(({ kind }) => kind)]);
  const titles = critical.filter(({ kind }) => !covered.has(kind)).map(({ title }) => title);
  if (titles.length === 0) return [];
  return [
    `a fix for ${formatCounted(titles.length, 'critical finding')} of audit (${titles.length > 1 ? 'first: ' : ''}${titles[0]})`,
  ];
}
