/** Notes on faults that met no traffic: they came at the wrong time, or hit what nobody used. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import {
  EVERY_LINK,
  isLink,
  toApplicationKey,
  toHostKeys,
  toLinkKey,
  toProcessKeys,
} from '../../scenario/chaos/verb.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import type { ChaosRow, Scenario } from '../../scenario/model.ts';
import type { PerformedChaos } from '../../scenario/run-ending.ts';
import { isOriginator } from '../../scenario/workload-roles.ts';
import { listWaitingWorkloads } from '../result/wait-cause.ts';
import type { StepFact } from '../facts/cluster/fact.ts';
import type { History } from '../facts/cluster/history.ts';
import type { LedgerMetrics } from '../causes/ledger.ts';
import type { JobGroup } from '../result/work.ts';
import { findBinEndUs } from '../facts/jobs/publish-clock.ts';
import type { Note, NoteOf } from '../notes/note.ts';
import { hasHit } from '../../world/records/step-report.ts';
import { listHosts } from '../facts/cluster/states.ts';

type Miss = NoteOf<'fault_misses_traffic'>['miss'];
type IdleFaultNote = NoteOf<'fault_misses_traffic' | 'load_over'>;

interface PerformedFault {
  readonly step: StepFact;
  readonly row: ChaosRow;
}

export function noteIdleFaults(
  scenario: Scenario,
  performedChaos: PerformedChaos,
  metrics: LedgerMetrics,
  history: History,
): readonly Note[] {
  const faults = listPerformedFaults(performedChaos, history);
  if (faults.length === 0 || metrics.work.total === 0) return [];
  return noteFaults(faults, createTrafficView(scenario, performedChaos, metrics, history));
}

/** A note for each row of `chaos` of which no step met traffic. */
export function noteIdleRows(
  scenario: Scenario,
  performedChaos: PerformedChaos,
  metrics: LedgerMetrics,
  history: History,
): readonly IdleFaultNote[] {
  const faults = listPerformedFaults(performedChaos, history);
  const traffic = createTrafficView(scenario, performedChaos, metrics, history);
  return [...groupBy(faults, ({ row }) => row.index).values()]
    .filter((own) => own.every((fault) => noteFaults([fault], traffic).length > 0))
    .map((own) => noteFaults(own, traffic)[0]!);
}

/** Lists the faults that hit something. The others are reported by the outcome of their step. */
function listPerformedFaults(
  { rowsOfSteps, steps }: PerformedChaos,
  history: History,
): readonly PerformedFault[] {
  const hits = new Set(steps.filter(({ report }) => hasHit(report)).map(({ number }) => number));
  return history.steps.all.flatMap((step) => {
    const row = hits.has(step.number) ? rowsOfSteps.get(step.number) : undefined;
    return row !== undefined && getVerb(row.action).purpose(row.action) === 'fault' ? { step, row } : [];
  });
}

interface TrafficView {
  /** From this time on, no message is under way. */
  readonly overUs: number;
  readonly findMiss: (step: StepFact, row: ChaosRow) => Miss | null;
}

function createTrafficView(
  scenario: Scenario,
  performedChaos: PerformedChaos,
  metrics: LedgerMetrics,
  history: History,
): TrafficView {
  const overUs = findEndOfTrafficUs(scenario, metrics);
  const findMiss = createMissFinder(scenario, performedChaos, history);
  const waits = metrics.waitCauses.filter((waitCause) => listWaitingWorkloads(waitCause).length > 0);
  if (waits.length === 0 && metrics.causes.length === 0 && metrics.work.gone === 0)
    return { overUs, findMiss };
  // No miss is reported for a fault that may be behind the problem, or that only hit other nodes.
  const causeLines = new Set([...waits, ...metrics.causes].map(({ fault }) => fault?.line));
  return {
    overUs,
    findMiss: (step, row) => {
      const miss = causeLines.has(row.line) || causeLines.has(undefined) ? null : findMiss(step, row);
      return miss?.why === 'elsewhere' ? null : miss;
    },
  };
}

/** Finds when traffic ended, or Infinity if queues hold messages to the end. Parked dead letters are not traffic. */
function findEndOfTrafficUs(
  { workloads }: Scenario,
  { work, workCells, lastProgressUs, lastDeliveryUs, causes }: LedgerMetrics,
): number {
  const isQueued = ({ state, reason }: JobGroup): boolean =>
    state === 'waiting' || (state === 'parked' && reason !== 'set_aside');
  // A message may have waited for a long time before it was lost, and not every loss has an exact time.
  if (work.groups.some((group) => isQueued(group) || group.reason === 'lost')) return Infinity;
  // A surplus output of a service is not a job, but it is traffic.
  if (work.end_to_end && causes.some(({ outcome, confirmed }) => outcome === 'lost' && confirmed > 0))
    return Infinity;
  const failedUs = workCells
    .filter(({ kind }) => kind !== 'repeated')
    .reduce((lastUs, { atUs }) => Math.max(lastUs, findBinEndUs(atUs)), 0);
  // Intended losses have no times.
  const stopsUs =
    work.intended === 0 ? [] : workloads.filter(isOriginator).map(({ stopUs }) => stopUs ?? Infinity);
  // A message that is delivered again is traffic until then, although its work was done before.
  return Math.max(lastProgressUs, lastDeliveryUs, failedUs, ...stopsUs);
}

function noteFaults(
  faults: readonly PerformedFault[],
  { overUs, findMiss }: TrafficView,
): readonly IdleFaultNote[] {
  const misses = faults.flatMap(({ step, row }) => {
    const miss = step.fromUs > overUs ? null : findMiss(step, row);
    return miss === null ? [] : { line: row.line, atUs: step.fromUs, miss };
  });
  const notes = [...groupBy(misses, ({ miss }) => JSON.stringify(miss)).values()].map(
    (alike): IdleFaultNote => {
      const { line, miss } = alike[0]!;
      return {
        kind: 'fault_misses_traffic',
        line,
        faultsUs: [...new Set(alike.map(({ atUs }) => atUs))],
        miss,
      };
    },
  );
  const late = faults.find(({ step }) => step.fromUs > overUs);
  return late === undefined
    ? notes
    : [...notes, { kind: 'load_over', line: late.row.line, loadUntilUs: overUs, faultUs: late.step.fromUs }];
}

function createMissFinder(
  scenario: Scenario,
  { rowsOfSteps }: PerformedChaos,
  history: History,
): (step: StepFact, row: ChaosRow) => Miss | null {
  const hasBacklog = scenario.topology.queues.some(({ backlog }) => backlog !== undefined);
  const startsUs = scenario.workloads.filter(isOriginator).map(({ startUs }) => startUs);
  const firstUs = hasBacklog || startsUs.length === 0 ? 0 : Math.min(...startsUs);
  const used = listUsedNodes(scenario, history);
  const usedParts = listParts(used);
  const allParts = listParts(scenario.nodes.map(({ name }) => name));
  const isUnused = (part: string): boolean => allParts.has(part) && !usedParts.has(part);
  // A fault elsewhere can still make a used node pause or restart.
  const reaching = new Set(
    used
      .flatMap((node) => history.node(node).outages.all)
      .map(({ number }) => history.behind(number, 'step')),
  );
  const earlyRepairs = history.steps.all.flatMap(({ number, fromUs }) => {
    const action = fromUs < firstUs ? rowsOfSteps.get(number)?.action : undefined;
    return action === undefined ? [] : { number, parts: getVerb(action).repairs?.(action) ?? [] };
  });
  const isRepairedEarly = (step: StepFact, part: string): boolean =>
    earlyRepairs.some(
      ({ number, parts }) =>
        number > step.number && (parts === EVERY_LINK ? isLink(part) : parts.includes(part)),
    );
  return (step, { action }) => {
    const { fromUs, untilUs } = step;
    const verb = getVerb(action);
    // A step that is over at once, such as a kill, leaves something broken until another one repairs it.
    const broken = verb.breaks(action);
    const isRepaired = broken.length > 0 && broken.every((part) => isRepairedEarly(step, part));
    if (isRepaired || (untilUs > fromUs && untilUs < firstUs)) return { why: 'too_early', firstUs };
    const parts = [...broken, ...(verb.mayBreak?.(action) ?? [])];
    if (parts.length > 0 && parts.every(isUnused) && !reaching.has(step)) return { why: 'elsewhere', used };
    const clients = 'workloads' in action && verb.kind === 'fault' ? action.workloads : [];
    const wasConnected = (client: string): boolean =>
      history
        .getWorkload(client)
        .connections.all.some((each) => each.fromUs <= untilUs && each.untilUs >= fromUs);
    return clients.length === 0 || clients.some(wasConnected) ? null : { why: 'not_connected', clients };
  };
}

/**
 * The nodes that ever had a client or a replica. With a proxy, a shovel or federation in use, that may be any, and so
 * it may with a stream, whose first followers are not recorded.
 */
function listUsedNodes({ nodes, topology }: Scenario, { clients, queues }: History): readonly string[] {
  const names = nodes.map(({ name }) => name);
  const connections = clients.connected().flatMap((name) => clients.get(name).connections.all);
  const hosts = new Set([...connections.map(({ node }) => node), ...queues.all.flatMap(listHosts)]);
  const hasLinks = topology.parameters.length + (topology.shovels?.length ?? 0) > 0;
  const hasStream = queues.all.some(({ replicas }) => replicas.type === 'stream');
  const isDirect = !hasLinks && !hasStream && [...hosts].every((host) => names.includes(host));
  return isDirect ? names.filter((name) => hosts.has(name)) : names;
}

/** Everything that a step can break on these nodes and between them. */
function listParts(nodes: readonly string[]): ReadonlySet<string> {
  return new Set([
    ...toHostKeys(nodes),
    ...toProcessKeys(nodes),
    ...nodes.map(toApplicationKey),
    ...nodes.flatMap((a) => nodes.map((b) => toLinkKey([a, b]))),
  ]);
}
