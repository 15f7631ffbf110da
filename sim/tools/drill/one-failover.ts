/** Causes a failover, and waits for the application to recover. */
import { formatDisplayName } from '../../world/records/resource-name.ts';
import type { FailoverResult } from './drill.ts';
import type { Failover } from './failovers.ts';
import { awaitWork, confirmWork, type Judged, lookAtIntake, probe } from './judge.ts';
import { confirmVolume } from './output-volume.ts';
import { findReason, findRemedy } from './reasons.ts';

type AttemptResult = Pick<FailoverResult, 'outcome' | 'back_s' | 'reason' | 'remedy' | 'restarts' | 'rounds'>;

/** The longest time that nodes and queues may need to run again. */
const HEALTHY_MS = 60_000;
/** The longest heartbeat that the drill waits for. A longer one takes minutes to detect a dead connection. */
const MOST_HEARTBEAT_S = 60;

/** `library` is the name of the application's library. Repeats the failover if it asks for that. */
export async function failAndWait(
  failover: Failover,
  judged: Judged,
  waitMs: number,
  library: string,
): Promise<AttemptResult> {
  const attempt = { failover, waitMs, library, originMs: judged.drilled.nowMs };
  const first = await attemptOnce(attempt, judged);
  if (failover.isRepeated !== true || first.back_s === null) return first;
  const second = await attemptOnce(attempt, judged);
  const rounds = [...first.rounds, ...second.rounds];
  const restarts = [...first.restarts, ...second.restarts];
  if (second.back_s === null)
    return { ...second, reason: `${second.reason}, the second time`, restarts, rounds };
  return { ...second, back_s: Math.max(first.back_s, second.back_s), restarts, rounds };
}

interface FailoverAttempt {
  readonly failover: Failover;
  readonly waitMs: number;
  readonly library: string;
  /** The start of the first round. */
  readonly originMs: number;
}

async function attemptOnce(
  { failover, waitMs, library, originMs }: FailoverAttempt,
  judged: Judged,
): Promise<AttemptResult> {
  const { drilled, application, work } = judged;
  const queues = await drilled.queues();
  const connections = drilled.connections();
  const node = connections[0]?.node ?? drilled.runningNode();
  const queueNode = queues.find(({ exclusive }) => !exclusive)?.node ?? node;
  const heartbeatS = Math.max(0, ...connections.map(({ heartbeatUs }) => heartbeatUs / 1_000_000));
  const ends = application.ends.length;
  // An application that needs time for a message has one in hand when the fault comes.
  if (failover.needsIdleClient !== true) await probe(judged, (await lookAtIntake(judged)).inlets);
  const faultS = drilled.nowMs / 1_000;
  await failover.run({ drilled, wait: drilled.wait, node, queueNode, queues: work.queues });
  const limitMs = drilled.nowMs + HEALTHY_MS;
  while (!(await drilled.isHealthy().catch(() => false)) && drilled.nowMs < limitMs) await drilled.wait(100);
  const healthyMs = drilled.nowMs;
  let shortfall = await awaitWork(waitMs, judged);
  // A silent node is noticed after two heartbeats that are missing. The application may have asked for long ones.
  const noticeMs = 2_500 * heartbeatS;
  let waitedMs = waitMs;
  if (
    shortfall !== null &&
    drilled.hasDeadConnection() &&
    heartbeatS <= MOST_HEARTBEAT_S &&
    noticeMs > waitMs
  ) {
    shortfall = await awaitWork(noticeMs, judged);
    waitedMs += noticeMs;
  }
  const workedMs = drilled.nowMs;
  shortfall ??= await confirmWork(waitMs, judged);
  shortfall ??= await confirmVolume(waitMs, judged);
  const ended = application.ends.slice(ends);
  const restarts = application.isSupervised ? ended : [];
  const since = (ms: number): number => Math.round((ms - originMs) / 100) / 10;
  const rounds = [
    {
      fault_s: since(faultS * 1_000),
      healthy_s: since(healthyMs),
      end_s: since(shortfall === null ? workedMs : drilled.nowMs),
      recovered: shortfall === null,
    },
  ];
  if (shortfall === null) {
    const backS = Math.round((workedMs - healthyMs) / 100) / 10;
    return { outcome: 'recovered', back_s: backS, reason: null, remedy: null, restarts, rounds };
  }
  // A persistent session cannot be resumed while its queue is down. That of a clean session ends with its connection.
  const sessions = queues.filter(({ isSession, exclusive }) => isSession && !exclusive);
  const needed = [
    ...[...work.queues, ...sessions].map(({ vhost, name }) => formatDisplayName(vhost, name)),
    ...work.outputs.named.flatMap(({ kind, name }) => (kind === 'queue' ? name : [])),
  ];
  if (!drilled.canServe(needed)) {
    const reason = 'inconclusive: the cluster did not recover';
    return { outcome: 'inconclusive', back_s: null, reason, remedy: null, restarts, rounds };
  }
  const now = drilled.connections();
  const reason = findReason({
    events: drilled.clients.events.filter(({ time_s: timeS }) => timeS >= faultS),
    connections: now.length,
    lacksMqttClient: drilled.countMqttClients() < work.mqttClients,
    isSubscribed: drilled.consumed().length >= work.consumes,
    hasDeadConnection: drilled.hasDeadConnection(),
    heartbeatS,
    waitedS: Math.round(waitedMs / 1_000),
    lastEnd: ended.at(-1),
    isSupervised: application.isSupervised,
    consumes: work.consumes > 0,
    shortfall,
  });
  return {
    outcome: 'not_recovered',
    back_s: null,
    reason: reason.sentence,
    remedy: findRemedy(reason, library),
    restarts,
    rounds,
  };
}
