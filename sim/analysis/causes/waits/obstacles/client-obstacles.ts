/** Turns the waits that a client and its connection have recorded into obstacles. */
import { groupBy } from '../../../../kernel/get-or-insert.ts';
import type { RecordNumber } from '../../../../kernel/record-values.ts';
import type { Workload } from '../../../../scenario/model.ts';
import { isForwarder } from '../../../../scenario/workload-roles.ts';
import type { History } from '../../../facts/cluster/history.ts';
import { measureOverlapUs, type Span } from '../../../facts/cluster/spans.ts';
import type { RecordedWait } from '../../../facts/cluster/wait-history.ts';
import { SHORT_WAIT_US } from '../../../facts/messages/accounts.ts';
import { findPodCause, listUnreadyPods } from '../../messages/causes-of-pods.ts';
import type { TracedScenario } from '../../evidence/traced-scenario.ts';
import { CLIENT_HOST_PREFIX } from '../../../facts/cluster/recipients.ts';
import type { RecordTexts } from '../../../facts/cluster/record-log.ts';
import { createClientEnding } from '../../evidence/wait-ending.ts';
import type { ClientPhases } from './client-phases.ts';
import {
  during,
  findLongest,
  follows,
  type HeldPeriod,
  measureSpansUs,
  subtractSpans,
  type WaitObstacle,
} from './obstacle.ts';
import { findStep, isRefusal } from '../../evidence/trace.ts';
import { addRemark, citeCause, citeRecord, type WaitReason } from '../../evidence/wait-reason.ts';
import type { ExplanationRemark } from '../../evidence/explanation-source.ts';
import type { RecordedWaitKind } from '../../../../world/records/reasons.ts';

/** The waits in which a node holds a client of MQTT, STOMP or AMQP 1.0, and records why. */
const PROTOCOL_WAITS: ReadonlySet<string> = new Set<RecordedWaitKind>([
  'session',
  'metadata',
  'connect_unread',
  'credit',
  'puback',
]);

interface ClientObstacle extends WaitObstacle {
  /** The kind of its waits. */
  readonly kind: string;
}

export class ClientObstacles {
  constructor(
    private readonly history: History,
    private readonly scenario: TracedScenario,
    private readonly phases: ClientPhases,
  ) {}

  listWaits(client: string): readonly RecordedWait[] {
    const { waits } = this.history;
    const ofHost = waits.list('host', CLIENT_HOST_PREFIX + client).filter(({ kind }) => kind !== 'slow_link');
    return [...waits.list('client', client), ...ofHost];
  }

  /** How much of the period the client's own recorded waits cover. */
  measureWaitsUs(client: string, period: Span): number {
    return measureSpansUs([period]) - measureSpansUs(subtractSpans([period], this.listWaits(client)));
  }

  /** Waits of one client that have the same kind and the same fault make one obstacle. */
  list(
    workload: Workload,
    client: string,
    period: Span & Partial<Pick<HeldPeriod, 'wants'>>,
  ): readonly ClientObstacle[] {
    const { history } = this;
    const waits = this.listFittedWaits(client).filter(
      (wait) =>
        measureOverlapUs(wait, period) > 0 &&
        (wait.kind !== 'silence' || wait.untilUs - wait.fromUs >= SHORT_WAIT_US),
    );
    // One step can cause several outages, as a rolling restart does. Each is an episode of its own.
    const findEpisode = ({ record }: RecordedWait): RecordNumber | undefined =>
      (period.wants === 'episode' ? history.behind(record.number, 'outage') : null)?.number ??
      findStep([record], history)?.number;
    return [
      ...groupBy(waits, (wait) => `${wait.kind} ${this.identifyRefusal(wait) ?? findEpisode(wait)}`).values(),
    ].map((alike) => {
      const { kind, fromUs, record } = alike[0]!;
      const explain = (held: Span): WaitReason => this.explain(workload, findLongest(alike, held), period);
      // A client that the broker refuses again and again gets nothing done between the refusals either.
      if (alike.length > 1 && this.identifyRefusal(alike[0]!) !== undefined)
        return {
          ...during([{ fromUs, untilUs: alike.at(-1)!.untilUs }], ({ untilUs }) =>
            // The refusals also end when the client stops, or meets another obstacle.
            untilUs + SHORT_WAIT_US >= (workload.stopUs ?? Infinity) ||
            waits.some((next) => next.fromUs >= untilUs && follows(next.fromUs, untilUs))
              ? undefined
              : createClientEnding('client_accepted', client),
          ),
          kind,
          explain: () => this.explain(workload, alike[0]!, period),
          listBehind: (held) => this.phases.listBehindRefusals(record, held),
        };
      return {
        kind,
        spans: alike,
        explain,
        listBehind: (held) => this.phases.listBehind(client, findLongest(alike, held), held),
        beginning: this.phases.describeBeginning(client, kind),
        findEnding: (timeUs) => {
          const wait = alike.findLast(({ untilUs }) => follows(timeUs, untilUs));
          const delayUs = findLongestDelayUs(workload);
          if (wait === undefined) return this.phases.describeLastDelay(client, alike, timeUs, delayUs);
          if (kind === 'blocked' && this.isBlockedAgain(wait, alike)) return undefined;
          const ending = this.phases.describeEnd(client, wait, delayUs);
          // An alarm only stops the deliveries of a client that also publishes on the same connection.
          const isShared =
            (ending?.kind === 'alarm_cleared' || ending?.kind === 'alarm_ended_with_node') &&
            kind === 'blocked' &&
            period.wants === 'delivery' &&
            !(isForwarder(workload) && workload.ownConnection !== undefined);
          return isShared ? { ...createClientEnding('shared_connection', client), alarm: ending } : ending;
        },
      };
    });
  }

  /** The end of a blocked connection frees nothing if the same alarm blocks the client's next one. */
  private isBlockedAgain(wait: RecordedWait, blocks: readonly RecordedWait[]): boolean {
    const alarm = this.history.behind(wait.record.number, 'alarm');
    if (alarm === null || alarm.untilUs <= wait.untilUs) return false;
    return blocks.some(({ fromUs, untilUs }) => untilUs > wait.untilUs && fromUs < alarm.untilUs);
  }

  /** Fits the client's waits to the attempts and restarts that it has recorded. */
  private listFittedWaits(client: string): readonly RecordedWait[] {
    const waits = this.listWaits(client);
    const restarts = waits.filter(({ kind }) => kind === 'process_restart');
    return waits.map((wait) => {
      if (wait.kind === 'server') return this.includeAttempt(client, wait, waits);
      if (wait.kind !== 'silence') return wait;
      // The socket of a process that was restarted can stay open for a while, but nobody waits on it.
      const restart = restarts.find(({ fromUs }) => fromUs >= wait.fromUs && fromUs < wait.untilUs);
      if (restart === undefined) return wait;
      return { ...wait, untilUs: restart.untilUs <= wait.untilUs ? restart.untilUs : restart.fromUs };
    });
  }

  /**
   * Begins a wait for a server with the attempt whose failure it records. A proxy accepts the connection at once, so
   * the client only learns later that the node behind it is frozen or refuses connections.
   */
  private includeAttempt(client: string, wait: RecordedWait, waits: readonly RecordedWait[]): RecordedWait {
    const [attempt] = this.phases.listAttempts(client, { fromUs: wait.fromUs - 1, untilUs: wait.fromUs });
    if (attempt === undefined) return wait;
    // The wait is left alone if the node recorded why it held the attempt, because that record says more.
    const wasHeld = waits.some(
      ({ kind, fromUs }) => PROTOCOL_WAITS.has(kind) && fromUs >= attempt.fromUs && fromUs < wait.fromUs,
    );
    return wasHeld ? wait : { ...wait, fromUs: attempt.fromUs };
  }

  /** Refusals with one reason belong together, even if a fault makes the client reconnect in between. */
  private identifyRefusal({ record }: RecordedWait): string | undefined {
    const { history } = this;
    const [cause] = record.causes;
    if (!isRefusal(cause, history)) return undefined;
    const fields: RecordTexts = history.records.read(cause!);
    return `refusal ${fields['code']} ${history.behind(cause!.number, 'queue_gone')?.number}`;
  }

  private explain(workload: Workload, wait: RecordedWait, period: Span): WaitReason {
    const { history } = this;
    const { kind, record, untilUs } = wait;
    // The alarm says more than the block.
    if (kind === 'blocked') return citeRecord(history, record.causes[0] ?? record);
    if (kind === 'prefetch' && this.isHungForGood(workload))
      return { ...citeRecord(history, record), hazard: 'HAZ4-22' };
    // A Service without ready pods refuses connections, and does not know why they are not ready.
    const hasPods =
      kind === 'server' &&
      history.behind(record.number, 'outage') === null &&
      (record.causes.length === 0 ||
        listUnreadyPods(history, period.untilUs).length === history.pods.all.length) &&
      history.pods.all.length > 0;
    const ofPods = hasPods && untilUs >= period.untilUs ? findPodCause(history, period.untilUs) : null;
    if (ofPods !== null) return citeCause(ofPods);
    const reason = citeRecord(history, record);
    if (kind !== 'server') return reason;
    const remark = this.findOtherHosts(workload, wait);
    return remark === undefined ? this.addLength(reason, workload, wait) : addRemark(reason, remark);
  }

  /** The record of a wait names one host. This returns a remark if the client could not use its other hosts either. */
  private findOtherHosts(workload: Workload, wait: RecordedWait): ExplanationRemark | undefined {
    const cluster = this.findOnlyCluster(workload, wait);
    if (cluster !== undefined) return { kind: 'only_cluster', cluster };
    const { via } = workload;
    const histories = via.map(({ name }) => this.history.node(name).outages);
    const together = histories
      .flatMap((outages) => outages.between(wait.fromUs, wait.untilUs))
      .map(({ fromUs }) => histories.map((outages) => outages.at(fromUs)))
      .filter((each) => each.every(({ length }) => length > 0));
    if (via.length < 2 || together.length === 0) return undefined;
    const havePaused = together.some((all) => all.every((own) => own.some(({ how }) => how === 'paused')));
    return { kind: 'all_hosts_away', havePaused };
  }

  /** A step such as a rolling restart does not say how long a client's only node was away. */
  private addLength(reason: WaitReason, workload: Workload, { record, untilUs }: RecordedWait): WaitReason {
    if (untilUs === Infinity || workload.reconnectUs === null || workload.via.length > 1) return reason;
    // A wait also ends when its client is stopped, and a length would then suggest a recovery.
    const { connections } = this.history.client(workload.name);
    if (!connections.all.some(({ fromUs }) => fromUs > record.timeUs)) return reason;
    return addRemark(reason, { kind: 'length', lengthUs: untilUs - record.timeUs });
  }

  /** The cluster that has all of a client's several hosts, if it was down while another cluster ran. */
  private findOnlyCluster({ via }: Workload, { on, fromUs }: RecordedWait): string | undefined {
    const { nodes } = this.scenario;
    const cluster = nodes.find(({ name }) => name === on)?.cluster;
    const running = nodes.filter(({ name }) => this.history.node(name).at(fromUs) === 'running');
    const isOnly =
      via.length > 1 &&
      via.every((host) => nodes.some((node) => node.name === host.name && node.cluster === cluster));
    const isDown = running.length > 0 && running.every((node) => node.cluster !== cluster);
    return isOnly && isDown ? cluster : undefined;
  }

  /** True for a consumer that never acknowledges, on a version that leaves consumer timeouts to the queues (B4-10). */
  private isHungForGood(workload: Workload): boolean {
    const isHung = 'ack' in workload && workload.ack === 'never';
    return isHung && this.scenario.nodes[0]!.config.queuesTimeConsumers === true;
  }
}

function findLongestDelayUs(workload: Workload): number {
  const backoffUs = 'reconnectBackoffUs' in workload ? workload.reconnectBackoffUs : undefined;
  return Math.max(workload.reconnectUs ?? 0, ...(backoffUs ?? []));
}
