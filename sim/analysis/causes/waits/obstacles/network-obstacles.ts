/** What kept one host from hearing another: a silence, a lost connection between nodes, or a link that is too slow. */
import { getOrInsert } from '../../../../kernel/get-or-insert.ts';
import { NO_RECORD, type RecordNumber } from '../../../../kernel/record-values.ts';
import { proxyDiscarded, proxyServerDown, proxyTimedOut } from '../../../../world/records/proxies.ts';
import type { LostPeer } from '../../../facts/cluster/fact.ts';
import type { History } from '../../../facts/cluster/history.ts';
import { CLIENT_HOST_PREFIX } from '../../../facts/cluster/recipients.ts';
import { separates } from '../../../facts/cluster/separations.ts';
import { measureOverlapUs, type Span } from '../../../facts/cluster/spans.ts';
import type { RecordedWait } from '../../../facts/cluster/wait-history.ts';
import { SHORT_WAIT_US } from '../../../facts/messages/accounts.ts';
import type { QueueWithType } from '../../evidence/queue-with-type.ts';
import { listStepActions, type TracedScenario } from '../../evidence/traced-scenario.ts';
import { createClientEnding, createEnding, type WaitEnding } from '../../evidence/wait-ending.ts';
import { citeRecord } from '../../evidence/wait-reason.ts';
import { listFaultPhases, listOutagePhases } from './node-obstacles.ts';
import { during, findLongest, follows, intersect, subtractSpans, type WaitObstacle } from './obstacle.ts';
import { citeSaturation } from './saturation.ts';

/** A period in which a node heard nothing from a peer, whether or not it had declared the peer down. */
export interface PeerAbsence extends Span {
  readonly node: string;
  readonly peer: string;
  readonly silences: RecordedWait[];
  readonly losses: LostPeer[];
}

export class NetworkObstacles {
  private readonly absences = new Map<string, readonly PeerAbsence[]>();

  constructor(
    private readonly history: History,
    private readonly chaos: TracedScenario['chaos'] = [],
  ) {}

  listAbsences(node: string, peer: string): readonly PeerAbsence[] {
    return node === peer
      ? []
      : getOrInsert(this.absences, `${node} ${peer}`, () => this.joinAbsences(node, peer));
  }

  isAbsent(node: string, peer: string, timeUs: number): boolean {
    return this.listAbsences(node, peer).some(({ fromUs, untilUs }) => fromUs <= timeUs && timeUs < untilUs);
  }

  private joinAbsences(node: string, peer: string): readonly PeerAbsence[] {
    const { history } = this;
    const interruptions = [
      ...this.listSilences(node, peer).map((silence) => ({
        span: silence as Span,
        silences: [silence],
        losses: [],
      })),
      ...history.peers
        .between(node, { fromUs: 0, untilUs: Infinity })
        .filter((lost) => lost.peer === peer)
        .map((lost) => ({
          span: { fromUs: history.partitions.findNoticedUs(lost), untilUs: lost.untilUs },
          silences: [],
          losses: [lost],
        })),
    ];
    const joined: PeerAbsence[] = [];
    for (const { span, silences, losses } of interruptions.toSorted(
      (a, b) => a.span.fromUs - b.span.fromUs,
    )) {
      const { fromUs, untilUs } = span;
      if (fromUs > (joined.at(-1)?.untilUs ?? -Infinity) + SHORT_WAIT_US)
        joined.push({ node, peer, fromUs, untilUs, silences: [], losses: [] });
      const last = joined.at(-1)!;
      last.untilUs = Math.max(last.untilUs, untilUs);
      last.silences.push(...silences);
      last.losses.push(...losses);
    }
    return joined.map((absence, nth) => this.includeAttempts(absence, joined[nth + 1]?.fromUs ?? Infinity));
  }

  /**
   * Extends an absence over further attempts to connect, if one of them timed out. A node can hear from a third one
   * that its peer is up while the two are still partitioned.
   */
  private includeAttempts(absence: PeerAbsence, nextUs: number): PeerAbsence {
    const attempts = this.history.measuredWaits
      .list({ host: absence.node }, { fromUs: absence.untilUs, untilUs: nextUs })
      .filter(({ kind, on, untilUs }) => kind === 'connect' && on[0] === absence.peer && untilUs <= nextUs);
    let untilUs = absence.untilUs;
    let isApart = false;
    for (const attempt of attempts) {
      if (attempt.fromUs > untilUs + SHORT_WAIT_US) break;
      isApart ||= attempt.fromUs > absence.untilUs && attempt.ending === 'timed_out';
      untilUs = Math.max(untilUs, attempt.untilUs);
    }
    if (!isApart) return absence;
    // The absence lasts until the partition ends, because the last attempt leaves no record if the peer connects first.
    const cut = this.listPartitions(absence.node, absence.peer).spans.find(
      (span) => span.fromUs < untilUs && span.untilUs > untilUs,
    );
    return { ...absence, untilUs: Math.min(cut?.untilUs ?? untilUs, nextUs) };
  }

  listSilences(host: string, peer: string): readonly RecordedWait[] {
    return this.history.waits
      .listFor('host', host, peer)
      .filter(({ kind, fromUs, untilUs }) => kind === 'silence' && untilUs - fromUs >= SHORT_WAIT_US);
  }

  /**
   * An absence as an obstacle. Work that `endsWithTimeout`, such as a call, fails when the peer is declared down. Other
   * work, such as a commit, goes on waiting. `hosted` is the queue on the peer that the work needs, if any.
   */
  toObstacle(absence: PeerAbsence, endsWithTimeout: boolean, hosted: QueueWithType | null): WaitObstacle {
    const { node, peer, silences, losses } = absence;
    const findTimeout = (timeUs: number): WaitEnding | undefined => {
      const ended = [...silences, ...this.listSilences(peer, node)].filter(
        ({ ending, untilUs }) => ending?.how === 'timed_out' && follows(timeUs, untilUs),
      );
      if (!endsWithTimeout) return undefined;
      if (ended[0] !== undefined) return this.describeTimeout(ended[0]);
      const attempt = this.history.measuredWaits
        .list({ host: node }, { fromUs: timeUs - SHORT_WAIT_US, untilUs: timeUs })
        .find(({ kind, on, untilUs }) => kind === 'connect' && on[0] === peer && follows(timeUs, untilUs));
      if (attempt === undefined) return undefined;
      const isCut = this.listPartitions(node, peer).spans.some((cut) => measureOverlapUs(cut, attempt) > 0);
      return {
        ...createEnding('net_setup_timeout', [node, peer]),
        timer: attempt,
        series: {
          ending: createEnding('peer_reached', [node, peer, isCut ? hosted : null]),
          untilUs: absence.untilUs,
        },
      };
    };
    return {
      spans: [absence],
      listBehind: (period) =>
        findTimeout(period.untilUs)
          ? silences
              .filter(({ ending }) => ending?.how === 'timed_out')
              .map((each) => this.toTimeoutPhase(each))
          : this.listCuts(absence, period),
      findEnding: (timeUs) => {
        const silence = silences.find(
          ({ untilUs, ending }) => follows(timeUs, untilUs) && ending?.how !== 'timed_out',
        );
        const hasReconnected = losses.length > 0 && follows(timeUs, absence.untilUs);
        return (
          findTimeout(timeUs) ??
          (silence && this.describeSilenceEnd(silence)) ??
          (hasReconnected ? createEnding('nodes_reconnected', [node, peer]) : undefined)
        );
      },
    };
  }

  /** The faults within an absence. They end before it does, because TCP and the nodes need time to recover. */
  private listCuts({ node, peer, silences }: PeerAbsence, period: Span): readonly WaitObstacle[] {
    const partitions = this.listPartitions(node, peer);
    return [
      ...listOutagePhases(this.history, peer, period),
      partitions,
      ...(partitions.spans.length > 0
        ? []
        : silences.flatMap(({ record }) => listFaultPhases(this.history, record.number, period))),
    ];
  }

  listPartitions(node: string, peer: string): WaitObstacle {
    const cuts = this.history.separations.all.filter((each) => separates(each, node, peer));
    return during(cuts, ({ between, fromUs }) =>
      createEnding('partition_ended', this.isLinkCutAt(fromUs) ? [...between] : []),
    );
  }

  private isLinkCutAt(timeUs: number): boolean {
    return this.history.steps.all.some(
      (step) =>
        step.fromUs === timeUs && listStepActions(this.chaos, step).some(({ verb }) => verb === 'cut'),
    );
  }

  /** The phases of the fault behind a silence. Empty if a timer ended the silence, since that decided its length. */
  listBehindSilence({ ending, record }: RecordedWait, period: Span): readonly WaitObstacle[] {
    const isRetransmitted =
      ending?.how === 'resumed' || (ending?.how === 'closed' && !this.describeProxyClose(ending.because));
    return isRetransmitted ? listFaultPhases(this.history, record.number, period) : [];
  }

  describeSilenceEnd(silence: RecordedWait): WaitEnding | undefined {
    const { ending, on, record } = silence;
    switch (ending?.how) {
      case 'timed_out':
        return this.describeTimeout(silence);
      case 'resumed':
        return createEnding('retransmission', []);
      case 'tcp_timeout':
        return createEnding(
          'tcp_timeout',
          [],
          record.settings.filter(({ value }) => value === '0s'),
        );
      case 'closed':
        return this.describeProxyClose(ending.because) ?? createEnding('connection_reset', [on]);
      default:
        return undefined;
    }
  }

  private describeTimeout(silence: RecordedWait): WaitEnding {
    return { ...this.nameTimeout(silence), timer: silence, because: silence.record.number };
  }

  private nameTimeout({ subject: host, on: peer, record, fromUs, untilUs }: RecordedWait): WaitEnding {
    const { history } = this;
    const { settings } = record;
    if (settings.some(({ key }) => key === 'net_ticktime'))
      return createEnding('net_tick_timeout', [host, peer], settings);
    if (!host.startsWith(CLIENT_HOST_PREFIX)) return createEnding('broker_timeout', [host, peer]);
    const client = host.slice(CLIENT_HOST_PREFIX.length);
    const { proxy } = history.clients.states.get(client)?.at(fromUs)[0] ?? {};
    const isKept =
      proxy !== undefined &&
      history.sessions
        .listMarkedDown(proxy, peer)
        .some((mark) => mark.fromUs >= fromUs && mark.fromUs < untilUs);
    return isKept
      ? createClientEnding('session_kept', client, settings, proxy)
      : createClientEnding('heartbeat_timeout', client, settings);
  }

  /** Describes why a proxy closed a session. `because` is a record number. Undefined for other kinds of record. */
  describeProxyClose(because: RecordNumber): WaitEnding | undefined {
    const { records } = this.history;
    const record = records.get(because);
    if (record?.type === proxyDiscarded)
      return this.describeProxyClose(record.causes[0]?.number ?? NO_RECORD);
    if (record?.type === proxyTimedOut)
      return createEnding('proxy_idle_timeout', [records.read(record, proxyTimedOut).proxy]);
    if (record?.type !== proxyServerDown) return undefined;
    const { proxy, server } = records.read(record, proxyServerDown);
    return createEnding(
      'proxy_shutdown',
      [proxy, server],
      [{ scope: 'proxy', subject: proxy, key: 'check', value: '' }],
    );
  }

  /**
   * The silences of nodes that followed from the same step as this record, and that a timer ended within the period.
   */
  listTimeouts(record: RecordNumber, period: Span): readonly RecordedWait[] {
    const { history } = this;
    const step = history.behind(record, 'step');
    return history.waits.timedOut
      .between(period.fromUs, period.untilUs)
      .filter(
        (silence) =>
          silence.untilUs <= period.untilUs &&
          !silence.subject.startsWith(CLIENT_HOST_PREFIX) &&
          step !== null &&
          history.behind(silence.record.number, 'step') === step,
      );
  }

  toTimeoutPhase(silence: RecordedWait): WaitObstacle {
    return during([silence], () => this.describeTimeout(silence));
  }

  /** The periods in which data between two hosts took a second or more because their link was slow. */
  listDelays(host: string, peer: string, period: Span): readonly WaitObstacle[] {
    return host === peer
      ? []
      : [...this.listOneWayDelays(host, peer, period), ...this.listOneWayDelays(peer, host, period)];
  }

  private listOneWayDelays(from: string, to: string, period: Span): readonly WaitObstacle[] {
    const { history } = this;
    const describeEnd = (): WaitEnding => createEnding('data_arrived', [from, to]);
    const saturations = history.saturations.filter((each) => each.from === from && each.to === to);
    const slowdowns = this.listSlowdowns(from, to);
    const transits = slowdowns.length === 0 ? [] : history.measuredWaits.list({ host: from }, period);
    // Silences are subtracted, because data also arrive late after one, and it has a record of its own.
    const late = subtractSpans(
      transits.filter(({ kind, on }) => kind === 'transit' && on[0] === to),
      this.listSilences(from, to),
    ).filter(({ fromUs, untilUs }) => untilUs - fromUs >= SHORT_WAIT_US);
    return [
      ...slowdowns.map((slowdown) => ({
        ...during(
          late.filter((span) => measureOverlapUs(span, slowdown) > 0),
          describeEnd,
        ),
        explain: () => citeRecord(history, slowdown.record),
      })),
      {
        ...during(saturations, describeEnd),
        explain: (held) => citeSaturation(findLongest(saturations, held), history),
      },
    ];
  }

  private listSlowdowns(from: string, to: string): readonly RecordedWait[] {
    return this.history.waits.listFor('host', from, to).filter(({ kind }) => kind === 'slow_link');
  }

  /** Every fault that slowed the link down, however little. Such a fault can lower throughput without stopping work. */
  listSlowLinks(host: string, peer: string, period: Span): readonly WaitObstacle[] {
    return [...this.listSlowdowns(host, peer), ...this.listSlowdowns(peer, host)].map((slowdown) => ({
      spans: [intersect(slowdown, period)],
      explain: () => citeRecord(this.history, slowdown.record),
    }));
  }
}
