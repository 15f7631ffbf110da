// Clusters as teams have them, some of them as in public reports of clusters that never started again. `check` has to
// name the weaknesses of their manifests, and a run in which all pods are deleted has to end as reported.
import path from 'node:path';
import { expect, test } from 'vitest';
import { checkManifests } from '../../../../sim/tools/check/check-manifests.ts';
import { findWeaknesses } from '../../../../sim/tools/rules/pods/judge.ts';
import type { Scenario } from '../../../../sim/scenario/model.ts';
import { importClusterFiles } from '../../../../sim/tools/readers/cluster-scenario.ts';
import { loadText, simulate } from '../../../simulation.ts';

const folder = path.join(import.meta.dirname, 'clusters');

function clusterIn(name: string): Scenario {
  const conf = [path.join(folder, `${name}.yaml`)];
  const { text } = importClusterFiles({ definitions: null, conf, nodes: null, queues: null });
  return loadText(name, text)[0]!;
}

test.each([
  // bitnami/charts 8056: both pods were deleted, and the second one was never created again.
  ['bitnami-two-pods', ['1', '4', '10']],
  // bitnami/charts 25698: forceBoot was set.
  ['bitnami-force-boot', ['1', '5', '10', '18']],
  // bitnami/charts 16081: machines were replaced by new ones.
  ['bitnami-new-machines', ['1', '5', '10', '18']],
  // bitnami/charts 7438: all pods at once, but without names.
  ['bitnami-parallel-without-names', ['4', '10', '18', '19']],
  // CloudPirates-io/helm-charts 985.
  ['cloudpirates-three-pods', ['2', '5', '18', '20']],
  // rabbitmq/cluster-operator 480 and 609.
  ['operator-first-versions', ['1', '3', '18']],
  // rabbitmq/cluster-operator 2254.
  ['operator-newer-than-brokers', ['6', '18']],
  ['own-manifest-from-an-old-example', ['1', '4', '5', '18', '20']],
  ['own-manifest-without-volumes', ['14', '15', '17', '18', '19']],
  ['operator-production', []],
  ['own-manifest-sound', []],
])('check finds the hazards of the cluster %s: %j', (name, hazards) => {
  const found = findWeaknesses(clusterIn(name)).map(({ hazard }) => hazard.replace('KB-HAZ-', ''));
  expect(found).toEqual(hazards);
});

// rabbitmq/cluster-operator 1725.
test('check finds that a pod of two stays Terminating', async () => {
  const { clusters } = await checkManifests([path.join(folder, 'operator-two-pods.yaml')]);
  expect(clusters[0]!.findings).toMatchObject([{ remedy: 'replicas', hazard: 'KB-HAZ-8' }]);
});

/** With Mnesia, chance decides which pod stops last. If that is pod 0, the cluster starts again. */
const seeds = [1, 2, 3];

test.each([
  ['bitnami-new-machines', true],
  ['cloudpirates-three-pods', true],
  ['operator-first-versions', true],
  ['own-manifest-from-an-old-example', true],
  ['operator-production', false],
  ['own-manifest-sound', false],
])('the cluster %s never starts again after all pods were deleted: %s', (name, neverStarts) => {
  const cluster = clusterIn(name);
  const isDown = seeds.some((seed) =>
    simulate(cluster, { seed }).result.failures.some(({ observed }) => /down|booting/.test(String(observed))),
  );
  expect(isDown).toBe(neverStarts);
});
