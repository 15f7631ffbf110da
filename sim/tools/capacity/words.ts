/** The sentences of a capacity answer. Forecasts are rounded, so that they claim no more precision than they have. */
import {
  capitalise,
  formatCounted,
  formatNounWithNames,
  formatNumber,
  formatSeconds,
  quote,
  quoteFew,
} from '../../text/phrases.ts';
import { describeOwner, formatBytes, formatConfiguredBytes } from '../../output/words/bytes.ts';
import type { CatchUp } from './catch-up.ts';
import type { MovedBacklog } from './moved-backlogs.ts';
import type { OutageTrial } from './fixes.ts';
import { measureDiskGrowthPerSecond, type ReachedLimit } from './forecast.ts';
import type { QueueLimit } from './queue-limits.ts';
import { CONSUMERS_MAX, DAY_S, HOUR_S } from './request.ts';
import { computeStreamBytes } from './streams.ts';
import { sumRates } from './traffic.ts';

/** A duration as it was given: `6 h`, `3 days`. */
export function formatLength(seconds: number): string {
  if (seconds < 2 * DAY_S) return formatSeconds(seconds);
  return `${formatNumber(Number((seconds / DAY_S).toFixed(seconds < 10 * DAY_S ? 1 : 0)))} days`;
}

/** Forecasts below each length are rounded to its step, in seconds. */
const STEPS = [
  [30, 1],
  [120, 5],
  [600, 30],
  [HOUR_S, 60],
  [4 * HOUR_S, 300],
  [12 * HOUR_S, 900],
  [Infinity, HOUR_S],
] as const;

export function formatForecast(seconds: number, round = Math.round): string {
  const [, step] = STEPS.find(([below]) => seconds < below)!;
  return formatLength(round(seconds / step) * step);
}

/** To two significant digits. */
function formatRoughly(value: number): string {
  return formatNumber(Number(value.toPrecision(2)));
}

export function formatRate(perSecond: number): string {
  return `${formatNumber(Number(perSecond.toPrecision(3)))}/s`;
}

/** `about 2 h 10 min (1 h 45 min to 2 h 35 min)`. */
export function formatRange({
  after_seconds: afterS,
  earliest_seconds: fromS,
  latest_seconds: toS,
}: ReachedLimit): string {
  const range = `${formatForecast(fromS, Math.floor)} to ${formatForecast(toS ?? afterS, Math.ceil)}`;
  return `about ${formatForecast(afterS)} (${range})`;
}

function describeWhen(reached: ReachedLimit): string {
  if (reached.after_seconds === 0) return 'from the start';
  return reached.certainty === 'possible'
    ? `from about ${formatForecast(reached.after_seconds, Math.floor)} on`
    : `after ${formatRange(reached)}`;
}

/** A noun phrase: `a memory alarm on mq1`. */
export function nameReachedLimit({ kind, resource, node }: ReachedLimit): string {
  if (kind === 'oom') return `an OOM kill of ${node}`;
  return kind === 'disk_full' ? `a completely full disk on ${node}` : `a ${resource} alarm on ${node}`;
}

export function describeReachedLimit(reached: ReachedLimit): string {
  const { kind, resource, node, certainty, duration_seconds: durationS } = reached;
  const when = describeWhen(reached);
  if (certainty === 'possible') return `${capitalise(nameReachedLimit(reached))} is possible ${when}.`;
  switch (kind) {
    case 'alarm':
      return `Publishers are blocked ${when}.`;
    case 'short_alarm':
      return `A ${resource} alarm first blocks publishers ${when}, and clears by itself within ${formatSeconds(durationS ?? 0)}.`;
    case 'oom':
      return `Node ${node} exceeds its memory limit ${when}, and risks an OOM kill.`;
    case 'disk_full':
      return `The disk of ${node} is completely full ${when}, which can crash the node.`;
  }
}

/** A limit besides that of the headline, which may be about blocked publishers too. */
export function describeOtherLimit(reached: ReachedLimit): string {
  const isLasting = reached.kind === 'alarm' && reached.certainty !== 'possible';
  return isLasting
    ? `${capitalise(nameReachedLimit(reached))} blocks publishers ${describeWhen(reached)}.`
    : describeReachedLimit(reached);
}

export function describeHiddenLimit(reached: ReachedLimit): string {
  const outcome = reached.certainty === 'possible' ? 'is possible' : 'follows';
  return `With more disk alone, ${nameReachedLimit(reached)} ${outcome} ${describeWhen(reached)}.`;
}

/** What ends the time that consumers can be away, as a clause after "before". */
export function endClause({ kind, resource, node }: ReachedLimit): string {
  if (kind === 'oom') return `${node} risks an OOM kill`;
  if (kind === 'disk_full') return `the disk of ${node} is full`;
  return `a ${resource} alarm ${kind === 'short_alarm' ? 'briefly ' : ''}blocks publishers`;
}

const EFFECTS: Readonly<Record<QueueLimit['effect'], string>> = {
  drop: 'starts dropping its oldest messages',
  reject: 'starts rejecting publishes',
  dead_letter: 'starts dead-lettering its oldest messages',
  delete: 'is deleted with its messages',
};

export function formatLimitClause({ inflow, effect }: QueueLimit): string {
  return `${inflow.type === 'stream' ? 'stream' : 'queue'} ${quote(inflow.queue)} ${EFFECTS[effect]}`;
}

export function describeQueueLimit(limit: QueueLimit, awayS: number | null): string {
  const { inflow, effect, afterS } = limit;
  const affected = inflow.perSecond * ((awayS ?? 0) - (effect === 'delete' ? 0 : afterS));
  const total =
    awayS === null || affected < 1 || limit.isPartial
      ? ''
      : `: about ${formatRoughly(affected)} messages in ${formatLength(awayS)}`;
  return `${capitalise(formatLimitClause(limit))} ${afterS < 1 ? 'at once' : `after ${formatForecast(afterS)}`}${total}.`;
}

function formatSetting(setting: QueueLimit['setting'], value: number): string {
  if (setting === 'max-length') return formatCounted(value, 'message');
  return setting === 'max-length-bytes' ? formatConfiguredBytes(value) : formatLength(value / 1_000);
}

export function explainQueueLimit({ inflow, setting, value, isPartial }: QueueLimit): string {
  const limit = formatSetting(setting, value);
  const name = quote(inflow.queue);
  if (setting === 'expiration')
    return `${isPartial ? 'Some' : 'The'} publishers of ${name} give each message a TTL of ${limit}.`;
  if (setting === 'expires') return `Queue ${name} expires after ${limit} without a consumer.`;
  return `${inflow.type === 'stream' ? 'Stream' : 'Queue'} ${name} has a ${setting} of ${limit}, and receives ${formatRate(inflow.perSecond)}.`;
}

/** How fast the backlog grows, in messages and on the fullest disk. Without a full stop. */
export function describeGrowth({ plan, run }: OutageTrial, node?: string): string {
  const growing = plan.inflows.filter(({ isTemporary }) => !isTemporary);
  const names = growing.map(({ queue }) => queue);
  const nodes = node === undefined ? Object.keys(run.resources) : [node];
  const perHour = Math.max(...nodes.map((each) => measureDiskGrowthPerSecond(run, each))) * HOUR_S;
  const largest = names.length > 3 ? `, led by ${quote(names[0]!)},` : '';
  const subject = `${capitalise(formatNounWithNames('queue', names))}${largest} ${names.length === 1 ? 'grows' : 'grow'}`;
  const messages = `${formatRoughly(sumRates(growing, 'perSecond') * HOUR_S)} messages`;
  return `${subject} by ${messages}${perHour < 1 ? '' : ` (${formatBytes(perHour)} on disk)`} per hour`;
}

/** How large the streams get, with a leading space; empty if there is none. */
function describeStreams({ plan: { streams } }: OutageTrial): string {
  if (streams.length === 0) return '';
  const names = streams.map(({ inflow }) => inflow.queue);
  const bytes = streams.reduce((sum, each) => sum + computeStreamBytes(each, Infinity), 0);
  const end = bytes === Infinity ? 'without limit' : `to ${formatBytes(bytes)}`;
  return ` With or without consumers, ${formatNounWithNames('stream', names)} ${names.length === 1 ? 'grows' : 'grow'} ${end}.`;
}

export function explainReachedLimit(reached: ReachedLimit, trial: OutageTrial): string {
  const { resource, node, kind, certainty, owner } = reached;
  const { limits, peak_memory_bytes: peakBytes } = trial.run.resources[node]!;
  if (resource === 'disk') {
    const disk = formatConfiguredBytes(limits.disk_bytes ?? 0);
    const free = formatConfiguredBytes(limits.disk_free_limit_bytes);
    if (reached.after_seconds === 0)
      return `Node ${node} has ${disk} of disk, and needs to keep ${free} free.`;
    const isCopy = kind !== 'alarm' || certainty === 'possible' || reached.retained === 'wal_copy';
    const copy = isCopy && trial.plan.inflows.some(({ type }) => type === 'quorum');
    return (
      `${describeGrowth(trial, node)}, and ${node} raises its disk alarm when less than ${free} of its ${disk} is free.` +
      (copy ? ' A full WAL takes twice its space while it is copied to segments.' : '') +
      describeStreams(trial)
    );
  }
  if (certainty === 'possible' && reached.retained === 'paging')
    return `Classic queues keep their messages in memory until ${node} nears its watermark of ${formatConfiguredBytes(limits.memory_watermark_bytes)}, and then page them out. On real brokers, that sometimes comes too late.`;
  const limit =
    kind === 'oom'
      ? `memory limit of ${formatConfiguredBytes(limits.memory_bytes)}`
      : `watermark of ${formatConfiguredBytes(limits.memory_watermark_bytes)}`;
  const level =
    certainty === 'possible'
      ? `Memory on ${node} peaks at ${formatBytes(peakBytes)}, within the model's error of its ${limit}.`
      : `Node ${node}${reached.is_follower ? ', a follower,' : ''} reaches its ${limit}.`;
  const isUnaware = kind === 'oom' && limits.memory_watermark_bytes >= limits.memory_bytes;
  return [
    level,
    owner === null ? '' : explainMemory(reached, trial),
    isUnaware
      ? `No alarm comes first, because the watermark is ${formatConfiguredBytes(limits.memory_watermark_bytes)}.`
      : '',
  ]
    .filter((sentence) => sentence !== '')
    .join(' ');
}

function explainMemory(
  { node, owner, retained, duration_seconds: durationS }: ReachedLimit,
  { run }: OutageTrial,
): string {
  const { wal_max_size_bytes: walBytes } = run.resources[node]!.limits;
  const { kind, queue, queue_type: type } = owner!;
  if (kind === 'wal') {
    const stays =
      retained === 'roll_over_skipped'
        ? ' The alarm stays, because an earlier one forced a roll-over less than 20 s before.'
        : '';
    const clears =
      durationS === null ? '' : ' The alarm frees the WAL, but would not clear if it came back within 20 s.';
    return `Quorum queues keep every message of the open WAL in memory until it is full (${formatConfiguredBytes(walBytes)}).${stays || clears}`;
  }
  if (kind !== 'queue')
    return `The largest part, ${formatBytes(owner!.bytes)}, is for ${describeOwner(owner!)}.`;
  return retained === 'paging'
    ? `Classic queues keep their messages in memory until they page out, and ${queue === undefined ? 'they' : quote(queue)} had not yet done so.`
    : `Each waiting message${queue === undefined ? '' : ` of ${quote(queue)}`} needs ${type === 'quorum' ? 'an index entry in memory on every member' : 'memory'}.`;
}

export function describeCatchUp(catchUp: CatchUp, namesQueues: boolean, opening = ''): string {
  const { queues, consumers, backlog, seconds, needed, target_seconds: targetS } = catchUp;
  const { consumed_per_second: outPerSecond, published_per_second: inPerSecond } = catchUp;
  const isOne = consumers === 1;
  const who = capitalise(
    `${opening}the ${isOne ? 'consumer' : `${formatNumber(consumers)} consumers`}${namesQueues ? ` of ${quoteFew(queues, 'queues')}` : ''}`,
  );
  const present =
    seconds === null
      ? `${who} never ${isOne ? 'catches' : 'catch'} up: ${isOne ? 'it handles' : 'they handle'} ${formatRate(outPerSecond)}, and ${formatRate(inPerSecond)} arrive.`
      : `${who} ${isOne ? 'needs' : 'need'} about ${formatForecast(seconds)} to catch up on ${formatRoughly(backlog)} messages.`;
  if (needed !== null)
    return `${present} With ${formatCounted(needed.consumers, 'consumer')}, it takes about ${formatForecast(needed.seconds)}.`;
  if ((seconds ?? Infinity) <= targetS || outPerSecond === 0) return present;
  return `${present} No number of consumers up to ${formatNumber(CONSUMERS_MAX)} was found that catches up within ${formatLength(targetS)}.`;
}

export function describeMovedBacklog({ queue, messages, bytes, exceeds }: MovedBacklog): string {
  const limit = exceeds === null ? '' : `, which is more than its ${exceeds} allows`;
  return `While the services before it catch up, queue ${quote(queue)} grows to about ${formatRoughly(messages)} messages (${formatBytes(bytes)})${limit}.`;
}
