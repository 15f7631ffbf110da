/** The problems of a run and its services, as test reports and baselines store them. */
import * as z from 'zod';
import { problemKinds } from '../../analysis/result/problem-order.ts';
import { isBadEnding, isDuration, isWarning } from '../../analysis/result/problems.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { Workload } from '../../scenario/workload-model.ts';
import { describeRole } from '../../scenario/workload-roles.ts';
import { roundSeconds } from './stored-scorecard.ts';

const names = z.array(z.string()).readonly();

/** As in `answer.problems`. */
export const storedProblem = z.strictObject({
  kind: z.enum(problemKinds),
  service: z.string().optional(),
  queue: z.string().optional(),
  size: z.number(),
  end: z.enum(['cut_short', 'never']).optional(),
  substantial: z.literal(true).optional(),
  /** Present if it is only the result of another problem. */
  follows: z.literal(true).optional(),
});

/** A node of the service graph, in the first run. */
export const storedService = z.strictObject({
  kind: z.enum(['publisher', 'subscriber']),
  name: z.string(),
  workloads: names,
  /** The number of its instances. */
  clients: z.int(),
  due: z.number(),
  /** The most messages that its instances can hold unacknowledged. Absent if it has no prefetch limit. */
  prefetch: z.number().optional(),
  /** The services that feed it, and the proxies that it connects to. Each is absent if there are none. */
  sources: names.optional(),
  proxies: names.optional(),
});

export type StoredProblem = Readonly<z.infer<typeof storedProblem>>;
export type StoredService = Readonly<z.infer<typeof storedService>>;

/** Returns a key that identifies the same problem in any run. */
export function identifyProblem({
  kind,
  service,
  queue,
}: Pick<StoredProblem, 'kind' | 'service' | 'queue'>): string {
  return JSON.stringify([kind, service, queue]);
}

/**
 * Returns the `problems` field of a run, or no field if a limit ended it. Bad endings, warnings and redeliveries are
 * left out, because the scorecard and the metrics have them. Of a service's waits, only the longest is stored.
 */
export function buildProblemsField({ answer, verdict }: RunResult): { problems?: readonly StoredProblem[] } {
  if (answer.problems === undefined || verdict === 'unknown') return {};
  const problems = answer.problems
    .filter(
      ({ kind, is_further: isFurther }) =>
        !isFurther && kind !== 'redelivered' && !isBadEnding(kind) && !isWarning(kind),
    )
    .map(({ kind, service, queue, size, end, substantial, follows }): StoredProblem => ({
      kind,
      ...(service !== '' && { service }),
      ...(queue !== undefined && { queue }),
      size: isDuration(kind) ? roundSeconds(size) : size,
      ...(end && { end }),
      ...(substantial && { substantial }),
      ...(follows !== undefined && { follows: true }),
    }));
  return { problems };
}

export function storeServices(scenario: Scenario, { services }: RunResult): readonly StoredService[] {
  const byName = new Map(scenario.workloads.map((each) => [each.name, each]));
  const nodes = new Set(scenario.nodes.map(({ name }) => name));
  return (services?.nodes ?? []).map(({ kind, name, workloads, sources, due }) => {
    const own = workloads.flatMap((each) => byName.get(each) ?? []);
    const hosts = own.flatMap(({ via }) => via.map((host) => host.name));
    const proxies = [...new Set(hosts)].filter((host) => !nodes.has(host));
    const prefetch = own.reduce((sum, each) => sum + countPrefetched(each), 0);
    return {
      kind,
      name,
      workloads,
      clients: own.reduce((sum, { count }) => sum + count, 0),
      due,
      ...(prefetch > 0 && { prefetch }),
      ...(sources.length > 0 && { sources: sources.map((source) => source.name) }),
      ...(proxies.length > 0 && { proxies }),
    };
  });
}

function countPrefetched(workload: Workload): number {
  const { intake, consumes } = describeRole(workload);
  return (intake?.prefetch ?? 0) * consumes.length * workload.count;
}
