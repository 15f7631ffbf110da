/** What the conditions of the known gaps can look at. */
import { UNEXPLAINED } from '../../catalog/versions/evidence.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { LedgerMetrics } from '../causes/ledger.ts';
import type { History } from '../facts/cluster/history.ts';
import type { Note } from '../notes/note.ts';
import type { AnalysedResult } from '../result/result.ts';
import { isPublisher } from '../../scenario/workload-roles.ts';

export interface GapFacts {
  readonly scenario: Scenario;
  readonly history: History;
  readonly metrics: LedgerMetrics;
  readonly resources: AnalysedResult['resources'];
  readonly notes: readonly Note[];
  /** The ids of the rules that the run used. A gap whose condition only the model sees can mark a rule. */
  readonly rules: readonly string[];
}

/** True if real clusters of the scenario's version have shown this behaviour. */
export function hasShown({ rabbitmq }: Scenario, behaviour: keyof typeof UNEXPLAINED): boolean {
  return UNEXPLAINED[behaviour].includes(getVersion(rabbitmq).name);
}

export function isNode({ nodes }: Scenario, host: string): boolean {
  return nodes.some(({ name }) => name === host);
}

export function sumPublishingRates({ workloads }: Scenario): number {
  return workloads.filter(isPublisher).reduce((sum, each) => sum + (each.ratePerSecond ?? 0) * each.count, 0);
}

export function listCrashes({ nodes }: History) {
  const outages = [...nodes.all].flatMap((node) => node.outages.all);
  return outages.filter(({ how }) => how === 'killed' || how === 'powered_off');
}
