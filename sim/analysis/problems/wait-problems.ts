/**
 * Lists the problems that are measured in time: each service's longest wait, its lateness, and clients that gave up.
 */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { SECOND_US } from '../../time.ts';
import type { LaneWait } from '../result/lanes.ts';
import {
  LATE_SECONDS_MIN,
  type MeasuredProblem,
  measureProblem,
  needsCause,
  type RunProblem,
} from '../result/problems.ts';
import { isLongWait } from '../result/service-tree.ts';
import { type ServiceNode, listSourceQueues } from '../result/services.ts';
import { getPeriod, lastsToEnd, listWaitingWorkloads } from '../result/wait-cause.ts';
import { isSubstantial } from '../result/substantial.ts';
import type { WaitPart, FoundDivision } from '../result/wait-parts.ts';
import { compareWaits, measureWait } from '../result/waits.ts';
import type { FurtherWait } from '../causes/chain/divided-waits.ts';
import { outlastsClients } from '../causes/waits/client-endings.ts';
import type { FoundWaitCause } from '../causes/waits/wait-causes.ts';
import { findEnding } from '../scorecard/scorecard.ts';
import { covers, holdsDamage, holdsOnlyMessages } from './evidence.ts';
import { failsOn, listFailedWorkloads, failsOnLatency, failsOnWait } from './failed-checks.ts';
import { findLatenessOrigin, listLateSources } from './lateness-origin.ts';
import type { ProblemDraft, ProblemFacts } from './problem.ts';
import { findWorkloadName } from '../result/client-names.ts';
import type { Unworded } from '../result/unworded.ts';

export function listWaitProblems(facts: ProblemFacts): readonly ProblemDraft[] {
  const lister = new WaitLister(facts);
  const ofServices = addHeirs(
    facts.services.nodes.flatMap((node) => [
      ...lister.listWait(node),
      ...lister.listUnrecovered(node),
      ...lister.listLateness(node),
    ]),
  );
  return [
    ...ofServices,
    ...listUnplacedWaitCauses(ofServices, facts),
    ...listUnplacedBacklog(ofServices, facts),
  ];
}

/** Adds to each problem its `heirs`: the other services whose waits or lateness follow from it. */
function addHeirs(problems: readonly ProblemDraft[]): readonly ProblemDraft[] {
  const byKey = new Map(problems.map((problem) => [problem.key, problem]));
  const findRoot = (problem: ProblemDraft): ProblemDraft => {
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
  private readonly unrecovered: ReadonlyMap<string, readonly string[]>;
  private readonly waitCauses: ReadonlyMap<string, readonly { readonly waitCause: FoundWaitCause }[]>;
  private readonly backlog: LongBacklog | undefined;
  private readonly failedWaits: ReadonlySet<string | undefined>;
  private readonly failedLatencies: ReadonlySet<string | undefined>;
  private readonly failingLateness: ReadonlySet<ServiceNode>;

  constructor(private readonly facts: ProblemFacts) {
    const { nodes } = facts.services;
    this.byName = new Map(nodes.map((node) => [node.name, node]));
    this.byWorkload = new Map(nodes.flatMap((node) => node.workloads.map((name) => [name, node] as const)));
    [this.longest] = nodes.toSorted((a, b) => compareWaits(a.wait, b.wait));
    [this.latest] = nodes.toSorted((a, b) => (b.lateness?.seconds ?? 0) - (a.lateness?.seconds ?? 0));
    this.unrecovered = groupBy(
      Object.entries(facts.clients ?? {}).flatMap(([name, ending]) =>
        ending === 'not_recovered' ? name : [],
      ),
      findWorkloadName,
    );
    this.waitCauses = groupBy(
      listClientWaitCauses(facts).flatMap((waitCause) =>
        listWaitingWorkloads(waitCause).map((client) => ({ waitCause, client })),
      ),
      ({ client }) => findWorkloadName(client),
    );
    this.backlog = findBacklog(facts);
    this.failedWaits = listFailedWorkloads(facts.checked, failsOnWait);
    this.failedLatencies = listFailedWorkloads(facts.checked, failsOnLatency);
    const failing = new Set(
      nodes.filter(
        ({ lateness, workloads }) =>
          lateness !== null && workloads.some((name) => this.failedLatencies.has(name)),
      ),
    );
    // The set grows while it is read.
    for (const node of failing) for (const source of listLateSources(node, this.byName)) failing.add(source);
    this.failingLateness = failing;
  }

  listWait(node: ServiceNode): readonly ProblemDraft[] {
    const { name, wait, workloads } = node;
    if (wait === null || measureWait(wait) <= 0) return [];
    const divided = this.facts.divideWait(name);
    const source = this.byWorkload.get(divided?.behind ?? '');
    // A much shorter wait cannot stand for this one. A publisher without confirms may not notice that it is held up.
    const isInherited = source?.wait && source !== node && 2 * measureWait(source.wait) >= measureWait(wait);
    const fails =
      workloads.some((each) => this.failedWaits.has(each)) ||
      (node === this.longest && this.failedWaits.has(undefined));
    // No client counts as unrecovered if a limit stopped the run, because it might have recovered later.
    const isUnrecovered =
      wait.end === 'never' && !this.facts.brokenOff && workloads.some((each) => this.unrecovered.has(each));
    return [
      {
        key: `wait:${name}`,
        kind: 'wait',
        service: name,
        size: measureWait(wait),
        ...(wait.end !== 'recovered' && { end: wait.end }),
        ...(isUnrecovered && { is_unrecovered: true }),
        substantial: isLongWait(wait) || fails,
        ...(divided && isPlanned(wait, divided) && { planned: true }),
        ...(isInherited && { follows: `wait:${source.name}` }),
        ...(fails && { fails }),
        ...(divided && {
          parts: divided.parts.map((part) => nameFault(part, this.facts.faults)),
          recorded_seconds: divided.recorded_seconds,
        }),
        waitCauses: this.listCausesOfLongest(node, wait),
      },
    ];
  }

  /** Leaves out the cause of another wait that held up messages, because it explains their problem instead. */
  private listCausesOfLongest(node: ServiceNode, { from, until }: LaneWait): readonly FoundWaitCause[] {
    const waitCauses = this.listWaitCauses(node);
    const overlaps = (waitCause: FoundWaitCause): boolean => {
      const period = getPeriod(waitCause);
      return period.from < until && (period.until ?? Infinity) > from;
    };
    return waitCauses.some(overlaps)
      ? waitCauses.filter(
          (waitCause) => overlaps(waitCause) || lastsToEnd(waitCause) || !holdsDamage(waitCause, this.facts),
        )
      : waitCauses;
  }

  /**
   * Counts the clients that did not recover. The service may show no wait, if other instances do the work or none is
   * due.
   */
  listUnrecovered(node: ServiceNode): readonly ProblemDraft[] {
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
        ...(failsOn(this.facts.checked, 'not_recovered', []) && { fails: true }),
        waitCauses: this.listWaitCauses(node).filter(outlastsClients),
      },
    ];
  }

  listLateness(node: ServiceNode): readonly ProblemDraft[] {
    const { name, lateness, workloads } = node;
    if (lateness === null) return [];
    const beginsHere = listLateSources(node, this.byName).length === 0;
    const fails =
      (beginsHere && this.failingLateness.has(node)) ||
      workloads.some((each) => this.failedLatencies.has(each)) ||
      (node === this.latest && this.failedLatencies.has(undefined));
    if (lateness.seconds < LATE_SECONDS_MIN && !fails) return [];
    const { queues = [], ...backlog } = this.backlog ?? {};
    const hasBacklog = listSourceQueues(node).some((queue) => queues.includes(queue));
    // Lateness that a check may have failed on gets a cause of its own, even if a wait accounts for it.
    const isOwn = hasBacklog || (beginsHere && this.failedLatencies.size > 0);
    const origin = isOwn ? undefined : findLatenessOrigin(node, this.byName);
    return [
      {
        key: `late:${name}`,
        kind: 'late',
        service: name,
        size: lateness.seconds,
        substantial: lateness.substantial || fails || hasBacklog,
        ...(origin && { follows: `${origin.kind}:${origin.node.name}` }),
        ...(fails && { fails }),
        ...(hasBacklog && backlog),
      },
    ];
  }

  private listWaitCauses({ workloads }: ServiceNode): readonly FoundWaitCause[] {
    return [
      ...new Set(
        workloads.flatMap((name) => this.waitCauses.get(name) ?? []).map(({ waitCause }) => waitCause),
      ),
    ];
  }
}

function nameFault(
  { fault: step, ...part }: WaitPart<Unworded>,
  faults: ProblemFacts['faults'],
): NonNullable<MeasuredProblem['parts']>[number] {
  const fault = step && faults.findLast(({ line, time }) => line === step.line && time <= step.time);
  return { ...part, ...(fault && { fault }) };
}

/**
 * Adds the waits that have another cause than the longest of their service, each after the longer waits. They decide
 * no verdict, so only an answer lists them.
 */
export function addFurtherWaits(
  problems: readonly RunProblem<Unworded>[],
  { services, faults }: Pick<ProblemFacts, 'services' | 'faults'>,
  listFurther: (service: string) => readonly FurtherWait<FoundDivision>[],
): readonly RunProblem<Unworded>[] {
  const found = problems.flatMap(({ service, parts }) =>
    parts ? listFurther(service).map((each) => ({ ...each, service })) : [],
  );
  const further = found.map(({ service, cause, wait, division, recurrence }) => {
    const source = services.nodes.find(({ workloads }) => workloads.includes(division.behind ?? ''));
    const problem: RunProblem<Unworded> = {
      key: `wait:${service}:${cause}`,
      kind: 'wait',
      service,
      size: measureWait(wait),
      ...(wait.end !== 'recovered' && { end: wait.end }),
      substantial: true,
      is_further: true,
      ...(isPlanned(wait, division) && { planned: true }),
      parts: division.parts.map((part) => nameFault(part, faults)),
      recorded_seconds: division.recorded_seconds,
      ...(recurrence && { recurrence }),
      causes: [],
    };
    return { problem, wait, source: source?.name === service ? undefined : source?.name };
  });
  const all = [...problems, ...further.map(({ problem }) => problem)];
  const listed = [...problems];
  for (const { problem, wait, source } of further) {
    const origin = all.find(
      ({ service, parts }) =>
        service === source && parts && parts[0]!.from < wait.until && parts.at(-1)!.until > wait.from,
    );
    const longer = listed.findLastIndex(
      (each) =>
        each.kind === 'wait' &&
        (each.key === `wait:${problem.service}` ||
          (needsCause(each) && measureProblem(each) >= problem.size)),
    );
    listed.splice(longer + 1, 0, { ...problem, ...(origin && { follows: origin.key }) });
  }
  return listed;
}

/** True if the service spent most of its wait in a deployment or a handover, and then worked again. */
function isPlanned(wait: LaneWait, { parts }: FoundDivision): boolean {
  const seconds = parts.reduce((sum, part) => sum + (part.is_planned ? measureWait(part) : 0), 0);
  return wait.end === 'recovered' && 2 * seconds > measureWait(wait);
}

/** The wait causes that are not a bad ending of the cluster. */
function listClientWaitCauses({ waitCauses }: ProblemFacts): readonly FoundWaitCause[] {
  return waitCauses.filter((waitCause) => findEnding(waitCause) === undefined);
}

/**
 * Lists the waits that belong to no service: the waits of clients that only declare queues, shovels, and the cluster
 * itself.
 */
function listUnplacedWaitCauses(
  ofServices: readonly ProblemDraft[],
  facts: ProblemFacts,
): readonly ProblemDraft[] {
  const placed = new Set(ofServices.flatMap(({ waitCauses = [] }) => waitCauses));
  const services = new Set(facts.services.nodes.flatMap(({ workloads }) => workloads));
  const owned = listClientWaitCauses(facts).flatMap((waitCause) => {
    const workloads = [...new Set(listWaitingWorkloads(waitCause).map(findWorkloadName))];
    const outside = workloads.filter((name) => !services.has(name));
    if (outside.length > 0)
      return outside.map((service) => ({ waitCause, key: `wait:${service}`, service, queue: undefined }));
    // Stuck messages say enough about the wait cause that holds them.
    if (placed.has(waitCause) || holdsOnlyMessages(waitCause) || holdsDamage(waitCause, facts)) return [];
    const [service = ''] = workloads;
    const queue = service === '' ? waitCause.queues[0] : undefined;
    const key = ['wait', ...(queue === undefined ? [] : ['queue']), queue ?? service]
      .filter(Boolean)
      .join(':');
    return [{ waitCause, key, service, queue }];
  });
  const measure = (waitCause: FoundWaitCause): number => {
    const { from, until } = getPeriod(waitCause);
    return (until ?? facts.durationUs / SECOND_US) - from;
  };
  return [...groupBy(owned, ({ key }) => key).values()].map((own) => {
    const { key, service, queue } = own[0]!;
    const waitCauses = own.map(({ waitCause }) => waitCause);
    const endless = waitCauses.find(lastsToEnd);
    const size = endless ? measure(endless) : Math.max(...waitCauses.map(measure));
    return {
      key,
      kind: 'wait',
      service,
      ...(queue !== undefined && { queue }),
      size,
      ...(endless && { end: 'never' }),
      substantial: service !== '' || endless !== undefined || isSubstantial('outage', size),
      waitCauses,
    };
  });
}

interface LongBacklog extends Pick<ProblemDraft, 'groups' | 'laggingQueue'> {
  readonly queues: readonly string[];
}

/** A backlog is a long delay if it is redelivered, or needs longer to drain than the scenario was planned to take. */
function findBacklog({
  work,
  durationUs,
  lateBacklog: late,
  slowQueues,
  waitCauses,
}: ProblemFacts): LongBacklog | undefined {
  const groups = work.groups.filter(({ reason }) => reason === 'draining');
  const isShort =
    work.time_to_drain * SECOND_US + (late?.drainedForUs ?? 0) <= (late?.plannedUs ?? durationUs);
  if (isShort && !groups.some(({ queue }) => slowQueues?.has(queue))) return undefined;
  if (groups.length === 0 || work.time_to_drain === 0)
    return late ? { queues: [late.queue], laggingQueue: late.queue } : undefined;
  // A backlog does not drain once its consumers have stopped permanently.
  if (groups.every((group) => waitCauses.some((waitCause) => covers(waitCause, group)))) return undefined;
  return { queues: groups.map(({ queue }) => queue), groups };
}

/** A backlog of which no message has been processed late yet. */
function listUnplacedBacklog(
  ofServices: readonly ProblemDraft[],
  facts: ProblemFacts,
): readonly ProblemDraft[] {
  const found = findBacklog(facts);
  if (found === undefined || ofServices.some(({ groups, laggingQueue }) => groups ?? laggingQueue)) return [];
  const {
    queues: [queue = ''],
    ...backlog
  } = found;
  return [
    {
      key: `late:queue:${queue}`,
      kind: 'late',
      service: '',
      queue,
      size: facts.work.time_to_drain,
      substantial: false,
      ...backlog,
    },
  ];
}
