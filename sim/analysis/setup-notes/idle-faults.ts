/**
 * Notes on idle faults. A fault is idle if no message is queued, in flight or due on what it hits, before the reactions
 * to it end. Damage that has another cause does not change that.
 */
import { getOrInsert, groupBy } from '../../kernel/get-or-insert.ts';
import { listHitNodes } from '../../scenario/chaos/hit-nodes.ts';
import { preparesJoin } from '../../scenario/chaos/joining.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import type { ChaosRow, Scenario } from '../../scenario/model.ts';
import type { PerformedChaos } from '../../scenario/run-ending.ts';
import { getWorkloadClients } from '../../scenario/workload-clients.ts';
import { isPublisher } from '../../scenario/workload-roles.ts';
import { hasHit } from '../../world/records/step-report.ts';
import type { LedgerMetrics } from '../causes/ledger.ts';
import type { StepFact } from '../facts/cluster/fact.ts';
import type { History } from '../facts/cluster/history.ts';
import type { Span } from '../facts/cluster/spans.ts';
import type { TrafficPeriod } from '../facts/jobs/traffic-periods.ts';
import type { NoteOf } from '../notes/note.ts';
import type { CauseSummary } from '../result/result.ts';
import { getPeriod, listWaitingWorkloads } from '../result/wait-cause.ts';
import { SECOND_US } from '../../time.ts';
import {
  hitsOnlyUnused,
  listClientHosts,
  listHitClients,
  listQueueHosts,
  measureReach,
  meet,
} from './fault-reach.ts';

type Miss = NoteOf<'fault_misses_traffic'>['miss'] | { readonly why: 'too_late'; readonly lastUs: number };
type IdleFaultNote = NoteOf<'fault_misses_traffic' | 'load_over'>;

interface PerformedFault {
  readonly step: StepFact;
  readonly row: ChaosRow;
}

export interface JudgedFault extends PerformedFault {
  /** Null if the fault met traffic. */
  readonly miss: Miss | null;
}

/** Empty for a run without any message, which has a gap of its own. */
export function judgeFaults(
  scenario: Scenario,
  performedChaos: PerformedChaos,
  metrics: LedgerMetrics,
  history: History,
): readonly JudgedFault[] {
  const faults = listPerformedFaults(performedChaos, history).filter(
    ({ step }) => !preparesJoin(step.number, performedChaos.rowsOfSteps, scenario.nodes),
  );
  const traffic = faults.length === 0 || metrics.work.total === 0 ? [] : metrics.listTraffic();
  if (traffic.length === 0) return [];
  const findMiss = createMissFinder(scenario, traffic, history);
  const alone = faults.map((fault) => {
    const { step, row } = fault;
    const reach = measureReach(step, row.action, performedChaos, history);
    const hasDamaged = metrics.causes.some((cause) => isBlamed(step, cause));
    // A fault on an unused node can still hold clients up, for example if it takes the metadata store's leader away.
    const holdsUp = metrics.waitCauses.some((wait) => {
      if (!isBlamed(step, wait) || listWaitingWorkloads(wait).length === 0) return false;
      const { from, until } = getPeriod(wait);
      const span = { fromUs: from * SECOND_US, untilUs: (until ?? Infinity) * SECOND_US };
      return traffic.some((period) => meet(period, span));
    });
    return { ...fault, reach, miss: hasDamaged || holdsUp ? null : findMiss(fault, reach) };
  });
  const effective = alone.filter(({ miss, row }) => miss === null && listHitClients(row.action).length === 0);
  const sweeps = listSweeps(alone, scenario);
  return alone.map(({ step, row, reach, miss }) => {
    // Faults that overlap act together: two nodes that are down cost a majority, although neither does alone.
    const isPartOfMore =
      miss?.why === 'elsewhere' &&
      (sweeps.has(row.action.verb) ||
        isSweptByMatrix(row, scenario) ||
        effective.some((other) => meet(other.reach, reach)));
    return { step, row, miss: isPartOfMore ? null : miss };
  });
}

/** Steps can share a line, so the time tells them apart. Causes have it to the millisecond. */
function isBlamed(step: StepFact, { fault }: Pick<CauseSummary, 'fault'>): boolean {
  return fault?.line === step.line && Math.abs(fault.time * SECOND_US - step.fromUs) < 1_000;
}

/** The line of the first fault, if no client sent anything, and no queue had a message. */
export function findFaultWithoutTraffic(
  performedChaos: PerformedChaos,
  metrics: LedgerMetrics,
  history: History,
): number | undefined {
  if (metrics.messages.published > 0 || metrics.listTraffic().length > 0) return undefined;
  return listPerformedFaults(performedChaos, history)[0]?.row.line;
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

/** The verbs that hit every node in turn, and meet traffic on some. Their author need not know which nodes are used. */
function listSweeps(faults: readonly JudgedFault[], { nodes }: Scenario): ReadonlySet<string> {
  const sweeps = [...groupBy(faults, ({ row }) => row.action.verb)].filter(([, own]) => {
    const hit = new Set(own.flatMap(({ row }) => listHitNodes(row.action)));
    return nodes.every(({ name, running }) => hit.has(name) || !running) && own.some(({ miss }) => !miss);
  });
  return new Set(sweeps.map(([verb]) => verb));
}

function isSweptByMatrix({ action }: ChaosRow, { sweepsNodes, matrix }: Scenario): boolean {
  return (
    sweepsNodes === true && listHitNodes(action).some((host) => Object.values(matrix).flat().includes(host))
  );
}

function createMissFinder(
  scenario: Scenario,
  traffic: readonly TrafficPeriod[],
  history: History,
): (fault: PerformedFault, reach: Span) => Miss | null {
  const specs = new Map(scenario.workloads.flatMap(getWorkloadClients).map(({ name, spec }) => [name, spec]));
  const queueHosts = new Map<string, readonly string[]>();
  return ({ step, row: { action } }, reach) => {
    const met = traffic.filter((period) => meet(period, reach));
    if (met.length === 0) return describeLull(traffic, reach);
    const clients = collect(met, 'clients');
    const hit = listHitClients(action);
    if (hit.length > 0) {
      const busy = clients.filter((name) => hit.includes(name) || hit.includes(specs.get(name)?.name ?? ''));
      if (busy.length === 0) return { why: 'no_messages', clients: hit };
      const isExposed = (name: string): boolean => {
        const spec = specs.get(name);
        // A buffer holds messages while its publisher has no connection.
        if (spec !== undefined && isPublisher(spec) && spec.buffer !== undefined) return true;
        return history.getWorkload(name).connections.all.some((connection) => meet(connection, step));
      };
      const needsConnection = getVerb(action).kind === 'fault';
      return !needsConnection || busy.some(isExposed) ? null : { why: 'not_connected', clients: hit };
    }
    const queues = collect(met, 'queues');
    if ('queue' in action && history.queues.find(action.queue) && !queues.includes(action.queue))
      return { why: 'empty_queue', queue: action.queue };
    const hosts = new Set([
      ...collect(met, 'nodes'),
      // An alarm blocks the publishers on every node.
      ...history.alarms.all.flatMap((alarm) => (meet(alarm, reach) ? alarm.node : [])),
      ...queues.flatMap((name) =>
        getOrInsert(queueHosts, name, () => listQueueHosts(name, scenario, history)),
      ),
      ...clients.flatMap((name) => listClientHosts(name, specs.get(name), reach, scenario, history)),
    ]);
    const used = scenario.nodes.map(({ name }) => name).filter((name) => hosts.has(name));
    // A fault elsewhere can still make a used node pause or restart.
    const stopsUsed = used
      .flatMap((node) => history.node(node).outages.all)
      .some(({ number }) => history.behind(number, 'step') === step);
    return !stopsUsed && hitsOnlyUnused(action, [...hosts], scenario) ? { why: 'elsewhere', used } : null;
  };
}

/** Periods share their lists, so each list is read once. */
function collect(periods: readonly TrafficPeriod[], key: 'queues' | 'clients' | 'nodes'): readonly string[] {
  return [...new Set([...new Set(periods.map((period) => period[key]))].flat())];
}

/** Says when the traffic is, for a fault that meets none at all. */
function describeLull(traffic: readonly TrafficPeriod[], { fromUs }: Span): Miss {
  let lastUs = -Infinity;
  let firstUs = Infinity;
  for (const period of traffic)
    if (period.untilUs < fromUs) lastUs = Math.max(lastUs, period.untilUs);
    else firstUs = Math.min(firstUs, period.fromUs);
  if (firstUs === Infinity) return { why: 'too_late', lastUs };
  return lastUs === -Infinity ? { why: 'too_early', firstUs } : { why: 'pause', lastUs, firstUs };
}

/** One note for each reason. Of the faults after the traffic, only the first has one. */
export function noteIdleFaults(faults: readonly JudgedFault[]): readonly IdleFaultNote[] {
  const idle = faults.flatMap(({ step, row, miss }) =>
    miss ? { line: row.line, atUs: step.fromUs, miss } : [],
  );
  return [...groupBy(idle, ({ miss }) => JSON.stringify(miss)).values()].map((alike): IdleFaultNote => {
    const { line, atUs, miss } = alike[0]!;
    if (miss.why === 'too_late') return { kind: 'load_over', line, loadUntilUs: miss.lastUs, faultUs: atUs };
    const faultsUs = [...new Set(alike.map((each) => each.atUs))];
    return { kind: 'fault_misses_traffic', line, faultsUs, miss };
  });
}

/** A note for each row of `chaos` of which no step met traffic. */
export function noteIdleRows(faults: readonly JudgedFault[]): readonly IdleFaultNote[] {
  return [...groupBy(faults, ({ row }) => row.index).values()]
    .filter((own) => own.every(({ miss }) => miss !== null))
    .map((own) => noteIdleFaults(own)[0]!);
}
