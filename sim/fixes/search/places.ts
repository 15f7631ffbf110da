/** Reads from the service graph at which service some damage began, and how large it is there. */
import { type JobOutcome, jobOutcomes } from '../../analysis/result/job-outcomes.ts';
import { findSummedKind, type SummedKind } from '../../analysis/result/problem-order.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import { type OwnDamage, type ServiceNode, sumDamage } from '../../analysis/result/services.ts';
import type { ProblemGoal } from './goals.ts';
import { measureOwnLateness, measureWait } from './sizes.ts';

/** The services at which more of a problem began than is tolerated, the worst first. */
export function listHitServices(
  result: AnalysedResult,
  { kind, isTolerated }: ProblemGoal,
): readonly ServiceNode[] {
  const size = (node: ServiceNode): number => measureNode(result, node, kind);
  return (result.services?.nodes ?? [])
    .filter((node) => size(node) > 0 && !isTolerated(size(node)))
    .toSorted((a, b) => size(b) - size(a));
}

/** The sum over those services. Unlike the longest wait of a run, it shrinks with each wait that ends. */
export function sumOverServices(result: AnalysedResult, problem: ProblemGoal): number {
  return listHitServices(result, problem).reduce(
    (sum, node) => sum + measureNode(result, node, problem.kind),
    0,
  );
}

function measureNode(result: AnalysedResult, node: ServiceNode, kind: SummedKind): number {
  if (kind === 'wait') return measureWait(node.wait);
  if (kind === 'late') return measureOwnLateness(node, result.services!.nodes);
  if (kind !== 'not_recovered') return sumDamage(listOwnDamage(node, kind));
  return Object.entries(result.clients ?? {}).filter(
    ([client, ending]) => ending === 'not_recovered' && hasClient(node, client),
  ).length;
}

/** Lists the damage that began at a service, without messages whose consumer the scenario itself stops. */
function listOwnDamage({ own }: Pick<ServiceNode, 'own'>, kind: SummedKind): readonly OwnDamage[] {
  return own.filter(
    ({ outcome, reason }) =>
      isJobOutcome(outcome) && findSummedKind(outcome) === kind && reason !== 'unattended',
  );
}

function isJobOutcome(outcome: string): outcome is JobOutcome {
  return jobOutcomes.some((each) => each === outcome);
}

function hasClient({ workloads }: ServiceNode, client: string): boolean {
  return workloads.includes(client) || workloads.includes(client.replace(/\.\d+$/, ''));
}
