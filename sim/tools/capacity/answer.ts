/** The answer of `watership capacity`. */
import type { Advice, ToolAnswer } from '../../analysis/result/answer.ts';
import { createAnswer } from '../../output/words/create-answer.ts';
import { collectAssumed } from '../../output/words/assumed.ts';
import { formatDisplayName } from '../../world/records/resource-name.ts';
import { computeNodeSizes } from '../../scenario/predictions/node-sizes.ts';
import {
  capitalise,
  chooseVerb,
  formatCounted,
  formatNounWithNames,
  list,
  quote,
  quoteFew,
} from '../../text/phrases.ts';
import { buildAdvice, needsSentence, buildTable } from './advice.ts';
import { type Assessment, type ConsumerOutage, listLosses } from './assess.ts';
import type { CatchUp } from './catch-up.ts';
import { listCaveats } from './caveats.ts';
import { findGreedyConsumers } from './classic-backlog.ts';
import { isCertain } from './fixes.ts';
import type { ReachedLimit } from './forecast.ts';
import type { QueueLimit } from './queue-limits.ts';
import { listConsumedQueues } from './traffic.ts';
import * as words from './words.ts';
import { nameVerdict } from '../review/verdict-kind.ts';
import type { Finding } from '../../analysis/result/finding.ts';

export type CapacityVerdict =
  | 'survives'
  | 'headroom'
  | 'blocked'
  | 'out_of_memory'
  | 'disk_full'
  | 'dropped'
  | 'rejected'
  | 'behind'
  | 'possible'
  | 'estimate'
  | 'not_checked';

/** The answer with the parts that the terminal and the page label separately. */
export interface CapacityAnswer {
  readonly answer: ToolAnswer;
  readonly verdict: CapacityVerdict;
  /** The hazard behind the headline, which `watership explain` describes. */
  readonly hazard: Finding['hazard'];
  /** Other limits that are reached, the sizes that the outage needs, and the time to catch up. Each may be empty. */
  readonly also: readonly string[];
  readonly needs: string;
  readonly drain: readonly string[];
  /** The question to ask next, if there is one. */
  readonly next: string;
}

interface CapacityHeadline {
  readonly verdict: CapacityVerdict;
  readonly sentence: string;
  readonly why: string;
  /** What the headline is about, so that it is not repeated among the other effects. */
  readonly reached?: ReachedLimit;
  readonly limit?: QueueLimit;
}

const RATINGS: Readonly<Record<CapacityVerdict, ToolAnswer['gravity']>> = {
  survives: 'good',
  headroom: 'unsure',
  blocked: 'bad',
  out_of_memory: 'bad',
  disk_full: 'bad',
  dropped: 'bad',
  rejected: 'bad',
  behind: 'bad',
  possible: 'unsure',
  estimate: 'unsure',
  not_checked: 'unsure',
};

const VERDICTS: Readonly<Record<ReachedLimit['kind'], CapacityVerdict>> = {
  alarm: 'blocked',
  short_alarm: 'blocked',
  oom: 'out_of_memory',
  disk_full: 'disk_full',
};

const LIMITS_NAMED_MAX = 2;

export function buildAnswer(assessment: Assessment): CapacityAnswer {
  const { outage, question, setup } = assessment;
  if (outage === null) return buildNoAnswer(assessment);
  const { awayS } = question;
  const headline = withhold(
    awayS === null ? describeHeadroom(assessment, outage) : describeSurvival(assessment, outage, awayS),
    assessment,
    outage,
  );
  const isGuessed = setup.guesses.length > 0;
  const verdict = isGuessed ? 'estimate' : headline.verdict;
  const { sentence } = headline;
  const also = listOtherEffects(outage, awayS, headline.reached ?? headline.limit);
  const needs = outage.sized === null ? '' : needsSentence(outage.sized, outage.asItIs.plan.awayS);
  const isDownAlready = awayS === null && headline.reached?.after_seconds === 0;
  const drain = isDownAlready ? [] : drainSentences(assessment, outage);
  const answer = createAnswer({
    ...nameVerdict(verdict),
    gravity: RATINGS[verdict],
    sentence,
    why: headline.why,
    do_this: isDownAlready ? adviseRoomAtRest(headline.reached) : joinAdvice(assessment, outage),
    table: buildTable(outage) ?? undefined,
    ...collectAssumed([setup.scenario]),
    caveats: listCaveats(assessment),
  });
  const next =
    awayS === null && !isDownAlready
      ? 'Pass --consumers-away 6h to size the nodes for a downtime of that length.'
      : '';
  return { answer, verdict, hazard: findHazard(headline.reached), also, needs, drain, next };
}

/** Turns a passing headline into a failing one if messages may be lost in a way that no run follows. */
function withhold(
  headline: CapacityHeadline,
  assessment: Assessment,
  outage: ConsumerOutage,
): CapacityHeadline {
  if (headline.verdict !== 'survives' && headline.verdict !== 'headroom') return headline;
  const deleted = listDeletedQueues(assessment);
  const deadLettering = outage.limits.find(
    ({ hasUnknownFate, afterS }) => hasUnknownFate && afterS < outage.backlogS,
  );
  const add = (verdict: CapacityVerdict, clause: string): CapacityHeadline => ({
    ...headline,
    verdict,
    sentence: `${headline.sentence.slice(0, -1)}, but ${clause}.`,
  });
  if (deleted.length > 0)
    return add(
      'dropped',
      `auto-delete removes ${formatNounWithNames('queue', deleted)} when the consumers leave`,
    );
  if (deadLettering !== undefined)
    return add(
      'not_checked',
      `what becomes of the dead letters of ${quote(deadLettering.inflow.queue)} was not forecast`,
    );
  if (outage.unfollowed.length === 0 || headline.verdict === 'headroom') return headline;
  return add(
    'not_checked',
    `the backlog that services pass on to ${formatNounWithNames('queue', outage.unfollowed)} was not forecast`,
  );
}

/** The auto-delete queues that are durable, and so are meant to keep their messages. */
function listDeletedQueues({ setup: { scenario, consumers }, inflows }: Assessment): readonly string[] {
  const consumed = new Set(consumers.flatMap(listConsumedQueues));
  const isMeant = (each: { readonly durable: boolean; readonly autoDelete: boolean }) =>
    each.durable && each.autoDelete;
  const names = new Set([
    ...scenario.topology.queues.filter(isMeant).map(({ vhost, name }) => formatDisplayName(vhost, name)),
    ...consumers
      .filter(({ declare }) => declare && !declare.exclusive && isMeant(declare))
      .flatMap(listConsumedQueues),
  ]);
  return inflows.map(({ queue }) => queue).filter((queue) => names.has(queue) && consumed.has(queue));
}

function findHazard(reached: ReachedLimit | undefined): Finding['hazard'] {
  if (reached === undefined || reached.retained === 'baseline' || reached.kind === 'oom') return null;
  if (reached.kind === 'disk_full') return 'HAZ-87';
  if (reached.resource === 'disk') return 'HAZ-86';
  return reached.retained === 'roll_over_skipped' ? 'HAZ-81' : 'HAZ-55';
}

function createPlainAdvice(sentence: string, gain = ''): Advice {
  return { sentence, gain, price: '', lines: [], command: '' };
}

/** For a node that is beyond a limit before any outage. */
function adviseRoomAtRest({ resource, kind }: ReachedLimit): Advice {
  const setting = resource === 'disk' ? 'lower disk_free_limit' : 'raise the memory watermark';
  return createPlainAdvice(
    `Give each node more ${resource}${kind.endsWith('alarm') ? `, or ${setting}` : ''}.`,
  );
}

function buildNoAnswer(assessment: Assessment): CapacityAnswer {
  const { setup, inflows } = assessment;
  const names = inflows.map(({ queue }) => queue);
  let why = `Only ${quoteFew(names, 'queues')} ${chooseVerb(names, 'receives', 'receive')} messages from publishers. An exclusive or auto-delete queue is deleted with its consumers.`;
  let advice = 'Use a durable queue without auto-delete for the messages that must outlast their consumers.';
  if (setup.publishers.length === 0) {
    why = 'No publisher has a steady rate.';
    advice = 'Add a publisher with a "rate", or pass --rate for the publishers that have none.';
  } else if (inflows.length === 0) {
    why = 'None of the published messages reaches a queue.';
    advice = 'Run the scenario to see why.';
  }
  const verdict = 'not_checked';
  const sentence =
    setup.outputs.size > 0 && inflows.length > 0
      ? 'The publishers build no backlog, and what services pass on was not forecast.'
      : 'No backlog builds up, so there is nothing to forecast.';
  const answer = createAnswer({
    ...nameVerdict(verdict),
    gravity: RATINGS[verdict],
    sentence,
    why,
    do_this: createPlainAdvice(advice),
    ...collectAssumed([setup.scenario]),
    caveats: listCaveats(assessment),
  });
  return { answer, verdict, hazard: null, also: [], needs: '', drain: [], next: '' };
}

function buildHeadline(
  reached: ReachedLimit,
  verdict: CapacityVerdict,
  { asItIs }: ConsumerOutage,
): CapacityHeadline {
  const late =
    reached.after_seconds > asItIs.run.awayS
      ? ' The consumers are back by then, but segments are only deleted after a snapshot.'
      : '';
  return {
    verdict,
    sentence: words.describeReachedLimit(reached),
    why: words.explainReachedLimit(reached, asItIs) + late,
    reached,
  };
}

function buildLossHeadline(limit: QueueLimit, sentence: string): CapacityHeadline {
  return {
    verdict: limit.effect === 'reject' ? 'rejected' : 'dropped',
    sentence,
    why: words.explainQueueLimit(limit),
    limit,
  };
}

function buildCertainHeadline(reached: ReachedLimit, outage: ConsumerOutage): CapacityHeadline {
  const headline = buildHeadline(reached, VERDICTS[reached.kind], outage);
  if (outage.withConsumersS === null) return headline;
  const regardless = `This does not depend on the consumers: with them present, an alarm comes after about ${words.formatForecast(outage.withConsumersS)}.`;
  return { ...headline, sentence: `${headline.sentence} ${regardless}` };
}

/** The alarms of a run that reaches no limit for certain, because they are within the model's error. Null if none. */
function describeShortAlarms(outage: ConsumerOutage): CapacityHeadline | null {
  const { run, forecast } = outage.asItIs;
  const byNode = Object.values(run.resources).map(({ alarms }) => alarms);
  const [first] = byNode.flat().toSorted((a, b) => a.from - b.from);
  const reached = forecast.find(
    ({ kind, resource }) => kind === 'short_alarm' && resource === first?.resource,
  );
  if (first === undefined || reached === undefined) return null;
  const when = words.formatForecast(first.from);
  const what = byNode.some((alarms) => alarms.length > 1)
    ? `Short ${first.resource} alarms recur from about ${when} on, and each blocks publishers.`
    : `A short ${first.resource} alarm blocks publishers after about ${when}.`;
  const sentence = `${what} A real node may stay just below the limit.`;
  return { ...buildHeadline(reached, 'possible', outage), sentence };
}

/** How long can consumers be away? */
function describeHeadroom({ setup }: Assessment, outage: ConsumerOutage): CapacityHeadline {
  const { asItIs, firstLoss } = outage;
  const verdict = 'headroom';
  const { forecast, run } = asItIs;
  if (firstLoss !== null) {
    const isUnattended = outage.pools.unattended.includes(firstLoss.inflow.queue);
    if (isUnattended || firstLoss.afterS < 1) {
      const when = isUnattended ? 'even without downtime, because it has no consumer' : 'at once';
      return buildLossHeadline(firstLoss, `${capitalise(words.formatLimitClause(firstLoss))} ${when}.`);
    }
    const sentence = `Consumers can be away for ${words.formatForecast(firstLoss.afterS)} before ${words.formatLimitClause(firstLoss)}.`;
    return { verdict, sentence, why: words.explainQueueLimit(firstLoss), limit: firstLoss };
  }
  const simulated = words.formatForecast(run.reachedS, Math.floor);
  const first = forecast.find(isCertain);
  if (first === undefined) {
    const short = describeShortAlarms(outage);
    if (short !== null) return { ...short, verdict };
    const alarm = setup.guesses.includes('disk') ? 'a memory alarm' : 'an alarm';
    const hedge = forecast.length > 0 ? ' in the simulation' : '';
    const sentence = `Consumers can be away for at least ${simulated} without ${alarm}${hedge}.`;
    return { verdict, sentence, why: `${words.describeGrowth(asItIs)}.` };
  }
  if (first.after_seconds === 0 || outage.withConsumersS !== null) return buildCertainHeadline(first, outage);
  const why = words.explainReachedLimit(first, asItIs);
  const projected =
    first.certainty === 'projected' && run.obstacle === null
      ? ` This is projected from ${simulated} of simulated growth.`
      : '';
  const sentence = `Consumers can be away for ${words.formatRange(first)} before ${words.endClause(first)}.${projected}`;
  return { verdict, sentence, why, reached: first };
}

/** Does the cluster survive an outage of this length? */
function describeSurvival(assessment: Assessment, outage: ConsumerOutage, awayS: number): CapacityHeadline {
  const { asItIs, firstLoss } = outage;
  const { troubles: reachedLimits, run } = asItIs;
  if (firstLoss !== null) return buildLossHeadline(firstLoss, words.describeQueueLimit(firstLoss, awayS));
  const first = reachedLimits.find(isCertain);
  if (first !== undefined) return buildCertainHeadline(first, outage);
  const why = `${words.describeGrowth(asItIs)}.`;
  const length = words.formatLength(awayS);
  const short = describeShortAlarms(outage);
  if (run.obstacle !== null) {
    if (short !== null) return short;
    const sentence = `No alarm is raised in the first ${words.formatForecast(run.reachedS, Math.floor)}, and none is projected within ${length}.`;
    return { verdict: 'not_checked', sentence, why };
  }
  const alarm = assessment.setup.guesses.includes('disk') ? 'memory alarm' : 'alarm';
  const survives = `A downtime of ${length} raises no ${short === null ? '' : 'lasting '}${alarm}`;
  const late = findLateCatchUp(assessment, outage);
  if (late !== undefined) {
    const how =
      late.seconds === null
        ? 'never catch up'
        : `do not catch up within ${words.formatLength(late.target_seconds)}`;
    return {
      verdict: 'behind',
      sentence: `${survives}, but the consumers of ${quoteFew(late.queues, 'queues')} ${how}.`,
      why,
    };
  }
  if (short !== null) return short;
  if (reachedLimits[0] !== undefined) return buildHeadline(reachedLimits[0], 'possible', outage);
  const overflow = describeOverflow(assessment, outage);
  if (overflow !== null) return { verdict: 'possible', sentence: `${survives}, but ${overflow}.`, why };
  const greedy = findGreedyConsumers(assessment, outage);
  if (greedy.length > 0)
    return {
      verdict: 'possible',
      sentence: `${survives}, but a memory alarm is possible when ${formatNounWithNames('consumer', greedy)} ${chooseVerb(greedy, 'returns', 'return')}.`,
      why,
    };
  return { verdict: 'survives', sentence: `${survives}.`, why };
}

/** What the backlogs behind services may not fit into, as a clause; null if they fit. */
function describeOverflow(
  { setup: { scenario } }: Assessment,
  { moved, sized }: ConsumerOutage,
): string | null {
  const limited = moved.find(({ exceeds }) => exceeds !== null);
  if (limited !== undefined)
    return `its backlog then moves on to queue ${quote(limited.queue)}, and is projected to exceed its ${limited.exceeds}`;
  if (moved.length === 0) return null;
  const bytes = moved.reduce((sum, each) => sum + each.bytes, sized?.needs.diskBytes ?? 0);
  return scenario.nodes.some((node) => bytes > (computeNodeSizes(scenario, node).disk_bytes ?? Infinity))
    ? `a disk alarm is possible when its backlog moves on to queue ${quote(moved[0]!.queue)}`
    : null;
}

/** Consumers that never catch up, or miss a deadline that the user has set, the slowest first. */
function listLateCatchUps({ question }: Assessment, { catchUps }: ConsumerOutage): readonly CatchUp[] {
  return catchUps.filter(({ seconds }) => seconds === null || seconds > (question.drainWithinS ?? Infinity));
}

export function findLateCatchUp(assessment: Assessment, outage: ConsumerOutage): CatchUp | undefined {
  return listLateCatchUps(assessment, outage)[0];
}

function adviseMoreConsumers(assessment: Assessment, outage: ConsumerOutage): Advice | null {
  const late = listLateCatchUps(assessment, outage);
  if (!late[0]?.needed) return null;
  const grown = late.flatMap(({ needed, queues }) => (needed === null ? [] : { ...needed, queues }));
  return createPlainAdvice(
    `Run ${list(grown.map(({ consumers, queues }) => `${consumers} consumers on ${quoteFew(queues, 'queues')}`))}.`,
    `At their simulated rate, they catch up in about ${words.formatForecast(Math.max(...grown.map(({ seconds }) => seconds)))}.`,
  );
}

/** The tested change, and after it what no run of the outage shows. */
function joinAdvice(assessment: Assessment, outage: ConsumerOutage): Advice | null {
  const tested = buildAdvice(outage) ?? adviseMoreConsumers(assessment, outage);
  const greedy = findGreedyConsumers(assessment, { ...outage, asItIs: outage.unlimited ?? outage.asItIs });
  const deleted = listDeletedQueues(assessment);
  const untested = [
    ...(greedy.length === 0 ? [] : [`Set a prefetch limit on ${formatNounWithNames('consumer', greedy)}.`]),
    ...(deleted.length === 0
      ? []
      : [`Declare ${formatNounWithNames('queue', deleted)} without auto-delete, and check again.`]),
  ];
  if (untested.length === 0) return tested;
  if (tested === null) return createPlainAdvice(untested.join(' '));
  // The backlog of a queue that stays needs room that was not tested.
  return {
    ...tested,
    sentence: [tested.sentence, ...untested].join(' '),
    gain: deleted.length > 0 ? '' : tested.gain,
  };
}

function listOtherEffects(
  { asItIs, sized, limits: everyLimit }: ConsumerOutage,
  awayS: number | null,
  subject: object | undefined,
): readonly string[] {
  const { troubles: reachedLimits, forecast } = asItIs;
  const all = awayS === null ? forecast : reachedLimits;
  const stop = all.find((each) => isCertain(each) && each.kind !== 'short_alarm');
  const untilS = Math.min(awayS ?? Infinity, stop?.after_seconds ?? Infinity);
  const isRedundant = (each: ReachedLimit): boolean => {
    // Beyond the first limit, a projection is only of use to explain the sizes that an outage needs.
    if (each.certainty === 'projected') return awayS === null && each !== all.find(isCertain);
    // Next to a lasting alarm, a short or possible one of the same resource only marks the early end of its range.
    const isPrelude = each !== stop && each.resource === stop?.resource && each.kind.endsWith('alarm');
    return isPrelude && each.after_seconds >= stop.earliest_seconds;
  };
  const limits = listLosses(everyLimit, untilS).filter((each) => each !== subject);
  const sentences = [
    ...all.filter((each) => each !== subject && !isRedundant(each)).map(words.describeOtherLimit),
    ...(sized?.hidden ? [words.describeHiddenLimit(sized.hidden)] : []),
    ...limits.slice(0, LIMITS_NAMED_MAX).map((each) => words.describeQueueLimit(each, awayS)),
  ];
  const rest = limits.length - LIMITS_NAMED_MAX;
  return rest > 0
    ? [...sentences, `Limits are also reached in ${formatCounted(rest, 'other queue')}.`]
    : sentences;
}

function drainSentences(
  { question, inflows, setup }: Assessment,
  { catchUps, pools, backlogS, moved }: ConsumerOutage,
): readonly string[] {
  const { untimed, unattended } = pools;
  const after = question.awayS === null ? `After ${words.formatForecast(backlogS)} away, ` : '';
  const measured = catchUps
    .filter(({ backlog }) => backlog > 0)
    .map((each, nth) =>
      words.describeCatchUp(each, inflows.length + setup.outputs.size > 1, nth === 0 ? after : ''),
    );
  // Every measured pool that is late has a sentence.
  const ofOthers = pools.estimated.length > 0 ? 'may be late too' : 'catch up';
  return [
    ...measured,
    ...(measured.length > 0 && pools.measured.length + pools.estimated.length > catchUps.length
      ? [`Other queues ${catchUps.at(-1)!.seconds === null ? ofOthers : 'catch up no later'}.`]
      : []),
    ...moved.filter(({ exceeds }, nth) => nth === 0 || exceeds !== null).map(words.describeMovedBacklog),
    ...(untimed.length > 0
      ? [
          `The time to drain ${quoteFew(untimed, 'queues')} is not known: pass --processing-time and --consumers.`,
        ]
      : []),
    ...(unattended.length > 0
      ? [
          `${capitalise(formatNounWithNames('queue', unattended))} ${chooseVerb(unattended, 'has', 'have')} no consumer in the scenario.`,
        ]
      : []),
  ];
}
