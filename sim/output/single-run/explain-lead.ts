import type { Chain } from '../../analysis/result/chain.ts';
import type { CheckedExpectation } from '../../analysis/result/checked-expectation.ts';
import type { NoteSummary } from '../../analysis/result/result.ts';
import { listWaitingWorkloads, lastsToEnd } from '../../analysis/result/wait-cause.ts';
import { covers } from '../../analysis/problems/evidence.ts';
import {
  failsOn,
  failsOnLatency,
  failsOnWait,
  findFailingCause,
} from '../../analysis/problems/failed-checks.ts';
import type { FoundProblem } from '../../analysis/problems/problem.ts';
import { sortNotes } from '../notes/note-texts.ts';
import { listSuspects } from './attribution.ts';
import type { TracedCause } from '../../analysis/causes/chain/cause-list.ts';
import { traceRedeliveries } from '../../analysis/causes/chain/damage-parts.ts';
import { traceProblem } from '../../analysis/causes/chain/problem-tracer.ts';
import { listFactors } from '../../analysis/causes/factors/list-factors.ts';
import type { LedgerMetrics } from '../../analysis/causes/ledger.ts';
import { formatWhy, listWhyLines } from '../words/why-lines.ts';
import { appendNote, isDisproved } from './append-note.ts';
import { countWithinRow, narrowToRow } from './explained-row.ts';
import type { StatedProblem } from './problem-sentences.ts';
import { type SummaryFacts, findWholeLoss } from './what-happened.ts';
import type { StatedCause } from './state-part.ts';
import {
  type DescribedProblem,
  describeTracedProblem,
  describeChain,
  describeLink,
} from '../clauses/describe-chain.ts';
import { describeFactor } from '../clauses/factor-texts.ts';

/** Traces the chain with which "Why" begins: that of the first problem that fails a check, or else of the first. */

export interface LeadFacts extends SummaryFacts, Pick<LedgerMetrics, 'seriesCells'> {
  readonly notes: readonly NoteSummary[];
  /** The checks that count for this run. */
  readonly judged: readonly CheckedExpectation[];
  readonly traceOutage: () => DescribedProblem | undefined;
  readonly explainUnroutable: () => StatedCause;
}

export interface LeadExplanation {
  /** Absent if "Why" is about something too slight for a headline, such as redeliveries or a short wait. */
  readonly lead: StatedProblem | undefined;
  readonly cause: TracedCause | undefined;
  readonly chain: Chain | undefined;
  /** The note that explains the run better than its records do. */
  readonly note: NoteSummary | undefined;
  readonly why: string;
  readonly hazard: string;
  readonly rule: string;
}

export function explainLead(problems: readonly FoundProblem[], facts: LeadFacts): LeadExplanation {
  const { sentences, judged, explainer } = facts;
  const failing = sentences.find((each) => failsCheck(each, judged));
  if (failing !== undefined) return explainSentence(failing, facts);
  const isAboutRedeliveries = sentences.length === 0 && failsOn(judged, 'redelivered', []);
  const cause =
    findFailingCause(judged, facts.causes) ??
    (isAboutRedeliveries ? facts.causes.find(({ outcome }) => outcome === 'duplicated') : undefined);
  if (cause !== undefined)
    return complete(
      undefined,
      describeTracedProblem({ cause, chain: explainer?.explainCause(cause) }),
      facts,
    );
  const outage = failsOnWait(judged) ? facts.traceOutage() : undefined;
  if (outage?.chain?.links.length)
    return complete(undefined, { ...outage, chain: { ...outage.chain, column: 'outage' } }, facts);
  const explained = explainSentence(sentences[0], facts);
  const [first] = problems;
  if (explained.why !== '' || !explainer || first?.kind !== 'redelivered' || !first.substantial)
    return explained;
  // If redeliveries are all that happened, "Why" has room for the events behind them.
  const { chain: traced } = traceRedeliveries(
    facts.seriesCells.filter(({ kind }) => kind === 'redelivered'),
    explainer,
  );
  const chain = traced && describeChain(traced);
  return chain?.complete ? { ...explained, chain, why: formatWhy(chain) } : explained;
}

/** The same kind of damage elsewhere is no reason for a workload's failure. */
function failsCheck(
  { failsWorkload, column, groups = [], waitCause, problem }: StatedProblem,
  judged: readonly CheckedExpectation[],
): boolean {
  const ofRun = judged.filter(({ service }) => service === undefined);
  if (failsWorkload) return true;
  if (waitCause === undefined)
    return problem.kind === 'late'
      ? failsOnLatency(ofRun)
      : column !== undefined && failsOn(ofRun, column, groups);
  if (!lastsToEnd(waitCause)) return failsOnWait(ofRun);
  const held = problem.evidence.groups.filter((group) => covers(waitCause, group));
  return (
    failsOn(ofRun, 'ends', []) ||
    (listWaitingWorkloads(waitCause).length > 0 &&
      (failsOnWait(ofRun) || failsOn(ofRun, 'not_recovered', []))) ||
    (waitCause.messages > 0 && failsOn(ofRun, 'stuck', held))
  );
}

function explainSentence(lead: StatedProblem | undefined, facts: LeadFacts): LeadExplanation {
  const subject = narrowToRow(lead, facts.sentences, facts);
  const traced = describeTracedProblem(traceProblem(facts, subject ?? {}));
  const note = lead === facts.sentences[0] ? findExplainingNote(facts, traced.chain) : undefined;
  // The explanation of a shortage includes slow or absent consumers, but not what got past the alarm.
  const reason =
    traced.cause?.shortage === undefined || note?.kind === 'link_passes_alarm' ? note : undefined;
  const noted = traced.chain && reason ? appendNote(traced.chain, reason) : traced.chain;
  const explained = complete(
    lead,
    { ...traced, chain: noted && matchShare(noted, subject, facts) },
    facts,
    reason,
  );
  if (explained.why !== '' || lead?.column !== 'unroutable') return explained;
  // These messages have no records, so no chain leads to them.
  const { faults = [], text, hazard, rule } = facts.explainUnroutable();
  return { ...explained, why: [...faults.map((fault) => fault.text), text].join(' '), hazard, rule };
}

function complete(
  lead: StatedProblem | undefined,
  { cause, chain: traced }: DescribedProblem,
  facts: LeadFacts,
  note?: NoteSummary,
): LeadExplanation {
  const chain = traced && listSuspects(traced, facts.explainer?.listFaults().map(describeLink) ?? []);
  const { hazard = '', rule = '' } = note === undefined && cause ? cause : {};
  const why = chain ? formatWhy(chain) : (note?.sentence ?? describeDisconnects(facts).join(' '));
  return { lead, cause, chain, note, why, hazard, rule };
}

/** A headline of loss counts all lost messages, so its chain is measured against them too. */
function matchShare(chain: Chain, problem: StatedProblem | undefined, facts: LeadFacts): Chain {
  if (problem?.row) return countWithinRow(chain, problem);
  const groups = problem && findWholeLoss(problem, facts.sentences);
  if (!groups || !chain.share) return chain;
  return { ...chain, share: { ...chain.share, of: facts.countMessages(groups) } };
}

/** A client that keeps losing its connection is a defect of the setup, even if no job suffered in this run. */
function describeDisconnects({ explainer }: LeadFacts): readonly string[] {
  const found = explainer?.explainDisconnects();
  if (!explainer || !found) return [];
  const { client } = found;
  const chain = describeChain(found.chain);
  const subject = { scenario: explainer.scenario, history: explainer.history, links: chain.links };
  const factors = listFactors({
    ...subject,
    disconnected: client,
    groups: [],
    queues: [],
    isLoop: false,
  }).map(describeFactor);
  const why = listWhyLines({ ...chain, factors }).map(({ text }) => text);
  return [[`Client "${client}" was disconnected repeatedly.`, ...why].join(' ')];
}

/** The note that explains the run; undefined if there is none. Notes about wrong spelling come first. */
function findExplainingNote({ notes }: LeadFacts, chain: Chain | undefined): NoteSummary | undefined {
  const { misspelt, others } = sortNotes(notes);
  return [...misspelt, ...others].find((note) => note.is_reason && !isDisproved(note, chain));
}
