/** The answer of one run: its worst impact, the cause, and the other impacts. */
import type { Chain } from '../../result/chain.ts';
import { listFactors } from '../../why/factors/list-factors.ts';
import { traceImpact, type TracingFacts } from '../../why/chain/impact-tracer.ts';
import type { CheckedExpectation } from '../../result/checked-expectation.ts';
import { describeBlindSpots } from '../../verdict/setup-notes/blind-spots.ts';
import { listSuspects } from '../../why/chain/attribution.ts';
import { formatWhy, listWhyLines } from '../../words/why-lines.ts';
import { getHeadlineLabel } from '../../result/headlines.ts';
import type { NoteSummary } from '../../result/result.ts';
import { isOmission } from '../../verdict/expectations/omissions.ts';
import { sortNotes } from '../../verdict/setup-notes/note-texts.ts';
import type { Advice, Answer, ServiceEffect } from '../../result/answer.ts';
import { isBacklog } from '../../result/stated-effect.ts';
import { NOT_TESTED } from '../../result/create-answer.ts';
import { type FoundImpact, formatImpact } from '../../verdict/impacts/impact.ts';
import { stateEffects } from './create-headline.ts';
import { findFailureSubject } from './failed-check.ts';
import type { ShortageFacts } from '../../why/chain/explain-shortage.ts';
import { addShortages } from './shortages.ts';
import { findWholeLoss, isBlocked, summarise, type SummaryFacts } from './what-happened.ts';
import { describeNotCovered, listPerformedFaults } from './clean-run.ts';
import { appendNote, isDisproved } from './append-note.ts';
import { listAssumedCauseCaveats, UNVERIFIED_RELEASE } from '../caveats/version-caveats.ts';
import type { PerformedStep } from '../../../scenario/chaos/row-model.ts';
import { getCaveatText, markAsLimits, type RunCaveat } from '../caveats/run-caveat.ts';
import { collectAssumed } from '../../words/assumed.ts';
import { chooseLead } from './choose-lead.ts';
import { countWithinRow, narrowToRow } from './explained-row.ts';

export interface AnswerFacts extends SummaryFacts, TracingFacts {
  readonly steps: readonly PerformedStep[];
  /** Those of `assumed` that are about the model of a release. */
  readonly seriesAssumptions?: readonly string[];
  readonly checked?: readonly CheckedExpectation[];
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
export function buildRunAnswer(facts: AnswerFacts): Answer {
  const { headline, impacts, explainer } = facts;
  const subject = findFailureSubject(facts.checked ?? [], impacts, facts.causes) ?? {
    kind: 'impact',
    rank: chooseLead(impacts),
  };
  const rank = subject.kind === 'impact' ? subject.rank : null;
  const isAboutWorst = rank === 0;
  const impact = rank === null ? undefined : impacts[rank];
  const stated = narrowToRow(impact, impacts, facts);
  const { cause, chain: traced } =
    subject.kind === 'impact'
      ? traceImpact(facts, stated ?? {})
      : { cause: subject.cause, chain: explainer?.explainCause(subject.cause) };
  const { label, statesCrash = false, minor = [], ...summary } = summarise(facts, impact);
  const note = isAboutWorst ? findExplainingNote(facts, traced) : undefined;
  // The explanation of a shortage includes slow or absent consumers, but not what got past the alarm.
  const reason = cause?.shortage === undefined || note?.kind === 'link_passes_alarm' ? note : undefined;
  const noted = traced && reason ? appendNote(traced, reason) : traced;
  const chain = noted && listSuspects(matchShare(noted, stated, facts), explainer?.listFaults() ?? []);
  const serviceEffects = chooseServiceEffects(facts, impact ?? impacts[0], minor, chain, reason);
  const why = chain ? formatWhy(chain) : (reason?.sentence ?? describeDisconnects(facts).join(' '));
  const isUneventful = why === '' && headline.gravity === 'good';
  const unstated = facts.notes.filter((each) => each !== reason && !isSettledByChain(each, chain, impact));
  const rules = [cause, ...facts.causes].flatMap((link) => link?.rule ?? []);
  const caveats = [
    ...(facts.stepCaveats ?? []),
    ...sortNotes(unstated)
      .misspelt.slice(0, TYPOS_MAX)
      .map(({ sentence }) => sentence),
    ...unstated.filter(isOmission).map(({ sentence }) => sentence),
    ...describeBlindSpots(unstated),
    ...markAsLimits(UNVERIFIED_RELEASE, listAssumedCauseCaveats(facts.rabbitmq, rules)),
    ...(facts.caveats ?? []),
  ];
  const limits = [
    ...markAsLimits(UNVERIFIED_RELEASE, facts.seriesAssumptions ?? []),
    ...caveats.filter((caveat) => typeof caveat !== 'string'),
  ];
  const answer: Answer = {
    label: label ?? getHeadlineLabel(headline.kind),
    gravity: headline.gravity,
    ...summary,
    effects: stateEffects(impacts, facts.stalls),
    ...(!isAboutWorst && { explains: rank }),
    ...(serviceEffects.length > 0 && { service_effects: serviceEffects }),
    why: isUneventful ? listPerformedFaults(facts) : why,
    ...(isUneventful && { is_uneventful: true }),
    ...(chain && { chain }),
    hazard: reason === undefined ? (cause?.hazard ?? '') : '',
    rule: reason === undefined ? (cause?.rule ?? '') : '',
    do_this: toAdvice(
      reason?.advice ?? (facts.hasClients || headline.kind !== 'nothing_published' ? '' : ADD_CLIENTS),
      reason === undefined ? '' : NOT_TESTED,
    ),
    ...collectAssumed([facts]),
    caveats: caveats.map(getCaveatText),
    ...(limits.length > 0 && { limits }),
    ...(headline.gravity === 'good' && { not_covered: describeNotCovered(facts.steps) }),
  };
  return facts.ofShortages === undefined
    ? answer
    : addShortages(answer, cause, facts.ofShortages, statesCrash);
}

/** A headline of loss counts all lost messages, so its chain is measured against them too. */
function matchShare(chain: Chain, impact: FoundImpact | undefined, facts: AnswerFacts): Chain {
  if (impact?.row) return countWithinRow(chain, impact);
  const groups = impact && findWholeLoss(impact, facts.impacts);
  if (!groups || !chain.share) return chain;
  return { ...chain, share: { ...chain.share, of: facts.countMessages(groups) } };
}

/** A client that keeps losing its connection is a defect of the setup, even if no job suffered in this run. */
function describeDisconnects({ explainer }: AnswerFacts): readonly string[] {
  const found = explainer?.explainDisconnects();
  if (!explainer || !found) return [];
  const { client, chain } = found;
  const subject = { scenario: explainer.scenario, history: explainer.history, links: chain.links };
  const factors = listFactors({ ...subject, disconnected: client, groups: [], queues: [], isLoop: false });
  const why = listWhyLines({ ...chain, factors }).map(({ text }) => text);
  return [[`Client "${client}" was disconnected repeatedly.`, ...why].join(' ')];
}

/** The kind of link that states an effect on the service if it happened only once. */
const STATED_BY: Readonly<Partial<Record<ServiceEffect['kind'], string>>> = {
  alarm: 'alarm_set',
  autoheal: 'outage_began',
};

/** The effects on the service that neither the headline nor "Why" states. */
function chooseServiceEffects(
  { impacts, serviceEffects = [] }: AnswerFacts,
  lead: FoundImpact | undefined,
  minor: readonly FoundImpact[],
  chain: Chain | undefined,
  note: NoteSummary | undefined,
): readonly ServiceEffect[] {
  const lasting = minor.filter(
    ({ stall }) => stall?.until === null && stall.clients.length === 0 && stall.queues.length === 0,
  );
  const isStated = ({ kind, count }: ServiceEffect): boolean => {
    if (kind === 'locked_out') return count === 1 && note?.kind === 'consumer_away';
    if (kind === 'alarm' && count === 1 && note?.kind.endsWith('_alarm_from_start')) return true;
    if (kind === 'blocked') return lead !== undefined && isBlocked(lead);
    if (kind === 'backlog') return impacts.some((each) => isBacklog(each) || each.kind === 'not_consumed');
    return count === 1 && chain?.links.some((link) => link.key && link.kind === STATED_BY[kind]) === true;
  };
  return [
    ...lasting.map((impact) => ({ kind: 'stall', count: 1, sentence: formatImpact(impact) }) as const),
    ...serviceEffects.filter((each) => !isStated(each)),
  ];
}

/** True if "Why" already states what the note says, or refutes it by showing that a fault met traffic. */
function isSettledByChain(
  { kind, line }: NoteSummary,
  chain: Chain | undefined,
  impact: FoundImpact | undefined,
): boolean {
  if (kind === 'load_over')
    return (
      impact?.groups !== undefined && chain?.links.some(({ fault }) => fault && fault.line >= line!) === true
    );
  const isUndetected = chain?.links.some((link) => link.key && link.kind === 'found_undetected') === true;
  return kind === 'strategy_not_triggered' && isUndetected;
}

/** The note that explains the run; undefined if there is none. Notes about wrong spelling come first. */
function findExplainingNote({ notes }: AnswerFacts, chain: Chain | undefined): NoteSummary | undefined {
  const { misspelt, others } = sortNotes(notes);
  return [...misspelt, ...others].find((note) => note.is_reason && !isDisproved(note, chain));
}

const ADD_CLIENTS =
  'Add a publisher under "workloads": { name: shop, publish: { routing_key: QUEUE, rate: 10/s, stop: 1m, confirms: true } }.';

function toAdvice(advice: string, coverage: string): Advice | null {
  return advice === '' ? null : { sentence: advice, gain: '', price: '', coverage, lines: [], command: '' };
}
