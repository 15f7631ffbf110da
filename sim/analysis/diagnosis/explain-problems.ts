import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { type ProblemCause, type RunProblem, isBadEnding } from '../result/problems.ts';
import { type ServiceNode, listSourceQueues } from '../result/services.ts';
import { listWaitingWorkloads, lastsToEnd } from '../result/wait-cause.ts';
import { findProblemColumn, findLongestWaitProblem } from '../result/problem-column.ts';
import type { FoundProblem } from '../problems/problem.ts';
import type { DamagePart } from '../causes/chain/damage-parts.ts';
import { traceProblem } from '../causes/chain/problem-tracer.ts';
import type { FoundWaitCause } from '../causes/waits/wait-causes.ts';
import type { TracedDamage } from './trace-damage.ts';
import type { TracedDelay } from './trace-delays.ts';
import { findWorkloadName } from '../result/client-names.ts';
import type { ListedProblem, StatementList, StatingFacts } from './statements.ts';
import { type ProblemSymptom, isBacklog } from './symptoms.ts';
import type { FoundChain } from '../result/diagnosis.ts';
import type { Unworded } from '../result/unworded.ts';
import { summariseChain } from './main-cause.ts';

/** Gives the problems of a run their causes, and marks those that the chain of "Why" explains. */

export interface TracedCauses {
  readonly lead: ProblemSymptom | undefined;
  readonly chain: FoundChain | undefined;
  readonly damages: readonly TracedDamage[];
  readonly delays: readonly TracedDelay[];
  readonly traceOutage: () => ListedProblem | undefined;
}

type ProblemExplanation = Pick<RunProblem<Unworded>, 'in_chain' | 'causes'>;

/** Only this many problems keep their causes, because thousands of queues can have one each. */
const EXPLAINED_MAX = 100;

export function explainProblemsOfRun(
  problems: readonly FoundProblem[],
  traced: TracedCauses,
  facts: StatingFacts,
): ReadonlyMap<FoundProblem, ProblemExplanation> {
  const explainer = new ProblemExplainer(problems, traced, facts);
  return new Map(problems.slice(0, EXPLAINED_MAX).map((problem) => [problem, explainer.explain(problem)]));
}

class ProblemExplainer {
  private readonly nodes: ReadonlyMap<string, ServiceNode>;
  private readonly longest: FoundProblem | undefined;
  private readonly known = new Map<FoundProblem, ProblemExplanation>();

  constructor(
    private readonly problems: readonly FoundProblem[],
    private readonly traced: TracedCauses,
    private readonly facts: StatingFacts,
  ) {
    this.nodes = new Map(facts.services.nodes.map((node) => [node.name, node]));
    this.longest = findLongestWaitProblem(problems);
  }

  explain(problem: FoundProblem): ProblemExplanation {
    return getOrInsert(this.known, problem, () => {
      const explained = this.trace(problem);
      if (problem !== this.traced.lead?.problem || explained.in_chain) return explained;
      // The chain was traced for this problem, even if it ends with a note instead of the recorded cause.
      const causes = explained.causes.map((cause, nth) =>
        nth === 0 ? { ...cause, in_chain: true as const } : cause,
      );
      return { in_chain: true, causes };
    });
  }

  private trace(problem: FoundProblem): ProblemExplanation {
    const { kind, end } = problem;
    if (isBadEnding(kind)) return this.explainEnding(problem);
    if (kind === 'late') return this.explainLateness(problem);
    if (kind === 'not_recovered') return this.explainWait(problem, ['not_recovered']);
    if (kind === 'wait')
      return this.explainWait(problem, end === 'never' ? ['not_recovered', 'waited'] : ['waited']);
    return this.explainMessages(problem);
  }

  private explainMessages(problem: FoundProblem): ProblemExplanation {
    const shares = this.traced.damages
      .flatMap((damage) => findShare(problem, damage.part).map((share) => ({ ...damage, ...share })))
      .toSorted((a, b) => b.count - a.count);
    return {
      ...(shares.some(({ inChain }) => inChain !== undefined) && { in_chain: true }),
      causes: shares.map(({ cause, count, isExact }) => ({ ...cause, ...(isExact && { count }) })),
    };
  }

  private explainEnding({ evidence: { waitCauses } }: FoundProblem): ProblemExplanation {
    const { lead, chain } = this.traced;
    const waitCause = waitCauses.find((each) => each === lead?.waitCause) ?? waitCauses[0]!;
    const traced =
      waitCause === lead?.waitCause
        ? { chain, cause: undefined }
        : this.facts.statements.addProblem(traceProblem(this.facts, { waitCause }));
    const cause =
      (traced.chain && summariseChain(traced.chain)) ?? toPlainCause(waitCause, this.facts.statements);
    const hazard = traced.cause?.hazard ?? waitCause.hazard;
    const isInChain = waitCause === lead?.waitCause || this.isShown(cause);
    return {
      ...(isInChain && { in_chain: true }),
      causes: [{ ...cause, hazard, ...(isInChain && { in_chain: true }) }],
    };
  }

  /** True if the chain has the same act, and all steps that led to it. */
  private isShown({ kind, actor, faults }: ProblemCause<Unworded>): boolean {
    const links = this.traced.chain?.links ?? [];
    return (
      links.some((link) => link.key && link.kind === kind && link.actor === actor) &&
      faults.every(({ line }) => links.some(({ fault }) => fault?.line === line))
    );
  }

  private explainLateness(problem: FoundProblem): ProblemExplanation {
    const { lead, chain } = this.traced;
    const ofChain = problem === lead?.problem && chain && summariseChain(chain);
    if (ofChain) return adopt({ ...ofChain, in_chain: true });
    const delay = this.findDelay(problem, ['late']);
    const isInChain =
      delay?.cause.in_chain === true ||
      (lead !== undefined && isBacklog(lead) && problem.evidence.weight !== 'slight');
    const cause = delay?.cause ?? (isInChain ? undefined : this.traceBacklog(problem));
    return { ...(isInChain && { in_chain: true }), causes: cause === undefined ? [] : [cause] };
  }

  /** Consumers that kept working have no delay of their own, however long their backlog took. */
  private traceBacklog({ evidence: { laggingQueue } }: FoundProblem): ProblemCause<Unworded> | undefined {
    if (laggingQueue === undefined) return undefined;
    const { chain } = this.facts.statements.addProblem(traceProblem(this.facts, { laggingQueue }));
    return chain && summariseChain(chain);
  }

  private explainWait(
    problem: FoundProblem,
    outcomes: readonly TracedDelay['outcome'][],
  ): ProblemExplanation {
    const { lead, chain } = this.traced;
    const delay = this.findDelay(problem, outcomes);
    if (delay !== undefined && problem !== lead?.problem) return adopt(delay.cause);
    const waitCause = lead?.waitCause;
    const isEndless = outcomes.includes('not_recovered');
    const workloads = this.listWorkloads(problem);
    const stalled = waitCause === undefined ? [] : listWaitingWorkloads(waitCause);
    const isLasting = waitCause !== undefined && lastsToEnd(waitCause);
    const isOfClient = stalled.some((client) => workloads.includes(findWorkloadName(client)));
    // One instance can give up for good while another one's wait ends.
    const isOtherWait = !isEndless && isLasting && !problem.evidence.waitCauses.every(lastsToEnd);
    // An endless wait without clients, such as a cluster that is down, explains every wait that has no end.
    const isOfLead =
      problem === lead?.problem ||
      (isOfClient && !isOtherWait) ||
      (isEndless && isLasting && stalled.length === 0) ||
      (problem === this.longest && chain?.column === 'outage');
    if (isOfLead) return { in_chain: true, causes: [] };
    const [own] = problem.evidence.waitCauses;
    const cause =
      (isEndless ? this.findStrandingCause(problem) : undefined) ??
      (problem === this.longest ? this.traceOutage() : undefined) ??
      (own?.reason && !this.nodes.has(problem.service)
        ? toPlainCause(own, this.facts.statements)
        : undefined);
    return cause === undefined ? { causes: [] } : adopt(cause);
  }

  /** An endless wait takes its cause from the service's stuck messages, or else from its unavailable queue. */
  private findStrandingCause({ service }: FoundProblem): ProblemCause<Unworded> | undefined {
    const node = this.nodes.get(service);
    if (node === undefined) return undefined;
    const queues = listSourceQueues(node);
    const stranded =
      this.problems.findLast(
        (each) => each.service === service && findProblemColumn(each.kind) === 'stuck',
      ) ??
      this.problems.find(
        ({ kind, subjects }) => kind === 'queue_down' && subjects!.some((name) => queues.includes(name)),
      );
    const [cause] = stranded ? this.explain(stranded).causes : [];
    return cause && { ...cause, count: undefined };
  }

  private traceOutage(): ProblemCause<Unworded> | undefined {
    const { chain, cause } = this.traced.traceOutage() ?? {};
    const summary = chain && summariseChain(chain);
    return summary && { ...summary, hazard: cause?.hazard ?? '' };
  }

  private listWorkloads({ service }: FoundProblem): readonly string[] {
    return this.nodes.get(service)?.workloads ?? [service];
  }

  private findDelay(
    problem: FoundProblem,
    outcomes: readonly TracedDelay['outcome'][],
  ): TracedDelay | undefined {
    const workloads = this.listWorkloads(problem);
    return this.traced.delays.find(
      ({ outcome, clients }) =>
        outcomes.includes(outcome) && clients.some((client) => workloads.includes(findWorkloadName(client))),
    );
  }
}

function adopt(cause: ProblemCause<Unworded>): ProblemExplanation {
  return { ...(cause.in_chain && { in_chain: true }), causes: [cause] };
}

function toPlainCause({ reason }: FoundWaitCause, statements: StatementList): ProblemCause<Unworded> {
  return { kind: '', text: reason && statements.add({ type: 'reason', reason }), settings: [], faults: [] };
}

/** How many of the part's messages belong to the problem; empty if none does. */
function findShare(
  { kind, service, queue, evidence }: FoundProblem,
  part: DamagePart,
): readonly { readonly count: number; readonly isExact: boolean }[] {
  // Redeliveries that led to a duplicate share its part.
  if (kind === 'redelivered' && part.redeliveries) return [{ count: part.redeliveries, isExact: true }];
  if (part.outcome !== kind) return [];
  if (service !== '')
    return (part.services ?? []).flatMap(({ name, count, is_estimate: isEstimate }) =>
      name === service ? { count, isExact: !isEstimate } : [],
    );
  const isOwn = queue === undefined || part.groups.some((group) => evidence.groups.includes(group));
  return isOwn ? [{ count: part.count, isExact: queue === undefined || part.queues.length <= 1 }] : [];
}
