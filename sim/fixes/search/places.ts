/** Reads from the service graph at which service some damage began, and how large it is there. */
import { type JobOutcome, jobOutcomes } from '../../analysis/result/job-outcomes.ts';
import type { Measure } from '../../analysis/result/problem-order.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import { type OwnDamage, type ServiceNode, sumDamage } from '../../analysis/result/services.ts';
import { getColumn } from '../../analysis/scorecard/scorecard.ts';
import type { DamageGoal } from './goals.ts';
import { measureOwnLateness, measureWait } from './sizes.ts';

/** The services at which more of a damage began than is tolerated, the worst first. */
export function listHitServices(
  result: RunResult,
  { measure, isTolerated }: DamageGoal,
): readonly ServiceNode[] {
  const size = (node: ServiceNode): number => measureNode(result, node, measure);
  return (result.services?.nodes ?? [])
    .filter((node) => size(node) > 0 && !isTolerated(size(node)))
    .toSorted((a, b) => size(b) - size(a));
}

/** The sum over those services. Unlike the longest wait of a run, it shrinks with each wait that ends. */
export function sumOverServices(result: RunResult, damage: DamageGoal): number {
  return listHitServices(result, damage).reduce(
    (sum, node) => sum + measureNode(result, node, damage.measure),
    0,
  );
}

function measureNode(result: RunResult, node: ServiceNode, measure: Measure): number {
  if (measure === 'outage') return measureWait(node.wait);
  if (measure === 'latency') return measureOwnLateness(node, result.services!.nodes);
  if (measure !== 'not_recovered') return sumDamage(listOwnDamage(node, measure));
  return Object.entries(result.clients ?? {}).filter(
    ([client, ending]) => ending === 'not_recovered' && hasClient(node, client),
  ).length;
}

/** Lists the damage that began at a service, without messages whose consumer the scenario itself stops. */
function listOwnDamage({ own }: Pick<ServiceNode, 'own'>, measure: Measure): readonly OwnDamage[] {
  return own.filter(
    ({ outcome, reason }) =>
      isJobOutcome(outcome) && getColumn(outcome) === measure && reason !== 'unattended',
  );
}

function isJobOutcome(outcome: string): outcome is JobOutcome {
  return jobOutcomes.some((each) => each === outcome);
}

function hasClient({ workloads }: ServiceNode, client: string): boolean {
  return workloads.includes(client) || workloads.includes(client.replace(/\.\d+$/, ''));
}
