/** Obstacles in queues and exchanges. */
import type { Change } from '../../../fixes/edits/change.ts';
import { type DataMap, toList, toMap } from '../../../scenario/text/document.ts';
import { formatDisplayName } from '../../../world/records/resource-name.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { brings } from '../../../catalog/versions/changes.ts';
import type { Hop } from '../cluster/hop.ts';
import { checkDelayPlugin } from './delay-plugin.ts';
import { canMigrate, planMigration } from './migration.ts';
import {
  groupQueueObstacles,
  type UpgradeCheck,
  denies,
  endsMirroring,
  formatVhostCommand,
  type HopObstacle,
  listKnownQueues,
  toQueuePath,
  permitLine,
  removeArgument,
} from './obstacle.ts';
import { isSingleNode } from './single-node.ts';
import type { Cluster, ModelledCluster } from '../cluster/cluster.ts';
import type { QueueDefinition } from '../cluster/definitions.ts';

const isClassic = ({ type }: QueueDefinition): boolean => type === 'classic';
const isQuorum = ({ type }: QueueDefinition): boolean => type === 'quorum';

const isMirrored = (queue: QueueDefinition): boolean =>
  isClassic(queue) && !queue.exclusive && 'ha-mode' in queue.settings;

/** The clients that the model of a cluster's files has are all made up. */
function listWorkloads({ source, model }: ModelledCluster): readonly DataMap[] {
  return source === 'files' ? [] : toList(model.written['workloads']).map(toMap);
}

/** The queues that are replicated by mirroring today. On a single node, a mirroring policy has no effect. */
export function listMirrored({ scenario }: Hop, cluster: Cluster): readonly QueueDefinition[] {
  return isSingleNode(scenario) ? [] : listKnownQueues(cluster).filter(isMirrored);
}

/** The mirrored queues whose mirror stays empty after its node has restarted, until an operator synchronises it. */
export function listManuallySynchronised(hop: Hop, cluster: Cluster): readonly QueueDefinition[] {
  if (!hop.after.mirrorsQueues) return [];
  return listMirrored(hop, cluster).filter(({ settings }) => settings['ha-sync-mode'] !== 'automatic');
}

/**
 * Classic queues with one copy, in a version whose other nodes confirm and drop messages for them while their node is
 * down. A temporary mirror helps until the next version runs, which nacks such messages. If the target version has no
 * mirroring, a quorum queue is the fix that lasts.
 */
export const checkSingleCopies: UpgradeCheck = ({ before, after, target, to, scenario }, cluster) => {
  if (before.keepsLostQueues || !after.keepsLostQueues) return [];
  if (isSingleNode(scenario)) return [];
  const single = listKnownQueues(cluster).filter(
    (queue) => isClassic(queue) && !queue.exclusive && !queue.autoDelete && !isMirrored(queue),
  );
  const migrates = (queue: QueueDefinition): boolean => !target.mirrorsQueues && canMigrate(queue, scenario);
  const migrating = single.filter(migrates);
  return [
    ...groupQueueObstacles(migrating, { ...singleCopy, ...planMigration(migrating, scenario) }),
    ...checkTemporaryMirrors(
      single.filter((queue) => !migrates(queue)),
      to,
    ),
  ];
};

const singleCopy = {
  kind: 'single_copy',
  weight: 'lost',
  effect:
    '{is|are} not replicated: while {its|their} node restarts, the broker confirms new messages and then drops them',
  hazard: 'U-HAZ-5',
} as const;

function checkTemporaryMirrors(queues: readonly QueueDefinition[], to: string): readonly HopObstacle[] {
  const groups = groupBy(queues, ({ vhost, policy }) => JSON.stringify([vhost, policy?.definition ?? {}]));
  return [...groups.values()].flatMap((group, index) => {
    const { vhost, policy } = group[0]!;
    const name = `until-${to}${index === 0 ? '' : `-${index + 1}`}`;
    const pattern = `^(${group.map((queue) => queue.name.replaceAll(/\W/g, String.raw`\$&`)).join('|')})$`;
    const definition = JSON.stringify({
      ...policy?.definition,
      'ha-mode': 'all',
      'ha-sync-mode': 'automatic',
    });
    // It has to outrank the policies that it extends.
    const priority = Math.max(999, ...group.map((queue) => (queue.policy?.priority ?? 0) + 1));
    const options = ['--priority', String(priority), '--apply-to', 'queues'];
    return groupQueueObstacles(group, {
      ...singleCopy,
      remedy: `mirror {it|them} with a temporary policy until all nodes run ${to}`,
      commands: [{ command: formatVhostCommand('set_policy', vhost, ...options, name, pattern, definition) }],
      undo: [{ command: formatVhostCommand('clear_policy', vhost, name) }],
    });
  });
}

export const checkMirroredQueues: UpgradeCheck = (hop, cluster) => {
  if (!endsMirroring(hop)) return [];
  const { scenario, to } = hop;
  const mirrored = listMirrored(hop, cluster);
  const migrating = mirrored.filter((queue) => canMigrate(queue, scenario));
  const about = {
    kind: 'mirrored_queue',
    effect: `will not be replicated on ${to}, which has no mirroring: {it is|they are} unavailable while {its|their} node is down, and lost if that node's disk fails`,
    hazard: 'U-HAZ-4',
  } as const;
  return [
    ...groupQueueObstacles(migrating, { ...about, weight: 'lost', ...planMigration(migrating, scenario) }),
    ...groupQueueObstacles(
      mirrored.filter((queue) => !canMigrate(queue, scenario)),
      {
        ...about,
        weight: 'changes',
        remedy:
          'accept the risk, or migrate to quorum queues after giving up auto-delete and global prefetch, which they do not support',
      },
    ),
  ];
};

export const checkDeliveryLimits: UpgradeCheck = (hop, cluster) => {
  const { before, after, scenario } = hop;
  if (before.hasUnlimitedDeliveries || !after.hasUnlimitedDeliveries) return [];
  const returning = new Set(
    listWorkloads(cluster).flatMap((row) =>
      ['consume', 'service'].flatMap((kind) => {
        const { queue, fail, fail_first: first, poison, requeue } = toMap(row[kind]);
        return requeue === true && (fail ?? first ?? poison) !== undefined ? [queue].flat() : [];
      }),
    ),
  );
  const migrating = new Set(listMirrored(hop, cluster).filter((queue) => canMigrate(queue, scenario)));
  const endless = listKnownQueues(cluster).filter(
    (queue) =>
      (isQuorum(queue) || migrating.has(queue)) &&
      !('delivery-limit' in queue.settings) &&
      !('dead-letter-exchange' in queue.settings),
  );
  const limit = {
    kind: 'delivery_limit',
    remedy: 'set delivery-limit or dead-letter-exchange in a policy before the upgrade',
    hazard: 'U-HAZ-6',
  } as const;
  return [
    ...groupQueueObstacles(
      endless.filter(({ name }) => returning.has(name)),
      {
        ...limit,
        weight: 'lost',
        effect:
          'will drop a message after 20 redeliveries (the new default limit), and {its|their} consumers requeue messages',
      },
    ),
    ...groupQueueObstacles(
      endless.filter(({ name }) => !returning.has(name)),
      {
        ...limit,
        weight: 'changes',
        effect: 'will drop a message after 20 redeliveries (the new default limit)',
      },
    ),
  ];
};

export const checkOldArguments: UpgradeCheck = (hop, cluster) => {
  /** An obstacle for the classic queues with this argument, if the hop changes its meaning. */
  const about = (
    isChanged: boolean,
    argument: string,
    value: unknown,
    obstacle: Omit<HopObstacle, 'place' | 'subject' | 'changes'>,
  ): readonly HopObstacle[] => {
    const queues = listKnownQueues(cluster).filter(
      ({ type, arguments: table }) =>
        isChanged &&
        type === 'classic' &&
        argument in table &&
        (value ?? table[argument]) === table[argument],
    );
    const change = obstacle.weight === 'refused' ? { change: removeArgument(argument) } : {};
    return groupQueueObstacles(queues, { ...obstacle, argument, ...change });
  };
  const isGone = brings(hop, 'firstStorageIsGone');
  const isRefused = brings(hop, 'firstStorageIsRefused');
  return [
    ...about(isGone || isRefused || brings(hop, 'lazyModeIsIdle'), 'x-queue-mode', undefined, {
      kind: 'lazy_queue',
      weight: 'changes',
      effect:
        '{sets|set} x-queue-mode, which no longer has any effect: all classic queues keep their messages on disk',
      remedy: 'declare {it|them} without x-queue-mode, which a later version will reject',
    }),
    ...about(isGone && !isRefused, 'x-queue-version', 1, {
      kind: 'converted_storage',
      weight: 'changes',
      effect:
        '{uses|use} x-queue-version: 1, which has been removed: {its|their} node converts {it|them} on boot',
      remedy: 'declare {it|them} with version 2',
      copy: { place: 'queue', text: 'x-queue-version: 2' },
      hazard: 'U-HAZ-28',
    }),
    ...about(isRefused, 'x-queue-version', 1, {
      kind: 'refused_storage',
      weight: 'refused',
      effect: '{uses|use} x-queue-version: 1, so upgraded nodes reject {its|their} declaration',
      remedy: 'declare {it|them} with version 2',
      copy: { place: 'queue', text: 'x-queue-version: 2' },
    }),
    ...about(denies(hop, cluster, 'queue_master_locator'), 'x-queue-master-locator', undefined, {
      kind: 'old_locator_queue',
      weight: 'refused',
      effect: '{uses|use} x-queue-master-locator, so upgraded nodes reject {its|their} declaration',
      remedy: 'declare {it|them} with the argument that replaces it',
      copy: { place: 'queue', text: 'x-queue-leader-locator: balanced' },
    }),
  ];
};

const isTransient = ({ durable, exclusive }: QueueDefinition): boolean => !durable && !exclusive;
const makeDurable = (queue: QueueDefinition): Change => ({
  path: `${toQueuePath(queue)}.durable`,
  value: true,
});

/** True if a known client may publish to the queue. */
function isPublishedTo({ name }: QueueDefinition, cluster: ModelledCluster): boolean {
  return listWorkloads(cluster).some((row) => {
    const { exchange = '', routing_key: keys } = toMap(row['publish']);
    return exchange !== '' || [keys].flat().includes(name);
  });
}

/** Transient queues end with each restart of their node. Queues that end with their last consumer are no surprise. */
export const checkTransientQueues: UpgradeCheck = (hop, cluster) => {
  const { isFirst, target } = hop;
  if (!isFirst || denies({ ...hop, after: target }, cluster, 'transient_nonexcl_queues')) return [];
  const ended = listKnownQueues(cluster).filter((queue) => isTransient(queue) && !queue.autoDelete);
  const about = {
    kind: 'transient_queue',
    effect: '{is|are} transient: restarting {its|their} node deletes {it|them} and all {its|their} messages',
    remedy: 'declare {it|them} as durable',
    copy: { place: 'queue', text: 'durable: true' },
    change: makeDurable,
  } as const;
  return [
    ...groupQueueObstacles(
      ended.filter((queue) => isPublishedTo(queue, cluster)),
      { ...about, weight: 'lost' },
    ),
    ...groupQueueObstacles(
      ended.filter((queue) => !isPublishedTo(queue, cluster)),
      { ...about, weight: 'changes' },
    ),
  ];
};

export const checkRefusedTransientQueues: UpgradeCheck = (hop, cluster) => {
  if (!denies(hop, cluster, 'transient_nonexcl_queues')) return [];
  return groupQueueObstacles(listKnownQueues(cluster).filter(isTransient), {
    kind: 'refused_transient_queue',
    weight: 'refused',
    effect:
      '{is|are} transient and non-exclusive: upgraded nodes reject {its|their} declaration, and may fail to start',
    remedy: 'declare {it|them} as durable, or permit the deprecated feature',
    copy: { place: 'rabbitmq.conf', text: permitLine('transient_nonexcl_queues') },
    hazard: 'U-HAZ-16',
    change: makeDurable,
  });
};

/** From this version on only quorum queues have a time limit of their own. */
export const checkRefusedTimeouts: UpgradeCheck = (hop, cluster) => {
  if (!brings(hop, 'classicQueuesKeepSlowConsumers')) return [];
  const argument = 'x-consumer-timeout';
  return groupQueueObstacles(
    listKnownQueues(cluster).filter((queue) => !isQuorum(queue) && argument in queue.arguments),
    {
      kind: 'refused_timeout',
      weight: 'refused',
      effect: `{sets|set} ${argument}, which only quorum queues support, so upgraded nodes reject {its|their} declaration`,
      remedy: `declare {it|them} without ${argument}, or with x-queue-type: quorum`,
      argument,
      change: removeArgument(argument),
    },
  );
};

export const checkSlowConsumers: UpgradeCheck = (hop, cluster) => {
  if (!brings(hop, 'classicQueuesKeepSlowConsumers')) return [];
  const byPolicy = listKnownQueues(cluster).filter(
    (queue) =>
      isClassic(queue) && 'consumer-timeout' in queue.settings && !('x-consumer-timeout' in queue.arguments),
  );
  const setting = cluster.definitions.settings.find(({ key }) => key === 'consumer_timeout');
  const about = {
    kind: 'slow_consumer',
    weight: 'changes',
    remedy: 'use quorum queues (x-queue-type: quorum), or alert on unacknowledged messages',
    hazard: 'HAZ4-22',
  } as const;
  return [
    ...groupQueueObstacles(byPolicy, {
      ...about,
      effect:
        '{has|have} a consumer-timeout policy, which classic queues will ignore: a stuck consumer holds its messages indefinitely',
    }),
    setting !== undefined &&
      listKnownQueues(cluster).some(isClassic) && {
        ...about,
        place: setting.place,
        subject: 'consumer_timeout',
        effect: 'no longer applies to classic queues: a stuck consumer holds its messages indefinitely',
      },
    ...groupQueueObstacles(
      listKnownQueues(cluster).filter(
        (queue) => isQuorum(queue) && queue.settings['single-active-consumer'] === true,
      ),
      {
        kind: 'single_active_consumer',
        weight: 'changes',
        effect:
          '{uses|use} single active consumer, and the broker cancels a consumer after one timeout, so eventually none may be left',
        remedy: 'make consumers resubscribe when the broker cancels them',
        hazard: 'HAZ4-Q-54',
        argument: 'x-single-active-consumer',
      },
    ),
  ];
};

/** With Khepri, the name of an exclusive queue stays taken while its node is down. */
export const checkExclusiveNames: UpgradeCheck = (hop, cluster) => {
  if (!brings(hop, 'khepriIsStable')) return [];
  return groupQueueObstacles(
    listKnownQueues(cluster).filter(({ exclusive, name }) => exclusive && name !== ''),
    {
      kind: 'exclusive_name',
      weight: 'changes',
      effect:
        '{is exclusive and has a fixed name|are exclusive and have fixed names}: while {its|their} node restarts, no client can declare {it|them} on another node',
      remedy: 'use {a server-named queue|server-named queues}',
      hazard: 'U-HAZ-31',
    },
  );
};

/** Only a scenario says how a client counts its retries. Other sources show just the delay queue of the loop. */
export const checkRetryQueues: UpgradeCheck = (hop, cluster) => {
  if (!brings(hop, 'deathsOfClientsAreIgnored') || cluster.source === 'scenario') return [];
  return groupQueueObstacles(
    listKnownQueues(cluster).filter(
      ({ settings }) => 'message-ttl' in settings && 'dead-letter-exchange' in settings,
    ),
    {
      kind: 'retry_queue',
      weight: 'changes',
      effect:
        'may delay retries: if a client republishes messages there and counts attempts by x-death, its retries will never end',
      remedy: 'check that such clients count retries in a custom header',
      hazard: 'U-HAZ-7',
    },
  );
};

/** Types of exchanges from plugins, and what happens to them. */
export const checkExchangeTypes: UpgradeCheck = (hop, cluster) => [
  ...checkDelayPlugin(hop, cluster),
  ...(brings(hop, 'modulusHashIsNew') ? cluster.definitions.exchanges : [])
    .filter(({ fields }) => fields['type'] === 'x-modulus-hash')
    .map(
      ({ vhost, name, locate }) =>
        ({
          place: locate('type'),
          subject: `exchange "${formatDisplayName(vhost, name)}"`,
          kind: 'modulus_hash',
          weight: 'changes',
          effect: 'will use a different hash, so the same routing key may go to a different queue',
          remedy: 'if the order matters, pause the publishers until its queues are empty',
        }) as const,
    ),
];

export const checkStoredMessages: UpgradeCheck = (hop, cluster) => {
  const queues = listKnownQueues(cluster);
  return [
    ...groupQueueObstacles(brings(hop, 'messageStoreIsNew') ? queues.filter(isClassic) : [], {
      kind: 'new_message_store',
      weight: 'changes',
      effect: `{stores|store} messages in a format that ${hop.from} cannot read, as soon as {its|their} node runs ${hop.to}`,
      remedy: 'back up the data directory of each node before you upgrade it',
    }),
    // Only streams keep messages for long enough.
    ...groupQueueObstacles(
      brings(hop, 'oldMessagesLoseProperties') ? queues.filter(({ type }) => type === 'stream') : [],
      {
        kind: 'old_messages',
        weight: 'changes',
        effect:
          'will deliver entries from 3.13 or older without their delivery mode, priority and expiration',
        remedy: 'check that no consumer needs these properties of old entries',
      },
    ),
  ];
};
