/** The state of the cluster at the worst moment of an incident, for its picture. */
import type { WorstMoment } from './report-data.ts';
import { toPrintable } from '../../../text/printable.ts';
import { toWallClock } from '../logs/calendar.ts';
import type { Logs } from '../logs/log-book.ts';
import type { Reconstruction } from '../reconstruction.ts';
import type { InferredFault, FaultKind } from '../faults/fault.ts';
import { findLostQuorum } from '../faults/lost-quorum.ts';
import { createProseNamer } from '../node-names.ts';
import { endings, findReturnMs } from '../faults/returns.ts';
import { findWorstFault } from '../faults/summary.ts';

const states: Readonly<Partial<Record<FaultKind, WorstMoment['nodes'][number]['state']>>> = {
  kill: 'down',
  power_off: 'down',
  stop: 'stopped',
  stop_app: 'stopped',
  freeze: 'frozen',
};
const alarms: Readonly<Partial<Record<FaultKind, string>>> = {
  fill_memory: 'memory alarm',
  fill_disk: 'disk alarm',
};

/** Null for a single node. */
export function findWorstMoment({ incident, offsetMinutes }: Reconstruction, logs: Logs): WorstMoment | null {
  const worst = findWorstFault(incident, logs);
  if (worst === null || logs.members.length < 2) return null;
  const atMs = findLostQuorum(incident, logs)?.fromMs ?? worst.atMs;
  const findEndMs = ({ kind, node, latestMs, untilMs }: InferredFault): number =>
    (endings.has(kind) ? findReturnMs(node, latestMs, logs.events) : untilMs) ?? Infinity;
  const active = incident.faults.filter((fault) => fault.atMs <= atMs && atMs < findEndMs(fault));
  const shorten = createProseNamer(logs);
  const short = (name: string): string => toPrintable(shorten(name));
  const sides = active.find(({ kind }) => kind === 'partition')?.groups ?? [];
  return {
    time: toWallClock(atMs, offsetMinutes).time,
    nodes: [...new Set([...sides.flat(), ...logs.members])].map((name) => {
      const own = active.filter(({ node }) => node === name);
      return {
        name: short(name),
        state: own.flatMap(({ kind }) => states[kind] ?? []).at(-1) ?? 'running',
        alarms: own.flatMap(({ kind }) => alarms[kind] ?? []),
      };
    }),
    cuts: active
      .filter(({ kind }) => kind !== 'reset' && kind !== 'freeze')
      .flatMap(({ links }) => links.map(({ pair: [a, b] }) => [short(a), short(b)] as const)),
  };
}
