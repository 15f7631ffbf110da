/** The lanes of the steps that disturbed or changed the cluster. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { SECOND_US } from '../../time.ts';
import { hasHit } from '../../world/records/step-report.ts';
import type { ChaosVerb } from '../../scenario/chaos/actions.ts';
import { isStaging } from '../../scenario/chaos/clients.ts';
import type { PerformedStep } from '../../scenario/chaos/row-model.ts';
import { describeStep } from '../../scenario/chaos/step-text.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import { maskPasswords } from '../../scenario/redaction/passwords.ts';
import type { RunFacts } from '../../analysis/facts/gather-facts.ts';
import type { FaultLane } from '../../analysis/result/lanes.ts';
import { formatCounted } from '../../text/phrases.ts';
import { findStep } from '../../analysis/causes/evidence/trace.ts';
import { listClientNames } from '../../analysis/facts/messages/availability.ts';

const ENDS_PROCESS: ReadonlySet<ChaosVerb> = new Set(['kill_client', 'kill_handler', 'restart_client']);

/** Faults come before the changes of an operator, so that they keep their lanes where room is scarce. */
export function listFaultLanes(facts: RunFacts): readonly FaultLane[] {
  const { steps, durationUs } = facts;
  const endsUs = findEndsUs(facts);
  const isFault = ({ action }: PerformedStep): number => Number(getVerb(action).purpose(action) === 'fault');
  const shown = steps.filter(isShown).toSorted((a, b) => isFault(b) - isFault(a));
  return [...groupBy(shown, nameStep)].map(([name, own]) => ({
    name,
    periods: own.map(({ number, timeUs }) => ({
      from: timeUs / SECOND_US,
      until: Math.max(timeUs, Math.min(durationUs, endsUs.get(number) ?? timeUs)) / SECOND_US,
    })),
  }));
}

/** By the number of each step. One that ends a client's process lasts until the process runs again. */
function findEndsUs({ scenario, steps, history }: RunFacts): ReadonlyMap<number, number> {
  const endsUs = new Map(history.steps.all.map(({ number, untilUs }) => [number, untilUs]));
  const ending = new Set(
    steps.flatMap(({ number, action }) => (ENDS_PROCESS.has(action.verb) ? number : [])),
  );
  if (ending.size === 0) return endsUs;
  for (const client of scenario.workloads.flatMap(listClientNames))
    for (const { kind, record, fromUs, untilUs } of history.waits.list('client', client)) {
      const step = findStep([record], history);
      if (step === null || !ending.has(step.number)) continue;
      // Without a supervisor, a killed process is back when it would have reconnected.
      if (
        kind === 'process_restart' ||
        kind === 'stopped' ||
        (kind === 'reconnect' && fromUs === step.timeUs)
      )
        endsUs.set(step.number, Math.max(untilUs, endsUs.get(step.number) ?? 0));
    }
  return endsUs;
}

/** At most `rows` lanes, in the order of time. The last has all the steps that have no lane of their own. */
export function fitFaultLanes(lanes: readonly FaultLane[], rows: number): readonly FaultLane[] {
  const own = lanes.slice(0, lanes.length > rows ? rows - 1 : rows);
  const periods = lanes.slice(own.length).flatMap((lane) => lane.periods);
  const name = formatCounted(periods.length, own.length === 0 ? 'step' : 'other step');
  return [
    ...own.toSorted((a, b) => a.periods[0]!.from - b.periods[0]!.from),
    ...(periods.length > 0 ? [{ name, periods }] : []),
  ];
}

/** The end of a fault's bar, or a node's lane, shows a `heal` or a `start`. */
function isShown({ action, report }: PerformedStep): boolean {
  const verb = getVerb(action);
  const purpose = verb.purpose(action);
  if (purpose === 'query' || purpose === 'health_check') return false;
  return hasHit(report) && !isStaging(action) && !(purpose === 'repair' && verb.kind === 'harmless');
}

function nameStep({ action, row }: PerformedStep): string {
  return row.action.verb === 'nemesis' ? row.action.verb : maskPasswords(describeStep(action, null).lane);
}
