/** Turns risks into findings: proven if a trial succeeds, and observed otherwise. */
import type { JobEnd } from '../../../runner/job.ts';
import type { Rounds } from '../../../runner/rounds.ts';
import { ScenarioError } from '../../../scenario/problem.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { formatCounted, quote } from '../../../text/phrases.ts';
import { type Allowance, formatError } from '../allowance.ts';
import type { Proof } from '../audit-finding.ts';
import {
  buildScenario,
  compareCuts,
  type Cost,
  type Cut,
  describeBasis,
  describeScale,
  describeTrialQueue,
  formatCut,
  hasKnownLoad,
  type Risk,
} from '../../rules/index.ts';
import type { ClusterAudit } from '../cluster-audit.ts';
import { type TrialCosts, type TrialInput, trialProbe } from './trial-probe.ts';

export interface ProofCase {
  readonly audit: ClusterAudit;
  readonly risk: Risk;
}

/** Virtual hosts often repeat the same mistake. Beyond this number, more proofs of it teach nothing. */
const PROOFS_PER_KIND_MAX = 20;

export function* proveAll(cases: readonly ProofCase[], allowance: Allowance): Rounds<void, unknown> {
  const { planned, surplus } = sortCases(cases);
  const open = new Set(planned);
  for (let attempt = 0; open.size > 0 && !allowance.isSpent(); attempt += 1)
    yield* allowance.unlessInterrupted(tryAll(open, attempt, allowance));
  for (const [audit, own] of groupBy([...open], (each) => each.audit))
    leaveUntested(audit, own, allowance.leaveOut(), true);
  for (const [audit, own] of groupBy(surplus, (each) => each.audit))
    leaveUntested(audit, own, `${PROOFS_PER_KIND_MAX} others of the same kind were`, false);
}

/** Losses that are happening now come first, then whatever will be reported as critical. */
function rateUrgency({ risk }: ProofCase): number {
  if (risk.isHappening === true) return 3;
  return { critical: 2, warning: 1, info: 0 }[risk.severity];
}

/** By urgency, and then the first of each kind before any repetition. */
function sortCases(cases: readonly ProofCase[]): Record<'planned' | 'surplus', readonly ProofCase[]> {
  const byUrgency = (a: ProofCase, b: ProofCase): number => rateUrgency(b) - rateUrgency(a);
  const kinds = groupBy(cases.toSorted(byUrgency), ({ audit, risk }) =>
    JSON.stringify([audit.name, risk.kind]),
  );
  const ranked = [...kinds.values()].flatMap((same) => same.map((each, nth) => ({ each, nth })));
  const isMinor = ({ risk }: ProofCase): number => Number(risk.severity !== 'critical');
  const sorted = ranked.toSorted(
    (a, b) => byUrgency(a.each, b.each) || a.nth - b.nth || isMinor(a.each) - isMinor(b.each),
  );
  return {
    planned: sorted.filter(({ nth }) => nth < PROOFS_PER_KIND_MAX).map(({ each }) => each),
    surplus: sorted.filter(({ nth }) => nth >= PROOFS_PER_KIND_MAX).map(({ each }) => each),
  };
}

function leaveUntested(
  audit: ClusterAudit,
  cases: readonly ProofCase[],
  because: string,
  isEssential: boolean,
): void {
  for (const { risk } of cases) audit.observe(risk);
  const kinds = [...new Set(cases.map(({ risk }) => risk.kind))].join(', ');
  const message = `${formatCounted(cases.length, 'suspected risk was', 'suspected risks were')} not simulated (${kinds}), because ${because}. ${cases.length === 1 ? 'It is' : 'They are'} listed as observed.`;
  audit.skip('proofs', message, isEssential ? { essential: true } : {});
}

/** Makes one attempt for each open case, and removes those that it decides. */
function* tryAll(open: Set<ProofCase>, attempt: number, allowance: Allowance): Rounds<void, unknown> {
  const jobs: { readonly each: ProofCase; readonly scenario: Scenario; readonly input: TrialInput }[] = [];
  for (const each of open) {
    const { cut, fixed, measure } = each.risk.trials[attempt]!;
    try {
      jobs.push({ each, scenario: buildScenario(cut), input: { measure, fix: compareCuts(cut, fixed) } });
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      open.delete(each);
      giveUp(each, error);
    }
  }
  yield {
    scenarios: jobs.map(({ scenario }) => scenario),
    getProbe: (nth) => ({ name: trialProbe.name, input: jobs[nth]!.input }),
    isEnough: allowance.isSpent,
    onRun: () => undefined,
    onOutcome: (nth, outcome) => {
      const { each } = jobs[nth]!;
      const typed = outcome as JobEnd<TrialCosts>;
      allowance.runs += typed.kind === 'ended' && typed.run.withFix !== null ? 2 : 1;
      if (typed.kind !== 'ended') giveUp(each, typed.error);
      if (typed.kind !== 'ended' || decide(each, attempt, typed.run)) open.delete(each);
    },
  };
}

function giveUp({ audit, risk }: ProofCase, error: unknown): void {
  audit.observe(risk);
  audit.skip(
    'failed_run',
    `The simulation of one suspected risk (${risk.kind}) failed: ${formatError(error)}.`,
    {
      essential: true,
    },
  );
}

/** Returns false if another trial remains to be made. */
function decide({ audit, risk }: ProofCase, attempt: number, { cost, withFix, helps }: TrialCosts): boolean {
  const { trials, evidence, feature, severity } = risk;
  const { cut } = trials[attempt]!;
  // One harmless run does not show that the cluster survives this kind of failure.
  // Redeliveries alone do not mean that it fails to.
  if (withFix !== null && cost.unit !== 'deliveries') audit.tried(cut.failure, true);
  if (helps) {
    audit.expose(cut.failure, [risk.kind]);
    audit.prove(
      { ...risk, evidence: [describeBasis(cut), ...evidence] },
      buildProof(risk, cut, cost, withFix),
      cut,
    );
    return true;
  }
  if (attempt + 1 < trials.length) return false;
  const outcome = `${qualifyCost(cost, risk, cut).text}${withFix === null ? '' : ', and the fix did not prevent that'}`;
  const isMilder =
    feature === undefined && risk.isHappening !== true && withFix === null && severity === 'critical';
  audit.observe({
    ...risk,
    severity: isMilder ? 'warning' : severity,
    evidence: [`A simulation in which ${cut.failure.words} did not prove the risk: ${outcome}.`, ...evidence],
  });
  return true;
}

function buildProof(risk: Risk, cut: Cut, cost: Cost, withFix: Cost | null): Proof {
  const trigger = cut.failure.words;
  const comments = [`When ${trigger}: ${qualifyCost(cost, risk, cut).text}.`, describeBasis(cut)];
  const scenario = formatCut(cut, risk.kind.replaceAll('_', '-'), comments);
  return {
    trigger,
    cost: qualifyCost(cost, risk, cut),
    cost_with_fix: withFix && describeGain(withFix, cut),
    scenario,
    alerting: null,
  };
}

function describeGain(cost: Cost, cut: Cut): Cost {
  if (cost.unit === 'seconds' || hasKnownLoad(cut)) return cost;
  return { ...cost, text: `${cost.amount === 0 ? 'no' : 'fewer'} messages are ${cost.fate}` };
}

/** A count from one queue, or from less traffic than the cluster has, must not pass for the whole cost. */
function qualifyCost(cost: Cost, { queues, clients }: Risk, cut: Cut): Cost {
  if (cost.unit === 'seconds') return cost;
  const { queue, publishers, consumers } = cut.flows[0]!;
  if (!hasKnownLoad(cut))
    return {
      ...cost,
      text: `${cost.amount === 0 ? 'no ' : ''}messages for ${describeTrialQueue(queue)} are ${cost.fate}`,
    };
  const client = [...publishers, ...consumers].find(({ real }) => real !== undefined)?.real;
  const [measured, concerned] = client === undefined ? [queue, queues] : [client, clients];
  const scale = describeScale(cut);
  const notes = [
    ...(concerned.length > 1 && concerned.includes(measured.name) ? [`${quote(measured.name)} alone`] : []),
    ...(scale === null ? [] : [scale.text]),
  ];
  const text = `${scale?.isSmaller ? 'at least ' : ''}${cost.text}${notes.length > 0 ? ` (${notes.join(', ')})` : ''}`;
  return { ...cost, text };
}
