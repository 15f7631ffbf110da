/** The common parts of exporters, and the journal as NDJSON. */
import type { RunEvents, WatchedRun } from '../../../core/public/clients.ts';
import { listStuckGroups } from '../../../core/public/figures.ts';
import type { RunResult, SeriesPoint } from '../../../core/public/results.ts';
import { describeRole, getWorkloadClients, type Scenario } from '../../../core/public/scenario.ts';

export type Write = (text: string) => void;

export interface Exporter {
  /** Subscribes before the first event. */
  listen?(events: RunEvents): void;
  /** Ends the export after the run. Closes everything that is still open. */
  end?(run: WatchedRun): void;
}

/** Stuck jobs have no series of their own, so each group counts at the time of its oldest job. */
export function listStuckPoints(result: RunResult): readonly SeriesPoint[] {
  return listStuckGroups(result).map(({ from, jobs }) => ({ at: from, count: jobs }));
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
