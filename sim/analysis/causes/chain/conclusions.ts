/** Builds explanations that no single record holds, because they follow from several or from the scenario. */
import { SECOND_US } from '../../../time.ts';
import type { SettingCitation } from '../../facts/cluster/record-log.ts';
import type { JobGroup } from '../../result/work.ts';
import type { Explanation } from '../evidence/explanation.ts';
import type { ChainFinding } from '../evidence/chain-finding.ts';

export interface Conclusion extends Partial<Explanation> {
  readonly kind: string;
  readonly timeUs: number;
  readonly actor: string;
  readonly finding: ChainFinding;
}

/** Returns an explanation without a record of its own. It has no rule and no causes unless they are given. */
export function createConclusion({ finding, ...conclusion }: Conclusion): Explanation {
  return { source: { type: 'conclusion', finding }, rule: '', record: null, causes: [], ...conclusion };
}

/** Returns a conclusion about a lasting state, such as a shared connection, that made a problem possible. */
export function createCondition(conclusion: Conclusion): Explanation {
  return createConclusion({ ...conclusion, role: 'condition' });
}

/** Returns a conclusion about these jobs. A chain that ends with it is complete even without a fault. */
export function createOrigin(
  { reason, queue, from }: Pick<JobGroup, 'reason' | 'queue' | 'from'>,
  finding: ChainFinding,
  { written = [], causes = [] }: Pick<Explanation, 'written' | 'causes'> = {},
): Explanation {
  const timeUs = Math.round(from * SECOND_US);
  return createConclusion({ kind: reason, timeUs, finding, actor: queue, written, causes });
}

/** Cites each of these keys for each of these workloads or queues. The scenario supplies the values later. */
export function listKeys(
  names: readonly string[],
  keys: readonly string[],
  scope: SettingCitation['scope'] = 'workload',
): readonly SettingCitation[] {
  return names.flatMap((subject) => keys.map((key) => ({ scope, subject, key, value: '' })));
}
