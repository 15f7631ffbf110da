/** Compares how a real library and its model got through a fault. It needs no broker. */
import { simulate } from '../../sim/runner/simulate.ts';
import {
  ADDRESSES,
  buildLibraryScenario,
  FAULT_AT_S,
  LIBRARY_NAMES,
  type LibraryFault,
  type RealLibrary,
  toWorkloadName,
} from './faults.ts';
import { addEvent, type ConsumerEvent, readLibraryRecording } from './recording.ts';

/** Java and Bunny shuffle their addresses, so only some seeds begin and go on where the real run did. */
const SEEDS_MAX = 24;
const NEAR_SHARE = 0.25;
const NEAR_SECONDS = 5;

/** Times count from the fault. Null: it did not happen. */
export interface LibraryRecovery {
  readonly noticedS: number | null;
  /** The node of the last connection. */
  readonly node: string;
  readonly consumesAgainS: number | null;
}

export interface LibraryComparison {
  readonly library: RealLibrary;
  readonly real: LibraryRecovery;
  /** The first seed that agrees, or else the first that begins on the same node. */
  readonly simulated: LibraryRecovery;
  readonly agrees: boolean;
}

export function compareLibraries(fault: LibraryFault): readonly LibraryComparison[] {
  const { libraries } = readLibraryRecording(fault.name);
  const delayed = delayCommands(
    fault,
    Object.values(libraries).flatMap(({ events }) => events),
  );
  const compared = new Map<RealLibrary, LibraryComparison>();
  const listOpen = () => LIBRARY_NAMES.filter((library) => compared.get(library)?.agrees !== true);
  for (let seed = 1; seed <= SEEDS_MAX && listOpen().length > 0; seed += 1) {
    const eventsByWorkload = simulateEvents(delayed, seed);
    for (const library of listOpen()) {
      const events = eventsByWorkload.get(toWorkloadName(library))!;
      if (events[0]?.[2] !== ADDRESSES[0]) continue;
      const real = measureRecovery(libraries[library].events);
      const simulated = measureRecovery(events);
      const agrees = isSameRecovery(real, simulated);
      if (agrees || !compared.has(library)) compared.set(library, { library, real, simulated, agrees });
    }
  }
  return LIBRARY_NAMES.map((library) => compared.get(library)!);
}

/**
 * Delays each command by as much as its real effect came later than its simulated one. On a busy machine, RabbitMQ's
 * tools take many seconds to start, which says nothing about the libraries. No command is moved to an earlier time.
 */
function delayCommands(fault: LibraryFault, real: readonly ConsumerEvent[]): LibraryFault {
  const chaos = fault.chaos.map((step) => {
    if (!('rabbitmqctl' in step)) return step;
    const atS = Number.parseFloat(step.at);
    const simulated = [...simulateEvents(fault, 1).values()].flat();
    const delayS = findFirstEffectS(real, atS) - findFirstEffectS(simulated, atS);
    return delayS > 0 ? { ...step, at: `${Math.round(1_000 * (atS + delayS))}ms` } : step;
  });
  return { ...fault, chaos };
}

function findFirstEffectS(events: readonly ConsumerEvent[], fromS: number): number {
  const effects = events.filter(([timeS, kind]) => kind === 'interrupted' && timeS >= fromS);
  return Math.min(...effects.map(([timeS]) => timeS));
}

type TraceLine = Readonly<Record<'time' | 'record' | 'workload' | 'node', string>>;

const EVENTS_BY_RECORD: Readonly<Record<string, ConsumerEvent[1]>> = {
  connection_opened: 'connected',
  connection_lost: 'interrupted',
  channel_closed: 'interrupted',
  consumer_cancelled: 'interrupted',
  delivered: 'delivery',
};

/** What the simulated consumers would have reported, by workload. */
function simulateEvents(fault: LibraryFault, seed: number): ReadonlyMap<string, readonly ConsumerEvent[]> {
  const byWorkload = new Map(
    LIBRARY_NAMES.map((library) => [toWorkloadName(library), [] as ConsumerEvent[]]),
  );
  const onTraceLine = (line: string): void => {
    const { time, record, workload, node } = JSON.parse(line) as TraceLine;
    const timeS = Number(time);
    const kind = EVENTS_BY_RECORD[record];
    const events = byWorkload.get(workload);
    if (kind === undefined || events === undefined || timeS > fault.lengthS) return;
    addEvent(events, kind === 'connected' ? [timeS, kind, node] : [timeS, kind]);
  };
  simulate(buildLibraryScenario(fault, LIBRARY_NAMES), { seed, onTraceLine });
  return byWorkload;
}

function measureRecovery(events: readonly ConsumerEvent[]): LibraryRecovery {
  const noticed = events.findIndex(([, kind]) => kind === 'interrupted');
  const again = events.find(([, kind], index) => noticed >= 0 && index > noticed && kind === 'delivery');
  const sinceFaultS = (event: ConsumerEvent | undefined): number | null =>
    event === undefined ? null : Math.round(10 * (event[0] - FAULT_AT_S)) / 10;
  return {
    noticedS: sinceFaultS(events[noticed]),
    node: events.findLast(([, kind]) => kind === 'connected')?.[2] ?? '',
    consumesAgainS: sinceFaultS(again),
  };
}

function isSameRecovery(real: LibraryRecovery, simulated: LibraryRecovery): boolean {
  return (
    real.node === simulated.node &&
    isNearInTime(real.noticedS, simulated.noticedS) &&
    isNearInTime(real.consumesAgainS, simulated.consumesAgainS)
  );
}

function isNearInTime(realS: number | null, simulatedS: number | null): boolean {
  if (realS === null || simulatedS === null) return realS === simulatedS;
  return Math.abs(realS - simulatedS) <= Math.max(NEAR_SECONDS, NEAR_SHARE * realS);
}
