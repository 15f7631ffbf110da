/** Turns whatever names a cluster into a `Cluster`. */
import type { Application } from '../../readers/application-facts.ts';
import { type ClusterRequest, readCluster, type SettledGuesses } from '../../readers/read-cluster.ts';
import type { SourceCluster } from '../../readers/sources.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { type Cluster, type ModelledCluster, requireModel } from './cluster.ts';
import { describeFiles, isLoneClassicQueue } from './from-files.ts';
import { describeNamedFiles } from './from-named-files.ts';
import { describeScenario } from './from-scenario.ts';
import { describeRunning } from './from-snapshot.ts';
import { readAt } from '../../readers/value-origin.ts';

/** Rejects with UsageError or ScenarioError. */
export async function loadCluster(
  request: ClusterRequest & SettledGuesses,
  signal?: AbortSignal,
): Promise<ModelledCluster> {
  const { scenario, real, chosen } = await readCluster(request, signal);
  if (chosen !== undefined) return requireModel(describeSource(chosen, scenario));
  return real === null ? describeScenario(scenario.name, scenario) : describeNamedFiles(real, scenario);
}

/** `loaded` is the scenario that was generated for the source, if that has been loaded. */
export function describeSource(
  source: SourceCluster & { readonly application?: Application },
  loaded?: Scenario,
): Cluster {
  switch (source.source) {
    case 'files':
      return addAnswers(describeFiles(source.files, source.application, loaded), source);
    case 'scenario':
      return describeScenario(source.name, source.scenario);
    default:
      return {
        ...describeRunning(source.name, source.source, source.derived, source.files, loaded),
        ...(source.answers && { answers: source.answers }),
      };
  }
}

/** The readers have applied the answers. What they settle is no longer unknown. */
function addAnswers(cluster: Cluster, { answers }: SourceCluster): Cluster {
  if (answers === undefined) return cluster;
  // `quorum` and `stream` say nothing about the policies of the classic queues beside them.
  const isMirroringAnswered = cluster.queues.filter(isLoneClassicQueue).every(({ name }) => {
    const type = (answers.queues?.get(name) ?? answers.queues?.get('*'))?.value;
    return type === 'classic' || type === 'mirrored';
  });
  const knowsPolicies = cluster.deployment?.hasExport || (answers.queues && isMirroringAnswered);
  const origins = {
    ...cluster.origins,
    ...(answers.nodes?.value === cluster.nodes.length && { nodes: readAt(answers.nodes.location) }),
    ...(knowsPolicies && { policies: readAt(cluster.location) }),
  };
  return { ...cluster, answers, origins };
}
