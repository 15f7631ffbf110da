/** The answer of one run: its headline, its causes and its caveats. */
import type { Chain } from '../../analysis/result/chain.ts';
import { lastsToEnd, listWaitingWorkloads } from '../../analysis/result/wait-cause.ts';
import type { NoteSummary } from '../../analysis/result/result.ts';
import { sortNotes } from '../notes/note-texts.ts';
import type { Advice, Answer, ServiceEffect, AnswerLead } from '../../analysis/result/answer.ts';
import { NOT_TESTED } from '../words/create-answer.ts';
import type { ShortageFacts } from '../../analysis/causes/chain/explain-shortage.ts';
import type { LeadExplanation } from './explain-lead.ts';
import { type StatedProblem, isBacklog, joinSentence } from './problem-sentences.ts';
import { describeShortageLead } from './shortages.ts';
import { joinSentences } from '../clauses/describe-shortage.ts';
import { isBlocked, summarise, type SummaryFacts } from './what-happened.ts';
import { describeNotCovered, listPerformedFaults } from './clean-run.ts';
import { listAssumedCauseCaveats, UNVERIFIED_RELEASE } from '../caveats/version-caveats.ts';
import type { PerformedStep } from '../../scenario/chaos/row-model.ts';
import { getCaveatText, markAsLimits, type RunCaveat } from '../caveats/run-caveat.ts';
import { collectAssumed } from '../words/assumed.ts';
import { describeBlindSpots } from '../notes/blind-spot-caveats.ts';
import { getHeadlineLabel } from '../words/headline-labels.ts';

export interface AnswerFacts extends SummaryFacts {
  readonly steps: readonly PerformedStep[];
  /** Those of `assumed` that are about the model of a release. */
  readonly seriesAssumptions?: readonly string[];

  readonly hasClients: boolean;
  readonly rabbitmq?: string | undefined;
  readonly notes: readonly NoteSummary[];
  readonly assumed?: Answer['assumed'];
  /** Caveats about steps. They come first, because the run is not the one that the scenario describes. */
  readonly stepCaveats?: Answer['caveats'];
  readonly caveats?: readonly RunCaveat[];
  readonly ofShortages?: ShortageFacts | undefined;
}

const TYPOS_MAX = 2;

/**
 * The answer before remedies are tried. `do_this` stays null unless a note gives advice; the search fills it.
 */
export function buildRunAnswer(facts: AnswerFacts, explained: LeadExplanation): Answer {
  const { headline, sentences } = facts;
  const { lead: problem, cause, chain, note: reason, why, hazard, rule } = explained;
  const { label, statesCrash = false, minor = [], ...summary } = summarise(facts, problem);
  const serviceEffects = chooseServiceEffects(facts, problem ?? sentences[0], minor, chain, reason);
  const opening = { label: label ?? getHeadlineLabel(headline.kind), gravity: headline.gravity, ...summary };
  const shortage = facts.ofShortages && describeShortageLead(opening, cause, facts.ofShortages, statesCrash);
  const reasons = shortage?.why === undefined ? why : joinSentences(shortage.why, why);
  const isUneventful = reasons === '' && headline.gravity === 'good';
  const unstated = facts.notes.filter((each) => each !== reason && !isSettledByChain(each, chain, problem));
  const rules = [cause, ...facts.causes].flatMap((link) => link?.rule ?? []);
  const caveats = [
    ...(facts.stepCaveats ?? []),
    ...sortNotes(unstated)
      .misspelt.slice(0, TYPOS_MAX)
      .map(({ sentence }) => sentence),
    ...unstated.filter(({ kind }) => kind === 'key_replaced').map(({ sentence }) => sentence),
    ...describeBlindSpots(unstated),
    ...markAsLimits(UNVERIFIED_RELEASE, listAssumedCauseCaveats(facts.rabbitmq, rules)),
    ...(facts.caveats ?? []),
  ];
  const limits = [
    ...markAsLimits(UNVERIFIED_RELEASE, facts.seriesAssumptions ?? []),
    ...caveats.filter((caveat) => typeof caveat !== 'string'),
  ];
  return {
    ...opening,
    ...(problem && { lead: toAnswerLead(problem, facts) }),
    ...(serviceEffects.length > 0 && { service_effects: serviceEffects }),
    why: isUneventful ? listPerformedFaults(facts) : reasons,
    ...(isUneventful && { is_uneventful: true }),
    ...(chain && { chain }),
    hazard,
    rule,
    do_this: toAdvice(
      reason?.advice ?? (facts.hasClients || headline.kind !== 'nothing_published' ? '' : ADD_CLIENTS),
      reason === undefined ? '' : NOT_TESTED,
    ),
    ...collectAssumed([facts]),
    caveats: caveats.map(getCaveatText),
    ...(limits.length > 0 && { limits }),
    ...(headline.gravity === 'good' && { not_covered: describeNotCovered(facts.steps) }),
    ...shortage?.fields,
  };
}

function toAnswerLead(
  { problem, kind, column, waitCause, groups, count, of, failsWorkload }: StatedProblem,
  { waitCauses }: AnswerFacts,
): AnswerLead {
  return {
    problem: problem.key,
    kind,
    ...(column && { column }),
    ...(waitCause && { waitCause: waitCauses.indexOf(waitCause) }),
    ...(groups && { groups }),
    ...(count !== undefined && { count }),
    ...(of !== undefined && { of }),
    ...(failsWorkload && { fails_workload: true }),
  };
}

/** The kind of link that states an effect on the service if it happened only once. */
const STATED_BY: Readonly<Partial<Record<ServiceEffect['kind'], string>>> = {
  alarm: 'alarm_set',
  autoheal: 'outage_began',
};

/** The effects on the service that neither the headline nor "Why" states. */
function chooseServiceEffects(
  { sentences, serviceEffects = [] }: AnswerFacts,
  lead: StatedProblem | undefined,
  minor: readonly StatedProblem[],
  chain: Chain | undefined,
  note: NoteSummary | undefined,
): readonly ServiceEffect[] {
  const lasting = minor.filter(
    ({ waitCause }) =>
      waitCause !== undefined &&
      lastsToEnd(waitCause) &&
      listWaitingWorkloads(waitCause).length === 0 &&
      waitCause.queues.length === 0,
  );
  const isStated = ({ kind, count }: ServiceEffect): boolean => {
    if (kind === 'locked_out') return count === 1 && note?.kind === 'consumer_away';
    if (kind === 'alarm' && count === 1 && note?.kind.endsWith('_alarm_from_start')) return true;
    if (kind === 'blocked') return lead !== undefined && isBlocked(lead);
    if (kind === 'backlog') return sentences.some((each) => isBacklog(each) || each.kind === 'not_consumed');
    return count === 1 && chain?.links.some((link) => link.key && link.kind === STATED_BY[kind]) === true;
  };
  return [
    ...lasting.map((problem) => ({ kind: 'stall', count: 1, sentence: joinSentence(problem) }) as const),
    ...serviceEffects.filter((each) => !isStated(each)),
  ];
}

/** True if "Why" already states what the note says, or refutes it by showing that a fault met traffic. */
function isSettledByChain(
  { kind, line }: NoteSummary,
  chain: Chain | undefined,
  problem: StatedProblem | undefined,
): boolean {
  if (kind === 'load_over')
    return (
      problem?.groups !== undefined && chain?.links.some(({ fault }) => fault && fault.line >= line!) === true
    );
  const isUndetected = chain?.links.some((link) => link.key && link.kind === 'found_undetected') === true;
  return kind === 'strategy_not_triggered' && isUndetected;
}

const ADD_CLIENTS =
  'Add a publisher under "workloads": { name: shop, publish: { routing_key: QUEUE, rate: 10/s, stop: 1m, confirms: true } }.';

function toAdvice(advice: string, coverage: string): Advice | null {
  return advice === '' ? null : { sentence: advice, gain: '', price: '', coverage, lines: [], command: '' };
}
