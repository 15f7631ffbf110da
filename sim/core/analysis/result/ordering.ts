/** The severity of jobs and stalls, and the amounts of `Damage`. */
import type { RunResult, Stall, StallKind } from './result.ts';
import type { JobGroup } from './work.ts';
import { type Damage, type DamageLevel, damageLevels } from './damage.ts';
import { measureLongestWait, hasOpenWait } from './waits.ts';

/** Negative if `a` is worse. */
export function compareLevels(a: DamageLevel, b: DamageLevel): number {
  return damageLevels.indexOf(a) - damageLevels.indexOf(b);
}

export function isUnfinished({ state, reason }: JobGroup): boolean {
  return state === 'waiting' && reason !== 'draining' && reason !== 'not_due';
}

function isUnprocessed({ state, reason, poison }: JobGroup): boolean {
  return state === 'refused' || (reason === 'set_aside' && !poison);
}

/** The severity of these jobs' outcome. */
export function rateGroup(group: JobGroup): DamageLevel {
  const { state, reason } = group;
  if (state === 'gone') return 'gone';
  if (isUnfinished(group)) return 'unfinished';
  if (isUnprocessed(group)) return 'unprocessed';
  if (state === 'processed_repeatedly') return 'repeated';
  return state === 'parked' && reason !== 'stored' ? 'contained' : 'none';
}

/** Negative if `a` is worse. Within a level, a broken promise comes first, and then the larger group. */
export function compareGroups(a: JobGroup, b: JobGroup): number {
  return (
    compareLevels(rateGroup(a), rateGroup(b)) ||
    Number(b.confirmed) - Number(a.confirmed) ||
    b.jobs - a.jobs ||
    a.from - b.from
  );
}

const STALL_LEVELS: Readonly<Record<StallKind, DamageLevel>> = {
  cluster_down: 'unfinished',
  queue_down: 'unfinished',
  cluster_split: 'unfinished',
  not_consumed: 'unfinished',
  left_behind: 'unfinished',
  not_published: 'unprocessed',
  node_down: 'delayed',
  partitioned: 'delayed',
  long_wait: 'delayed',
};

export function rateStall({ kind, until }: Pick<Stall, 'kind' | 'until'>): DamageLevel {
  return kind === 'not_published' && until === null ? 'unfinished' : STALL_LEVELS[kind];
}

export type RankedResult = Pick<
  RunResult,
  | 'work'
  | 'services'
  | 'standstills'
  | 'worst_clients'
  | 'queue_waits'
  | 'availability'
  | 'verdict'
  | 'duration'
>;

/** Below this share of the jobs, unsent messages are part of a short delay: even a quick reconnect skips a turn. */
export const MINOR_SHARE = 0.01;

export function measureDamage(result: RankedResult): Damage {
  const { work, standstills: stalls, availability, worst_clients: worst } = result;
  const countJobs = (reason: JobGroup['reason']): number =>
    sumJobs(work.groups.filter((group) => group.reason === reason));
  const unconsumed = countJobs('no_consumer');
  const unsent = countJobs('unsent');
  const skipped = unsent < work.total * MINOR_SHARE ? unsent : 0;
  const outages = stalls.filter((stall) => rateStall(stall) === 'unfinished');
  const ended = worst.without_confirm?.cut_short === true ? { ...worst, without_confirm: null } : worst;
  const wait = measureLongestWait({ ...result, worst_clients: ended });
  // A job that still waits at the end has no latency yet, but it has an age.
  const ages = work.groups.flatMap(({ reason, from }) =>
    reason === 'draining' ? result.duration - from : [],
  );
  const latency = Math.max(availability.end_to_end_latency_max ?? 0, work.time_to_drain, ...ages);
  const backlog = countJobs('draining');
  const unattended = countJobs('unattended');
  const confirmedLost = sumJobs(work.groups.filter((group) => group.confirmed && hasVanished(group)));
  return {
    gone: work.gone,
    unfinished: countStuck(result) + outages.length,
    unprocessed: work.parked_healthy - unconsumed + work.refused - skipped,
    delayUs: Math.round((wait + latency) * 1_000_000),
    repeated: work.processed_repeatedly,
    unconsumed,
    isDelayCutShort: hasOpenWait(result),
    jobs: countDistinctJobs(result),
    acknowledgedEarly: work.acknowledged_early,
    discarded: work.gone - sumJobs(work.groups.filter(hasVanished)),
    ...(confirmedLost > 0 && { confirmedLost }),
    ...(unattended > 0 && { unattended }),
    ...(backlog > 0 && { backlog }),
    isIncomplete: result.verdict === 'unknown',
  };
}

/** Without the outputs that services repeated. A run that avoids those does no less work. */
function countDistinctJobs(result: Pick<RunResult, 'work' | 'services'>): number {
  return Math.min(result.work.total, countDueJobs(result));
}

/** Counts all jobs, including outputs that were never published because their input did not arrive. */
export function countDueJobs({ work, services }: Pick<RunResult, 'work' | 'services'>): number {
  if (services === undefined || work.end_to_end === undefined) return work.total;
  const unowed = sumJobs(work.groups.filter(({ consumers }) => consumers.length === 0));
  const due = services.nodes.reduce((sum, node) => sum + (node.kind === 'subscriber' ? node.due : 0), 0);
  return due + unowed;
}

/** The jobs that would never finish, although the scenario has not stopped their consumers. */
function countStuck({ work }: Pick<RunResult, 'work'>): number {
  const unattended = work.groups.filter((group) => isUnfinished(group) && group.reason === 'unattended');
  return work.unfinished - sumJobs(unattended);
}

/** True if a failure destroyed the messages, or no queue took them. */
function hasVanished({ state, reason, had_route: hadRoute }: JobGroup): boolean {
  return state === 'gone' && (reason === 'lost' || reason === 'unroutable' || hadRoute === true);
}

function sumJobs(groups: readonly JobGroup[]): number {
  return groups.reduce((sum, { jobs }) => sum + jobs, 0);
}

/** Shorter waits are the usual time between two messages. */
export const OUTAGE_MIN_SECONDS = 0.5;
/** Shorter delays only break ties. */
export const LONG_DELAY_US = 10_000_000;
