/**
 * Availability: the longest times without a confirm and without a delivery while clients wanted one, for the run and
 * for each client.
 *
 * Publishers with confirms want confirms from their start until they have stopped and every publish has an answer. A
 * publisher with a number of `messages` and no stop has stopped with its last publish. Consumers want deliveries from
 * their start, but not before the first publisher starts, until their stop. After the last publisher has stopped,
 * consumers want deliveries only while messages are left for them: an empty queue is not an outage. The metric for all
 * consumers together also counts the time in which messages wait because the next consumer is late.
 */
import { OUTAGE_MIN_SECONDS } from '../../result/ordering.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type { Journal } from '../../../kernel/journal.ts';
import { connectionLost, connectionOpened } from '../../../world/records/cluster.ts';
import { delivered, nacked, published, publishSkipped } from '../../../world/records/messages.ts';
import type { Workload } from '../../../scenario/model.ts';
import { SlowPublisher } from './slow-publisher.ts';
import { LONG_WAIT_US, type PublisherAccount, SHORT_WAIT_US } from './accounts.ts';
import { GapMeter, type GapSpan } from './gap-meter.ts';
import { measureEndToEnd, LatencyHistogram } from './latency-histogram.ts';
import type { AvailabilityMetrics } from '../../result/result.ts';
import type { ClientWait } from '../../result/wait.ts';
import { pickLongest } from '../../result/waits.ts';
import {
  describeRole,
  hasRandomArrivals,
  isCaller,
  isPublisher,
  isReceiver,
  isSubscriber,
} from '../../../scenario/workload-roles.ts';
import { SECOND_US } from '../../../time.ts';
import { isMqtt } from '../../../world/records/protocols.ts';
import type { Timetable } from '../../../kernel/timetable.ts';
import type { Timetables } from './timetables.ts';

const FOREVER_US = Number.MAX_SAFE_INTEGER;

/**
 * A time without deliveries is an outage if it lasts at least `SILENCE_MIN_US` and at least `SILENCE_MIN_TIMES` times
 * the usual time between two deliveries. Fewer than `DELIVERIES_MIN` deliveries show no usual time, so no outage is
 * reported.
 */
const SILENCE_MIN_US = 3 * SECOND_US;
const SILENCE_MIN_TIMES = 20;
const DELIVERIES_MIN = 10;

/** A consumer is late if it starts this long after the first publisher, or after the previous consumer stopped. */
const LATE_US = 3 * SECOND_US;
/** Time that a consumer needs from its start to its first message, including the connection. */
const STARTING_US = SECOND_US;

/** A publisher waits if it gets no confirm for this time plus its slack. */
const WAIT_MIN_US = SECOND_US;

/** Says which clients still wait for something when the workloads end. */
export interface OpenWaits {
  /** The time of this client's last publish that may still be answered; undefined if there is none. */
  readonly findUnansweredUs: (client: string) => number | undefined;
  /** True if messages are left for this client. */
  readonly awaitsDelivery: (client: string) => boolean;
}

/** The latencies of what finished, for the run or for one client. */
export interface FinishedLatencies {
  readonly confirm: LatencyHistogram;
  readonly endToEnd: LatencyHistogram;
}

export interface AvailabilitySummary {
  readonly latencies: FinishedLatencies;
  readonly clientLatencies: ReadonlyMap<string, FinishedLatencies & { readonly workload: Workload }>;
  readonly availability: AvailabilityMetrics;
  readonly byClient: ReadonlyMap<string, AvailabilityMetrics>;
  /** The waits for confirms, and the long periods in which a client published nothing. */
  readonly waits: readonly ClientWait[];
  /** The number of different messages that each client published. */
  readonly published: ReadonlyMap<string, number>;
  /** The longest time without a delivery, if the scenario had no consumer then. */
  readonly unattended: GapSpan | null;
  /** The time of the last delivery to any client; 0 if there was none. */
  readonly lastDeliveryUs: number;
  /** Consumers that received nothing before the workloads ended. */
  readonly idleConsumers: ReadonlySet<string>;
}

/** Meters for one set of availability metrics, either of the run or of one client. */
class Meters {
  readonly latency = new LatencyHistogram();
  /** Times from the publish of messages to the end of their processing. */
  readonly endToEnd = new LatencyHistogram();
  private readonly confirms: GapMeter;
  private readonly deliveries: GapMeter;
  /** Time of the last confirm, or the end of the last wait for a confirm. */
  private confirmsUntilUs = 0;
  private deliveriesUntilUs = 0;
  firstDeliveryUs = Infinity;
  lastDeliveryUs = 0;
  private deliveryCount = 0;

  constructor(confirmWindows: readonly GapSpan[], deliveryWindows: readonly GapSpan[]) {
    this.confirms = new GapMeter(confirmWindows);
    this.deliveries = new GapMeter(deliveryWindows);
  }

  confirm(timeUs: number, latencyUs: number): void {
    this.confirms.event(timeUs);
    this.confirmsUntilUs = timeUs;
    if (latencyUs >= 0) this.latency.add(latencyUs);
  }

  confirmsInBulk(timeUs: number, messages: number, latencyUs: number): void {
    this.confirms.steadyUntil(timeUs);
    this.confirmsUntilUs = timeUs;
    this.latency.add(latencyUs, messages);
  }

  deliveriesInBulk(timeUs: number, messages: number): void {
    this.deliveries.steadyUntil(timeUs);
    this.delivery(timeUs);
    this.deliveryCount += messages - 1;
  }

  /** Adds a window in which a publisher has stopped and still waits for an answer. */
  awaitConfirm(window: GapSpan): void {
    this.confirms.want(window);
    this.confirmsUntilUs = Math.max(this.confirmsUntilUs, window.untilUs);
  }

  delivery(timeUs: number): void {
    this.deliveries.event(timeUs);
    if (this.deliveryCount === 0) this.firstDeliveryUs = timeUs;
    this.lastDeliveryUs = timeUs;
    this.deliveriesUntilUs = timeUs;
    this.deliveryCount += 1;
  }

  /** Notes that a consumer wants deliveries until `untilUs`, because messages are left for it. */
  awaitDelivery(untilUs: number): void {
    this.deliveriesUntilUs = untilUs;
  }

  /** The longest period without a delivery; null if it is too short to be an outage. */
  silence(publishingUntilUs: number, endUs: number): GapSpan | null {
    const { delivery } = this.outages(publishingUntilUs, endUs);
    const longestUs = measureSpan(delivery) ?? 0;
    const busyUs = this.deliveryCount === 0 ? 0 : this.lastDeliveryUs - this.firstDeliveryUs - longestUs;
    const usualUs = Math.max(0, busyUs) / Math.max(1, this.deliveryCount);
    if (this.deliveryCount < DELIVERIES_MIN || longestUs < SILENCE_MIN_US) return null;
    return longestUs < SILENCE_MIN_TIMES * usualUs ? null : delivery;
  }

  /** The longest periods without confirm and delivery. Publishers with confirms publish until `confirmingUntilUs`. */
  outages(
    publishingUntilUs: number,
    endUs: number,
    confirmingUntilUs = publishingUntilUs,
  ): { readonly confirm: GapSpan | null; readonly delivery: GapSpan | null } {
    return {
      confirm: this.confirms.longest(Math.min(endUs, Math.max(confirmingUntilUs, this.confirmsUntilUs))),
      delivery: this.deliveries.longest(Math.min(endUs, Math.max(publishingUntilUs, this.deliveriesUntilUs))),
    };
  }

  get latencies(): FinishedLatencies {
    return { confirm: this.latency, endToEnd: this.endToEnd };
  }

  summarise(publishingUntilUs: number, endUs: number, confirmingUntilUs?: number): AvailabilityMetrics {
    const { confirm, delivery } = this.outages(publishingUntilUs, endUs, confirmingUntilUs);
    return {
      longest_without_confirm: toSeconds(measureSpan(confirm)),
      longest_without_delivery: toSeconds(measureSpan(delivery)),
      confirm_latency_p50: toSeconds(this.latency.percentileUs(0.5)),
      confirm_latency_p99: toSeconds(this.latency.percentileUs(0.99)),
      ...measureEndToEnd(this.endToEnd),
    };
  }
}

class ClientAvailability {
  readonly meters: Meters;
  lastPublishUs: number;
  /** Number of different messages that the client published. */
  published = 0;
  readonly waits: ClientWait[] = [];
  readonly stopUs: number;
  /**
   * Measures the waits of a publisher that is idle between its messages, without that idle time. Null for other
   * clients.
   */
  readonly slow: SlowPublisher | null;
  private longestConfirm: GapSpan = { fromUs: 0, untilUs: 0 };
  private lastConfirmUs: number;
  private readonly patienceUs: number;
  private readonly publishPatienceUs: number;

  constructor(
    readonly name: string,
    readonly workload: Workload,
    private readonly timetable: Timetable | undefined,
    firstPublishUs: number,
  ) {
    this.stopUs = workload.stopUs ?? FOREVER_US;
    this.lastConfirmUs = workload.startUs;
    this.lastPublishUs = workload.startUs;
    this.patienceUs = WAIT_MIN_US + computeSlackUs(workload);
    this.publishPatienceUs = LONG_WAIT_US + computeSlackUs(workload);
    this.slow = isSlowPublisher(workload) ? new SlowPublisher(workload, timetable!) : null;
    this.meters = new Meters(
      wantsConfirms(workload) ? [findActiveWindow(workload)] : [],
      isReceiver(workload) ? [findActiveWindow(workload, firstPublishUs)] : [],
    );
  }

  publish(timeUs: number, attempt: number): void {
    const wait = this.slow?.publish(timeUs, attempt);
    const untilUs = wait?.untilUs ?? timeUs;
    // A publisher that has stopped only republishes, and misses no turn.
    this.awaitPublish(
      wait?.fromUs ?? this.lastPublishUs,
      storesUnsent(this.workload) ? untilUs : Math.min(untilUs, this.stopUs),
    );
    this.lastPublishUs = timeUs;
    if (attempt === 1) this.published += 1;
  }

  publishInBulk(timeUs: number, messages: number): void {
    this.lastPublishUs = timeUs;
    this.published += messages;
    this.slow?.steadyUntil(timeUs);
  }

  confirmInBulk(timeUs: number, messages: number, latencyUs: number): void {
    this.meters.confirmsInBulk(timeUs, messages, latencyUs);
    this.lastConfirmUs = timeUs;
  }

  private awaitPublish(fromUs: number, untilUs: number, endUs = FOREVER_US): void {
    if (untilUs - fromUs < this.publishPatienceUs || !publishes(this.workload)) return;
    const end = untilUs === endUs || untilUs === this.stopUs ? 'cut_short' : 'recovered';
    this.waits.push({ clients: [this.name], awaited: 'publish', fromUs, untilUs, end });
  }

  /** Notes the last wait to publish, if there is one. The client was to publish until `untilUs`. */
  endPublishing(untilUs: number, endUs: number): void {
    const last = this.slow?.findLastWait('publish', untilUs) ?? { fromUs: this.lastPublishUs, untilUs };
    this.awaitPublish(last.fromUs, last.untilUs, endUs);
  }

  /** Finds the longest time without a confirm, however short. A slow publisher's idle time does not count. */
  findLongestPause(untilUs: number, endUs: number): GapSpan | null {
    const gap = this.meters.outages(untilUs, endUs).confirm;
    return gap !== null && this.slow !== null ? this.longestConfirm : gap;
  }

  confirm(timeUs: number, latencyUs: number): void {
    if (timeUs > this.stopUs) this.meters.awaitConfirm({ fromUs: this.stopUs, untilUs: timeUs });
    this.meters.confirm(timeUs, latencyUs);
    const wait = this.slow?.confirm(timeUs, latencyUs);
    const fromUs = wait?.fromUs ?? this.lastConfirmUs;
    const commitUs = this.timetable?.shiftUs(fromUs, countTurnsToCommit(this.workload)) ?? fromUs;
    this.awaitConfirm(Math.round(commitUs), wait?.untilUs ?? timeUs, false);
    this.lastConfirmUs = timeUs;
  }

  /** Notes the last wait for a confirm, if there is one. The client wanted confirms until `untilUs`. */
  endConfirming(untilUs: number): void {
    if (!wantsConfirms(this.workload)) return;
    const last = this.slow?.findLastWait('confirm', untilUs) ?? { fromUs: this.lastConfirmUs, untilUs };
    this.awaitConfirm(last.fromUs, last.untilUs, last.untilUs === untilUs);
  }

  private awaitConfirm(fromUs: number, untilUs: number, isLast: boolean): void {
    if (untilUs - fromUs > measureSpan(this.longestConfirm)!) this.longestConfirm = { fromUs, untilUs };
    // A service has no pace of its own, so a pause in its confirms may only be one in its input.
    if (untilUs - fromUs < this.patienceUs || !publishes(this.workload)) return;
    this.waits.push({
      clients: [this.name],
      awaited: 'confirm',
      fromUs,
      untilUs,
      end: isLast ? 'cut_short' : 'recovered',
      ...(this.stopUs - fromUs < this.patienceUs && { isAfterStop: true }),
      // A caller may have nothing to send until it has its replies.
      ...(isCaller(this.workload) && { isIdle: true }),
    });
  }
}

export class Availability {
  private readonly total: Meters;
  private readonly clients = new Map<string, ClientAvailability>();
  private readonly byId: (ClientAvailability | undefined)[] = [];
  private readonly consumers: readonly Workload[];

  constructor(
    private readonly journal: Journal,
    workloads: readonly Workload[],
    timetables: Timetables,
  ) {
    this.consumers = workloads.filter(isReceiver);
    const firstPublishUs = Math.min(
      ...workloads.filter(publishes).map((workload) => workload.startUs),
      FOREVER_US,
    );
    const confirmWindows = workloads.filter(wantsConfirms).map((workload) => findActiveWindow(workload));
    const attended = this.consumers.map((workload) => findActiveWindow(workload, firstPublishUs));
    const late = listUnattendedSpans(attended, firstPublishUs);
    this.total = new Meters(confirmWindows, [...attended, ...late]);
    for (const workload of workloads)
      for (const name of listClientNames(workload))
        this.clients.set(name, new ClientAvailability(name, workload, timetables.get(name), firstPublishUs));
    journal.on(published, ({ timeUs, workload, attempt }) => this.client(workload)?.publish(timeUs, attempt));
    journal.on(delivered, ({ timeUs, workload }) => {
      this.total.delivery(timeUs);
      this.client(workload)?.meters.delivery(timeUs);
    });
    if (workloads.some(isSlowPublisher)) this.watchSlowPublishers();
  }

  private watchSlowPublishers(): void {
    const { journal } = this;
    const byWorkload = groupBy([...this.clients.values()], ({ workload }) => workload.name);
    journal.on(connectionLost, ({ client }) => this.client(client)?.slow?.disconnect());
    // The record names only the workload, so each client counts as reconnected when the last one is.
    journal.on(connectionOpened, ({ timeUs, workload }) => {
      for (const { slow } of byWorkload.get(journal.text(workload)) ?? []) slow?.connect(timeUs);
    });
    journal.on(nacked, ({ timeUs, publisher }) => this.client(publisher)?.slow?.fail(timeUs));
    journal.on(publishSkipped, ({ timeUs, workload }) => this.client(workload)?.slow?.fail(timeUs));
  }

  confirm(timeUs: number, { workload }: PublisherAccount, latencyUs: number): void {
    const client = this.client(workload.nameId);
    // The confirms of a starting backlog took no time of the scenario.
    if (client === undefined && timeUs === 0) return;
    if (client !== undefined) {
      if (timeUs > client.stopUs) this.total.awaitConfirm({ fromUs: client.stopUs, untilUs: timeUs });
      client.confirm(timeUs, latencyUs);
    }
    this.total.confirm(timeUs, latencyUs);
  }

  publishedInBulk(timeUs: number, client: number, messages: number): void {
    this.client(client)?.publishInBulk(timeUs, messages);
  }

  confirmedInBulk(timeUs: number, { workload }: PublisherAccount, messages: number, latencyUs: number): void {
    this.client(workload.nameId)?.confirmInBulk(timeUs, messages, latencyUs);
    this.total.confirmsInBulk(timeUs, messages, latencyUs);
  }

  deliveredInBulk(timeUs: number, client: number, messages: number): void {
    this.total.deliveriesInBulk(timeUs, messages);
    this.client(client)?.meters.deliveriesInBulk(timeUs, messages);
  }

  /** True if the client is a consumer that sends acknowledgements. */
  acknowledges(client: number): boolean {
    const workload = this.client(client)?.workload;
    return workload !== undefined && isSubscriber(workload) && workload.ack === 'manual';
  }

  /**
   * Notes that a client has handled a message. The latency counts both for this client and for the message's publisher.
   */
  handled({ workload }: PublisherAccount, client: number, latencyUs: number, messages = 1): void {
    this.client(client)?.meters.endToEnd.add(latencyUs, messages);
    const sender = this.client(workload.nameId);
    if (sender && isPublisher(sender.workload)) sender.meters.endToEnd.add(latencyUs, messages);
  }

  /**
   * Computes the metrics. Call once. `endUs` is the time at which the workloads ended. `handled` has, for each queue,
   * the times from the publish of its messages to the end of their processing.
   */
  close(
    endUs: number,
    { findUnansweredUs, awaitsDelivery }: OpenWaits,
    handled: readonly LatencyHistogram[],
  ): AvailabilitySummary {
    for (const ofQueue of handled) this.total.endToEnd.include(ofQueue);
    const clients = [...this.clients.values()];
    const latestUs = (isMeant: (workload: Workload) => boolean): number =>
      Math.max(
        0,
        ...clients
          .filter(({ workload }) => isMeant(workload))
          .map((each) => computePublishingEndUs(each, endUs)),
      );
    const publishingUntilUs = latestUs(publishes);
    const untilUs = (client: ClientAvailability): number =>
      publishes(client.workload) ? computePublishingEndUs(client, endUs) : publishingUntilUs;
    for (const client of clients) {
      const { name, workload, meters } = client;
      const isOpen = awaitsConfirm(workload, findUnansweredUs(name), endUs);
      if (isOpen)
        for (const each of [this.total, meters])
          each.awaitConfirm({ fromUs: untilUs(client), untilUs: endUs });
      client.endConfirming(isOpen ? endUs : untilUs(client));
      client.endPublishing(untilUs(client), endUs);
      if (isReceiver(workload) && awaitsDelivery(name))
        for (const each of [this.total, meters]) each.awaitDelivery(endUs);
    }
    const pauses = new Map(
      clients.map((client) => [client, client.findLongestPause(untilUs(client), endUs)]),
    );
    const leastUs = OUTAGE_MIN_SECONDS * SECOND_US;
    // The time between two messages of a slow publisher is not a wait.
    const isBetweenTurns =
      clients.some(
        (each) => (measureSpan(each.meters.outages(untilUs(each), endUs).confirm) ?? 0) >= leastUs,
      ) &&
      [...pauses].every(
        ([{ workload }, pause]) => (measureSpan(pause) ?? 0) < computeSlackUs(workload) + leastUs,
      );
    return {
      latencies: this.total.latencies,
      clientLatencies: new Map(
        clients.map(({ name, workload, meters }) => [name, { ...meters.latencies, workload }]),
      ),
      availability: this.total.summarise(publishingUntilUs, endUs, latestUs(wantsConfirms)),
      byClient: new Map(
        clients.map((client) => {
          const metrics = client.meters.summarise(untilUs(client), endUs);
          const longestPause = client.slow && pauses.get(client);
          return [
            client.name,
            longestPause
              ? { ...metrics, longest_confirm_wait: toSeconds(measureSpan(longestPause)) }
              : metrics,
          ];
        }),
      ),
      waits: [...clients.flatMap(({ waits }) => waits), ...(isBetweenTurns ? [] : listPauses(pauses))],
      published: new Map(clients.map(({ name, published: count }) => [name, count])),
      unattended: this.findUnattended(publishingUntilUs, endUs),
      lastDeliveryUs: clients.reduce((lastUs, { meters }) => Math.max(lastUs, meters.lastDeliveryUs), 0),
      idleConsumers: new Set(
        clients
          .filter(({ workload, meters }) => isReceiver(workload) && meters.firstDeliveryUs >= endUs)
          .map(({ name }) => name),
      ),
    };
  }

  private findUnattended(publishingUntilUs: number, endUs: number): GapSpan | null {
    const span = this.total.silence(publishingUntilUs, endUs);
    return span !== null && this.isUnattended(span) ? span : null;
  }

  private isUnattended(span: GapSpan): boolean {
    return this.consumers.every((workload) => {
      const { fromUs, untilUs } = findActiveWindow(workload);
      return fromUs + STARTING_US >= span.untilUs || untilUs <= span.fromUs;
    });
  }

  private client(id: number): ClientAvailability | undefined {
    if (id < this.byId.length) return this.byId[id];
    while (this.byId.length <= id) this.byId.push(this.clients.get(this.journal.text(this.byId.length)));
    return this.byId[id];
  }
}

/** The longest pause of each workload, unless it is one of the waits of its client. */
function listPauses(longest: ReadonlyMap<ClientAvailability, GapSpan | null>): readonly ClientWait[] {
  return [...groupBy(longest, ([{ workload }]) => workload).values()].flatMap((own) => {
    const pause = pickLongest(
      own.flatMap(([{ name }, span]): ClientWait | readonly ClientWait[] =>
        span === null
          ? []
          : { clients: [name], awaited: 'confirm', end: 'recovered', isPause: true, ...span },
      ),
    );
    if (pause === undefined || pause.untilUs === pause.fromUs) return [];
    const [{ waits }] = own.find(([{ name }]) => name === pause.clients[0])!;
    const same = waits.find(({ awaited, fromUs }) => awaited === 'confirm' && fromUs === pause.fromUs);
    return same?.untilUs === pause.untilUs ? [] : { ...pause, end: same?.end ?? pause.end };
  });
}

/** The names of a workload's clients: its own name for a single client, otherwise `name.1`, `name.2` and so on. */
export function listClientNames({ name, count }: Workload): string[] {
  return count === 1 ? [name] : Array.from({ length: count }, (_, index) => `${name}.${index + 1}`);
}

function publishes(workload: Workload): boolean {
  return describeRole(workload).originates;
}

export function wantsConfirms(workload: Workload): boolean {
  return isPublisher(workload) && workload.confirms;
}

/** True if a confirm is still awaited at `endUs`. A timeout ends the wait, unless the client republishes. */
function awaitsConfirm(workload: Workload, sentUs: number | undefined, endUs: number): boolean {
  if (sentUs === undefined || !isPublisher(workload) || !workload.confirms) return false;
  return workload.republishUnconfirmed || sentUs + (workload.confirmTimeoutUs ?? Infinity) > endUs;
}

/** True if a publisher without confirms buffers while offline. Only its late publishes show the outage. */
export function storesUnsent(workload: Workload): boolean {
  return (
    workload.kind === 'publish' &&
    !workload.confirms &&
    (workload.buffer !== undefined || isMqtt(workload.protocol?.name))
  );
}

/** The planned time from one publish to the next, on average; 0 if the workload has no rate. */
export function computeTurnUs(workload: Workload): number {
  const rate = 'ratePerSecond' in workload ? workload.ratePerSecond : null;
  return rate === null ? 0 : SECOND_US / rate;
}

/** Fewer than one in a thousand gaps between random arrivals is longer than so many times their mean. */
const RANDOM_GAP_TURNS = 7;

/** The longest time from one publish to the next that is no sign of a pause. */
export function computeLongestTurnUs(workload: Workload): number {
  return computeTurnUs(workload) * (hasRandomArrivals(workload) ? RANDOM_GAP_TURNS : 1);
}

function countTurnsToCommit(workload: Workload): number {
  return isPublisher(workload) ? (workload.transaction?.messages ?? 1) - 1 : 0;
}

/** The planned time from the first publish of a transaction to its commit. */
export function computeCommitUs(workload: Workload): number {
  return Math.round(countTurnsToCommit(workload) * computeTurnUs(workload));
}

/** True if the publish interval can exceed `SHORT_WAIT_US`, so that idle time could be mistaken for a wait. */
function isSlowPublisher(workload: Workload): boolean {
  return hasRandomArrivals(workload) || (publishes(workload) && computeTurnUs(workload) > SHORT_WAIT_US);
}

/** The idle time that a wait may include: one publish interval, or none for a slow publisher. */
export function computeSlackUs(workload: Workload): number {
  return isSlowPublisher(workload) ? 0 : computeTurnUs(workload);
}

/** The time in which a workload wants to work, but not before `fromUs`. */
function findActiveWindow({ startUs, stopUs }: Workload, fromUs = 0): GapSpan {
  return { fromUs: Math.max(startUs, fromUs), untilUs: stopUs ?? FOREVER_US };
}

/** Periods before the first consumer, and between consumers, in which messages wait for a late consumer. */
export function listUnattendedSpans(windows: readonly GapSpan[], firstPublishUs: number): readonly GapSpan[] {
  const gaps: GapSpan[] = [];
  let servedUs = firstPublishUs;
  for (const { fromUs, untilUs } of windows.toSorted((a, b) => a.fromUs - b.fromUs)) {
    if (fromUs - servedUs > LATE_US) gaps.push({ fromUs: servedUs, untilUs: fromUs });
    servedUs = Math.max(servedUs, untilUs);
  }
  return gaps;
}

/** The time until which a client wants to publish. With a number of `messages`, it is done with the last one. */
function computePublishingEndUs(
  { workload, lastPublishUs, published: sent, stopUs }: ClientAvailability,
  endUs: number,
): number {
  const { messages = null } = 'messages' in workload ? workload : {};
  return messages !== null && sent >= messages ? lastPublishUs : Math.min(stopUs, endUs);
}

function measureSpan(span: GapSpan | null): number | null {
  return span === null ? null : span.untilUs - span.fromUs;
}

function toSeconds(us: number | null): number | null {
  return us === null ? null : us / SECOND_US;
}
