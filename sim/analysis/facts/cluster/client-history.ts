/**
 * The history of each client: its connections, and its disruptions. Disruptions are connections that ended or were
 * refused, channels that the broker closed, alarms that blocked it, cancelled consumers, and requests that it gave up.
 */
import type { Journal } from '../../../kernel/journal.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import {
  clientMoved,
  clientRefused,
  pollingStarted,
  requestAbandoned,
} from '../../../world/records/applications.ts';
import * as records from '../../../world/records/cluster.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { DecisionMoment } from './fact.ts';
import { type Span, Spans, StateSpans } from './spans.ts';
import { watchdogFired } from '../../../world/records/reasons.ts';
import {
  connectionChanged,
  type ConnectionPhase,
  publishingDisrupted,
  teardownBegan,
} from '../../../world/records/announcements.ts';
import type { ProxySessions } from './proxy-sessions.ts';

export type DisruptionKind =
  | 'disconnected'
  | 'refused'
  | 'channel_closed'
  | 'blocked'
  | 'cancelled'
  | 'gave_up';

/** A disruption ends when the client is at work again. */
export interface ClientDisruption extends Span {
  readonly kind: DisruptionKind;
  /** `lastUs` is the time at which the same disruption last came. `times` is how often it came. */
  lastUs: number;
  times: number;
  /** The node to which the client was connected, or wanted to connect. */
  readonly node: string;
  /** The broker's reply code and text. If the broker said nothing, the code is 0 and the text is the client's own. */
  readonly code: number;
  readonly text: string;
  /**
   * The number of the record that caused the disruption, as far as the connection could tell; `NO_RECORD` if unknown.
   */
  readonly because: RecordNumber;
}

/** The disconnections that a client's `watchdog` caused. A field would show in the library's types. */
export const watchdogLosses = new WeakSet<ClientDisruption>();

/** A connection, from its opening until the client noticed its end. */
export interface ConnectionSpan extends Span {
  readonly node: string;
}

export interface ClientPeriod extends Span {
  readonly state: Exclude<ConnectionPhase, 'closed'>;
  /** The node that serves the client, or last did. */
  readonly node: string;
  /** The proxy in between, if any. */
  readonly proxy?: string;
}

/** A step gave the client other hosts. `node` is the first of them. */
export interface ClientMove extends DecisionMoment {
  readonly node: string;
}

/** Maximum number of disruptions, and of connections, that are kept for each client. */
const KEPT_MAX = 200;
const STATES_MAX = 4_000;

/** A client in a crash loop forgets its shortest states, for which no lane has room, and never its first. */
class ClientStates extends StateSpans<ClientPeriod> {
  protected override forget(count: number): void {
    const later = this.kept.splice(1);
    const shortest = new Set(
      later.toSorted((a, b) => a.untilUs - a.fromUs - (b.untilUs - b.fromUs)).slice(0, count),
    );
    this.kept.push(...later.filter((span) => !shortest.has(span)));
  }
}

export class ClientHistory {
  readonly troubles = new Spans<ClientDisruption>(KEPT_MAX);
  readonly connections = new Spans<ConnectionSpan>(KEPT_MAX);
  readonly moves: ClientMove[] = [];
  /** By the interned name of each client of the workload. A service's publishing connection does not count. */
  readonly disconnections = new Map<number, { count: number; lastUs: number }>();
  hasConsumed = false;
  consumes = false;
  /** True if the next disruption only hits a connection on which the client publishes. */
  isNextOfPublishing = false;
  /** The time since which a disruption keeps the client from consuming; null if there is none. */
  idleSinceUs: number | null = null;
  /** The longest period in which disruptions kept the client from consuming, and after which it consumed; else null. */
  longestIdle: Span | null = null;

  /** The disruptions in at least half of this period. Repeated ones lasted from first to last. */
  troublesIn(fromUs: number, untilUs: number): readonly ClientDisruption[] {
    return this.troubles.all.filter((disruption) => {
      const endedUs =
        disruption.times > 1 ? Math.max(disruption.lastUs, disruption.untilUs) : disruption.untilUs;
      const lastedUs = Math.min(endedUs, untilUs) - Math.max(disruption.fromUs, fromUs);
      return lastedUs * 2 >= untilUs - fromUs;
    });
  }

  /** Returns the node to which the client believed it was connected at this time; null if there was none. */
  nodeAt(timeUs: number): string | null {
    return this.connections.at(timeUs).at(-1)?.node ?? null;
  }

  /** The disruption of this kind that lasts now; null if there is none. */
  lasting(kind: DisruptionKind): ClientDisruption | null {
    return this.troubles.lasting().find((disruption) => disruption.kind === kind) ?? null;
  }

  /** True if the client ever had a disruption of this kind. */
  met(kind: DisruptionKind): boolean {
    return this.troubles.all.some((disruption) => disruption.kind === kind);
  }

  /** The most connections that any one client of the workload had lost by this time. */
  countDisconnectionsPerClient(untilUs: number): number {
    return Math.max(
      0,
      ...[...this.disconnections.values()].map(({ count, lastUs }) => count - Number(lastUs >= untilUs)),
    );
  }

  /** The periods in which alarms blocked the client. */
  blocks(): readonly ClientDisruption[] {
    return this.troubles.all.filter(({ kind }) => kind === 'blocked');
  }
}

export class ClientHistories {
  /** By single client, whereas a `ClientHistory` covers a whole workload. */
  readonly states = new Map<string, StateSpans<ClientPeriod>>();
  private readonly byName = new Map<string, ClientHistory>();
  /** The workloads that have subscribed to each queue. */
  private readonly consumers = new Map<string, Set<string>>();

  constructor(
    private readonly journal: Journal,
    sessions: ProxySessions,
  ) {
    this.watchStates(sessions);
    this.watchConnections();
    this.watchChannels();
  }

  get(name: string): ClientHistory {
    return getOrInsert(this.byName, name, () => new ClientHistory());
  }

  /** `client` is a workload, or one of its clients such as `shop.2`. */
  hasSubscribed(client: string, queue: string): boolean {
    const workloads = this.consumers.get(queue);
    return workloads !== undefined && (workloads.has(client) || workloads.has(client.replace(/\.\d+$/, '')));
  }

  /** The names of all clients that have ever connected. */
  connected(): readonly string[] {
    return [...this.byName]
      .filter(([, { connections }]) => connections.latest !== undefined)
      .map(([name]) => name);
  }

  private watchStates(sessions: ProxySessions): void {
    const { journal } = this;
    // Changes during the teardown are ignored, because the simulator causes them and not the scenario.
    let isOver = false;
    journal.on(teardownBegan, () => void (isOver = true));
    journal.on(connectionChanged, ({ timeUs, client, node, state: phase }) => {
      if (isOver) return;
      const name = journal.text(client);
      const clientStates = getOrInsert(this.states, name, () => new ClientStates(STATES_MAX));
      const state = journal.text(phase) as ConnectionPhase;
      if (state === 'closed') return clientStates.leave(timeUs);
      const server = sessions.latest(node, `client-${name}`);
      const proxy = server !== node && { proxy: journal.text(node) };
      clientStates.enter({ state, node: journal.text(server), ...proxy, fromUs: timeUs, untilUs: Infinity });
    });
  }

  private watchConnections(): void {
    const { journal } = this;
    const text = (name: number): string => journal.text(name);
    journal.on(records.connectionOpened, ({ timeUs, workload, node }) => {
      const client = this.get(text(workload));
      client.connections.begin({ node: text(node), fromUs: timeUs, untilUs: Infinity });
      end(client, timeUs, ['disconnected', 'refused', 'gave_up']);
    });
    journal.on(
      records.connectionLost,
      ({ timeUs, workload, node, code, text: said, client: own, because }) => {
        const client = this.get(text(workload));
        if (!client.isNextOfPublishing)
          client.disconnections.set(own, {
            count: (client.disconnections.get(own)?.count ?? 0) + 1,
            lastUs: timeUs,
          });
        const connection = client.connections.lasting().findLast((each) => each.node === text(node));
        if (connection !== undefined) connection.untilUs = timeUs;
        end(client, timeUs, ['blocked']);
        begin(client, 'disconnected', timeUs, { node: text(node), code, text: text(said), because });
      },
    );
    journal.on(
      publishingDisrupted,
      ({ workload }) => void (this.get(text(workload)).isNextOfPublishing = true),
    );
    journal.on(watchdogFired, ({ workload }) => {
      const loss = this.get(text(workload)).troubles.all.findLast(({ kind }) => kind === 'disconnected');
      if (loss !== undefined) watchdogLosses.add(loss);
    });
    journal.on(clientRefused, ({ timeUs, workload, node, text: said }) =>
      begin(this.get(text(workload)), 'refused', timeUs, { node: text(node), text: text(said) }),
    );
    journal.on(clientMoved, ({ timeUs, client, node, because }) =>
      this.get(text(client)).moves.push({ timeUs, node: text(node), because }),
    );
    journal.on(requestAbandoned, ({ timeUs, workload, node, request }) =>
      begin(this.get(text(workload)), 'gave_up', timeUs, { node: text(node), text: text(request) }),
    );
    journal.on(records.connectionBlocked, ({ timeUs, workload, node, because }) => {
      begin(this.get(text(workload)), 'blocked', timeUs, { node: text(node), because });
    });
    journal.on(records.connectionUnblocked, ({ timeUs, workload }) =>
      end(this.get(text(workload)), timeUs, ['blocked']),
    );
  }

  private watchChannels(): void {
    const { journal } = this;
    const text = (name: number): string => journal.text(name);
    journal.on(records.channelClosed, ({ timeUs, workload, node, code, text: said }) =>
      begin(this.get(text(workload)), 'channel_closed', timeUs, { node: text(node), code, text: text(said) }),
    );
    journal.on(records.consumerCancelled, ({ timeUs, workload, queue }) =>
      begin(this.get(text(workload)), 'cancelled', timeUs, { text: text(queue) }),
    );
    const start = ({ timeUs, workload }: { readonly timeUs: number; readonly workload: number }): void => {
      const client = this.get(text(workload));
      client.consumes = true;
      client.hasConsumed = true;
      const { idleSinceUs: fromUs, longestIdle: known } = client;
      if (fromUs !== null && (known === null || timeUs - fromUs > known.untilUs - known.fromUs))
        client.longestIdle = { fromUs, untilUs: timeUs };
      client.idleSinceUs = null;
      end(client, timeUs, ['channel_closed', 'cancelled']);
    };
    journal.on(records.consumerStarted, (started) => {
      start(started);
      getOrInsert(this.consumers, text(started.queue), () => new Set()).add(text(started.workload));
    });
    journal.on(pollingStarted, start);
  }
}

function begin(
  client: ClientHistory,
  kind: DisruptionKind,
  timeUs: number,
  disruption: Partial<ClientDisruption>,
): void {
  const { node = '', code = 0, text = '', because = NO_RECORD } = disruption;
  if (kind !== 'blocked' && !client.isNextOfPublishing) {
    client.consumes = false;
    client.idleSinceUs ??= timeUs;
  }
  client.isNextOfPublishing = false;
  const latestOfKind = client.troubles.all.findLast((each) => each.kind === kind);
  // Retries that fail in the same way are one disruption. A block after an earlier one has ended is a new one.
  const isOver = kind === 'blocked' && latestOfKind?.untilUs !== Infinity;
  if (
    !isOver &&
    latestOfKind?.text === text &&
    latestOfKind.code === code &&
    latestOfKind.because === because
  ) {
    latestOfKind.times += 1;
    latestOfKind.lastUs = timeUs;
    latestOfKind.untilUs = Infinity;
    return;
  }
  client.troubles.begin({
    kind,
    node,
    code,
    text,
    because,
    fromUs: timeUs,
    lastUs: timeUs,
    untilUs: Infinity,
    times: 1,
  });
}

function end(client: ClientHistory, timeUs: number, kinds: readonly DisruptionKind[]): void {
  for (const disruption of client.troubles.all)
    if (kinds.includes(disruption.kind)) disruption.untilUs = Math.min(disruption.untilUs, timeUs);
}
