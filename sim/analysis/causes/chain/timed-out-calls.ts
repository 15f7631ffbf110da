/** Divides the calls that timed out among the faults that they met. One series of records counts them all. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { cutBursts } from '../../result/bursts.ts';
import { sumCounts } from '../../result/damage-shares.ts';
import type { JobGroup } from '../../result/work.ts';
import type { WorkCell } from '../../facts/jobs/job-ledger.ts';
import type { Explainer } from './explainer.ts';
import type { PublisherLeads } from './hold-ups.ts';
import type { TracedChain } from './traced-chain.ts';

/** Each episode needs a chain, and a link can flap thousands of times. */
const EPISODES_MAX = 20;

export interface TimedOutCalls extends Pick<PublisherLeads, 'episode'> {
  /** The chain of the largest episode with these steps. */
  readonly chain: TracedChain;
  readonly count: number;
}

/** The largest share first. Empty unless the calls of this group's callers met different steps. */
export function divideTimeouts(
  group: JobGroup,
  cells: readonly WorkCell[],
  explainer: Explainer,
): readonly TimedOutCalls[] {
  if (group.reason !== 'timed_out') return [];
  const steps = explainer.history.steps.all;
  if (new Set(steps.map(({ line }) => line)).size < 2) return [];
  const own = cells.filter(
    (cell) => cell.group.reason === group.reason && cell.group.publishers.join() === group.publishers.join(),
  );
  // A step can begin while calls are still timing out because of the one before.
  const periods = groupBy(own, ({ atUs }) => steps.findLast(({ timeUs }) => timeUs <= atUs)?.line);
  const episodes = [...periods.values()]
    .flatMap((some) => cutBursts(some, { burstsMax: Math.ceil(EPISODES_MAX / periods.size) }))
    .toSorted((a, b) => b.count - a.count)
    .map(({ fromUs, toUs, count }) => {
      const episode = { fromUs, untilUs: toUs, messages: count };
      return { episode, count, chain: explainer.explainJobs(group, { episode }) };
    });
  const bySteps = groupBy(episodes, ({ chain }) =>
    chain.links
      .flatMap(({ key, fault, repeated_at: lines }) => (key && fault ? (lines ?? fault.line) : []))
      .join(),
  );
  const shares = [...bySteps.values()].map((alike) => ({ ...alike[0]!, count: sumCounts(alike) }));
  return shares.length < 2 ? [] : shares.toSorted((a, b) => b.count - a.count);
}
