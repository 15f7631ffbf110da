/** Edits a scenario so that the event with which a part of a wait ends comes earlier. */
import type { WaitPart } from '../../../sim/analysis/result/wait-parts.ts';
import type { Scenario, Workload } from '../../../sim/scenario/model.ts';
import { SECOND_US } from '../../../sim/time.ts';
import { halve, listSharedPaths } from '../halve-timer.ts';
import type { IncidentData, IncidentKeys } from '../incidents/incident.ts';
import type { DividedWait } from '../long-waits.ts';

export interface EventMove {
  readonly label: string;
  readonly data: IncidentData;
  /** How much earlier the event comes. Infinity for a timer, whose start the result does not show. */
  readonly seconds: number;
  /** True if the event ends a fault. */
  readonly isRepair: boolean;
}

/** A moment at which a step begins or ends, and the key that sets it. */
interface StepMoment {
  readonly nth: number;
  readonly key: 'at' | 'for' | 'downtime';
  readonly time: number;
  /** The earliest time to which it can move. */
  readonly earliest: number;
  readonly isRepair: boolean;
}

const DEFAULT_DOWNTIME = '5s';
/** A part ends within this time of the step that ends it. */
const SAME_MOMENT_SECONDS = 1.5;

/** The timers of clients, for parts that cite no setting: their key, and their length in a workload. */
const CLIENT_TIMERS: Readonly<Record<string, readonly [string, (workload: Workload) => number | null]>> = {
  heartbeat_timeout: ['heartbeat', ({ heartbeatUs }) => heartbeatUs],
  session_kept: ['heartbeat', ({ heartbeatUs }) => heartbeatUs],
  broker_timeout: ['heartbeat', ({ heartbeatUs }) => heartbeatUs],
  // A reset needs both the return of the host and a packet to it, which is often a heartbeat.
  connection_reset: ['heartbeat', ({ heartbeatUs }) => heartbeatUs],
  reconnect_delay: ['reconnect', ({ reconnectUs }) => reconnectUs],
  connect_timeout: ['connection_timeout', ({ connectionTimeoutUs }) => connectionTimeoutUs ?? 4 * SECOND_US],
  watchdog: ['watchdog', (workload) => ('watchdogUs' in workload ? (workload.watchdogUs ?? null) : null)],
};
const NET_TICK_TIMERS: ReadonlySet<string> = new Set(['net_tick_timeout', 'node_paused']);
/** Timers that no key of a scenario sets. */
const FIXED_TIMERS: ReadonlySet<string> = new Set(['net_setup_timeout', 'call_timeout', 'tcp_timeout']);
/** Events that a fault brings about when it begins. All others follow from a repair. */
const ONSETS: ReadonlySet<string> = new Set([
  'client_frozen',
  'alarm_ended_with_node',
  'connection_lost',
  'connection_closed',
  'split_brain_ended',
  'channel_gave_up',
]);

/** Steps that act on a client or on one member of a queue, and so neither stop nor start a node. */
const NODELESS_VERBS = ['restart_client', 'freeze_client', 'crash', 'dependency_down', 'stop_member'];

/** Halves the timer that ended the part, or brings forward the step that did. Null if the scenario has neither. */
export function moveEvent(
  data: IncidentData,
  scenario: Scenario,
  wait: DividedWait,
  part: WaitPart,
): EventMove | null {
  if (FIXED_TIMERS.has(part.kind)) return null;
  const timers = listTimers(scenario, wait, part);
  const edited = structuredClone(data);
  for (const [path, value] of timers) setPath(edited, path, halve(value));
  if (part.kind === 'broker_timeout') halveLinkHeartbeats(edited);
  if (timers.length === 0 || part.kind === 'connection_reset') return moveStep(edited, wait, part);
  return { label: `half of ${timers[0]![0]}`, data: edited, seconds: Infinity, isRepair: false };
}

function listTimers(
  scenario: Scenario,
  wait: DividedWait,
  { kind, settings: [cited] }: WaitPart,
): readonly (readonly [path: string, value: string])[] {
  const format = (us: number): string => `${us / SECOND_US}s`;
  if (cited?.path) return listSharedPaths(cited.path, wait.workloads).map((path) => [path, cited.value]);
  if (NET_TICK_TIMERS.has(kind)) return [['net_ticktime', format(scenario.netTicktimeUs)]];
  const [key, readUs] = CLIENT_TIMERS[kind] ?? [];
  return scenario.workloads.flatMap((workload) => {
    const lengthUs = readUs?.(workload);
    return lengthUs
      ? [[`workloads.${workload.name}.${workload.kind}.${key}`, format(lengthUs)] as const]
      : [];
  });
}

/** Shovels and federation links have their heartbeat in a URI. */
function halveLinkHeartbeats(data: IncidentData): void {
  const links = JSON.stringify(data['parameters'] ?? []);
  data['parameters'] = JSON.parse(links.replaceAll(/(?<=heartbeat=)\d+/g, (value) => String(halve(value))));
}

/** An entry of a list is found by its name, or else by its index. */
function setPath(data: IncidentKeys, path: string, value: unknown): void {
  const keys = path.split('.');
  const owner = keys.slice(0, -1).reduce((parent, key) => {
    const named = Array.isArray(parent) && (parent as IncidentKeys[]).find(({ name }) => name === key);
    return (named || (parent[key] ??= {})) as IncidentKeys;
  }, data);
  owner[keys.at(-1)!] = value;
}

/** Moves the step halfway to the beginning of its fault, or of the wait if that is later. */
function moveStep(data: IncidentData, wait: DividedWait, part: WaitPart): EventMove | null {
  const steps = data.chaos ?? [];
  const canCause = (step: IncidentKeys): boolean =>
    !part.kind.startsWith('node_') || NODELESS_VERBS.every((verb) => !(verb in step));
  const past = steps
    .flatMap((step, nth) => (canCause(step) ? listMoments(step, nth, steps) : []))
    .filter(({ time }) => time <= part.until + SAME_MOMENT_SECONDS)
    .toSorted((a, b) => b.time - a.time);
  const fitting = past.filter(({ isRepair }) => isRepair !== ONSETS.has(part.kind));
  const moment =
    fitting.find(({ time }) => part.until - time <= SAME_MOMENT_SECONDS) ??
    fitting.find(({ nth }) => readSeconds(steps[nth]!['at']) === part.fault?.time) ??
    fitting[0] ??
    past[0];
  if (moment === undefined) return null;
  const { nth, key, time, earliest, isRepair } = moment;
  const fromSeconds = time > wait.from + SAME_MOMENT_SECONDS ? Math.max(earliest, wait.from) : earliest;
  const seconds = Math.round((time - fromSeconds) * 500) / 1000;
  const edited = structuredClone(data);
  // Steps that differ only in their node act together, such as the starts of two nodes.
  for (const each of past.filter((other) => other.time === time && other.key === key)) {
    const step = edited.chaos![each.nth]!;
    step[key] = `${Math.round((readSeconds(step[key] ?? DEFAULT_DOWNTIME) - seconds) * 1000)}ms`;
  }
  return { label: `${key} of step ${nth + 1} less ${seconds} s`, data: edited, seconds, isRepair };
}

function listMoments(step: IncidentKeys, nth: number, steps: readonly IncidentKeys[]): readonly StepMoment[] {
  const at = readSeconds(step['at']);
  const key = 'restart_client' in step || 'rolling_restart' in step ? 'downtime' : 'for';
  const length = step[key] ?? (key === 'downtime' ? DEFAULT_DOWNTIME : undefined);
  const earlier = steps.map((each) => readSeconds(each['at'])).filter((time) => time < at);
  const isRepair =
    step['rabbitmqctl'] === 'start_app' || ['start', 'heal', 'unfreeze'].some((verb) => verb in step);
  const starts = Array.from(
    { length: length === undefined ? 0 : Number(step['repeat'] ?? 1) },
    (_, round) => at + round * readSeconds(step['every'] ?? '0s'),
  );
  return [
    { nth, key: 'at', time: at, earliest: Math.max(0, ...earlier), isRepair },
    ...starts.map(
      (earliest) => ({ nth, key, time: earliest + readSeconds(length), earliest, isRepair: true }) as const,
    ),
  ];
}

function readSeconds(time: unknown): number {
  const [, amount, unit = 's'] = /^([\d.]+)(ms|s|m)$/.exec(String(time)) ?? [];
  return Number(amount) * { ms: 0.001, s: 1, m: 60 }[unit]!;
}
