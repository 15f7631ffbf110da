/** Compares fast-forwarded runs with exact ones, for the tests and for `npm run bench -- fast-forward`. */
import type { RunResult } from '../../sim/analysis/result/result.ts';
import type { Scenario, Workload } from '../../sim/scenario/model.ts';
import { nameHeadline } from '../../sim/output/words/headline-kinds.ts';

const TOTALS = ['published', 'confirmed', 'delivered_unique', 'acked', 'drained'] as const;
const EFFECTS = [
  'confirmed_lost',
  'unconfirmed_lost',
  'duplicated',
  'redelivered',
  'nacked',
  'expired',
  'dropped_by_limit',
] as const;

/** Inserts `byUs` of traffic before the first fault, and as much again for clients that outlast the last one. */
export function stretched(scenario: Scenario, byUs: number): Scenario {
  const timesUs = scenario.chaos.flatMap(({ when }) => (when.kind === 'at' ? [when.atUs] : []));
  const firstUs = timesUs.length === 0 ? 5_000_000 : Math.min(...timesUs);
  const lastUs = Math.max(firstUs, ...timesUs);
  const shifted = (us: number): number => (us < firstUs ? us : us + byUs);
  const moreMessages = (workload: Workload): { messages?: number } =>
    workload.kind === 'publish' && workload.messages !== null && workload.startUs < firstUs
      ? { messages: workload.messages + Math.floor(((workload.ratePerSecond ?? 0) * byUs) / 1_000_000) }
      : {};
  return {
    ...scenario,
    expect: null,
    limits: { ...scenario.limits, events: 10_000_000 },
    workloads: scenario.workloads.map((workload) => {
      const { startUs, stopUs } = workload;
      const longerUs = stopUs === null ? null : shifted(stopUs) + (stopUs > lastUs ? byUs : 0);
      return {
        ...workload,
        ...moreMessages(workload),
        startUs: startUs === 0 ? 0 : shifted(startUs),
        stopUs: longerUs,
      };
    }),
    chaos: scenario.chaos.map((row) => ({
      ...row,
      when: row.when.kind === 'at' ? { ...row.when, atUs: shifted(row.when.atUs) } : row.when,
      action:
        row.action.verb === 'nemesis' ? { ...row.action, untilUs: row.action.untilUs + byUs } : row.action,
    })),
  };
}

/** How a fast-forwarded result leaves the range of exact results; empty if it does not. `slack` is in messages. */
export function deviations(fast: RunResult, exact: readonly RunResult[], slack = 0): string[] {
  const found: string[] = [];
  const among = (what: string, read: (result: RunResult) => string): void => {
    if (!exact.some((result) => read(result) === read(fast)))
      found.push(`${what}: ${read(fast)}, exact ${read(exact[0]!)}`);
  };
  const within = (what: string, read: (result: RunResult) => number, share: number): void => {
    const values = exact.map(read);
    const [low, high] = [Math.min(...values), Math.max(...values)];
    if (read(fast) < low * (1 - share) - slack || read(fast) > high * (1 + share) + slack)
      found.push(`${what}: ${read(fast)}, exact ${low} to ${high}`);
  };
  among('verdict', ({ verdict, headline }) => `${verdict} ${nameHeadline(headline)}`);
  among('causes', ({ causes }) =>
    [...new Set(causes.map(({ outcome, rule }) => `${outcome} ${rule}`))].toSorted().join(', '),
  );
  for (const metric of TOTALS) within(metric, ({ messages }) => messages[metric], 0.01);
  for (const metric of EFFECTS) within(metric, ({ messages }) => messages[metric], 0);
  return found;
}
