/** Uses `find` to choose the faults that affect a cluster, and turns each into an incident. */
import type { Session } from '../../runner/runner.ts';
import type { AsyncFeature } from '../../runner/rounds.ts';
import { findFailureScenarios } from '../../commands/find/index.ts';
import { describeOmittedFaults } from '../../output/caveats/omitted-faults.ts';
import { selectSearchFaults } from '../../faults/selections/search.ts';
import type { Scenario } from '../../scenario/model.ts';
import { STEADY_US } from './long-run.ts';
import type { EvaluatedRun } from './tried-rules.ts';

/** All single faults of a usual cluster, and some more. */
const EXPERIMENTS = 250;
/** Most incidents that are tried. Nobody reads more. */
const INCIDENTS_MAX = 12;

export async function* findFaultsWithImpact(
  cluster: Scenario,
  session: Session,
): AsyncFeature<readonly Scenario[]> {
  const scenario = {
    ...cluster,
    // The traffic of the cluster is the question here, not the expectations of its file.
    expect: null,
    // The search lets such clients work as long as each fault needs, which may be much shorter.
    workloads: cluster.workloads.map((workload) => ({ ...workload, stopUs: null })),
  };
  session.announce({ status: `searching for weaknesses in ${cluster.name}` });
  const search = { experiments: EXPERIMENTS, beginsUs: STEADY_US };
  return (yield* findFailureScenarios(scenario, search, session)).slice(0, INCIDENTS_MAX);
}

export function describeUnsearchedFaults(cluster: Scenario): readonly string[] {
  return describeOmittedFaults(cluster, selectSearchFaults(cluster));
}

/** The scenarios in which nothing happens: each describes a cluster with its usual traffic. */
export function listSearchedClusters(
  { scenarios, areBundled }: { readonly scenarios: readonly Scenario[]; readonly areBundled: boolean },
  runs: readonly Pick<EvaluatedRun, 'impacts' | 'stepS'>[],
): readonly Scenario[] {
  if (areBundled) return [];
  return scenarios.filter(
    ({ chaos }, nth) => chaos.length === 0 && runs[nth]?.stepS === null && runs[nth].impacts.length === 0,
  );
}
