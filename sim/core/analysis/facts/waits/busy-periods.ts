/** When consumers were busy with messages that they already had, which is no wait. */
import { getOrInsert } from '../../../../model/kernel/get-or-insert.ts';
import type { Journal } from '../../../../model/kernel/journal.ts';
import { handlersOccupied } from '../../../../model/world/records/announcements.ts';
import { handlerInterrupted } from '../../../../model/world/records/applications.ts';
import type { Workload } from '../../../scenario/model.ts';
import { deriveSpans, measureOverlapUs, type Span, Spans } from '../cluster/spans.ts';
import { LONG_WAIT_US, SHORT_WAIT_US } from '../messages/accounts.ts';
import { listClientNames } from '../messages/availability.ts';
import type { GapSpan } from '../messages/gap-meter.ts';

/** The round trip from an acknowledgement to the next delivery does not end a period. */
const ROUND_TRIP_US = 10_000;

export class BusyPeriods {
  private readonly byClient = new Map<string, Spans<Span>>();
  /** Short periods that a wait may follow. They are kept apart, so that they do not displace the long ones. */
  private readonly shortByClient = new Map<string, Spans<Span>>();

  constructor(journal: Journal) {
    journal.on(handlersOccupied, ({ timeUs, client, elapsedUs, durationUs }) => {
      const own = getOrInsert(this.byClient, journal.text(client), () => new Spans<Span>());
      const { latest } = own;
      const span = { fromUs: timeUs - elapsedUs, untilUs: timeUs + durationUs };
      if (latest === undefined) own.begin(span);
      else if (span.fromUs - latest.untilUs <= ROUND_TRIP_US) latest.untilUs = span.untilUs;
      else if (latest.untilUs - latest.fromUs >= SHORT_WAIT_US) own.begin(span);
      else {
        if (span.fromUs - latest.untilUs >= SHORT_WAIT_US)
          getOrInsert(this.shortByClient, journal.text(client), () => new Spans<Span>()).begin({ ...latest });
        Object.assign(latest, span);
      }
    });
    journal.on(handlerInterrupted, ({ timeUs, workload }) => {
      const latest = this.byClient.get(journal.text(workload))?.latest;
      if (latest !== undefined) latest.untilUs = Math.min(latest.untilUs, timeUs);
    });
  }

  /** When the latest period of the client ends; -1 if it had none. */
  getLatestEndUs(client: string): number {
    return this.byClient.get(client)?.latest?.untilUs ?? -1;
  }

  /**
   * The parts of a wait in which some client of these workloads had a free handler. A few duplicates in the middle of
   * an outage do not make two shorter ones of it. With `reader`, only that client counts.
   */
  listIdleParts(
    consumers: readonly Workload[],
    { fromUs, untilUs }: GapSpan,
    reader?: string,
  ): readonly GapSpan[] {
    const wait = { fromUs, untilUs };
    const ofClients = consumers.flatMap((workload) =>
      (reader === undefined ? listClientNames(workload) : [reader]).map((client) => [
        // A competitor that starts later has no free handler either.
        ...(consumers.length > 1 && workload.startUs > fromUs ? [{ fromUs, untilUs: workload.startUs }] : []),
        ...(this.byClient.get(client)?.between(fromUs, untilUs) ?? []),
        ...(this.shortByClient.get(client)?.at(fromUs) ?? []),
      ]),
    );
    if (ofClients.some(({ length }) => length === 0)) return [wait];
    const busy = deriveSpans({ spans: ofClients.flat() }, ({ spans }) =>
      spans.length === ofClients.length ? {} : null,
    ).filter((span) => {
      if (span.fromUs <= fromUs) return true;
      const isInside = span.fromUs > fromUs && span.untilUs + ROUND_TRIP_US < untilUs;
      return measureOverlapUs(span, wait) >= (isInside ? LONG_WAIT_US : SHORT_WAIT_US);
    });
    return deriveSpans({ waits: [wait], busy }, (now) => (now.waits.length > now.busy.length ? {} : null));
  }

  /** The long periods in which every handler of the workload was at work. */
  listBusyParts(workload: Workload, endUs: number): readonly GapSpan[] {
    const run = { fromUs: 0, untilUs: endUs };
    return deriveSpans({ run: [run], idle: this.listIdleParts([workload], run) }, (now) =>
      now.run.length > now.idle.length ? {} : null,
    ).filter(({ fromUs, untilUs }) => untilUs - fromUs >= LONG_WAIT_US);
  }

  /** Of the workloads that share a wait, those that were idle for longest come first. */
  sortByIdleness(consumers: readonly Workload[], wait: GapSpan): readonly Workload[] {
    const measureIdleUs = (workload: Workload): number =>
      this.listIdleParts([workload], wait).reduce((sum, part) => sum + part.untilUs - part.fromUs, 0);
    return consumers.toSorted((a, b) => measureIdleUs(b) - measureIdleUs(a));
  }
}
