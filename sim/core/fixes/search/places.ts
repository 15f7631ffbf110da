/** Reads from the service graph where a damage began, and how large it is there. */
import { groupBy } from '../../../model/kernel/get-or-insert.ts';
import { type JobOutcome, jobOutcomes } from '../../analysis/result/job-outcomes.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import { type OwnDamage, type ServiceNode, sumDamage } from '../../analysis/result/services.ts';
import { getColumn } from '../../analysis/verdict/index.ts';
import type { GoalMeasure } from './compare.ts';
import type { GoalDamage } from './search-terms.ts';
import { measureOwnLateness, measureWait } from './sizes.ts';

export type PlacedDamage = Pick<GoalDamage<unknown>, 'measure' | 'isTolerated' | 'places'>;

/** Services at which a damage began for the same reason, so that one change may cure them all. */
export interface AlikePlaces {
  /** Equal in two runs if their records show the same cause. */
  readonly cause: string;
  readonly places: readonly string[];
}

/** The worst first. Empty for a damage of the cluster as a whole. */
export function groupPlaces(result: RunResult, damage: PlacedDamage): readonly AlikePlaces[] {
  const { measure } = damage;
  const nodes = result.services?.nodes ?? [];
  const hit = listHitNodes(result, damage)
    .filter((node) => measure !== 'outage' || !waitsForSource(node, nodes))
    .toSorted((a, b) => measureNode(result, b, measure) - measureNode(result, a, measure));
  return [...groupBy(hit, (node) => identifyCause(result, node, measure))].map(([cause, alike]) => ({
    cause,
    places: alike.map(({ name }) => name),
  }));
}

/** The sum over the places that have too much, also of waits: each that ends is progress. */
export function measurePlaces(result: RunResult, damage: PlacedDamage): number {
  return listHitNodes(result, damage).reduce(
    (sum, node) => sum + measureNode(result, node, damage.measure),
    0,
  );
}

function listHitNodes(
  result: RunResult,
  { measure, isTolerated, places }: PlacedDamage,
): readonly ServiceNode[] {
  return (result.services?.nodes ?? []).filter((node) => {
    const size = (places?.includes(node.name) ?? true) ? measureNode(result, node, measure) : 0;
    return size > 0 && !isTolerated(size);
  });
}

export function measureNode(result: RunResult, node: ServiceNode, measure: GoalMeasure): number {
  if (measure === 'outage') return measureWait(node.wait);
  if (measure === 'latency') return measureOwnLateness(node, result.services!.nodes);
  if (measure !== 'not_recovered') return sumDamage(listOwnDamage(node, measure));
  return Object.entries(result.clients ?? {}).filter(
    ([client, ending]) => ending === 'not_recovered' && hasClient(node, client),
  ).length;
}

/** Messages whose consumer the scenario stops are nothing to fix. */
export function listOwnDamage({ own }: Pick<ServiceNode, 'own'>, measure: GoalMeasure): readonly OwnDamage[] {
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

/** True if a source waited during most of this wait. That one is cured first. */
function waitsForSource({ name, wait, sources }: ServiceNode, nodes: readonly ServiceNode[]): boolean {
  return nodes.some(
    (other) =>
      other.wait !== null &&
      other.name !== name &&
      sources.some((source) => source.name === other.name) &&
      2 * (Math.min(wait!.until, other.wait.until) - Math.max(wait!.from, other.wait.from)) >=
        wait!.until - wait!.from,
  );
}

function identifyCause({ standstills: stalls }: RunResult, node: ServiceNode, measure: GoalMeasure): string {
  const [worst] = listOwnDamage(node, measure).toSorted((a, b) => b.count - a.count);
  if (worst !== undefined) return `${worst.reason} ${worst.causes[0] ?? ''}`;
  const stall = stalls.find(({ clients }) => clients.some((client) => hasClient(node, client)));
  return measure === 'latency' || stall === undefined ? '' : `${stall.kind} ${stall.hazard}`;
}
