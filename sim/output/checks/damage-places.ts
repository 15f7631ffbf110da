/** Finds the queues and workloads that have a run's damage, so that an `Accept` line allows it nowhere else. */
import type { CheckedExpectation } from '../../analysis/result/checked-expectation.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import type { JobGroup } from '../../analysis/result/work.ts';
import { findGroupColumn, type ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { collectDeclarations } from '../../scenario/declared.ts';
import type { Scenario } from '../../scenario/model.ts';
import { isPublisher } from '../../scenario/workload-roles.ts';
import { toDisplayName } from '../../world/records/resource-name.ts';

/** A line with more limits on one column than this is too long to review. */
const PLACES_MAX = 12;

export interface PlacedDamage extends Pick<JobGroup, 'queue' | 'consumers' | 'publishers' | 'jobs'> {
  readonly column: ScorecardColumn;
  /** True if it has failed a check, and false if the scenario names it. */
  readonly hasFailed: boolean;
}

export type DamagePlace = readonly [section: 'queues' | 'workloads', name: string];

export function listPlacedDamage(
  { work, messages }: AnalysedResult,
  checked: readonly CheckedExpectation[],
): readonly PlacedDamage[] {
  // The groups of a check are copies if the run was made by a worker, so they are compared by their content.
  const failed = checked
    .filter(({ held }) => !held)
    .map(({ column, brokenBy }) => ({
      column,
      groups: brokenBy && new Set(brokenBy.map((each) => JSON.stringify(each))),
    }));
  const failedByColumn = groupBy(failed, ({ column }) => column);
  return work.groups.flatMap((group) => {
    const column = findGroupColumn(group, messages);
    if (column === undefined) return [];
    const content = JSON.stringify(group);
    const hasFailed = (failedByColumn.get(column) ?? []).some(({ groups }) => groups?.has(content) ?? true);
    const { queue, consumers, publishers, jobs } = group;
    return { column, queue, consumers, publishers, jobs, hasFailed };
  });
}

/**
 * The places at which a column has failed in any of the runs, each with its count in the worst run. Null if some of
 * that damage has no place that `expect` can name, or if there are too many.
 */
export function locateDamage(
  scenario: Scenario,
  column: ScorecardColumn,
  runs: readonly (readonly PlacedDamage[])[],
): readonly (readonly [place: DamagePlace, count: number])[] | null {
  const listPlaces = createPlacer(scenario);
  const failed = runs.flat().filter((each) => each.column === column && each.hasFailed);
  const found = failed.map(listPlaces);
  const places = [...groupBy(found.flat(), (place) => place.join()).values()].map(([first]) => first!);
  if (places.length === 0 || places.length > PLACES_MAX || found.some(({ length }) => length === 0))
    return null;
  const count = (place: DamagePlace, run: readonly PlacedDamage[]): number =>
    run.reduce((sum, each) => sum + (each.column === column && isAt(place, each) ? each.jobs : 0), 0);
  return places.map((place) => [place, runs.reduce((most, run) => Math.max(most, count(place, run)), 0)]);
}

/** The consumers that have a duplicate in none of the runs; none if there are too many. */
export function listConsumersWithoutDuplicates(
  runs: readonly { readonly damage: readonly PlacedDamage[]; readonly consumers: readonly string[] }[],
): readonly string[] {
  const duplicates = runs.flatMap(({ damage }) => damage).filter(({ column }) => column === 'duplicates');
  const affected = new Set(duplicates.flatMap(({ consumers }) => consumers));
  const spared = (runs[0]?.consumers ?? []).filter(
    (name) => !affected.has(name) && runs.every(({ consumers }) => consumers.includes(name)),
  );
  return affected.size === 0 || spared.length > PLACES_MAX ? [] : spared;
}

function createPlacer(scenario: Scenario): (damage: PlacedDamage) => readonly DamagePlace[] {
  const queues = new Set(collectDeclarations(scenario).queues.map(({ name }) => toDisplayName(name)));
  const workloads = new Set(scenario.workloads.map(({ name }) => name));
  // A limit on a service counts its inputs, and not what it publishes.
  const senders = new Set(scenario.workloads.filter(isPublisher).map(({ name }) => name));
  const select = (names: readonly string[], known: ReadonlySet<string>): readonly DamagePlace[] =>
    names.every((name) => known.has(name)) ? names.map((name) => ['workloads', name]) : [];
  return ({ column, queue, consumers, publishers }) => {
    const ofPublishers = select(publishers, senders);
    if ((column === 'unconfirmed' || column === 'refused') && ofPublishers.length > 0) return ofPublishers;
    if (queues.has(queue)) return [['queues', queue]];
    return consumers.length > 0 ? select(consumers, workloads) : ofPublishers;
  };
}

function isAt([section, name]: DamagePlace, { queue, consumers, publishers }: PlacedDamage): boolean {
  return section === 'queues' ? queue === name : consumers.includes(name) || publishers.includes(name);
}
