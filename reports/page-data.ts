/** The data that the script of a report reads. Program and script share these types. */
import type {
  ClusterMoment,
  EventRows,
  NodeSnapshot,
  RunReport,
} from '../sim/output/report-data/format/run-report.ts';
import { type FlowHead, packIdRanges } from './data/flow.ts';
import { buildServiceData, type ServiceData } from './services/service-data.ts';

export interface PageData {
  readonly endUs: number;
  readonly moments: PackedMoments;
  readonly events: EventRows;
  /** See `packIdRanges`. */
  readonly flow: FlowHead;
  readonly services: ServiceData | null;
  readonly scenario: string;
  /** The command that writes the whole table of outcomes. */
  readonly exportCommand: string;
}

export function buildPageData(report: RunReport): PageData {
  const { endUs, nodes, clusterMoments, clusterMomentsTotal, events, flow } = report;
  const rerun = report.replayCommand || `npx watership run FILE --seed ${report.result.seed}`;
  const { bytes: _, ...head } = flow;
  return {
    endUs,
    moments: packMoments(nodes, clusterMoments, clusterMomentsTotal),
    events,
    flow: packIdRanges(head),
    services: buildServiceData(report),
    scenario: report.result.scenario,
    exportCommand: `${rerun.replace(' run ', ' export ')} --format messages --out messages.csv`,
  };
}

interface PackedMoments {
  readonly nodes: readonly string[];
  readonly views: readonly NodeSnapshot[];
  /** A row for each moment: its time, then the index of each node's view. -1 means no view. */
  readonly rows: readonly (readonly number[])[];
  /** The number of moments before some of them were left out. */
  readonly total: number;
}

export function packMoments(
  nodes: readonly string[],
  moments: readonly ClusterMoment[],
  total: number,
): PackedMoments {
  const views: NodeSnapshot[] = [];
  const numbers = new Map<string, number>();
  const number = (view: NodeSnapshot | undefined): number => {
    if (view === undefined) return -1;
    const text = JSON.stringify(view);
    let known = numbers.get(text);
    if (known === undefined) {
      numbers.set(text, (known = views.length));
      views.push(view);
    }
    return known;
  };
  const rows = moments.map(({ timeUs, nodes: seen }) => [timeUs, ...nodes.map((node) => number(seen[node]))]);
  return { nodes, views, rows, total };
}
