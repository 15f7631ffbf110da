/** Traces the waits and the lateness that the chain is not about to their causes. */
import { listClientNames } from '../facts/messages/availability.ts';
import type { MeasuredSubscriber } from '../facts/waits/settle-waits.ts';
import type { ProblemCause } from '../result/problems.ts';
import { isSystem } from '../result/service-tree.ts';
import {
  isServiceDamage,
  type ServiceGraph,
  type ServiceNode,
  type ServiceSource,
} from '../result/services.ts';
import { listWaitingWorkloads, getPeriod } from '../result/wait-cause.ts';
import { isSubstantial } from '../result/substantial.ts';
import { findLatenessOrigin, listLateSources } from '../problems/lateness-origin.ts';
import { traceProblem } from '../causes/chain/problem-tracer.ts';
import { findDecidingLink, findOutageCondition, findStatedLink } from '../causes/chain/shorten.ts';
import { createLatestLookup } from '../causes/chain/late-services.ts';
import { outlastsClients } from '../causes/waits/client-endings.ts';
import type { FoundWaitCause } from '../causes/waits/wait-causes.ts';
import { failsOnLatency, failsOnWait, listFailedWorkloads } from '../problems/failed-checks.ts';
import type { TracedChain } from '../causes/chain/traced-chain.ts';
import type { JudgedCheck } from '../checks/judged-check.ts';
import type { FoundChain, FoundLink } from '../result/diagnosis.ts';
import { type ProblemSymptom, isBacklog } from './symptoms.ts';
import type { StatementList, StatingFacts } from './statements.ts';
import { listKeyFaults, listShownSettings } from './shown-settings.ts';
import type { Unworded } from '../result/unworded.ts';

/** The most delays whose causes are traced. Each needs a chain, and thousands of clients can wait. */
const TRACED_MAX = 5;
const TRACED_IN_SYSTEM_MAX = 20;

/** Clients that did not recover, waited long or got their messages late. */
interface Delay {
  readonly outcome: 'not_recovered' | 'waited' | 'late';
  readonly clients: readonly string[];
  /** With several subscribers: true if an expectation fails on it. */
  readonly hasFailed: boolean;
  readonly trace: () => TracedChain | undefined;
}

export interface TracedDelay extends Pick<Delay, 'outcome' | 'clients'> {
  readonly cause: ProblemCause<Unworded>;
}

export function traceDelays(
  symptoms: readonly ProblemSymptom[],
  { chain, lead }: { readonly chain: FoundChain | undefined; readonly lead: ProblemSymptom | undefined },
  facts: StatingFacts,
  checked: readonly JudgedCheck[],
): readonly TracedDelay[] {
  const { services } = facts;
  const waitCauses = symptoms.flatMap(({ waitCause }) =>
    waitCause && waitCause !== lead?.waitCause && listWaitingWorkloads(waitCause).length > 0 ? waitCause : [],
  );
  const inSystem = isSystem(services);
  // The cause of a service's own damage is usually that of its wait too.
  const damaged = new Set(
    services.nodes.flatMap((node) =>
      node.own.some(({ outcome, count }) => isServiceDamage({ outcome }) && isSubstantial('dropped', count))
        ? node.workloads
        : [],
    ),
  );
  const failedWaits = listFailedWorkloads(checked, failsOnWait);
  const isInherited = createInheritanceCheck(services);
  const needsCause = (waitCause: FoundWaitCause): boolean =>
    failedWaits.size > 0 ||
    (inSystem &&
      !listWaitingWorkloads(waitCause).some((name) => damaged.has(name)) &&
      !isInherited(waitCause));
  const ended = waitCauses.filter((waitCause) => !outlastsClients(waitCause) && needsCause(waitCause));
  // A failed limit for the whole run marks the worst wait, unless "Why" is already about a wait.
  const worst = failedWaits.has(undefined) && lead?.waitCause === undefined ? waitCauses[0] : undefined;
  const toDelays = (outcome: Delay['outcome'], own: readonly FoundWaitCause[]): readonly Delay[] =>
    own.map((waitCause) => ({
      outcome,
      clients: listWaitingWorkloads(waitCause),
      hasFailed:
        inSystem &&
        (waitCause === worst || listWaitingWorkloads(waitCause).some((name) => failedWaits.has(name))),
      trace: () => traceProblem(facts, { waitCause }).chain,
    }));
  const byOutcome = [
    toDelays('not_recovered', waitCauses.filter(outlastsClients)),
    listLateness(lead, facts, listFailedWorkloads(checked, failsOnLatency)),
    toDelays('waited', ended),
  ];
  const traced = byOutcome.flatMap((own) =>
    own
      .toSorted((a, b) => Number(b.hasFailed) - Number(a.hasFailed))
      .slice(0, inSystem ? TRACED_IN_SYSTEM_MAX : TRACED_MAX),
  );
  const shown = chain?.links.filter(({ key }) => key) ?? [];
  return traced.flatMap((delay) => findCauseOfDelay(delay, shown, facts.statements));
}

/** True for subscribers that had no trouble of their own, and only waited while one of their sources did. */
function createInheritanceCheck({ nodes }: ServiceGraph): (waitCause: FoundWaitCause) => boolean {
  const waits = new Map(nodes.map(({ name, wait }) => [name, wait]));
  const sources = new Map(
    nodes.flatMap((node) => node.workloads.map((name) => [name, node.sources] as const)),
  );
  return (waitCause) => {
    const { from, until } = getPeriod(waitCause);
    if (waitCause.reason?.isIndirect !== true || until === null) return false;
    const coversMost = ({ name }: ServiceSource): boolean => {
      const wait = waits.get(name);
      return !!wait && Math.min(wait.until, until) - Math.max(wait.from, from) > (until - from) / 2;
    };
    return listWaitingWorkloads(waitCause).every((name) => sources.get(name)?.some(coversMost));
  };
}

/** Lists lateness only at the service where it began, because all services after it inherit it. */
function listLateness(
  lead: ProblemSymptom | undefined,
  facts: StatingFacts,
  failed: ReadonlySet<string | undefined>,
): readonly Delay[] {
  const { services } = facts;
  const nodes = new Map(services.nodes.map((node) => [node.name, node]));
  const late = [...nodes.values()]
    .filter(({ lateness }) => lateness !== null && (lateness.substantial || failed.size > 0))
    .toSorted((a, b) => b.lateness!.seconds - a.lateness!.seconds);
  const listOrigins = (node: ServiceNode): readonly ServiceNode[] => listLateSources(node, nodes);
  const followsWait = (node: ServiceNode): boolean => findLatenessOrigin(node, nodes) !== undefined;
  const failing = new Set(late.filter(({ workloads }) => workloads.some((name) => failed.has(name))));
  for (const node of failing) for (const origin of listOrigins(node)) failing.add(origin);
  const findLatest = createLatestLookup(facts.subscribers);
  const inSystem = isSystem(services);
  return late
    .filter((node) => listOrigins(node).length === 0 && (failed.size > 0 || !followsWait(node)))
    .flatMap((node): Delay | [] => {
      const latest = findLatest(node);
      if (
        latest === undefined ||
        (lead && isBacklog(lead) && lead.problem.evidence.queues.includes(latest.queue))
      )
        return [];
      return {
        outcome: 'late',
        clients: listLateWorkloads(node, latest, facts),
        hasFailed: inSystem && failing.has(node),
        trace: () => facts.explainer.explainLateness(latest, facts.busy, countEarlierRepeats(node, facts)),
      };
    });
}

/** The repeats of a service, unless its first duplicate came after its greatest lateness. */
function countEarlierRepeats(
  { workloads, lateness, completions, processed }: ServiceNode,
  { work }: StatingFacts,
): number {
  const hasBegun = work.groups.some(
    ({ state, consumers, from }) =>
      state === 'processed_repeatedly' &&
      from <= lateness!.at &&
      consumers.some((name) => workloads.includes(name)),
  );
  return hasBegun ? completions - processed : 0;
}

/** Competing workloads share one measurement of lateness. Their latencies can show that only some of them had it. */
function listLateWorkloads(
  { workloads, lateness }: ServiceNode,
  { clients }: MeasuredSubscriber,
  { byWorkload }: StatingFacts,
): readonly string[] {
  const consumers = [...new Set(clients.map(({ workload }) => workload))];
  const late = consumers.filter((workload) =>
    listClientNames(workload).some((client) => {
      const latency = byWorkload.get(client)?.end_to_end_latency_max ?? 0;
      return latency > lateness!.seconds / 2 || isSubstantial('outage', latency);
    }),
  );
  const names = new Set(late.map(({ name }) => name));
  const own = workloads.filter((name) => names.has(name));
  return own.length === 0 ? workloads : own;
}

/** The end of the chain and the link that led to it, as far as "Why" has not `shown` them. */
function findCauseOfDelay(
  { trace, outcome, clients }: Delay,
  shown: readonly FoundLink[],
  statements: StatementList,
): TracedDelay | [] {
  const delay = { outcome, clients };
  const links = trace()?.links.map(statements.addLink) ?? [];
  const last = findStatedLink(links);
  const unknown = { kind: '', text: null, settings: [] };
  if (last === undefined)
    return delay.outcome === 'waited' ? [] : { ...delay, cause: { ...unknown, faults: [] } };
  const isShown = ({ kind, actor, time }: FoundLink): boolean =>
    shown.some((link) => link.kind === kind && link.actor === actor && link.time === time);
  const deciding = findOutageCondition(links) ?? findDecidingLink(links);
  const before = deciding === undefined || deciding === last || isShown(deciding) ? undefined : deciding;
  const settings = listShownSettings(last, links);
  return {
    ...delay,
    cause: {
      kind: last.kind,
      actor: last.actor,
      text: last.text,
      settings,
      ...(before && !before.fault && { decided_by: { text: before.text, settings: [] } }),
      ...(last.ended_at !== undefined && { ended_at: last.ended_at }),
      faults: listKeyFaults(links),
      ...(isShown(last) && { in_chain: true }),
    },
  };
}
