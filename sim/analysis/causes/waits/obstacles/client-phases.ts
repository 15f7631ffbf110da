/** Divides a client's own waits into phases, and finds what ended each. */
import { NO_RECORD } from '../../../../kernel/record-values.ts';
import { connectionLost, exchangeLost } from '../../../../world/records/cluster.ts';
import type { History } from '../../../facts/cluster/history.ts';
import type { MeasuredWait } from '../../../facts/cluster/measured-waits.ts';
import { CLIENT_HOST_PREFIX } from '../../../facts/cluster/recipients.ts';
import type { LoggedRecord, SettingCitation } from '../../../facts/cluster/record-log.ts';
import type { Span } from '../../../facts/cluster/spans.ts';
import type { RecordedWait } from '../../../facts/cluster/wait-history.ts';
import { findWorkloadName } from '../../../result/client-names.ts';
import { listStepActions, type TracedScenario } from '../../evidence/traced-scenario.ts';
import { listAncestors } from '../../evidence/trace.ts';
import { createClientEnding, createEnding, type WaitEnding } from '../../evidence/wait-ending.ts';
import { citeRecord } from '../../evidence/wait-reason.ts';
import type { NetworkObstacles } from './network-obstacles.ts';
import {
  describeAlarmEnd,
  describeStrategyStop,
  listFaultPhases,
  listOutagePhases,
  listPodPhases,
} from './node-obstacles.ts';
import { during, follows, type WaitObstacle } from './obstacle.ts';

/**
 * The settings of a wait for a server that are not its reconnect delay. They are listed instead of the delay, because
 * each framework has its own name for that.
 */
const NO_DELAYS: ReadonlySet<string> = new Set(['via', 'connection_timeout']);

export class ClientPhases {
  constructor(
    private readonly history: History,
    private readonly network: NetworkObstacles,
    private readonly scenario: Pick<TracedScenario, 'chaos' | 'workloads'>,
  ) {}

  /** `delayUs` is the client's longest delay between two attempts to connect. */
  describeEnd(client: string, wait: RecordedWait, delayUs: number): WaitEnding | undefined {
    const { history, network } = this;
    const { kind, on, record, untilUs } = wait;
    // Very many waits in a row are merged, but the record keeps the length of one.
    const lastRound = { fromUs: untilUs - (record.untilUs - record.timeUs), untilUs };
    switch (kind) {
      case 'silence':
        return (
          network.describeSilenceEnd(wait) ??
          this.describeLeaving(client, wait) ??
          this.describeDisconnection(client, on, untilUs)
        );
      case 'reconnect':
      case 'reopen':
        return { ...createClientEnding('reconnect_delay', client, record.settings), timer: lastRound };
      case 'server':
        return this.findNextStay(client, untilUs) && describeDelay(client, wait, untilUs, delayUs);
      case 'blocked':
      case 'connect_unread':
        return describeAlarmEnd(history, wait) ?? this.describeDisconnection(client, on, untilUs);
      case 'process_restart': {
        const actions = listStepActions(this.scenario.chaos, history.behind(record.number, 'step'));
        // A restart is only planned if its record cites no setting, because a supervisor's restart cites its delay.
        const isPlanned =
          record.settings.length === 0 &&
          actions.length > 0 &&
          actions.every((action) => action.verb === 'restart_client' && action.graceUs > 0);
        return { ...createClientEnding('client_started', client, record.settings), isPlanned };
      }
      case 'stopped':
        return createClientEnding('client_started', client);
      case 'frozen':
        return createClientEnding('client_thawed', client);
      case 'retry':
        return { ...createClientEnding('retry_delay', client), timer: lastRound };
      case 'batch':
        return createClientEnding('batch_timeout', client);
      case 'prefetch':
        return createClientEnding('prefetch_freed', client);
      case 'session':
        return createEnding('queue_back', [{ name: on }]);
      default:
        return this.describeDisconnection(client, '', untilUs);
    }
  }

  /** Describes how the client itself left a silent connection: it was restarted, or gave up the handshake. */
  private describeLeaving(client: string, silence: RecordedWait): WaitEnding | undefined {
    const { untilUs } = silence;
    const attempt = this.listAttempts(client, silence).find((each) => each.untilUs === untilUs);
    if (attempt !== undefined) return describeAttempt(client, attempt, []);
    const wasRestarted = this.history.waits
      .list('client', client)
      .some((each) => each.kind === 'process_restart' && [each.fromUs, each.untilUs].includes(untilUs));
    return wasRestarted ? createClientEnding('client_restarted', client) : undefined;
  }

  /**
   * The end of the reconnect delay, if the attempt that succeeded began at this time. A slow handshake would otherwise
   * stand for that delay too.
   */
  describeLastDelay(
    client: string,
    waits: readonly RecordedWait[],
    timeUs: number,
    delayUs: number,
  ): WaitEnding | undefined {
    const wait = waits.find(
      ({ kind, fromUs, untilUs }) => kind === 'server' && fromUs < timeUs && timeUs < untilUs,
    );
    if (wait === undefined) return undefined;
    const hasBegun = this.listAttempts(client, wait).some(
      ({ fromUs, ending }) => fromUs === timeUs && ending === 'done',
    );
    return hasBegun ? describeDelay(client, wait, timeUs, delayUs) : undefined;
  }

  /**
   * The ending that this kind of wait gives to the piece before it: a client that is frozen, or has given up, no longer
   * waits for the broker.
   */
  describeBeginning(client: string, kind: RecordedWait['kind']): WaitEnding | undefined {
    if (kind === 'frozen') return createClientEnding('client_frozen', client);
    return kind === 'stopped' ? createClientEnding('client_gave_up', client) : undefined;
  }

  /** Describes how the client lost a connection at about this time. Undefined if it lost none. */
  describeDisconnection(client: string, server: string, timeUs: number): WaitEnding | undefined {
    const { history, network } = this;
    const loss = history.waits
      .list('client', client)
      .flatMap(({ record, fromUs }) => (follows(timeUs, fromUs) ? record.causes : []))
      .find(({ type }) => type === connectionLost);
    if (loss === undefined) return undefined;
    if (history.waits.hasWatchdogFired(client, loss.timeUs))
      return this.describeWatchdog(client, loss.timeUs);
    const { code, node } = history.records.read(loss, connectionLost);
    const outage = history.behind(loss.number, 'outage');
    const silence = history.waits
      .list('host', CLIENT_HOST_PREFIX + client)
      .find(({ untilUs, ending }) => untilUs === loss.timeUs && ending !== undefined);
    return (
      (silence && network.describeSilenceEnd(silence)) ??
      network.describeProxyClose(loss.causes[0]?.number ?? NO_RECORD) ??
      describeStrategyStop(history, outage) ??
      (code === '0'
        ? createClientEnding('connection_lost', client, [], server || node)
        : createClientEnding('connection_closed', client, [], server || node))
    );
  }

  private describeWatchdog(client: string, untilUs: number): WaitEnding {
    const workload = this.scenario.workloads.find(({ name }) => name === findWorkloadName(client));
    const lengthUs = workload && 'watchdogUs' in workload ? workload.watchdogUs : undefined;
    return {
      ...createClientEnding('watchdog', client, [
        { scope: 'client', subject: client, key: 'watchdog', value: '' },
      ]),
      ...(lengthUs !== undefined && { timer: { fromUs: untilUs - lengthUs, untilUs } }),
    };
  }

  listBehind(client: string, wait: RecordedWait, period: Span): readonly WaitObstacle[] {
    if (wait.kind === 'silence') return this.network.listBehindSilence(wait, period);
    if (wait.kind === 'metadata') return listFaultPhases(this.history, wait.record.number, period);
    if (wait.kind === 'blocked') return this.listBehindBlock(wait);
    return wait.kind === 'server' ? this.listBehindServer(client, wait, period) : [];
  }

  /**
   * What kept the broker refusing a client: the fault that took its queue down, or else the timeout after which the
   * broker gave up another connection that held the queue. The end of a fault brings back no exchange.
   */
  listBehindRefusals(refusal: LoggedRecord, period: Span): readonly WaitObstacle[] {
    const { history, network } = this;
    const { number } = refusal;
    if (listAncestors([refusal]).some(({ type }) => type === exchangeLost)) return [];
    const gone = history.behind(number, 'queue_gone');
    return gone === null
      ? network.listTimeouts(number, period).map((silence) => network.toTimeoutPhase(silence))
      : listFaultPhases(history, number, period);
  }

  /** What kept a client from connecting: the state of the node that finally accepted it, and its own attempts. */
  private listBehindServer(client: string, wait: RecordedWait, period: Span): readonly WaitObstacle[] {
    const { history } = this;
    const stay = this.findNextStay(client, wait.untilUs);
    if (stay === undefined) return [];
    const { node, proxy } = stay;
    const isOver = ({ spans }: WaitObstacle): boolean =>
      spans.every(({ untilUs }) => untilUs <= wait.untilUs);
    const listOfNode = (held: Span): readonly WaitObstacle[] => listOutagePhases(history, node, held);
    const marks = proxy === undefined ? [] : history.sessions.listMarkedDown(proxy, node);
    const faults = wait.record.causes
      .filter(({ number }) => history.behind(number, 'outage') === null)
      .flatMap(({ number }) => listFaultPhases(history, number, period));
    return [
      ...listOfNode(period),
      ...faults.filter(isOver),
      ...listPodPhases(history, node, true).filter(isOver),
      { ...during(marks, () => createEnding('proxy_server_up', [proxy!, node])), listBehind: listOfNode },
      ...this.listAttempts(client, period).map((attempt) =>
        during([attempt], () => describeAttempt(client, attempt, wait.record.settings)),
      ),
    ];
  }

  listAttempts(client: string, period: Span): readonly MeasuredWait[] {
    return this.history.measuredWaits
      .list({ client: CLIENT_HOST_PREFIX + client }, period)
      .filter(({ kind }) => kind === 'connect');
  }

  /**
   * Divides a block that outlasts its alarm. If the client's node cannot hear the alarmed one, it keeps the alarm until
   * it declares that node down, or hears from it again.
   */
  private listBehindBlock(wait: RecordedWait): readonly WaitObstacle[] {
    const { history, network } = this;
    const alarm = history.behind(wait.record.number, 'alarm');
    if (alarm === null || describeAlarmEnd(history, wait) !== undefined) return [];
    const silence = network
      .listSilences(wait.on, alarm.node)
      .find(({ fromUs, untilUs }) => fromUs < alarm.untilUs && follows(wait.untilUs, untilUs));
    if (silence === undefined || silence.untilUs <= alarm.untilUs) return [];
    return [
      during([alarm], (span) => describeAlarmEnd(history, span)),
      {
        ...during([{ fromUs: alarm.untilUs, untilUs: silence.untilUs }], () =>
          network.describeSilenceEnd(silence),
        ),
        explain: () => citeRecord(history, silence.record),
        listBehind: (held) => network.listBehindSilence(silence, held),
        isConcurrent: true,
      },
    ];
  }

  private findNextStay(client: string, timeUs: number) {
    return this.history.clients.states
      .get(client)
      ?.all.find(({ state, fromUs }) => state === 'connected' && follows(timeUs, fromUs));
  }
}

/** The reconnect delay of a wait for a server, as the timer that expired at `untilUs`. */
function describeDelay(
  client: string,
  { record }: RecordedWait,
  untilUs: number,
  delayUs: number,
): WaitEnding {
  const delays = record.settings.filter(({ key }) => !NO_DELAYS.has(key));
  return {
    ...createClientEnding('reconnect_delay', client, delays),
    timer: { fromUs: untilUs - delayUs, untilUs },
  };
}

function describeAttempt(
  client: string,
  { on, ending, fromUs, untilUs }: MeasuredWait,
  cited: readonly SettingCitation[],
): WaitEnding {
  if (ending !== 'timed_out')
    return createClientEnding(ending === 'done' ? 'connect_answered' : 'connect_failed', client, [], on[0]);
  const timeouts = cited.filter(({ key }) => key === 'connection_timeout');
  return { ...createClientEnding('connect_timeout', client, timeouts, on[0]), timer: { fromUs, untilUs } };
}
