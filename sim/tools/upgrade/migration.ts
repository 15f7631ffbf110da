/** Migration of classic queues to quorum queues: the step of the plan that does it. */
import { formatDisplayName } from '../../world/records/resource-name.ts';
import type { Scenario } from '../../scenario/model.ts';
import { getWorkloadClients } from '../../scenario/workload-clients.ts';
import { chooseVerb, formatNounWithNames } from '../../text/phrases.ts';
import { type Cluster, formatVhostCommand, listPolicyLines, type UpgradeObstacle } from '../rules/index.ts';
import type { PlannedStep } from './steps.ts';

/** Names of the queues that the fixes of these obstacles migrate. */
export function listMigratedQueues(obstacles: readonly UpgradeObstacle[]): readonly string[] {
  return obstacles.flatMap(({ migrates = [] }) => migrates);
}

/** Those of the named queues that are still classic queues in this scenario. */
export function selectStillClassic(
  names: readonly string[],
  { topology, workloads }: Scenario,
): readonly string[] {
  const declared = workloads
    .flatMap(getWorkloadClients)
    .flatMap(({ spec }) =>
      'declare' in spec && spec.declare !== null && 'queue' in spec
        ? [{ vhost: spec.vhost ?? '/', name: spec.queue, arguments: spec.declare.arguments }]
        : [],
    );
  // If a second cluster has the same queue, that one comes last and is the one that remains.
  const types = new Map(
    [...declared, ...topology.queues].map((queue) => [
      formatDisplayName(queue.vhost, queue.name),
      queue.arguments['x-queue-type'] ?? 'classic',
    ]),
  );
  return names.filter((name) => types.get(name) === 'classic');
}

export function quoteQueues(names: readonly string[]): string {
  return formatNounWithNames('queue', names);
}

/** The first step of a plan that migrates queues. The rehearsal starts from its result, so it has no rows. */
export function planMigrationSteps(
  to: string,
  { obstacles, cluster }: { readonly obstacles: readonly UpgradeObstacle[]; readonly cluster: Cluster },
): readonly PlannedStep[] {
  const names = listMigratedQueues(obstacles);
  if (names.length === 0) return [];
  const migrated = new Set(names);
  const vhosts = new Set(
    cluster.definitions.queues.flatMap(({ shownName, vhost }) => (migrated.has(shownName) ? vhost : [])),
  );
  const inEachVhost = (command: string, ...words: readonly string[]): readonly string[] =>
    [...vhosts].map((vhost) => `rabbitmqctl ${formatVhostCommand(command, vhost, ...words)}`);
  const policies = obstacles.filter(({ migrates }) => migrates !== undefined).flatMap(listPolicyLines);
  return [
    {
      to,
      title: `Migrate ${quoteQueues(names)} to ${chooseVerb(names, 'a quorum queue', 'quorum queues')}`,
      on: 'any node, and the clients',
      commands: [
        '# stop the publishers, and any shovel or dead-lettering that feeds the queue',
        '# wait until the queue has 0 messages, and no delayed message is on its way there',
        ...inEachVhost('list_queues', 'name', 'type', 'messages'),
        '# stop the consumers, which could declare it as a classic queue again, and note its bindings',
        ...inEachVhost('list_bindings'),
        '# delete the queue: rabbitmqctl delete_queue -p VHOST QUEUE --if-empty',
        '# redeclare it as durable with x-queue-type: quorum, and restore its bindings',
        ...(policies.length === 0
          ? []
          : ['# a quorum queue ignores a whole policy that has keys of classic queues, so it needs its own']),
        ...policies.map(({ text }) => text),
        '# update every client that declares the queue, then restart the clients',
      ],
      why: 'The type of a queue cannot be changed in place. A quorum queue stays available while one of three nodes restarts, and survives the loss of a disk.',
      trial: [],
    },
  ];
}
