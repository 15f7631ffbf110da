/** The first screen of a run: its timeline fits, agrees with the scorecard, and leaves no damage out of sight. */
import type { FinalCondition } from '../../sim/analysis/result/answer.ts';
import type { DamageLane } from '../../sim/analysis/result/lanes.ts';
import type { BadEnding } from '../../sim/analysis/result/measured-run.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { type CountColumn, countColumns } from '../../sim/analysis/result/scorecard-columns.ts';
import { buildServiceTree, isSystem } from '../../sim/analysis/result/service-tree.ts';
import { drawLanes } from '../../sim/output/document/terminal/draw-lanes.ts';
import { measureText } from '../../sim/output/document/terminal/lines.ts';

const SHOWN_AS: Readonly<Record<CountColumn, readonly (DamageLane['outcome'] | FinalCondition['kind'])[]>> = {
  lost: ['lost'],
  unconfirmed: ['unconfirmed'],
  dropped: ['dropped'],
  unroutable: ['unroutable'],
  stuck: ['stuck', 'circling'],
  parked: ['parked'],
  refused: ['refused', 'timed out', 'failed calls', 'nacked', 'returned', 'blocked', 'never sent'],
  duplicates: ['duplicates'],
};

const CONDITIONS: Readonly<Record<BadEnding, FinalCondition['kind']>> = {
  cluster_down: 'node',
  node_down: 'node',
  queue_down: 'queue',
  partitioned: 'partitioned',
};

const sum = (counts: readonly number[]): number => counts.reduce((all, count) => all + count, 0);

export function listScreenFaults(result: RunResult): readonly string[] {
  const { scorecard, messages } = result;
  const lanes = result.lanes!;
  const conditions = result.answer.at_end ?? [];
  const faults: string[] = [];
  const compare = (what: string, shown: number, measured: number, tolerance = 0): void => {
    if (Math.abs(shown - measured) > tolerance) faults.push(`${what}: shows ${shown} instead of ${measured}`);
  };
  const lines = drawLanes(lanes, 80, { services: result.services });
  // A tree of services has its own 14 rows.
  const rows = isSystem(result.services) ? buildServiceTree(result.services).rows : lines;
  if (rows.length > 14 || lines.some((line) => measureText(line) > 80))
    faults.push('the timeline is too large');
  for (const { total, counts } of [...lanes.traffic, ...lanes.damage]) compare('bars', sum(counts), total);
  // "At end" repeats some of the counts that have a lane.
  const counted = [
    ...lanes.damage.map(({ outcome, total }) => ({ kind: outcome, count: total })),
    ...conditions.filter(({ kind }) => lanes.damage.every(({ outcome }) => outcome !== kind)),
  ];
  const count = (kinds: readonly string[]): number =>
    sum(counted.map((each) => (kinds.includes(each.kind) ? each.count! : 0)));
  for (const column of countColumns) compare(column, count(SHOWN_AS[column]), scorecard[column]);
  compare('redelivered', count(['redelivered']), messages.redelivered);
  for (const { workload, measure, total } of lanes.traffic)
    if (measure === 'published' || measure === 'confirmed')
      compare(workload, total, result.by_workload[workload]![measure]!);
    else if (measure === 'answered')
      compare(workload, total, result.by_workload[workload]!['calls_answered']!);
  const unrecovered = conditions.find(({ kind }) => kind === 'not_recovered');
  compare('not recovered', unrecovered?.subjects.length ?? 0, scorecard.not_recovered);
  for (const ending of scorecard.ends)
    if (!conditions.some(({ kind }) => kind === CONDITIONS[ending])) faults.push(`${ending} is not shown`);
  const waits = lanes.traffic.flatMap(({ wait }) => wait ?? []);
  if (scorecard.outage.end !== 'never')
    compare(
      'outage',
      Math.max(0, ...waits.map(({ from, until }) => until - from)),
      scorecard.outage.seconds,
      0.5,
    );
  else if (conditions.length === 0 && !waits.some(({ end }) => end === 'never'))
    faults.push('the endless outage is not shown');
  return faults;
}
