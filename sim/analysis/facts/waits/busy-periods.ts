/**
 * Tracks when consumers were busy with messages that they already had, or paused between polls. Neither counts as a
 * wait.
 */
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import type { Journal } from '../../../kernel/journal.ts';
import { handlersOccupied, pollPlanned } from '../../../world/records/announcements.ts';
import type { Workload } from '../../../scenario/model.ts';
import { deriveSpans, measureOverlapUs, type Span, Spans } from '../cluster/spans.ts';
import { LONG_WAIT_US, SHORT_WAIT_US } from '../messages/accounts.ts';
import { listClientNames } from '../messages/availability.ts';
import type { GapSpan } from '../messages/gap-meter.ts';
import type { PossibleConsumer } from '../messages/stays.ts';
import { PollPauses } from './poll-pauses.ts';

/** The round trip from an acknowledgement to the next delivery does not end a period. */
const ROUND_TRIP_US = 10_000;

export class BusyPeriods {
  private readonly byClient = new Map<string, Spans<Span>>();
  /** Short periods that a wait may follow. They are kept apart, so that they do not displace the long ones. */
  private readonly shortByClient = new Map<string, Spans<Span>>();
  private readonly pollPauses = new Map<string, PollPauses>();

  constructor(journal: Journal) {
    journal.on(handlersOccupied, ({ timeUs, client, elapsedUs, durationUs }) => {
      const clientPeriods = getOrInsert(this.byClient, journal.text(client), () => new Spans<Span>());
      const { latest } = clientPeriods;
      const span = { fromUs: timeUs - elapsedUs, untilUs: timeUs + durationUs };
      if (latest === undefined) clientPeriods.begin(span);
      else if (span.fromUs - latest.untilUs <= ROUND_TRIP_US) latest.untilUs = span.untilUs;
      else if (latest.untilUs - latest.fromUs >= SHORT_WAIT_US) clientPeriods.begin(span);
      else {
        if (span.fromUs - latest.untilUs >= SHORT_WAIT_US)
          getOrInsert(this.shortByClient, journal.text(client), () => new Spans<Span>()).begin({ ...latest });
        Object.assign(latest, span);
      }
    });
    journal.on(pollPlanned, ({ timeUs, client, durationUs }) => {
      if (durationUs < SHORT_WAIT_US / 2) return;
      getOrInsert(this.pollPauses, journal.text(client), () => new PollPauses()).add(timeUs, durationUs);
    });
  }

  /** When the first of these clients would take a message that is due at this time. */
  findNextPollUs(clients: readonly PossibleConsumer[], timeUs: number): number {
    return clients.reduce((firstUs, { client }) => {
      const pause = this.pollPauses.get(client)?.findNext(timeUs + ROUND_TRIP_US);
      // The answer to the poll before the pause may have been on its way.
      const isPausing = pause !== undefined && pause.fromUs - timeUs < SHORT_WAIT_US;
      return Math.min(firstUs, isPausing ? pause.untilUs : timeUs);
    }, Infinity);
  }

  /**
   * The parts of a wait in which one of these clients had a free handler. A few duplicates in the middle of
   * an outage do not make two shorter ones of it. The handlers of a consumer on standby are not free. During
   * `handovers`, no client runs, so none is busy.
   */
  listIdleParts(
    clients: readonly PossibleConsumer[],
    { fromUs, untilUs }: GapSpan,
    hasSingleActive = false,
    handovers: readonly GapSpan[] = [],
  ): readonly GapSpan[] {
    const wait = { fromUs, untilUs };
    const ofClients = clients.map(({ client, workload: { startUs, stopUs } }) => [
      // A competing consumer counts as busy before its start and after its stop.
      ...(!hasSingleActive && startUs > fromUs ? [{ fromUs, untilUs: startUs }] : []),
      ...(!hasSingleActive && (stopUs ?? untilUs) < untilUs ? [{ fromUs: stopUs!, untilUs }] : []),
      ...(this.byClient.get(client)?.between(fromUs, untilUs) ?? []),
      ...(this.shortByClient.get(client)?.at(fromUs) ?? []),
    ]);
    const active = hasSingleActive ? 1 : clients.length;
    if (ofClients.filter(({ length }) => length > 0).length < active) return [wait];
    const busy = deriveSpans({ spans: ofClients.flat(), handovers }, (now) =>
      now.spans.length >= active && now.handovers.length === 0 ? {} : null,
    ).filter((span) => {
      if (span.fromUs <= fromUs) return true;
      const isInside = span.fromUs > fromUs && span.untilUs + ROUND_TRIP_US < untilUs;
      return measureOverlapUs(span, wait) >= (isInside ? LONG_WAIT_US : SHORT_WAIT_US);
    });
    return deriveSpans({ waits: [wait], busy }, (now) => (now.waits.length > now.busy.length ? {} : null));
  }

  /** The long periods in which every handler of the workload was at work. */
  listBusyParts(workload: Workload, endUs: number): readonly GapSpan[] {
    const run = {
      fromUs: workload.startUs,
      untilUs: Math.max(workload.startUs, Math.min(endUs, workload.stopUs ?? endUs)),
    };
    return deriveSpans({ run: [run], idle: this.listIdleParts(listInstances(workload), run) }, (now) =>
      now.run.length > now.idle.length ? {} : null,
    ).filter(({ fromUs, untilUs }) => untilUs - fromUs >= LONG_WAIT_US);
  }

  /** Sorts the workloads that share a wait by how long they were idle, longest first. */
  sortByIdleness(clients: readonly PossibleConsumer[], wait: GapSpan): readonly Workload[] {
    const byWorkload = groupBy(clients, ({ workload }) => workload);
    const measureIdleUs = (workload: Workload): number =>
      this.listIdleParts(byWorkload.get(workload)!, wait).reduce(
        (sum, part) => sum + part.untilUs - part.fromUs,
        0,
      );
    return [...byWorkload.keys()].toSorted((a, b) => measureIdleUs(b) - measureIdleUs(a));
  }
}

export function listInstances(workload: Workload): readonly PossibleConsumer[] {
  return listClientNames(workload).map((client) => ({ client, workload }));
}
