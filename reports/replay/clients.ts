/** Chooses the clients of the picture. Where there are too many, the affected ones stay apart from the rest. */
import type {
  ClientLane,
  RunReport,
  TimelineCell,
  TimelineKind,
} from '../../sim/output/report-data/format/run-report.ts';
import { CONSUMER_KINDS } from '../../sim/output/report-data/format/result-lanes.ts';
import { formatCounted } from '../../sim/text/phrases.ts';
import { refusalOutcomes } from '../../sim/analysis/result/job-outcomes.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import type { NodeBox } from './boxes.ts';
import type { ReplayClient } from './replay.ts';
import { covers, findPeriods, joinSpans } from './periods.ts';
import { findPublisherWords, storeVocabulary } from '../../sim/output/words/vocabulary.ts';
import { INSTANT_US } from '../../sim/analysis/result/bursts.ts';
import {
  compareServices,
  isAffected as isServiceAffected,
  isSystem,
} from '../../sim/analysis/result/service-tree.ts';

const CLIENTS_MAX = 4;
/** Services that pass messages on differ from each other, so they get narrower boxes before they share one. */
const CHAIN_CLIENTS_MAX = 6;
/** The running count of a client changes this often in a replay, or every second. */
const STEPS_MAX = 200;
/** Stuck messages are missing: no moment shows that a message is stuck. */
const WORST_FIRST: readonly TimelineKind[] = [
  'lost',
  'dropped',
  'circling',
  'parked',
  ...refusalOutcomes,
  'redelivered',
  'duplicated',
];

type ClientProblem = Pick<TimelineCell, 'kind' | 'atUs' | 'count' | 'client'>;

export function buildClients(report: RunReport, boxes: readonly NodeBox[]): readonly ReplayClient[] {
  const { clientLanes, timelines, endUs } = report;
  const further = timelines.further?.cells.filter(({ kind }) => CONSUMER_KINDS.includes(kind)) ?? [];
  const outcomes = [...timelines.cells, ...further].filter(
    ({ kind }) => kind !== 'redelivered' && WORST_FIRST.includes(kind),
  );
  const redelivered = clientLanes.flatMap(({ name, redeliveries = [] }) =>
    redeliveries.map((each): ClientProblem => ({ ...each, kind: 'redelivered', client: name })),
  );
  const cellsOf = groupBy([...outcomes, ...redelivered], ({ client }) => client);
  const worst = listWorstWorkloads(report).slice(0, CHAIN_CLIENTS_MAX - 1);
  const isAffected = ({ name, waits }: ClientLane): boolean =>
    waits.length > 0 || cellsOf.has(name) || worst.includes(name);
  const rankLane = ({ kind }: ClientLane): number =>
    ['publisher', 'shovel', 'federation link', 'client', 'consumer'].indexOf(kind);
  const lanes = clientLanes.toSorted((a, b) => rankLane(a) - rankLane(b));
  // Ever coarser groups, until they fit.
  const keys: readonly ((lane: ClientLane) => string)[] = [
    ({ kind, name }) => `${kind} ${name}`,
    (lane) => (isAffected(lane) ? `${lane.kind} ${lane.name}` : lane.kind),
    (lane) => (isAffected(lane) ? `${lane.kind} ${lane.name}` : ''),
    ...(worst.length > 0 ? [({ name }: ClientLane) => (worst.includes(name) ? name : '')] : []),
    (lane) => `${isAffected(lane)} ${lane.kind}`,
    (lane) => `${isAffected(lane)} ${lane.kind === 'publisher'}`,
  ];
  const clientsMax =
    worst.length > 0 || lanes.some(({ kind }) => kind === 'client') ? CHAIN_CLIENTS_MAX : CLIENTS_MAX;
  const groups = keys
    .map((key) => [...groupBy(lanes, key).values()])
    .find(({ length }) => length <= clientsMax)!;
  return groups.map((group) => {
    const [first] = group as [ClientLane];
    const kind = group.every((lane) => lane.kind === first.kind) ? first.kind : 'client';
    const connections = group.flatMap((lane) => lane.connections);
    return {
      name: group.length === 1 ? first.name : formatCounted(group.length, kind),
      kind,
      size: group.length,
      connections: boxes.flatMap(({ name, nodes }) =>
        [
          ...groupBy(
            connections.filter(({ node }) => nodes.includes(node)),
            ({ proxy = '' }) => proxy,
          ),
        ].flatMap(([proxy, own]) =>
          joinSpans(own).map((span) => ({ ...span, node: name, ...(proxy !== '' && { proxy }) })),
        ),
      ),
      ...findCuts(group, report, boxes),
      waits: group.flatMap(({ waits }) => waits),
      ...storeVocabulary(findPublisherWords(report.result)),
      impacts: accumulateProblems(
        group.flatMap(({ name }) => cellsOf.get(name) ?? []),
        Math.min(endUs / STEPS_MAX, INSTANT_US),
      ),
    };
  });
}

/** The affected workloads of a system, the worst first. */
function listWorstWorkloads({ result: { services } }: RunReport): readonly string[] {
  const affected = isSystem(services) ? services.nodes.filter(isServiceAffected) : [];
  return [...new Set(affected.toSorted(compareServices).flatMap(({ workloads }) => workloads))];
}

/** A group is only drawn as cut off from what none of its workloads reaches. */
function findCuts(
  group: readonly ClientLane[],
  { workloadCuts, nodes, endUs }: RunReport,
  boxes: readonly NodeBox[],
): Pick<ReplayClient, 'cuts' | 'isolations'> {
  const own = workloadCuts.filter(({ workload }) => group.some(({ name }) => name === workload));
  const periods = findPeriods(own, endUs, (us) => {
    const current = own.filter((cut) => covers(cut, us));
    const unreachable = nodes.filter(
      (node) => current.filter((cut) => cut.node === node).length === group.length,
    );
    return unreachable.length > 0 ? unreachable : null;
  });
  return {
    cuts: periods.flatMap(({ fromUs, toUs, value }) =>
      boxes
        .filter((box) => box.nodes.every((node) => value.includes(node)))
        .map(({ name }) => ({ fromUs, toUs, node: name })),
    ),
    isolations: joinSpans(periods.filter(({ value }) => value.length * 2 > nodes.length)),
  };
}

/** The running count of the worst kind so far. */
function accumulateProblems(cells: readonly ClientProblem[], stepUs: number): ReplayClient['impacts'] {
  const totals = new Map<TimelineKind, number>();
  const problems: [number, number, TimelineKind][] = [];
  let stepFromUs = -Infinity;
  for (const { kind, atUs, count } of cells.toSorted((a, b) => a.atUs - b.atUs)) {
    totals.set(kind, (totals.get(kind) ?? 0) + count);
    const worst = WORST_FIRST.find((each) => totals.has(each))!;
    // A step has the time of its last cell, so that no count runs ahead.
    if (atUs - stepFromUs < stepUs) problems.pop();
    else stepFromUs = atUs;
    problems.push([atUs, totals.get(worst)!, worst]);
  }
  return problems;
}
