import { listWaitingWorkloads, lastsToEnd } from '../result/wait-cause.ts';
import { covers } from '../problems/evidence.ts';
import { failsOn, failsOnLatency, failsOnWait, findFailingCause } from '../problems/failed-checks.ts';
import type { FoundProblem } from '../problems/problem.ts';
import { listSuspects } from './attribution.ts';
import type { TracedCause } from '../causes/chain/cause-list.ts';
import { traceRedeliveries } from '../causes/chain/damage-parts.ts';
import { traceProblem } from '../causes/chain/problem-tracer.ts';
import { listFactors } from '../causes/factors/list-factors.ts';
import type { LedgerMetrics } from '../causes/ledger.ts';
import { appendNote, isDisproved } from './append-note.ts';
import { countWithinRow, narrowToRow, findWholeLoss } from './explained-row.ts';
import type { FoundChain, FoundLink } from '../result/diagnosis.ts';
import type { ListedProblem, StatementList } from './statements.ts';
import type { ProblemSymptom, SymptomFacts } from './symptoms.ts';
import type { JudgedCheck } from '../checks/judged-check.ts';
import type { Note } from '../notes/note.ts';
import type { PartCause } from './cause-of-part.ts';
import { sortNotes } from '../notes/sort-notes.ts';

/** Traces the chain with which "Why" begins: that of the first problem that fails a check, or else of the first. */

export interface LeadFacts extends SymptomFacts, Pick<LedgerMetrics, 'seriesCells'> {
  readonly statements: StatementList;
  readonly symptoms: readonly ProblemSymptom[];
  /** The notes that can explain the headline. */
  readonly reasonNotes: readonly Note[];
  /** The links of all steps of `chaos` that can be blamed. */
  readonly faultLinks: readonly FoundLink[];
  /** The checks that count for this run. */
  readonly judged: readonly JudgedCheck[];
  readonly traceOutage: () => ListedProblem | undefined;
  readonly explainUnroutable: () => PartCause;
}

export interface LeadExplanation {
  /** Absent if "Why" is about something too slight for a headline, such as redeliveries or a short wait. */
  readonly lead: ProblemSymptom | undefined;
  readonly cause: TracedCause | undefined;
  readonly chain: FoundChain | undefined;
  /** The note that explains the run better than its records do. */
  readonly note: Note | undefined;
  /** Without a chain and a note: the client that kept losing its connection, if there is one. */
  readonly disconnected?: { readonly client: string; readonly chain: FoundChain } | undefined;
  /** Without any of these: the cause of unroutable messages, if they are the lead. */
  readonly unroutable?: PartCause;
  readonly hazard: string;
  readonly rule: string;
}

export function explainLead(problems: readonly FoundProblem[], facts: LeadFacts): LeadExplanation {
  const { symptoms, judged, explainer } = facts;
  const failing = symptoms.find((each) => failsCheck(each, judged));
  if (failing !== undefined) return explainSymptom(failing, facts);
  const isAboutRedeliveries = symptoms.length === 0 && failsOn(judged, 'redelivered', []);
  const cause =
    findFailingCause(judged, facts.causes) ??
    (isAboutRedeliveries ? facts.causes.find(({ outcome }) => outcome === 'duplicated') : undefined);
  if (cause !== undefined)
    return complete(
      undefined,
      facts.statements.addProblem({ cause, chain: explainer?.explainCause(cause) }),
      facts,
    );
  const outage = failsOnWait(judged) ? facts.traceOutage() : undefined;
  if (outage?.chain?.links.length)
    return complete(undefined, { ...outage, chain: { ...outage.chain, column: 'outage' } }, facts);
  const explained = explainSymptom(symptoms[0], facts);
  const [first] = problems;
  if (isExplained(explained) || !explainer || first?.kind !== 'redelivered' || !first.substantial)
    return explained;
  // If redeliveries are all that happened, "Why" has room for the events behind them.
  const { chain: traced } = traceRedeliveries(
    facts.seriesCells.filter(({ kind }) => kind === 'redelivered'),
    explainer,
  );
  const chain = traced && facts.statements.addChain(traced);
  return chain?.complete ? { ...explained, chain } : explained;
}

/** The same kind of damage elsewhere is no reason for a workload's failure. */
function failsCheck(
  { failsWorkload, column, groups = [], waitCause, problem }: ProblemSymptom,
  judged: readonly JudgedCheck[],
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

function explainSymptom(lead: ProblemSymptom | undefined, facts: LeadFacts): LeadExplanation {
  const subject = narrowToRow(lead, facts.symptoms, facts);
  const traced = facts.statements.addProblem(traceProblem(facts, subject ?? {}));
  const note = lead === facts.symptoms[0] ? findExplainingNote(facts, traced.chain) : undefined;
  // The explanation of a shortage includes slow or absent consumers, but not what got past the alarm.
  const reason =
    traced.cause?.shortage === undefined || note?.kind === 'link_passes_alarm' ? note : undefined;
  const noted = traced.chain && reason ? appendNote(traced.chain, reason, facts.statements) : traced.chain;
  const explained = complete(
    lead,
    { ...traced, chain: noted && matchShare(noted, subject, facts) },
    facts,
    reason,
  );
  if (isExplained(explained) || lead?.column !== 'unroutable') return explained;
  // These messages have no records, so no chain leads to them.
  const unroutable = facts.explainUnroutable();
  return { ...explained, unroutable, hazard: unroutable.hazard, rule: unroutable.rule };
}

/** False if "Why" would have nothing to say. */
function isExplained({ chain, note, disconnected }: LeadExplanation): boolean {
  if (chain === undefined) return note !== undefined || disconnected !== undefined;
  return !chain.complete || chain.links.some(({ key }) => key);
}

function complete(
  lead: ProblemSymptom | undefined,
  { cause, chain: traced }: ListedProblem,
  facts: LeadFacts,
  note?: Note,
): LeadExplanation {
  const chain = traced && listSuspects(traced, facts.faultLinks);
  const { hazard = '', rule = '' } = note === undefined && cause ? cause : {};
  const disconnected = (chain ?? note) ? undefined : explainDisconnects(facts);
  return { lead, cause, chain, note, disconnected, hazard, rule };
}

/** A headline of loss counts all lost messages, so its chain is measured against them too. */
function matchShare(chain: FoundChain, problem: ProblemSymptom | undefined, facts: LeadFacts): FoundChain {
  if (problem?.row) return countWithinRow(chain, problem);
  const groups = problem && findWholeLoss(problem, facts.symptoms);
  if (!groups || !chain.share) return chain;
  return { ...chain, share: { ...chain.share, of: facts.countMessages(groups) } };
}

/** A client that keeps losing its connection is a defect of the setup, even if no job suffered in this run. */
function explainDisconnects({ explainer, statements }: LeadFacts): LeadExplanation['disconnected'] {
  const found = explainer?.explainDisconnects();
  if (!explainer || !found) return undefined;
  const { client } = found;
  const chain = statements.addChain(found.chain);
  const subject = { scenario: explainer.scenario, history: explainer.history, links: chain.links };
  const factors = listFactors({
    ...subject,
    disconnected: client,
    groups: [],
    queues: [],
    isLoop: false,
  }).map(statements.addFactor);
  return { client, chain: { ...chain, factors } };
}

/** The note that explains the run; undefined if there is none. Notes about wrong spelling come first. */
function findExplainingNote(
  { reasonNotes, work }: LeadFacts,
  chain: FoundChain | undefined,
): Note | undefined {
  const { misspelt, others } = sortNotes(reasonNotes);
  return [...misspelt, ...others].find((note) => !isDisproved(note, chain, work.processed_once));
}
