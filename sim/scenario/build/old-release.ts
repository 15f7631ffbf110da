/** Checks a scenario against a release that is older than its model. `Checker.uses` does so for single keys. */
import {
  findLacking,
  lacks,
  QUORUM_QUEUES,
  ROLLING_UPGRADES,
} from '../../catalog/versions/old-releases/additions.ts';
import { isOldRelease, isPatchOfOldestModel } from '../../catalog/versions/old-releases/releases.ts';
import { compareVersions, getVersion } from '../../catalog/versions/versions.ts';
import { readQueueType } from '../checks/arguments.ts';
import type { Checker } from '../checks/checker.ts';
import type { Scenario } from '../model.ts';
import type { Written } from '../schema/scenario.ts';
import { findRelease } from '../series.ts';
import { readField, toList, toMap } from '../text/document.ts';
import { listNodes } from './written-nodes.ts';
import { createPolicyFinder } from '../../rabbitmq/broker/policies/policies.ts';
import { toResourceName } from '../../world/records/resource-name.ts';

/** A part of the file may be meant for any node, so the newest one counts. */
export function findOldRelease(written: Written, statedRelease: string | undefined): string | undefined {
  const releases = listNodes(written).map(([, node]) =>
    findRelease({ rabbitmq: written.rabbitmq, statedRelease }, node ?? {}),
  );
  const newest = releases.toSorted(compareVersions).at(-1);
  return isOldRelease(newest) || isPatchOfOldestModel(newest) ? newest : undefined;
}

/** Steps may use the commands of the release that one of them installs. */
export function findReleaseOfSteps({ file: { release, data } }: Checker): string | undefined {
  const upgrades = toList(readField(data, 'chaos')).some((row) => 'upgrade' in toMap(row));
  return upgrades && !lacks(release, ROLLING_UPGRADES) ? undefined : release;
}

export function checkOldTopology(
  checker: Checker,
  written: Written,
  scenario: Pick<Scenario, 'topology' | 'workloads'>,
): void {
  const { release } = checker.file;
  if (release === undefined) return;
  for (const list of ['operator_policies', 'topic_permissions'] as const)
    for (const index of written[list].keys()) checker.in(list, index).uses(list);
  for (const list of ['vhosts', 'users'] as const)
    for (const [index, { limits = {} }] of written[list].entries())
      if (Object.keys(limits).length > 0) checker.in(list, index, 'limits').uses(`limits of ${list}`);
  for (const [index, { default_queue_type: type }] of written.vhosts.entries())
    if (type !== undefined) checker.in('vhosts', index, 'default_queue_type').uses('default_queue_type');
  if (lacks(release, QUORUM_QUEUES) || checker.file.problems.length > 0) return;
  const declared = scenario.workloads.flatMap((each) =>
    'declare' in each && each.declare ? { ...each.declare, name: each.queue, vhost: each.vhost ?? '/' } : [],
  );
  for (const queue of [...scenario.topology.queues, ...declared]) {
    if (readQueueType(queue.arguments) !== 'quorum') continue;
    const own = scenario.topology.policies.filter(({ vhost }) => vhost === queue.vhost);
    const findPolicy = createPolicyFinder(own, getVersion(checker.file.version.name).defaults.queueOptions);
    const policy = findPolicy({ name: toResourceName(queue.vhost, queue.name), type: 'quorum' });
    const index = written.queues.findIndex(({ name }) => name === queue.name);
    const at = index === -1 ? checker.in('workloads').key : checker.in('queues', index);
    for (const key of Object.keys(queue.arguments)) at.uses(`quorum queue with ${key.replace(/^x-/, '')}`);
    for (const key of Object.keys(policy?.definition ?? {})) {
      const row = findLacking(release, `quorum queue with ${key}`);
      if (row !== undefined)
        at.noteLack(row, `so a policy with ${key} does not apply to queue "${queue.name}"`);
    }
  }
}
