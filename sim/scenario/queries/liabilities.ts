/** Reads the choices of a scenario by which the catalog finds its liabilities. */
import { findLiabilities, type Liability } from '../../catalog/rules/liabilities.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import { readQueueType } from '../checks/arguments.ts';
import type { Queue, Scenario } from '../model.ts';
import { findPolicy } from './queue-policy.ts';
import { DEFAULT_NET_TICKTIME_US } from '../schema/cluster.ts';
import { findShortestTicktimeUs } from '../ticktimes.ts';
import { policySettings } from '../settings/queue-keys.ts';
import { applyFormerDefaults } from '../../catalog/versions/old-releases/releases.ts';
import { findRelease } from '../series.ts';

export function listLiabilities(scenario: Scenario): readonly Liability[] {
  const classic = listClassicQueues(scenario);
  return findLiabilities({
    mirrorsQueues: classic.some((queue) => findMirroring(scenario, queue) !== undefined),
    hasTransientQueues: classic.some(({ durable }) => !durable),
    lowersNetTicktime: findShortestTicktimeUs(scenario) < DEFAULT_NET_TICKTIME_US,
  });
}

function listClassicQueues({ topology }: Scenario): readonly Queue[] {
  return topology.queues.filter((queue) => readQueueType(queue.arguments) === 'classic');
}

/** The definition of the policy that mirrors a classic queue, if one does. */
function findMirroring(scenario: Scenario, queue: Queue) {
  const definition = findPolicy(scenario, queue)?.definition;
  return getVersion(scenario.rabbitmq).mirrorsQueues && definition?.['ha-mode'] !== undefined
    ? definition
    : undefined;
}

/** The number of broker settings and policy keys that differ from RabbitMQ's defaults on some node or queue. */
export function countChangedDefaults(scenario: Scenario): number {
  const keys = scenario.topology.queues.flatMap((queue) =>
    Object.entries(findPolicy(scenario, queue)?.definition ?? {}).flatMap(([key, value]) => {
      const setting = policySettings[key];
      return setting && 'default' in setting && setting.default !== value ? key : [];
    }),
  );
  return new Set(keys).size + countChangedBrokerDefaults(scenario);
}

function countChangedBrokerDefaults({
  nodes,
  rabbitmq,
  statedRelease,
  netTicktimeUs,
  partitionHandling,
}: Scenario): number {
  const keys = nodes.flatMap((node) => {
    const own = new Map(Object.entries(node.config));
    const release = findRelease({ rabbitmq, statedRelease }, node);
    return Object.entries(applyFormerDefaults(getVersion(node.rabbitmq ?? rabbitmq), release).defaults)
      .filter(([key, value]) => JSON.stringify(own.get(key)) !== JSON.stringify(value))
      .map(([key]) => key);
  });
  const changesTick = nodes.some((node) => (node.netTicktimeUs ?? netTicktimeUs) !== DEFAULT_NET_TICKTIME_US);
  return new Set(keys).size + Number(changesTick) + Number(partitionHandling.kind !== 'ignore');
}
