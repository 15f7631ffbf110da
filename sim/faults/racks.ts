/**
 * Finds the nodes that fail together. If the user names neither racks nor zones, racks are guessed:
 * nodes with faster links to each other than to the others, or nodes whose names have the same part before the number.
 */
import type { Duration, Scenario } from '../scenario/model.ts';

/** Lists of nodes, one for each rack. */
export type Racks = readonly (readonly string[])[];

/** Groups of at least two nodes, but never all nodes. `named` are the racks that the user named; null: none. */
export function findRacks(
  scenario: Pick<Scenario, 'links'>,
  names: readonly string[],
  named: Racks | null,
): Racks {
  if (named !== null)
    return named
      .map((rack) => names.filter((name) => rack.includes(name)))
      .filter(({ length }) => length > 1 && length < names.length);
  const byLinks = groupNames(names, (a, b) => isNear(scenario, names, a, b));
  if (byLinks.length > 0) return byLinks;
  const byNames = places.map((place) => groupNames(names, (a, b) => place(a) === place(b)));
  return byNames.find((groups) => groups.length > 0) ?? [];
}

/** Functions that take the rack from a name: `rack1-a` and `rack1-b` are in `rack1`, `a1` and `a2` in `a`. */
const places: readonly ((name: string) => string)[] = [
  (name) => name.replace(/[-_.][^-_.]*$/, ''),
  (name) => name.replace(/\d+$/, ''),
];

function groupNames(
  names: readonly string[],
  belong: (a: string, b: string) => boolean,
): readonly (readonly string[])[] {
  const groups: string[][] = [];
  for (const name of names) {
    const own = groups.find(([first = '']) => belong(first, name));
    if (own === undefined) groups.push([name]);
    else own.push(name);
  }
  return groups.filter(({ length }) => length > 1 && length < names.length);
}

/** Factor for links within a rack: they are at least this many times as fast as the slowest link. */
const NEARER = 3;

function isNear({ links }: Pick<Scenario, 'links'>, names: readonly string[], a: string, b: string): boolean {
  const latency = (one: string, other: string): number =>
    links.reduce(
      (known, row) =>
        row.latency !== undefined && row.pairs.some((pair) => pair.includes(one) && pair.includes(other))
          ? getUsualUs(row.latency)
          : known,
      100,
    );
  const slowest = Math.max(
    ...names.flatMap((one) => names.filter((each) => each !== one).map((other) => latency(one, other))),
  );
  return latency(a, b) * NEARER <= slowest;
}

function getUsualUs(duration: Duration): number {
  return duration.kind === 'fixed' ? duration.us : duration.medianUs;
}
