/** Examines small clusters for tests. */
import { type Budget, type FeatureOptions, runFeature } from '../../../sim/runner/runner.ts';
import type { AuditFinding, AuditExamination } from '../../../sim/tools/audit/audit-finding.ts';
import type { Cost } from '../../../sim/tools/rules/trials/measures.ts';
import { examine, type ExamineOptions } from '../../../sim/tools/audit/examine.ts';
import type { AuditSources } from '../../../sim/tools/readers/audit-sources.ts';
import type { Sources } from '../../../sim/tools/readers/sources.ts';
import { loadText } from '../../simulation.ts';
import type { HeadlineName } from '../../../sim/analysis/result/json-result.ts';

export function scenarioSource(text: string): Sources {
  const scenario = loadText('cluster.yaml', `name: test\n${text}`)[0]!;
  return { clusters: [{ source: 'scenario', name: 'test', file: 'cluster.yaml', scenario }], project: null };
}

export function examined(
  sources: AuditSources,
  { budget, ...options }: ExamineOptions & FeatureOptions & { readonly budget?: Budget } = {},
): Promise<AuditExamination> {
  return runFeature((session) => examine(sources, session, options), { jobs: 1, ...options }, budget);
}

/** The headlines with which `watership run` on the scenario of a proof would be about its cost. */
export function headlinesFor(kind: string, { text, unit }: Cost): readonly HeadlineName[] {
  if (unit === 'seconds') return ['long_wait', 'not_published', 'cluster_down'];
  // A redelivery is only a duplicate if the message had been processed.
  if (unit === 'deliveries') return ['duplicated', 'nothing_lost'];
  if (text.includes('stuck')) return ['not_consumed'];
  // An expired queue takes its messages with it.
  if (text.includes('dropped') && kind !== 'queue_ttl') return ['dropped'];
  return ['confirmed_lost', 'unconfirmed_lost', 'lost_from_queue'];
}

export function provenIn({ findings }: AuditExamination): readonly AuditFinding[] {
  return findings.filter(({ proven }) => proven);
}

export function getOnlyFinding({ findings }: AuditExamination, kind: string): AuditFinding {
  const [finding, ...more] = findings.filter((each) => each.kind === kind);
  if (finding === undefined || more.length > 0)
    throw new Error(`expected one ${kind} among ${findings.map((each) => each.kind).join(', ')}`);
  return finding;
}
