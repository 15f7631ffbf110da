/** Which classic queues can become quorum queues, and the changes that do it. */
import type { Change } from '../../../fixes/edits/change.ts';
import { listRefusedArguments, toQuorumArguments } from '../../../scenario/predictions/quorum-conversion.ts';
import type { AdviceLine } from '../../../analysis/result/answer.ts';
import { buildAdviceLines } from '../../../output/fix-text/advice-lines.ts';
import { getVersion } from '../../../catalog/versions/versions.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { getWorkloadClients } from '../../../scenario/workload-clients.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { chooseVerb } from '../../../text/phrases.ts';
import type { QueueDefinition } from '../cluster/definitions.ts';
import { type HopObstacle, toQueuePath, nameQueues } from './obstacle.ts';
import { planQuorumPolicies } from './quorum-policies.ts';

const NEW_POLICY = 'policies.+';

const withGlobalPrefetch = new WeakMap<Scenario, ReadonlySet<string>>();

/** False for a queue that relies on what quorum queues lack: auto-delete, exclusivity or a global prefetch. */
export function canMigrate({ name, autoDelete, exclusive }: QueueDefinition, scenario: Scenario): boolean {
  const limited = getOrInsert(withGlobalPrefetch, scenario, () => {
    const clients = scenario.workloads.flatMap(getWorkloadClients);
    return new Set(
      clients.flatMap(({ spec }) =>
        'globalPrefetch' in spec && spec.globalPrefetch !== undefined ? spec.queue : [],
      ),
    );
  });
  return !autoDelete && !exclusive && !limited.has(name);
}

/** The fix that turns these queues into quorum queues. */
export function planMigration(
  queues: readonly QueueDefinition[],
  scenario: Scenario,
): Required<Pick<HopObstacle, 'remedy' | 'copy' | 'changes' | 'migrates'>> {
  const version = getVersion(scenario.rabbitmq);
  const dropped = [...new Set(queues.flatMap((queue) => listRefusedArguments(queue.arguments, version)))];
  const without = dropped.length === 0 ? '' : ` without ${dropped.join(' or ')}`;
  const names = [...new Set(queues.map(({ shownName }) => shownName))];
  const policies = planQuorumPolicies(queues, scenario).map((value) => ({ path: NEW_POLICY, value }));
  const withPolicy =
    policies.length === 0 ? '' : ', with a copy of the policy that leaves out the keys of classic queues';
  return {
    remedy: `migrate ${nameQueues(queues)} to ${chooseVerb(names, 'a quorum queue', 'quorum queues')}${without}${withPolicy}`,
    copy: { place: 'queue', text: 'x-queue-type: quorum' },
    changes: [...queues.flatMap((queue) => asQuorumQueue(queue, scenario)), ...policies],
    migrates: names,
  };
}

/** The commands that set the policies of a migration. */
export function listPolicyLines({ changes = [] }: Pick<HopObstacle, 'changes'>): readonly AdviceLine[] {
  return buildAdviceLines(changes.filter(({ path }) => path === NEW_POLICY));
}

function asQuorumQueue(queue: QueueDefinition, { topology, rabbitmq }: Scenario): readonly Change[] {
  const { declarer, writtenType, name, vhost, arguments: table } = queue;
  const index = topology.queues.findIndex((each) => each.name === name && each.vhost === vhost);
  const isDeclaredByClient = declarer !== undefined;
  // With --queues, the rehearsal has only some of the queues of the cluster.
  if (!isDeclaredByClient && index < 0) return [];
  // A path by name would find the queue of the same name in another virtual host.
  const isAmbiguous = topology.queues.some((each) => each.name === name && each.vhost !== vhost);
  const path = !isDeclaredByClient && isAmbiguous ? `queues.${index}` : toQueuePath(queue);
  return [
    ...(!isDeclaredByClient && writtenType !== undefined ? [{ path: `${path}.type`, value: 'quorum' }] : []),
    { path: `${path}.arguments`, value: toQuorumArguments(table, getVersion(rabbitmq)) },
    ...(queue.durable ? [] : [{ path: `${path}.durable`, value: true }]),
  ];
}
