/** Faults as rows of `chaos`, on the clock of the scenario. */
import type { DataMap } from '../../../scenario/text/document.ts';
import type { InferredFault, BrokenLink } from '../faults/fault.ts';
import { toActions } from '../faults/fault-rows.ts';
import type { ScenarioClock } from './scenario-clock.ts';

/** Nodes find each other so long after a link works again. `timings.reconnect` of the scenario is the same. */
export const reconnectMs = 500;

export const readSeconds = ({ at }: DataMap): number => (typeof at === 'string' ? Number.parseFloat(at) : 0);

export function buildChaosRows(
  faults: readonly InferredFault[],
  short: (name: string) => string,
  clock: ScenarioClock,
): readonly DataMap[] {
  const at = (ms: number): string => `${Math.max(0, Math.round(clock.secondsOf(ms) * 100) / 100)}s`;
  return faults
    .flatMap((fault) => toChaosRows(fault, short, at))
    .toSorted((a, b) => readSeconds(a) - readSeconds(b));
}

function toChaosRows(
  fault: InferredFault,
  short: (name: string) => string,
  at: (ms: number) => string,
): readonly DataMap[] {
  const { kind, what, groups, links, atMs, untilMs } = fault;
  const begins = (action: DataMap): DataMap => ({ at: at(atMs), ...action });
  const during = (action: DataMap): DataMap => {
    if (untilMs === null) return begins(action);
    const seconds = Number.parseFloat(at(untilMs)) - Number.parseFloat(at(atMs));
    return { ...begins(action), for: `${Math.max(0.1, Math.round(seconds * 100) / 100)}s` };
  };
  // A scenario has its own names for nodes, and one version.
  const actions = toActions(
    { ...fault, what: kind === 'forget' ? `rabbit@${short(what)}` : what },
    short,
  ).map(({ to: _version, ...action }) => action);
  if (kind === 'freeze' || kind === 'fill_memory' || kind === 'fill_disk') return actions.map(during);
  if (kind === 'reset') return actions.map(begins);
  // Each link comes back at its own time: the order decides what autoheal sees.
  const cut = kind === 'partition' ? listPartitionLinks(groups, links) : links;
  const back = cut.flatMap(({ pair, backMs }) =>
    backMs === null ? [] : [{ at: at(Math.max(backMs - reconnectMs, atMs)), heal: [pair.map(short)] }],
  );
  return [...actions.map(begins), ...back];
}

/** All links of a partition, from the first side to the others. A link that no log names came back with the others. */
export function listPartitionLinks(
  groups: InferredFault['groups'],
  links: readonly BrokenLink[],
): readonly BrokenLink[] {
  const backMs = links.find((link) => link.backMs !== null)?.backMs ?? null;
  return groups.flatMap((group, nth) =>
    group.flatMap((node) =>
      groups
        .slice(nth + 1)
        .flat()
        .map((other): BrokenLink => {
          const known = links.find(({ pair }) => pair.includes(node) && pair.includes(other));
          return { pair: [node, other], backMs: known === undefined ? backMs : known.backMs };
        }),
    ),
  );
}
