/** Judges an edit by what clients sent and acknowledged. It reads neither the ledger nor the scorecard. */
import { watchWorkloads } from '../../sim/tools/adapters/events/workload-events.ts';
import { getOrInsert } from '../../sim/kernel/get-or-insert.ts';
import type { Journal } from '../../sim/kernel/journal.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { DEAD_LETTERS } from './service-setups.ts';

export interface ClientHistoryCounts {
  /** The queues from which a message was processed. */
  readonly servedQueues: number;
  readonly offered: number;
  /** Sent, and processed by nobody, or by fewer subscribers than other messages. */
  readonly missing: number;
  readonly unsent: number;
  readonly repeated: number;
  /** The longest pause in the confirms of a publisher or the deliveries of a queue. */
  readonly pauseSeconds: number;
  /** The same by publishing workload and by queue, from the first fault on. */
  readonly pauses: Readonly<Record<string, number>>;
  readonly isFaultInTraffic: boolean;
}

/** Returns a function that gives the figures once the run is over. */
export function watchClients({ chaos, workloads }: Scenario, journal: Journal): () => ClientHistoryCounts {
  const processedFrom = new Map<string, Set<string>>();
  const lastUs = new Map<string, number>();
  const withoutAcks = new Set(
    workloads.flatMap((each) => (each.kind === 'consume' && each.ack === 'auto' ? each.queue : [])),
  );
  let [unsent, repeated, pauseUs] = [0, 0, 0];
  const pauses: Record<string, number> = {};
  const first = chaos.find(({ action }) => action.verb !== 'freeze_client')?.when;
  const faultUs = first?.kind === 'at' ? first.atUs : 0;
  /** When each message was last published or delivered. */
  const seenUs = new Map<string, number>();
  const noteProgress = (flow: string, timeUs: number, dueUs?: number): void => {
    pauseUs = Math.max(pauseUs, timeUs - (lastUs.get(flow) ?? timeUs));
    const owner = flow.replace(/\.\d+$/, '');
    const sinceUs = Math.max(faultUs, dueUs ?? 0, lastUs.get(flow) ?? dueUs ?? timeUs);
    pauses[owner] = Math.max(pauses[owner] ?? 0, (timeUs - sinceUs) / 1_000_000);
    lastUs.set(flow, timeUs);
  };
  watchWorkloads(journal, (event) => {
    if (event.kind === 'publish_skipped') unsent += 1;
    if (!('message' in event)) return;
    const queues = getOrInsert(processedFrom, event.message.id, () => new Set<string>());
    if (event.kind === 'confirmed') noteProgress(event.client, event.timeUs);
    if (event.kind === 'published') seenUs.set(event.message.id, event.timeUs);
    if (!('queue' in event)) return;
    if (event.kind === 'delivered') {
      // Dead letters are rare, so their consumer only waits while one is under way.
      noteProgress(
        event.queue,
        event.timeUs,
        event.queue === DEAD_LETTERS ? seenUs.get(event.message.id) : undefined,
      );
      seenUs.set(event.message.id, event.timeUs);
    }
    if (event.kind === 'dropped' && withoutAcks.has(event.queue)) queues.delete(event.queue);
    if (event.kind !== (withoutAcks.has(event.queue) ? 'delivered' : 'acked')) return;
    if (queues.has(event.queue)) repeated += 1;
    queues.add(event.queue);
  });
  return () => {
    const messages = [...processedFrom.values()];
    const copies = Math.max(1, ...messages.map(({ size }) => size));
    const endUs = Math.max(...lastUs.values());
    return {
      servedQueues: new Set(messages.flatMap((queues) => [...queues])).size,
      offered: messages.length + unsent,
      missing: messages.filter(({ size }) => size < copies).length,
      unsent,
      repeated,
      pauseSeconds: pauseUs / 1_000_000,
      pauses,
      isFaultInTraffic: chaos.some(({ when }) => when.kind === 'at' && when.atUs < endUs),
    };
  };
}

export function isSoundRun({ missing, servedQueues, isFaultInTraffic }: ClientHistoryCounts): boolean {
  return missing === 0 && servedQueues > 0 && isFaultInTraffic;
}

/**
 * Breaking: a message is missing, a queue is no longer served, no fault meets traffic, or pauses or unsent messages
 * have more than doubled. Harmless: nothing grew by much more than a quarter. People would disagree about the rest.
 */
export function judgeEdit(
  before: readonly ClientHistoryCounts[],
  after: readonly ClientHistoryCounts[],
): 'breaking' | 'harmless' | 'debatable' {
  type Amount = Exclude<keyof ClientHistoryCounts, 'isFaultInTraffic' | 'pauses'>;
  const findMost = (runs: readonly ClientHistoryCounts[], key: Amount): number =>
    Math.max(...runs.map((run) => run[key]));
  const exceeds = (key: Amount, factor: number, slack: number): boolean =>
    findMost(after, key) > factor * findMost(before, key) + slack;
  const fell = (key: Amount, slack: number): boolean => findMost(after, key) < findMost(before, key) - slack;
  if (
    !after.every(isSoundRun) ||
    fell('servedQueues', 0) ||
    exceeds('pauseSeconds', 2, 5) ||
    exceeds('unsent', 2, 10)
  )
    return 'breaking';
  const hasGrown =
    exceeds('pauseSeconds', 1.25, 1) || exceeds('unsent', 1.25, 2) || exceeds('repeated', 1.25, 2);
  return hasGrown || fell('offered', 2) ? 'debatable' : 'harmless';
}
