/** The problems that are measured in time: each service's longest wait, its lateness, and clients that gave up. */
import { groupBy } from '../../../../model/kernel/get-or-insert.ts';
import type { CheckedExpectation } from '../../result/checked-expectation.ts';
import type { DamageFault } from '../../result/damage-cause.ts';
import { LATE_SECONDS_MIN, type RunProblem } from '../../result/problems.ts';
import type { RunResult } from '../../result/result.ts';
import { isLongWait } from '../../result/service-tree.ts';
import { listSourceQueues, type ServiceNode } from '../../result/services.ts';
import { isBacklog } from '../../result/stated-effect.ts';
import type { DividedWait, WaitPart } from '../../result/wait-parts.ts';
import { compareWaits, measureWait } from '../../result/waits.ts';
import type { FoundImpact } from '../../verdict/impacts/impact.ts';
import { findWorkloadName } from '../../words/names.ts';
import { failsOnLatency, failsOnWait, listFailedWorkloads } from './failed-check.ts';
import { findLatenessOrigin, type TracedDelay } from './trace-delays.ts';

export interface WaitFacts {
  /** The impact that the chain of "Why" explains. */
  readonly lead: FoundImpact | undefined;
  readonly delays: readonly TracedDelay[];
  readonly waits: readonly DividedWait[];
  readonly checked: readonly CheckedExpectation[];
  readonly faults: readonly DamageFault[];
  /** The workloads that only declare queues. */
  readonly declarers: readonly string[];
}

/** `others` are the problems of the run that count messages, and its bad endings. */
export function listWaitProblems(
  result: RunResult,
  facts: WaitFacts,
  others: readonly RunProblem[],
): readonly RunProblem[] {
  const nodes = result.services?.nodes ?? [];
  const lister = new WaitLister(result, nodes, facts, others);
  const problems = nodes.flatMap((node) => [
    ...lister.listWait(node),
    ...lister.listUnrecovered(node),
    ...lister.listLateness(node),
  ]);
  return [...addHeirs(problems), ...lister.listWaitsOutsideServices()];
}

/** Adds to each problem its `heirs`: the other services whose waits or lateness follow from it. */
function addHeirs(problems: readonly RunProblem[]): readonly RunProblem[] {
  const byKey = new Map(problems.map((problem) => [problem.key, problem]));
  const findRoot = (problem: RunProblem): RunProblem => {
    const path = new Set([problem]);
    for (const { follows = '' } of path) if (byKey.has(follows)) path.add(byKey.get(follows)!);
    return [...path].at(-1)!;
  };
  const followers = groupBy(
    problems.filter(({ follows, substantial }) => follows !== undefined && substantial),
    findRoot,
  );
  return problems.map((problem) => {
    const { kind, service } = problem;
    const heirs = (followers.get(problem) ?? []).filter(
      (each) => each.kind === kind && each.service !== service,
    );
    return heirs.length === 0 ? problem : { ...problem, heirs: heirs.map((each) => each.service) };
  });
}

class WaitLister {
  private readonly byName: ReadonlyMap<string, ServiceNode>;
  private readonly byWorkload: ReadonlyMap<string, ServiceNode>;
  private readonly longest: ServiceNode | undefined;
  private readonly latest: ServiceNode | undefined;
  private readonly leadClients: ReadonlySet<string>;
  private readonly unrecovered: ReadonlyMap<string, readonly string[]>;
  private readonly failedWaits: ReadonlySet<string | undefined>;
  private readonly failedLatencies: ReadonlySet<string | undefined>;
  private readonly unavailable: RunProblem | undefined;
  private readonly stranded: ReadonlyMap<string, RunProblem>;

  constructor(
    private readonly result: RunResult,
    nodes: readonly ServiceNode[],
    private readonly facts: WaitFacts,
    others: readonly RunProblem[],
  ) {
    this.byName = new Map(nodes.map((node) => [node.name, node]));
    this.byWorkload = new Map(nodes.flatMap((node) => node.workloads.map((name) => [name, node] as const)));
    [this.longest] = nodes.toSorted((a, b) => compareWaits(a.wait, b.wait));
    [this.latest] = nodes.toSorted((a, b) => (b.lateness?.seconds ?? 0) - (a.lateness?.seconds ?? 0));
    this.leadClients = new Set(facts.lead?.stall?.clients.map(findWorkloadName));
    this.unrecovered = groupBy(
      Object.entries(result.clients ?? {}).flatMap(([name, ending]) =>
        ending === 'not_recovered' ? name : [],
      ),
      findWorkloadName,
    );
    this.failedWaits = listFailedWorkloads(facts.checked, failsOnWait);
    this.failedLatencies = listFailedWorkloads(facts.checked, failsOnLatency);
    this.unavailable = others.find(({ kind }) => kind === 'queue_down');
    this.stranded = new Map(
      others.flatMap((each) =>
        each.kind === 'stuck' || each.kind === 'circling' ? [[each.service, each]] : [],
      ),
    );
  }

  listWait(node: ServiceNode): readonly RunProblem[] {
    const { name, wait, workloads } = node;
    if (wait === null || measureWait(wait) <= 0) return [];
    const divided = this.facts.waits.find(({ service }) => service === name);
    const source = this.byWorkload.get(divided?.behind ?? '');
    const fails =
      workloads.some((each) => this.failedWaits.has(each)) ||
      (node === this.longest && this.failedWaits.has(undefined));
    // No client counts as unrecovered if a limit stopped the run, because it might have recovered later.
    const isUnrecovered =
      wait.end === 'never' &&
      this.result.verdict !== 'unknown' &&
      workloads.some((each) => this.unrecovered.has(each));
    return [
      {
        key: `wait:${name}`,
        kind: 'wait',
        service: name,
        size: measureWait(wait),
        ...(wait.end !== 'recovered' && { end: wait.end }),
        ...(isUnrecovered && { is_unrecovered: true }),
        substantial: isLongWait(wait) || fails,
        ...(divided && isPlanned(divided) && { planned: true }),
        ...(source?.wait && source !== node && { follows: `wait:${source.name}` }),
        ...(fails && { fails }),
        ...(divided && { parts: divided.parts.map((part) => this.nameFault(part)) }),
        ...(divided?.recurrence && { recurrence: divided.recurrence }),
        ...this.explain(node, wait.end === 'never' ? ['not_recovered', 'waited'] : ['waited']),
      },
    ];
  }

  /** Uses the longest stall as the wait of a client that only declares queues, because it is in no service. */
  listWaitsOutsideServices(): readonly RunProblem[] {
    const { standstills: stalls, duration } = this.result;
    const waits = stalls.flatMap(({ clients, from, until, cause }) =>
      clients.map((client) => ({
        name: findWorkloadName(client),
        size: (until ?? duration) - from,
        isEndless: until === null,
        cause,
      })),
    );
    const outside = waits.filter(({ name }) => this.facts.declarers.includes(name));
    return [...groupBy(outside, ({ name }) => name).values()].map((own): RunProblem => {
      const { name, size, isEndless, cause } = own.reduce((most, each) =>
        each.isEndless || (!most.isEndless && each.size > most.size) ? each : most,
      );
      const isOfLead = this.leadClients.has(name);
      return {
        key: `wait:${name}`,
        kind: 'wait',
        service: name,
        size,
        ...(isEndless && { end: 'never' }),
        substantial: true,
        ...(isOfLead && { in_chain: true }),
        causes: isOfLead || !cause ? [] : [{ kind: '', text: `${cause}.`, settings: [], faults: [] }],
      };
    });
  }

  /**
   * Counts the clients that did not recover. The service may show no wait, if other instances do the work or none is
   * due.
   */
  listUnrecovered(node: ServiceNode): readonly RunProblem[] {
    const { name, wait, workloads } = node;
    const { length: size } = workloads.flatMap((each) => this.unrecovered.get(each) ?? []);
    if (size === 0) return [];
    return [
      {
        key: `not_recovered:${name}`,
        kind: 'not_recovered',
        service: name,
        size,
        substantial: true,
        ...(wait?.end === 'never' && { follows: `wait:${name}` }),
        ...this.explain(node, ['not_recovered']),
      },
    ];
  }

  listLateness(node: ServiceNode): readonly RunProblem[] {
    const { name, lateness, workloads, sources } = node;
    const delay = this.findDelay(node, ['late']);
    const fails =
      delay?.hasFailed === true ||
      workloads.some((each) => this.failedLatencies.has(each)) ||
      (node === this.latest && this.failedLatencies.has(undefined));
    if (lateness === null || (lateness.seconds < LATE_SECONDS_MIN && !fails)) return [];
    const origin = delay === undefined ? findLatenessOrigin(node, this.byName) : undefined;
    const { lead } = this.facts;
    const isInChain =
      delay?.cause.in_chain === true ||
      (lead !== undefined &&
        isBacklog(lead) &&
        sources.some(({ queues }) => queues.some((queue) => lead.queues.includes(queue))));
    return [
      {
        key: `late:${name}`,
        kind: 'late',
        service: name,
        size: lateness.seconds,
        substantial: lateness.substantial || fails,
        ...(origin && !isInChain && { follows: `${origin.kind}:${origin.node.name}` }),
        ...(fails && { fails }),
        ...(isInChain && { in_chain: true }),
        causes: delay === undefined ? [] : [delay.cause],
      },
    ];
  }

  private explain(
    node: ServiceNode,
    outcomes: readonly TracedDelay['outcome'][],
  ): Pick<RunProblem, 'in_chain' | 'causes'> {
    const delay = this.findDelay(node, outcomes);
    if (delay !== undefined)
      return { ...(delay.cause.in_chain && { in_chain: true }), causes: [delay.cause] };
    const stall = this.facts.lead?.stall;
    const isEndless = outcomes.includes('not_recovered');
    // An endless stall without clients, such as a cluster that is down, explains every wait that has no end.
    const isOfLead =
      node.workloads.some((name) => this.leadClients.has(name)) ||
      (isEndless && stall?.until === null && stall.clients.length === 0) ||
      (node === this.longest && this.result.answer.chain?.column === 'outage');
    if (isOfLead) return { in_chain: true, causes: [] };
    // An endless wait takes its cause from the service's stuck messages, or else from its unavailable queue.
    const isQueueDown = listSourceQueues(node).some((queue) => this.unavailable?.subjects?.includes(queue));
    const stranded = isEndless
      ? (this.stranded.get(node.name) ?? (isQueueDown ? this.unavailable : undefined))
      : undefined;
    const causes = stranded?.causes.slice(0, 1).map((cause) => ({ ...cause, count: undefined })) ?? [];
    return { ...(causes[0]?.in_chain && { in_chain: true }), causes };
  }

  private findDelay(
    { workloads }: ServiceNode,
    outcomes: readonly TracedDelay['outcome'][],
  ): TracedDelay | undefined {
    return this.facts.delays.find(
      ({ outcome, clients }) =>
        outcomes.includes(outcome) && clients.some((client) => workloads.includes(findWorkloadName(client))),
    );
  }

  private nameFault({ fault: step, ...part }: WaitPart): NonNullable<RunProblem['parts']>[number] {
    const fault =
      step && this.facts.faults.findLast(({ line, time }) => line === step.line && time <= step.time);
    return { ...part, ...(fault && { fault }) };
  }
}

/** True if the service spent most of its wait in a deployment or a handover, and then worked again. */
function isPlanned(wait: DividedWait): boolean {
  const seconds = wait.parts.reduce((sum, part) => sum + (part.is_planned ? measureWait(part) : 0), 0);
  return wait.end === 'recovered' && 2 * seconds > measureWait(wait);
}
