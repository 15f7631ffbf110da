/** The part of a cluster's audit that needs no run: reading its source, and applying the rules. */
import { toResourceName } from '../../world/records/resource-name.ts';
import { listClusters } from '../../scenario/clusters.ts';
import {
  applyRules,
  type Cluster,
  describeApplication,
  describeSource,
  findDecidingFacts,
  isInvented,
  listOverruledAnswers,
  listOverrulingAnswers,
  knows,
  listUnjudged,
  type Risk,
} from '../rules/index.ts';
import type { AuditedCluster, AuditFinding } from './audit-finding.ts';
import { ClusterAudit } from './cluster-audit.ts';
import type { AuditSource } from '../readers/audit-sources.ts';
import { listFew } from '../../text/phrases.ts';
import type { Guess } from '../readers/cluster/guess.ts';

export interface Survey {
  readonly audit: ClusterAudit;
  /** Those without trials have already been reported. */
  readonly risks: readonly Risk[];
  readonly doubted: readonly Risk[];
}

export function describeAudited(source: AuditSource): Cluster {
  const read =
    source.source === 'application'
      ? describeApplication(source.name, source.application)
      : describeSource(source);
  return { ...read, isProduction: source.isProduction === true };
}

export function survey(
  source: AuditSource,
  onFinding: (finding: AuditFinding) => void,
  cluster = describeAudited(source),
): Survey {
  const audit = new ClusterAudit(summarise(source, cluster), cluster, onFinding);
  noteLimits(source, audit);
  const { risks, doubted, unchecked } = applyRules(cluster);
  for (const { kind, message, location } of unchecked) audit.skip(kind, message, { location });
  for (const risk of risks) if (risk.trials.length === 0) audit.observe(risk);
  return { audit, risks, doubted };
}

function summarise(source: AuditSource, cluster: Cluster): Omit<AuditedCluster, 'tried'> {
  const { runtime, deployment, scenario, location } = cluster;
  const countNames = (items: readonly { readonly name: string }[]): number =>
    new Set(items.map(({ name }) => name)).size;
  // Pods that never join are simulated as one node.
  const strangers = runtime === null && deployment?.platform === 'kubernetes' ? deployment.strangers : [];
  const nodes = knows(cluster, 'nodes') ? cluster.nodes : [];
  return {
    name: source.name,
    source: cluster.source,
    version:
      runtime?.version ?? deployment?.version ?? scenario?.nodes[0]!.rabbitmq ?? scenario?.rabbitmq ?? null,
    nodes: strangers.length > 0 ? strangers : nodes,
    // Code may declare one queue in several ways.
    queues:
      knows(cluster, 'queues') && !cluster.queues.some(hasVariableName)
        ? new Set((runtime ?? cluster).queues.map(({ vhost, name }) => toResourceName(vhost, name))).size
        : null,
    clients: knows(cluster, 'clients') ? countNames(cluster.clients) : null,
    files: source.source === 'scenario' ? [source.file] : (deployment?.files ?? []),
    location,
    production: source.isProduction ?? null,
    facts: findDecidingFacts(cluster),
  };
}

function noteLimits(source: AuditSource, audit: ClusterAudit): void {
  const { name, cluster } = audit;
  for (const [value, origin] of Object.entries(cluster.origins))
    if (origin.kind === 'assumed') audit.assume(value, origin.reason);
  for (const { reason, location } of cluster.application?.unread ?? [])
    audit.skip('application', reason, { location });
  for (const { reason, location } of cluster.application?.exempt ?? [])
    audit.skip('exempt', reason, { location });
  for (const message of listOverruledAnswers(cluster)) audit.skip('unused_answer', message);
  for (const message of listOverrulingAnswers(cluster)) audit.assume('overruling_answer', message);
  const files = cluster.runtime === null ? cluster.deployment : null;
  for (const guess of files?.scenario?.guesses ?? [])
    if (affectsAudit(guess, cluster)) audit.assume(guess.kind, guess.sentence);
  for (const { kind, what, location } of files?.unreadParts.filter((part) => part !== files.appliedScript) ??
    [])
    audit.skip(
      `unread_${kind}`,
      kind === 'computed_value' ? `Seen, but not known: ${what}.` : `Seen, but not simulated: ${what}.`,
      { location },
    );
  const refused = files?.scenario?.refusedParts ?? [];
  if (refused.length > 0)
    audit.skip(
      'refused_definitions',
      `RabbitMQ or the simulator refuses ${listFew(refused, 'definitions')}. The scenario of "watership init" gives the reasons.`,
    );
  for (const { kind, message, location } of listUnjudged(cluster)) audit.skip(kind, message, { location });
  if (cluster.application !== null && cluster.deployment !== null && knows(cluster, 'clients'))
    audit.assume(
      'application',
      source.sharesCode === true
        ? 'The application was tried against each deployment that it may use. Choose one with --production.'
        : `The application is taken to use this broker, ${source.borrowsCode ? 'although another one is nearer' : 'because no other one is as near'} to its code.`,
    );
  if ('derived' in source) {
    audit.assumed.push(
      ...source.derived.assumed.map((remark) => ({ cluster: name, ...remark, location: null })),
    );
    audit.skipped.push(
      ...source.derived.skipped.map((remark) => ({ cluster: name, ...remark, location: null })),
    );
  }
  if (source.source !== 'scenario') return;
  const { chaos, expect, nodes } = source.scenario;
  if (chaos.length > 0 || expect !== null)
    audit.skip(
      'scenario_steps',
      "The scenario's own chaos steps and expectations were ignored. Use watership run for them.",
    );
  if (listClusters(nodes).length > 1)
    audit.skip('other_clusters', "Only the scenario's first cluster was audited.", { essential: true });
}

/** The others are about the workloads of `init`, or are named by a finding or as not checked. */
function affectsAudit({ kind }: Guess, cluster: Cluster): boolean {
  if (kind === 'queues') return cluster.queues.some(isInvented);
  if (kind === 'version')
    return !knows(cluster, 'version') && knows(cluster, 'nodes') && cluster.queues.length > 0;
  return kind === 'script' || kind === 'env_example';
}

/** A name that is computed at run time may stand for any number of queues, or for one that is listed already. */
function hasVariableName({ name, isPartlyKnown }: Cluster['queues'][number]): boolean {
  return isPartlyKnown === true && name.includes('${');
}
