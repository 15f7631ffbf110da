/** Determines which nodes of an incident are back in service, as far as the logs show. */
import { chooseVerb, list } from '../../../text/phrases.ts';
import type { TimedEvent } from '../logs/log-book.ts';
import type { FaultKind } from './fault.ts';
import type { Incident } from './incidents.ts';
import type { LoggedOutage } from '../evidence/outages.ts';

/** `starting`: the node began to boot, but had not finished when the logs end. */
export type NodeEnd = 'back' | 'starting' | 'down';

/** An incident can end this long before the last line of a node that dies. */
const endLateMs = 5_000;
export const endings: ReadonlySet<FaultKind> = new Set(['kill', 'power_off', 'stop', 'stop_app']);

/** The first moment after `ms` at which the node was running again, by its own log or by that of a peer. */
export function findReturnMs(name: string, ms: number, events: readonly TimedEvent[]): number | null {
  const back = events.find(
    ({ event, node, peer, atMs }) =>
      atMs > ms && ((event === 'node_started' && node === name) || (event === 'rabbit_up' && peer === name)),
  );
  return back?.atMs ?? null;
}

/** The final state of each node that died or was stopped in an incident, by its full name. */
export function findFinalStates(
  { faults, toMs }: Incident,
  outages: readonly LoggedOutage[],
): ReadonlyMap<string, NodeEnd> {
  const gone = new Set(faults.flatMap(({ kind, node }) => (endings.has(kind) ? [node] : [])));
  return new Map(
    [...gone].toSorted().map((name) => {
      const last = outages.findLast(({ node, endMs }) => node === name && endMs <= toMs + endLateMs);
      if (last === undefined || last.bootMs === null) return [name, 'down'];
      return [name, last.servesMs === null ? 'starting' : 'back'];
    }),
  );
}

/** Completes a sentence about nodes that went down: ` and came back.` */
export function returnText(
  nodes: readonly string[],
  ends: ReadonlyMap<string, NodeEnd>,
  short: (name: string) => string,
): string {
  const ending = (end: NodeEnd): readonly string[] =>
    nodes.filter((name) => (ends.get(name) ?? 'down') === end).map(short);
  const back = ending('back');
  const starting = ending('starting');
  if (back.length === nodes.length) return ' and came back.';
  if (back.length > 0) return `, and only ${list(back)} came back.`;
  if (starting.length === 0)
    return ` and ${chooseVerb(nodes, 'is', 'are')} still down at the end of the logs.`;
  const booting = 'began to restart, but the logs do not show a completed boot.';
  return starting.length === nodes.length ? ` and ${booting}` : `. ${list(starting)} ${booting}`;
}
