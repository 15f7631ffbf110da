/**
 * When an idle end sends its heartbeats (NET-30). They are not simulated one by one, but firewalls and proxies need
 * their times. An end checks at a fixed interval whether one is due.
 */

/**
 * `steady`: a heartbeat at every check. `skipping`: none if anything was written since the last check, even a heartbeat
 * (CLI-26). `after_data`: none if other data were written since the last check. `erlang`: the same, but always one at
 * the first check.
 */
export type HeartbeatRhythm = 'steady' | 'skipping' | 'after_data' | 'erlang';

export const BROKER_RHYTHM: HeartbeatRhythm = 'erlang';

export interface HeartbeatSender {
  readonly rhythm: HeartbeatRhythm;
  /** The time between two checks; 0 without heartbeats. */
  readonly intervalUs: number;
  readonly startedUs: number;
}

/** The numbers of the checks that send a heartbeat, if nothing else is written after `wroteUs`. */
function findSendingChecks({ rhythm, intervalUs, startedUs }: HeartbeatSender, wroteUs: number) {
  const checksBeforeWrite = Math.floor(Math.max(0, wroteUs - startedUs) / intervalUs);
  const skipsNext = rhythm === 'erlang' ? checksBeforeWrite > 0 : rhythm !== 'steady';
  return { first: checksBeforeWrite + (skipsNext ? 2 : 1), step: rhythm === 'skipping' ? 2 : 1 };
}

/** The first heartbeat after `fromUs`, of an end that writes nothing else after `wroteUs`; Infinity without any. */
export function findNextHeartbeatUs(sender: HeartbeatSender, wroteUs: number, fromUs: number): number {
  const { intervalUs, startedUs } = sender;
  if (intervalUs === 0) return Infinity;
  const { first, step } = findSendingChecks(sender, wroteUs);
  const lastUs = findLastHeartbeatUs(sender, wroteUs, fromUs + 1);
  return lastUs === 0 ? startedUs + first * intervalUs : lastUs + step * intervalUs;
}

/** The last heartbeat before `untilUs`, of an end that has written nothing else after `wroteUs`; 0 if there is none. */
export function findLastHeartbeatUs(sender: HeartbeatSender, wroteUs: number, untilUs: number): number {
  const { intervalUs, startedUs } = sender;
  if (intervalUs === 0) return 0;
  const { first, step } = findSendingChecks(sender, wroteUs);
  const last = Math.ceil((untilUs - startedUs) / intervalUs) - 1;
  return last < first ? 0 : startedUs + (last - ((last - first) % step)) * intervalUs;
}

/** The longest time for which no end of a healthy connection sends anything; Infinity without heartbeats. */
export function computeLongestSilenceUs(ends: readonly Omit<HeartbeatSender, 'startedUs'>[]): number {
  return Math.min(
    ...ends.map(({ rhythm, intervalUs }) => intervalUs * (rhythm === 'steady' ? 1 : 2) || Infinity),
  );
}
