/** Completes "Why" with the settings that decided the damage. */
import type { Scenario } from '../../../scenario/model.ts';
import { getWorkloadQueues } from '../../../scenario/workload-clients.ts';
import { isSubscriber } from '../../../scenario/workload-roles.ts';
import type { Answer } from '../../result/answer.ts';
import type { FoundImpact } from '../../verdict/impacts/impact.ts';
import type { DamageFacts } from '../../why/chain/damage-parts.ts';
import { listFactors } from '../../why/factors/list-factors.ts';
import { narrowToRow } from './explained-row.ts';
import type { TracedDamage } from './trace-damage.ts';

export function addFactors(
  answer: Answer,
  impacts: readonly FoundImpact[],
  scenario: Scenario,
  facts: DamageFacts,
  damages: readonly TracedDamage[],
): Answer {
  const { chain, explains = 0 } = answer;
  if (chain === undefined) return answer;
  const lead = explains === null ? undefined : narrowToRow(impacts[explains], impacts, facts);
  const { groups: all = [], stall, row } = lead ?? {};
  // Only the queues that the chain explains count. The headline may be about further ones.
  const explained = damages
    .flatMap(({ entry }) => (entry.in_chain ? entry.queues : []))
    .filter((queue) => !row || all.some((group) => group.queue === '' || group.queue === queue));
  const groups = all.filter(({ queue }) => queue === '' || explained.includes(queue));
  const consumed = scenario.workloads
    .filter(({ name }) => stall?.clients.includes(name))
    .filter(isSubscriber)
    .flatMap(getWorkloadQueues);
  const queues = [...(stall?.queues ?? []), ...consumed, ...explained];
  const factors = listFactors({
    scenario,
    history: facts.explainer.history,
    links: chain.links,
    groups,
    queues,
    isLoop: stall?.isLoop === true,
  });
  return factors.length === 0 ? answer : { ...answer, chain: { ...chain, factors } };
}
