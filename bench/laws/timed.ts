/**
 * Timed: a timer explains no more of a wait than it can last, no part that ends before it could expire, and no time in
 * which the cluster was down.
 */
import type { WaitPart } from '../../sim/analysis/result/wait-parts.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { isOriginator } from '../../sim/scenario/workload-roles.ts';
import type { RunRecording } from '../checker/recording.ts';
import type { Violation } from '../checker/violation.ts';
import type { AnswerLaw } from './law.ts';
import { formatPeriod, LONG_WAIT_SECONDS, measureSeconds } from './long-waits.ts';

const SECOND_US = 1_000_000;
/** A part also has the moments before and after its timer, in which the work stops and resumes. */
const SLACK_SECONDS = 3;
const NET_SETUP_SECONDS = 7;
const DEFAULT_HEARTBEAT_SECONDS = 60;

/** Timers that detect a silence. The last heartbeat or tick can come up to half of their length before the fault. */
const DETECTIONS: ReadonlySet<string> = new Set([
  'heartbeat_timeout',
  'session_kept',
  'net_tick_timeout',
  'node_paused',
]);
const EXPIRY_SHARE_MIN = 0.5;

/** The longest that one round of a timer lasts, in seconds. `cited` is the value of the part's setting. */
type TimerLimit = (scenario: Scenario, cited: number | undefined) => number;

/** A node notices a silent peer after at most five quarters of `net_ticktime`. */
const limitNetTick = ({ netTicktimeUs }: Scenario): number => (1.25 * netTicktimeUs) / SECOND_US;

/** A client checks once in each interval, and gives up after two in which it heard nothing. */
const limitHeartbeat: TimerLimit = ({ workloads }, cited) =>
  3 *
  (cited ?? Math.max(DEFAULT_HEARTBEAT_SECONDS, ...workloads.map((each) => each.heartbeatUs / SECOND_US)));

/** Bunny sleeps twice when it has tried all its addresses. */
const limitReconnect: TimerLimit = ({ workloads }) =>
  Math.max(
    ...workloads.flatMap((each) => [
      (each.reconnectUs ?? 0) * (each.library === 'bunny' ? 2 : 1),
      ...(('reconnectBackoffUs' in each && each.reconnectBackoffUs) || []),
    ]),
  ) / SECOND_US;

/** Without a cited value, these timers are a library's own, which the scenario does not show. */
const limitByCitation: TimerLimit = (_, cited) => cited ?? Infinity;

const LIMITS: Readonly<Partial<Record<string, TimerLimit>>> = {
  net_tick_timeout: limitNetTick,
  // Before it pauses, a node tries to reach each of its peers.
  node_paused: (scenario) => limitNetTick(scenario) + NET_SETUP_SECONDS * (scenario.nodes.length - 1),
  net_setup_timeout: () => NET_SETUP_SECONDS,
  heartbeat_timeout: limitHeartbeat,
  session_kept: limitHeartbeat,
  reconnect_delay: limitReconnect,
  watchdog: limitByCitation,
  connect_timeout: limitByCitation,
};

export const checkTimed: AnswerLaw = ({ scenario, recording, tallies }) => {
  // Reruns change no part of a wait.
  const timed = recording.run.result.answer.problems.flatMap(({ service, parts = [] }) =>
    parts.flatMap((part) => (LIMITS[part.kind] ? { service, part } : [])),
  );
  if (timed.length === 0) return null;
  const violations = timed.flatMap(({ service, part }): Violation | [] => {
    const claim = `${service} waited ${formatPeriod(part)} for ${part.kind}`;
    const limitSeconds = (part.rounds ?? 1) * LIMITS[part.kind]!(scenario, readSeconds(part));
    if (measureSeconds(part) > limitSeconds + measureSlackSeconds(scenario))
      return {
        kind: `longer than its timer: ${part.kind}`,
        claim,
        problem: `it lasts ${limitSeconds} s at most`,
      };
    const earliest = (part.fault?.time ?? 0) + EXPIRY_SHARE_MIN * (readSeconds(part) ?? 0);
    if (DETECTIONS.has(part.kind) && part.until < earliest)
      return {
        kind: `shorter than its timer: ${part.kind}`,
        claim,
        problem: `it cannot expire before ${earliest} s`,
      };
    const downSeconds = measureDownSeconds(recording, part);
    return downSeconds < LONG_WAIT_SECONDS
      ? []
      : {
          kind: `timer in an outage: ${part.kind}`,
          claim,
          problem: `no node ran for ${downSeconds} s of it`,
        };
  });
  tallies.push({ name: 'parts within their timer', trials: timed.length, failures: violations.length });
  return violations;
};

function readSeconds({ settings: [setting] }: WaitPart): number | undefined {
  const [, amount, unit] = /^([\d.]+)(ms|s|m)?$/.exec(setting?.value ?? '') ?? [];
  // Frameworks take a heartbeat as a plain number of seconds. The unit of other plain numbers varies.
  if (unit === undefined)
    return amount !== undefined && /heartbeat/i.test(setting!.key) ? Number(amount) : undefined;
  return Number(amount) * { ms: 0.001, s: 1, m: 60 }[unit]!;
}

/** A wait begins with the last success, which can be one turn of a publisher before the work stopped. */
function measureSlackSeconds({ workloads }: Scenario): number {
  const turns = workloads.filter(isOriginator).map(({ ratePerSecond }) => 1 / (ratePerSecond ?? Infinity));
  return SLACK_SECONDS + Math.max(0, ...turns);
}

/** The longest stretch of the part in which no node ran. */
function measureDownSeconds(recording: RunRecording, { from, until }: WaitPart): number {
  const running = new Set(recording.scenario.nodes.map(({ name }) => name));
  const changes = recording.events('node_state');
  let longestSeconds = 0;
  let downSince: number | undefined;
  for (const [nth, { timeUs, fields }] of changes.entries()) {
    if (fields['state'] === 'running') running.add(String(fields['node']));
    else running.delete(String(fields['node']));
    downSince = running.size === 0 ? (downSince ?? timeUs / SECOND_US) : undefined;
    if (downSince === undefined) continue;
    const next = (changes[nth + 1]?.timeUs ?? Infinity) / SECOND_US;
    longestSeconds = Math.max(longestSeconds, Math.min(until, next) - Math.max(from, downSince));
  }
  return longestSeconds;
}
