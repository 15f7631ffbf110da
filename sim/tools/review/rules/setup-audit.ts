/** The rules of `audit`, as checks apply them: the gaps in a setup, and what a baseline should know about it. */
import type { SetupAuditor } from '../../../core/public/experiments.ts';
import { formatDisplayName } from '../../../core/public/rabbitmq.ts';
import { toScenarioData } from '../../../core/public/fixes.ts';
import { toMap } from '../../../core/public/parsing.ts';
import { describeScenario } from './cluster/from-scenario.ts';
import { listLatentProbeRisks } from './latent/probes.ts';
import { listLatentQueueRisks } from './latent/queues.ts';
import { listLatentSettingRisks, listLatentSizeRisks } from './latent/settings.ts';
import { surveyQueues } from './queue-survey.ts';
import { applyRules } from './registry.ts';
import type { Risk } from './rule.ts';

/**
 * Mistakes with which the failure of one node does damage, but only at a rare moment, or if it lasts longer than in the
 * grid. The runs of the grid show the other mistakes reliably.
 */
const NODE_FAILURE_RISKS: ReadonlySet<string> = new Set([
  'unreplicated_queue',
  'single_replica',
  'two_replicas',
  'manual_synchronisation',
  'partition_handling',
  'at_most_once_dead_lettering',
  'no_confirms',
  'no_heartbeat',
  'long_heartbeat',
]);

export const auditSetup: SetupAuditor = (scenario) => {
  const cluster = describeScenario(scenario.name, scenario);
  const config = toMap(toScenarioData(scenario)['config']);
  const { risks } = applyRules(cluster);
  return {
    gaps: risks.flatMap((risk) => {
      const { kind, title, ineffective, severity, location } = risk;
      if (ineffective === undefined && (severity === 'info' || !NODE_FAILURE_RISKS.has(kind))) return [];
      return listSubjects(risk).map((subject) => ({
        kind: ineffective === undefined ? ('risk' as const) : ('ineffective_setting' as const),
        subject,
        line: location?.file === scenario.source.file ? location.line : undefined,
        sentence: ineffective === undefined ? `${title} (risk ${kind}).` : `${title}. ${ineffective}`,
      }));
    }),
    survey: surveyQueues(cluster, risks),
    latentRisks: [
      ...listLatentProbeRisks(scenario, config),
      ...listLatentSettingRisks(config),
      ...listLatentSizeRisks(scenario),
      ...listLatentQueueRisks(scenario, cluster.queues),
    ],
    podRisks: Object.fromEntries(
      risks.filter(({ detail }) => detail?.pod).map(({ kind, title }) => [kind, title]),
    ),
  };
};

/** A finding about clients names no node, and one about the whole cluster says which queues it exposes. */
function listSubjects({ kind, vhost, queues, clients, nodes, exposes }: Risk): readonly string[] {
  if (exposes !== undefined) return [kind];
  const names =
    nodes.length === 0 && clients.length > 0
      ? clients
      : queues.map((queue) => (vhost === null ? queue : formatDisplayName(vhost, queue)));
  return names.map((name) => `${kind}:${name}`);
}
