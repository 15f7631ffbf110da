/** Words the parts of an answer that need the records of its run. Neither reruns nor a fix can change them. */
import { lastsToEnd, listWaitingWorkloads } from '../../analysis/result/wait-cause.ts';
import type { NoteSummary } from '../../analysis/result/result.ts';
import type { Advice, RunAnswer, ServiceEffect } from '../../analysis/result/answer.ts';
import { NOT_TESTED } from '../words/create-answer.ts';
import type { LeadExplanation } from '../../analysis/diagnosis/explain-lead.ts';
import { type StatedProblem, joinSentence, describeSymptom } from './problem-sentences.ts';
import { describeShortageLead } from './shortages.ts';
import { isBlocked, summarise, type SummaryFacts } from './what-happened.ts';
import { describeNotCovered, listPerformedFaults } from './clean-run.ts';
import { listAssumedCauseCaveats, UNVERIFIED_RELEASE } from '../caveats/version-caveats.ts';
import type { PerformedStep } from '../../scenario/chaos/row-model.ts';
import { getCaveatText, markAsLimits, type RunCaveat } from '../caveats/run-caveat.ts';
import { collectAssumed } from '../words/assumed.ts';
import { describeBlindSpots } from '../notes/blind-spot-caveats.ts';
import { isBacklog } from '../../analysis/diagnosis/symptoms.ts';
import { sortNotes } from '../../analysis/notes/sort-notes.ts';
import { fillInChain, findText } from './fill-in-texts.ts';
import type { FoundChain } from '../../analysis/result/diagnosis.ts';
import type { Narration } from './narration.ts';
import type { TracedDiagnosis } from '../../analysis/diagnosis/diagnose.ts';
import { listWhyLines } from '../words/why-lines.ts';
import { wordStatements } from './word-statements.ts';
import { findWaitKind } from '../../analysis/result/problem-summary.ts';
import { getHeadlineWords } from '../words/headline-kinds.ts';

export interface AnswerFacts extends Pick<
  SummaryFacts,
  'publishingUs' | 'outage' | 'chaos' | 'serviceEffects'
> {
  readonly steps: readonly PerformedStep[];
  /** Those of `assumed` that are about the model of a release. */
  readonly seriesAssumptions?: readonly string[];
  readonly hasClients: boolean;
  readonly rabbitmq?: string | undefined;
  /** One for each note of the diagnosis. */
  readonly noteSummaries: readonly NoteSummary[];
  readonly assumed?: RunAnswer['assumed'];
  /** Caveats about steps. They come first, because the run is not the one that the scenario describes. */
  readonly stepCaveats?: RunAnswer['caveats'];
  readonly caveats?: readonly RunCaveat[];
}

const TYPOS_MAX = 2;

export function narrateAnswer(traced: TracedDiagnosis, given: AnswerFacts): Narration {
  const { headline, explained } = traced;
  const { cause, chain } = explained;
  const { symptoms, notes, statements, ofShortages } = traced.facts;
  const sentences = symptoms.map((each) => ({ ...each, ...describeSymptom(each, traced.facts) }));
  const facts = { ...traced.facts, ...given, headline, sentences };
  const problem = explained.lead && sentences[symptoms.indexOf(explained.lead)];
  const reason = explained.note && given.noteSummaries[notes.indexOf(explained.note)];
  const texts = wordStatements(statements.all, (symptom) => describeSymptom(symptom, facts).sentence);
  const {
    label = getHeadlineWords(headline.problem).label,
    statesCrash = false,
    minor = [],
    ...summary
  } = summarise(facts, problem);
  const serviceEffects = chooseServiceEffects(facts, problem ?? sentences[0], minor, chain, reason);
  const shortage =
    traced.shortage &&
    describeShortageLead({ label, ...summary }, traced.shortage, ofShortages!, statesCrash);
  const unstated = given.noteSummaries.filter(
    (each) => each !== reason && !isSettledByChain(each, chain, problem),
  );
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
  const lacksClients = !facts.hasClients && headline.problem.isEmpty === true;
  const untested = shortage?.advice ?? reason?.advice;
  return {
    texts,
    opening: {
      ...(shortage?.opening ?? { label, ...summary }),
      ...(serviceEffects.length > 0 && { service_effects: serviceEffects }),
    },
    why: {
      shortage: shortage?.why,
      withoutChain: describeCauseWithoutChain(explained, reason, texts),
      performedFaults: headline.gravity === 'good' ? listPerformedFaults(facts) : undefined,
    },
    advice:
      untested === undefined ? toAdvice(lacksClients ? ADD_CLIENTS : '', '') : toAdvice(untested, NOT_TESTED),
    caveats: caveats.map(getCaveatText),
    scope: {
      ...collectAssumed([facts]),
      ...(limits.length > 0 && { limits }),
      ...(headline.gravity === 'good' && { not_covered: describeNotCovered(facts.steps) }),
    },
  };
}

function describeCauseWithoutChain(
  { chain, disconnected, unroutable }: LeadExplanation,
  note: NoteSummary | undefined,
  texts: readonly string[],
): string {
  if (unroutable)
    return [...(unroutable.faults ?? []), unroutable].map(({ text }) => findText(texts, text)).join(' ');
  if (disconnected === undefined) return chain ? '' : (note?.sentence ?? '');
  const lines = listWhyLines(fillInChain(texts, disconnected.chain)).map(({ text }) => text);
  return [`Client "${disconnected.client}" was disconnected repeatedly.`, ...lines].join(' ');
}

/** The kind of link that states an effect on the service if it happened only once. */
const STATED_BY: Readonly<Partial<Record<ServiceEffect['kind'], string>>> = {
  alarm: 'alarm_set',
  autoheal: 'outage_began',
};

/** The effects on the service that neither the headline nor "Why" states. */
function chooseServiceEffects(
  { sentences, serviceEffects = [] }: SummaryFacts,
  lead: StatedProblem | undefined,
  minor: readonly StatedProblem[],
  chain: FoundChain | undefined,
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
    if (kind === 'backlog')
      return sentences.some((each) => isBacklog(each) || findWaitKind(each.summary) === 'not_consumed');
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
  chain: FoundChain | undefined,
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
