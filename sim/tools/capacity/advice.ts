/** What to change so that a cluster survives an outage, and the table of the changes that were tested. */
import type { Advice, AnswerCell, AnswerRow, AnswerTable } from '../../analysis/result/answer.ts';
import { capitalise, formatCounted, formatNounWithNames, list, quote } from '../../text/phrases.ts';
import { formatBytes, formatConfiguredBytes } from '../../output/words/bytes.ts';
import { type ConsumerOutage, listLosses } from './assess.ts';
import { holds, isCertain, type Sizing, type TestedChange, type OutageTrial } from './fixes.ts';
import type { OutagePlan } from './outage-plan.ts';
import type { QueueLimit } from './queue-limits.ts';
import { endClause, formatForecast, formatLength, nameReachedLimit, describeReachedLimit } from './words.ts';

/** The cheapest change that loses no message and leaves no alarm possible, or else one that came through its run. */
function findBestChange({ changes }: ConsumerOutage): TestedChange | undefined {
  const lossless = changes.filter(({ kind }) => kind !== 'max_length_bytes');
  return lossless.find((each) => holds(each) && each.troubles.length === 0) ?? lossless.find(holds);
}

/** Null if nothing needs to change. */
export function buildAdvice(outage: ConsumerOutage): Advice | null {
  const { changes, unlimited, asItIs } = outage;
  const { awayS } = asItIs.plan;
  if (changes.length === 0 && unlimited === null) return null;
  const best = findBestChange(outage);
  const chosen = best ?? changes.find(({ kind }) => kind === 'sizes') ?? changes[0];
  const clauses = [...listLimitClauses(outage), ...(chosen?.clauses ?? [])];
  const tested = changes.length === 0 ? unlimited! : chosen!;
  const cap = changes.find((each) => each.kind === 'max_length_bytes' && holds(each));
  const [left] = tested.troubles;
  if (outage.sized === null)
    return {
      sentence: `${capitalise(list(clauses))}.`,
      gain: describeHeadroomGain(tested),
      price: '',
      lines: chosen!.lines,
      command: '',
    };
  const outageText = `A simulated downtime of ${formatLength(awayS)}`;
  // The run does not follow messages into dead-letter queues or through services, where other limits may apply.
  const mayStillDiscard =
    outage.limits.some(({ hasUnknownFate, afterS }) => hasUnknownFate && afterS < awayS) ||
    outage.moved.length + outage.unfollowed.length > 0;
  return {
    sentence: `${capitalise(list(clauses))}.`,
    gain: holds(tested)
      ? `${outageText} then ${unlimited === null || mayStillDiscard ? 'raises' : 'reaches no limit that discards messages, and raises'} no ${nameAbsentAlarm(tested.run)}.`
      : '',
    price: holds(tested) && left !== undefined ? describeReachedLimit(left) : '',
    lines: chosen?.lines ?? [],
    command: '',
    coverage: [
      ...(holds(tested) ? [] : ['A run did not confirm that this is enough.']),
      ...(cap === undefined
        ? []
        : [
            `Or ${cap.clauses[0]}, which rejects publishes after ${formatForecast(findFirstLimitS(cap))} instead.`,
          ]),
    ].join(' '),
  };
}

/** A run that holds may still have short alarms within the model's error. */
function nameAbsentAlarm({ resources }: OutageTrial['run']): string {
  return Object.values(resources).some(({ alarms }) => alarms.length > 0) ? 'lasting alarm' : 'alarm';
}

/** What a change achieves if the question gives no length. */
function describeHeadroomGain({ forecast, run }: OutageTrial): string {
  const first = forecast.find(isCertain);
  return first === undefined
    ? `A simulated downtime of ${formatForecast(run.reachedS, Math.floor)} then raises no ${nameAbsentAlarm(run)}.`
    : `With that, ${endClause(first)} after about ${formatForecast(first.after_seconds)}.`;
}

const LIMITS_NAMED_MAX = 4;

/** Every difference between the limits of the cluster and those of the run that tests the advice. */
function listLimitClauses({ asItIs: { plan }, unlimited, limits }: ConsumerOutage): readonly string[] {
  if (unlimited === null) return [];
  const losses = listLosses(limits, plan.awayS);
  const length = formatLength(plan.awayS);
  const raised = new Set(losses.map((limit) => describeRaise(limit, plan)));
  const queues = [...new Set(losses.map(({ inflow }) => inflow.queue))];
  const endless = plan.streams
    .filter(
      ({ retainedS }, nth) => retainedS === Infinity && unlimited.plan.streams[nth]!.retainedS < Infinity,
    )
    .map(({ inflow }) => inflow.queue);
  return [
    ...(raised.size <= LIMITS_NAMED_MAX
      ? raised
      : [
          `raise every TTL, expiry, length limit and retention of ${formatNounWithNames('queue', queues)} to cover ${length}`,
        ]),
    ...(endless.length === 0
      ? []
      : [`set a max-age of ${length} on ${formatNounWithNames('stream', endless)}`]),
  ];
}

/** Amounts are exact, because one that is rounded down would be reached again. */
function describeRaise({ inflow, setting }: QueueLimit, { awayS, streams }: OutagePlan): string {
  const { queue, perSecond, bytesPerSecond, initial } = inflow;
  const stream = streams.find((each) => each.inflow === inflow);
  const bytes = stream === undefined ? initial.bytes + bytesPerSecond * awayS : stream.bytesPerSecond * awayS;
  const values: Partial<Record<QueueLimit['setting'], string>> = {
    'max-length': formatCounted(Math.ceil(initial.messages + perSecond * awayS), 'message'),
    'max-length-bytes': formatCounted(Math.ceil(bytes), 'byte'),
  };
  const subject = setting === 'expiration' ? `the messages for ${quote(queue)}` : quote(queue);
  // More retention than was tested would need more disk.
  return `raise the ${setting} of ${subject} ${stream === undefined ? 'above' : 'to'} ${values[setting] ?? formatLength(awayS)}`;
}

function findFirstLimitS({ plan }: OutageTrial): number {
  return plan.limits.findLast(({ effect }) => effect === 'reject')?.afterS ?? 0;
}

/** `32 GiB of disk and 3 GiB of memory`, for each node. */
export function needsSentence({ needs, ample }: Sizing, awayS: number): string {
  const { diskBytes, memoryBytes } = needs;
  const [memory, disk] = findPeaks(ample);
  return (
    `For ${formatLength(awayS)}, each node needs ${formatConfiguredBytes(diskBytes)} of disk and ` +
    `${formatConfiguredBytes(memoryBytes)} of memory, including a margin${ample.plan.streams.length > 0 ? ' and the later growth of streams' : ''} (peaks: ${formatBytes(disk)} and ${formatBytes(memory)}).`
  );
}

function findPeaks({ run }: OutageTrial): readonly [memory: number, disk: number] {
  const nodes = Object.values(run.resources);
  return [
    Math.max(...nodes.map((node) => node.peak_memory_bytes)),
    Math.max(...nodes.map((node) => node.peak_disk_bytes)),
  ];
}

export function buildTable(outage: ConsumerOutage): AnswerTable | null {
  const { asItIs, unlimited, changes, limits } = outage;
  if (changes.length === 0 && unlimited === null) return null;
  const best = changes.length === 0 ? unlimited : findBestChange(outage);
  const raised = unlimited === null ? [] : ['limits that cover it'];
  const chooseRole = (trial: OutageTrial): AnswerRow['role'] => {
    if (!holds(trial)) return 'in_vain';
    return trial === best ? 'advice' : 'other';
  };
  return {
    title: `Tested against a downtime of ${formatLength(asItIs.plan.awayS)}`,
    columns: ['blocked after', 'peak memory', 'peak disk'],
    rows: [
      buildRow('unchanged', asItIs, 'as_it_is', limits),
      ...(unlimited === null ? [] : [buildRow(raised[0]!, unlimited, chooseRole(unlimited))]),
      ...changes.map((each) => buildRow([...raised, ...each.names].join(', '), each, chooseRole(each))),
    ],
  };
}

function buildRow(
  name: string,
  trial: OutageTrial,
  role: AnswerRow['role'],
  limits = trial.plan.limits,
): AnswerRow {
  const { troubles: reachedLimits, plan } = trial;
  const [limit] = listLosses(limits, plan.awayS);
  const possible = reachedLimits.find((reached) => !isCertain(reached));
  const remarks = [
    ...(limit === undefined
      ? []
      : [
          `${limit.effect === 'reject' ? 'rejects publishes' : 'loses messages'} after ${formatForecast(limit.afterS)}`,
        ]),
    ...(possible === undefined ? [] : [`${nameReachedLimit(possible)} is possible`]),
  ];
  const sizes = findPeaks(trial).map((bytes): AnswerCell => ({
    value: bytes,
    text: formatBytes(bytes),
    mark: 'none',
  }));
  return { name, cells: [buildBlockedCell(trial), ...sizes], role, remark: remarks.join('; '), set: [] };
}

function buildBlockedCell({ troubles: reachedLimits, run }: OutageTrial): AnswerCell {
  const afterS = reachedLimits.find(isCertain)?.after_seconds;
  if (afterS !== undefined) return { value: afterS, text: formatForecast(afterS), mark: 'none' };
  return { value: null, text: run.obstacle === null ? 'never' : 'unknown', mark: 'none' };
}
