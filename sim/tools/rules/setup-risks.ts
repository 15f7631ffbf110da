/** The risks of a cluster in the form that the core gets through `loadRules`. It judges nothing itself. */
import type { SetupRisks } from '../../runs/setup-risks.ts';
import { findQuorumObstacle } from '../../scenario/predictions/quorum-conversion.ts';
import { formatDisplayName } from '../../world/records/resource-name.ts';
import type { Scenario } from '../../scenario/model.ts';
import { findRule, type Risk, RULE_SET } from './catalog/index.ts';
import type { Cluster, ClusterQueue } from './cluster/cluster.ts';
import { describeScenario } from './cluster/from-scenario.ts';
import { applyRules } from './registry.ts';

export function findSetupRisks(scenario: Scenario): SetupRisks {
  return collectSetupRisks(describeScenario(scenario.name, scenario));
}

export function collectSetupRisks(cluster: Cluster): SetupRisks {
  return {
    ruleSet: RULE_SET,
    queues: cluster.queues.map((queue) => {
      const obstacle = queue.type === 'classic' ? findQuorumObstacle(queue) : null;
      return {
        name: formatName(queue),
        type: queue.type,
        replicas: queue.replicas.length,
        ...(obstacle !== null && { quorum_obstacle: obstacle }),
      };
    }),
    risks: applyRules(cluster).risks.map((risk) => {
      const { kind, severity, title, location, since, fix, detail } = risk;
      const gaps = listGaps(cluster, risk);

      return {
        kind,
        severity,
        label: findRule(kind)?.label ?? kind.replaceAll('_', ' '),
        title,
        message: detail?.beyondTitle ?? risk.message,
        hazard: risk.hazard,
        damages: findRule(kind)?.damages ?? [],

        fix: fix?.summary ?? null,
        location,
        queues: listExposed(cluster, risk),
        gaps,
        failsSurvives: severity !== 'info' || gaps[0]?.kind === 'ineffective_setting',
        isAboutPods: detail?.pod !== undefined,
        since,
        storedAs: detail?.storedAs,
      };
    }),
  };
}

function listGaps({ scenario }: Cluster, risk: Risk): SetupRisks['risks'][number]['gaps'] {
  const { kind, title, message, location, detail } = risk;
  const { isIneffective, allowedAs = kind } = findRule(kind) ?? {};
  const ineffective = isIneffective ? message : risk.ineffective;
  const gap = {
    kind: ineffective === undefined ? 'risk' : 'ineffective_setting',
    subject: allowedAs,
    line: location?.file === scenario?.source.file ? location?.line : undefined,
    sentence: ineffective === undefined ? `${title} (risk ${kind}).` : `${title}. ${ineffective}`,
  } as const;
  const subjects = detail?.subjects ?? listSubjects(risk).map((name) => ({ name }));
  if (subjects.length === 0) return [gap];
  return subjects.map(({ name, ...own }) => ({ ...gap, ...own, subject: `${allowedAs}:${name}` }));
}

/** A finding about clients names no node, and one about the whole cluster says which queues it exposes. */
function listSubjects(risk: Risk): readonly string[] {
  const { key, queues, clients, nodes, exposes } = risk;
  if (exposes !== undefined) return [];
  if (nodes.length === 0 && clients.length > 0) return clients;
  return queues.length === 0 && key !== undefined ? [key] : listQueueNames(risk);
}

function listExposed({ queues }: Cluster, risk: Risk): readonly string[] {
  if (risk.exposes !== undefined) return queues.filter(risk.exposes).map(formatName);
  if (risk.severity === 'info') return [];
  return findRule(risk.kind)?.emptiesNodes ? queues.map(formatName) : listQueueNames(risk);
}

function listQueueNames({ vhost, queues }: Risk): readonly string[] {
  return queues.map((name) => (vhost === null ? name : formatDisplayName(vhost, name)));
}

function formatName({ vhost, name }: ClusterQueue): string {
  return formatDisplayName(vhost, name);
}
