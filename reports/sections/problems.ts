/** The problems that a reader can select under "Why", each with its lanes and its messages. */
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { roundToUs } from '../../sim/output/report-data/format/row-listings.ts';
import { toTimelineKind } from '../../sim/output/report-data/format/result-lanes.ts';
import { jobOutcomes } from '../../sim/analysis/result/job-outcomes.ts';
import type { RunProblem } from '../../sim/analysis/result/problems.ts';
import { isSystem } from '../../sim/analysis/result/service-tree.ts';
import type { ServiceNode } from '../../sim/analysis/result/services.ts';
import { stateProblems } from '../../sim/output/words/problem-words.ts';
import { findPublisherWords } from '../../sim/output/words/vocabulary.ts';
import { flatten, selectBlocks } from '../../sim/output/document/blocks.ts';
import type { Block } from '../../sim/output/document/document.ts';
import { describeReasons } from '../../sim/output/document/run-answer.ts';
import type { TimeRange } from '../outcomes/time-range.ts';
import type { MessageSelection } from '../outcomes/words.ts';
import { indexDamage } from '../services/selected-services.ts';
import { trimGraph } from '../services/service-data.ts';
import type { MarkedLanes } from '../views/marked-lanes.ts';

export const PROBLEM_STYLE = `
.row:has(.lane-mark){position:relative}.lane-mark{position:absolute;z-index:2;left:0;right:0;border-left:4px solid var(--accent);background:color-mix(in srgb,var(--accent) 13%,transparent);pointer-events:none}
.lane-mark.is-heir{border-left-style:dotted;background:color-mix(in srgb,var(--accent) 6%,transparent)}
.item .show-problem{float:right;min-height:24px;margin:0 0 0 10px;padding:0 10px;border-color:var(--faultLine);border-radius:12px;font-size:13px;color:var(--accent)}
.item[data-problems]{display:flow-root;min-height:26px}.item .show-problem[aria-pressed=true]{border-color:var(--accent);background:var(--accent);color:var(--page)}
.problem-panel{margin:6px 0 0;padding:8px 12px;border:1px solid var(--accent);border-left-width:4px;border-radius:6px;background:var(--surface);overflow-wrap:anywhere}
.problem-panel h2{margin:2px 0 4px;font-size:17px}.problem-panel p{margin:4px 0;font-size:15px}.problem-panel>.close{float:right;margin-left:12px}.problem-panel .tall{max-height:11rem}
@media print{.show-problem,.problem-panel button{display:none}}
`.replaceAll('\n', '');

export interface SelectableProblem {
  readonly key: string;
  readonly title: string;
  readonly lanes: MarkedLanes;
  /** In a system of services: the problem's messages, as indexes into `listGraphDamage`. */
  readonly entries?: readonly number[];
  /** In any other run: the problem's messages. For a wait, these are the ones published in `period`. */
  readonly messages?: MessageSelection;
  readonly period?: TimeRange;
}

export function listSelectableProblems({ result }: RunReport): readonly SelectableProblem[] {
  const stated = new Set(listStatedKeys(flatten(describeReasons(result))));
  const graph = isSystem(result.services) ? trimGraph(result.services) : undefined;
  const nodes = new Map(result.services?.nodes.map((node) => [node.name, node]));
  const format = { words: findPublisherWords(result), namesHeirs: true };
  return result.answer.problems
    .filter(({ key }) => stated.has(key))
    .map((problem) => {
      const { key, kind, queue, service } = problem;
      const node = nodes.get(service);
      const owner = queue === undefined ? node : graph?.queues.find(({ name }) => name === queue);
      const damage = owner?.own.filter(({ outcome }) => outcome === kind) ?? [];
      return {
        key,
        title: stateProblems([problem], format)[0]!,
        lanes: findLanes(problem, nodes),
        ...(graph && damage.length > 0
          ? { entries: indexDamage(graph, damage) }
          : selectMessages(problem, node)),
      };
    });
}

function listStatedKeys(blocks: readonly Block[]): readonly string[] {
  return selectBlocks(blocks, 'page').flatMap((block) => {
    if (block.kind === 'topic') return listStatedKeys(block.blocks);
    return block.kind === 'item' ? (block.problems ?? []) : [];
  });
}

function findLanes(problem: RunProblem, nodes: ReadonlyMap<string, ServiceNode>): MarkedLanes {
  const { kind, service, queue, heirs = [], subjects = [] } = problem;
  const listWorkloads = (name: string): readonly string[] => nodes.get(name)?.workloads ?? [];
  const outcome = findOutcome(problem);
  return {
    workloads: listWorkloads(service),
    heirs: heirs.flatMap(listWorkloads),
    queues: kind === 'queue_down' ? subjects : [queue ?? []].flat(),
    nodes: kind === 'queue_down' ? [] : subjects,
    outcomes: outcome === undefined ? [] : [outcome],
  };
}

/** Undefined for a problem that has no lane of messages. */
function findOutcome({ kind }: RunProblem): MarkedLanes['outcomes'][number] | undefined {
  const outcome = jobOutcomes.find((each) => each === kind);
  return kind === 'redelivered' ? kind : outcome && toTimelineKind(outcome);
}

function selectMessages(
  problem: RunProblem,
  node: ServiceNode | undefined,
): Pick<SelectableProblem, 'messages' | 'period'> {
  const filter = { queue: problem.queue ?? '', client: node?.workloads[0] ?? '' };
  const kind = problem.kind === 'unroutable' ? problem.kind : findOutcome(problem);
  if (kind !== undefined) return { messages: { kind, filter } };
  const period = node && findPeriod(problem, node);
  if (period === undefined) return {};
  const omitsOutputs = node!.kind === 'subscriber';
  return {
    period,
    messages: { kind: 'any', filter, omitsOutputs, published: period },
  };
}

function findPeriod({ kind, parts }: RunProblem, { wait, lateness }: ServiceNode): TimeRange | undefined {
  if (kind === 'late')
    return {
      fromUs: roundToUs(Math.max(0, lateness!.at - lateness!.seconds)),
      toUs: roundToUs(lateness!.at),
    };
  if (kind !== 'wait') return undefined;
  return { fromUs: roundToUs((parts?.[0] ?? wait!).from), toUs: roundToUs((parts?.at(-1) ?? wait!).until) };
}
