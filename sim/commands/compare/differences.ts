/** Differences between two results, and between two scenarios, by path. */
import type { Scalar, TimelineEvent } from '../../analysis/result/result.ts';
import { listSites, toWrittenForm } from '../../fixes/edits/sites.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { SetAnswer } from '../../analysis/result/answer.ts';
import { parseQuantity, time } from '../../scenario/units.ts';
import type { Parting } from './parting.ts';
import { ReadHeaders } from '../../scenario/redaction/read-headers.ts';
import { maskSetting } from '../../scenario/redaction/passwords.ts';
import type { SavedResult } from './saved-result.ts';
import type { HeadlineName } from '../../analysis/result/json-result.ts';

/** Value that differs; null if that side does not have it. Lists are given as JSON. */
export interface ValueDifference {
  readonly path: string;
  readonly a: Scalar;
  readonly b: Scalar;
}

/** First event that differs between two timelines; null if that run has no more events. */
export interface TimelineParting {
  /** Number of the event, counted from 1. */
  readonly event: number;
  readonly a: TimelineEvent | null;
  readonly b: TimelineEvent | null;
}

export interface Comparison {
  /** The outcome on each side; null if only one side has this run. */
  readonly answer: SetAnswer | null;
  readonly seed: number;
  /** Name of the scenario on both sides; empty if each side has only one scenario. */
  readonly name: string;
  /** Configuration on both sides, as JSON; empty if each side has only one configuration. */
  readonly cell: string;
  readonly same: boolean;
  /** Side that has this run while the other side does not; null: both sides have it. */
  readonly only: 'a' | 'b' | null;
  /** The better side by the ordering of runs; null if neither is better. */
  readonly better: 'a' | 'b' | null;
  readonly scenario: readonly ValueDifference[];
  readonly figures: readonly ValueDifference[];
  readonly rules: { readonly onlyA: readonly string[]; readonly onlyB: readonly string[] };
  readonly timeline: TimelineParting | null;
  readonly journals: boolean;
  readonly parting: Parting | null;
  readonly outcomes: { readonly a: HeadlineName | null; readonly b: HeadlineName | null };
  readonly hashes: { readonly a: string | null; readonly b: string | null };
}

/** The parts of a result that are compared value by value. People look for the first ones first. */
const COMPARED_PARTS = [
  'scorecard',
  'messages',
  'availability',
  'duration',
  'nodes',
  'queues',
  'rabbitmq',
  'clients',
  'by_workload',
  'by_queue',
  'resources',
  'members',
  'running',
  'views',
] as const;

/** Begins the path of a failed expectation among the differences. */
export const FAILED_PREFIX = 'failed: ';

/** Lists the values that differ, the failures, and the number of events of each kind. */
export function diffResults(a: SavedResult, b: SavedResult): readonly ValueDifference[] {
  const parts = COMPARED_PARTS.filter((part) => a[part] !== undefined && b[part] !== undefined);
  const [ofA, ofB] = [flattenResult(a, parts), flattenResult(b, parts)];
  // A count that only one side has was not measured on the other.
  const isMeasured = ({ path }: ValueDifference): boolean =>
    !/^(?:messages|by_queue|by_workload)\./.test(path) || (ofA.has(path) && ofB.has(path));
  return diffValues(ofA, ofB).filter(isMeasured);
}

function flattenResult(
  result: SavedResult,
  parts: readonly (keyof SavedResult)[],
): ReadonlyMap<string, Scalar> {
  const leaves = new Map<string, Scalar>([
    ['verdict', result.verdict === 'unchecked' ? 'passed' : result.verdict],
  ]);
  for (const failure of result.failures) leaves.set(FAILED_PREFIX + failure.expected, failure.observed);
  for (const part of parts) flatten(part, result[part], leaves);
  for (const { event, count = 1 } of result.timeline) {
    const path = `timeline: ${event}`;
    leaves.set(path, Number(leaves.get(path) ?? 0) + Number(count));
  }
  return leaves;
}

/** Empty unless both results list their rules. */
export function diffRules(a: SavedResult, b: SavedResult): Comparison['rules'] {
  if (a.rules === undefined || b.rules === undefined) return { onlyA: [], onlyB: [] };
  const ofA = new Set(a.rules);
  const ofB = new Set(b.rules);
  return {
    onlyA: [...ofA].filter((rule) => !ofB.has(rule)),
    onlyB: [...ofB].filter((rule) => !ofA.has(rule)),
  };
}

export function findTimelineParting(a: SavedResult, b: SavedResult): TimelineParting | null {
  // Bursts of messages are left out, because they follow from the other events.
  const [eventsA, eventsB] = [a, b].map(({ timeline }) =>
    timeline.filter(({ count }) => count === undefined),
  );
  for (let index = 0; index < Math.max(eventsA!.length, eventsB!.length); index += 1) {
    const ofA = eventsA![index] ?? null;
    const ofB = eventsB![index] ?? null;
    if (JSON.stringify(ofA) !== JSON.stringify(ofB)) return { event: index + 1, a: ofA, b: ofB };
  }
  return null;
}

/** The keys of a scenario file that describe or repeat its runs, and change none of them. */
const NO_SETTINGS = new Set(['seed', 'seeds', 'matrix', 'description', 'assumed']);

/**
 * Lists the settings that differ, by their paths for `--set`. A setting that a file leaves out has its default, if
 * that is known.
 */
export function diffScenarios(a: Scenario, b: Scenario): readonly ValueDifference[] {
  const [before, after] = [flattenSettings(a), flattenSettings(b)];
  const isWritten = (path: string): boolean => before.shown.has(path) || after.shown.has(path);
  const show = ({ shown, values }: typeof before, path: string): Scalar =>
    shown.get(path) ?? values.get(path) ?? null;
  return diffValues(before.values, after.values)
    .filter((difference) => !isSameDuration(difference))
    .filter(({ path }) => isWritten(path) || (before.values.has(path) && after.values.has(path)))
    .map(({ path }) => ({ path, a: show(before, path), b: show(after, path) }));
}

function isSameDuration({ a, b }: ValueDifference): boolean {
  const [first, second] = [a, b].map((each) =>
    typeof each === 'string' ? parseQuantity(time, each) : undefined,
  );
  return first !== undefined && first === second;
}

/** `values` includes the defaults. `shown` has the written settings without their secrets. */
function flattenSettings(scenario: Scenario) {
  const [values, shown] = [new Map<string, Scalar>(), new Map<string, Scalar>()];
  const { isSecret } = new ReadHeaders(scenario.source);
  for (const [key, value] of Object.entries(toWrittenForm(scenario))) {
    if (NO_SETTINGS.has(key) || (Array.isArray(value) && value.length === 0)) continue;
    flatten(key, value, values);
    flatten(key, value, shown, (path, leaf) => maskSetting(path, leaf, isSecret));
  }
  for (const { path, context, defaultValue } of listSites(scenario, []))
    if (context.value === undefined && isScalar(defaultValue)) values.set(path, defaultValue);
  return { values, shown };
}

/** A list of scalars is one value, as JSON. */
function flatten(
  path: string,
  value: unknown,
  into: Map<string, Scalar>,
  mask = <Leaf>(_path: string, leaf: Leaf): Leaf => leaf,
): void {
  if (typeof value !== 'object' || value === null) {
    into.set(path, isScalar(value) ? mask(path, value) : null);
    return;
  }
  if (Array.isArray(value) && value.every(isScalar)) into.set(path, JSON.stringify(mask(path, value)));
  else
    for (const [key, each] of Array.isArray(value) ? keyRowsByName(value) : Object.entries(value))
      flatten(`${path}.${key}`, each, into, mask);
}

/** Keys rows by their names, as `--set` does, or by their places if names are missing or not unique. */
function keyRowsByName(rows: readonly unknown[]): readonly (readonly [string, unknown])[] {
  const names = rows.map((row) => (row as { readonly name?: unknown } | null)?.name);
  const areNames = names.every((name) => typeof name === 'string') && new Set(names).size === names.length;
  return rows.map((row, nth) => [areNames ? String(names[nth]) : String(nth), row]);
}

function isScalar(value: unknown): value is Scalar {
  return value === null || ['string', 'number', 'boolean'].includes(typeof value);
}

function diffValues(
  a: ReadonlyMap<string, Scalar>,
  b: ReadonlyMap<string, Scalar>,
): readonly ValueDifference[] {
  return [...new Set([...a.keys(), ...b.keys()])]
    .filter((path) => a.get(path) !== b.get(path))
    .map((path) => ({ path, a: a.get(path) ?? null, b: b.get(path) ?? null }));
}
