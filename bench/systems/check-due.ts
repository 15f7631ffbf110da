/** Judges the service graph by experiment: what is due to a subscriber is what it processes without faults. */
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { listShortfall, listSubscribers, sumDamage } from '../../sim/analysis/result/services.ts';
import { runToVerdict } from '../../sim/engine/run-to-verdict.ts';
import { loadText } from '../../sim/scenario/load.ts';
import type { DrawnSystem } from './draw-system.ts';
import { createNarrator } from '../../sim/output/narrate-run.ts';

export function runSystem(scenario: object): RunResult {
  return runToVerdict(createNarrator(''), loadText('system.yaml', JSON.stringify(scenario))[0]!).result;
}

/** The problems of each subscriber, and how many had a shortfall. */
export function checkDue({ scenario, planted }: DrawnSystem): {
  readonly problems: readonly string[];
  readonly short: number;
} {
  const subscribers = listSubscribers(runSystem(scenario).services!);
  // The broker's own count, so that the graph is not compared with itself.
  const faultFree = runSystem({ ...scenario, chaos: [] }).by_workload;
  const problems = planted.flatMap(({ publishingInstances, subscribers: drawn }) =>
    drawn.flatMap(({ name }) => {
      const node = subscribers.find((each) => each.name === name)!;
      const usual = faultFree[name]!['delivered']!;
      const accounted = node.processed + sumDamage(listShortfall(node));
      return [
        Math.abs(node.due - usual) > publishingInstances &&
          `${name}: ${node.due} are due, but it usually gets ${usual}`,
        node.due !== accounted && `${name}: ${node.due} are due, but ${accounted} are accounted for`,
        node.may_have_missed_more === true && `${name}: its count is unknown`,
      ].filter((problem) => problem !== false);
    }),
  );
  return { problems, short: subscribers.filter(({ due, processed }) => processed < due).length };
}
