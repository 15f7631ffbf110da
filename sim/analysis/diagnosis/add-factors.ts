/** Completes "Why" with the settings that decided the damage. */
import { SECOND_US } from '../../time.ts';
import { listWaitingWorkloads } from '../result/wait-cause.ts';
import type { Scenario } from '../../scenario/model.ts';
import { getWorkloadQueues } from '../../scenario/workload-clients.ts';
import { isSubscriber } from '../../scenario/workload-roles.ts';
import { listFactors } from '../causes/factors/list-factors.ts';
import type { TracedDamage } from './trace-damage.ts';
import type { FoundChain } from '../result/diagnosis.ts';
import type { ProblemSymptom } from './symptoms.ts';
import type { StatingFacts } from './statements.ts';

export function addFactors(
  chain: FoundChain,
  lead: ProblemSymptom | undefined,
  scenario: Scenario,
  facts: StatingFacts,
  damages: readonly TracedDamage[],
): FoundChain {
  const { groups: all = [], waitCause, row } = lead ?? {};
  // Only the queues that the chain explains count. The headline may be about further ones.
  const explained = damages
    .flatMap(({ part, inChain }) => (inChain ? part.queues : []))
    .filter((queue) => !row || all.some((group) => group.queue === '' || group.queue === queue));
  const groups = all.filter(({ queue }) => queue === '' || explained.includes(queue));
  const consumed = scenario.workloads
    .filter(({ name }) => waitCause !== undefined && listWaitingWorkloads(waitCause).includes(name))
    .filter(isSubscriber)
    .flatMap(getWorkloadQueues);
  const queues = [...(waitCause?.queues ?? []), ...consumed, ...explained];
  const factors = listFactors({
    scenario,
    history: facts.explainer.history,
    links: chain.links,
    groups,
    queues,
    isLoop: waitCause?.isLoop === true,
    staysUnavailable: facts.explainer.staysUnavailable(queues, (chain.links.at(-1)?.time ?? 0) * SECOND_US),
  });
  return factors.length === 0 ? chain : { ...chain, factors: factors.map(facts.statements.addFactor) };
}
