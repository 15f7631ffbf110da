/** The common parts of exporters, and the journal as NDJSON. */
import type { RunEvents, WatchedRun } from '../../adapters/events/watch-run.ts';
import { describeRole } from '../../../scenario/workload-roles.ts';
import { getWorkloadClients } from '../../../scenario/workload-clients.ts';
import type { Scenario } from '../../../scenario/model.ts';

export type Write = (text: string) => void;

export interface Exporter {
  /** Subscribes before the first event. */
  listen?(events: RunEvents): void;
  /** Ends the export after the run. Closes everything that is still open. */
  end?(run: WatchedRun): void;
}

export function createNdjsonExporter(write: Write): Exporter {
  return {
    listen: (events) =>
      events.onJournalEntry(({ time, record, fields }) =>
        write(`${JSON.stringify({ time, record, ...fields })}\n`),
      ),
  };
}

/** Returns the names of clients that publish without confirms or transactions. */
export function listUnansweredClients(workloads: Scenario['workloads']): ReadonlySet<string> {
  const names = workloads.flatMap((workload) => {
    const spec = describeRole(workload).publishes;
    const isAnswered = spec !== null && (spec.confirms || spec.transaction !== undefined);
    return isAnswered ? [] : getWorkloadClients(workload).map(({ name }) => name);
  });
  return new Set(names);
}
