/** Obstacles in policies and operator policies. */
import { toMap } from '../../../scenario/text/document.ts';
import type { Policy } from '../../../scenario/model.ts';
import { brings } from '../../../catalog/versions/changes.ts';
import {
  type UpgradeCheck,
  denies,
  endsMirroring,
  groupQueueObstacles,
  type HopObstacle,
  type CheckOutcome,
  quoteInVhost,
} from './obstacle.ts';
import { listManuallySynchronised } from './queues.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { type DefinitionEntry, setsKey } from '../cluster/definitions.ts';

export function describePolicy({
  name,
  vhost,
  isOperatorPolicy,
}: Pick<DefinitionEntry, 'name' | 'vhost' | 'isOperatorPolicy'>): string {
  return `${isOperatorPolicy ? 'operator policy' : 'policy'} ${quoteInVhost({ name, vhost })}`;
}

/** Makes an obstacle for each policy with this key. */
function checkPolicyKey(
  { definitions }: Cluster,
  key: string,
  obstacle: Omit<HopObstacle, 'place' | 'subject'>,
  isMeant: (value: unknown) => boolean = () => true,
): CheckOutcome {
  return definitions.policies
    .filter((policy) => setsKey(policy, key) && isMeant(toMap(policy.fields['definition'])[key]))
    .map((policy) => ({
      ...obstacle,
      place: policy.locate('definition', key),
      subject: describePolicy(policy),
    }));
}

const removeMirroring = 'rabbitmqctl remove_classic_queue_mirroring_from_policies';

export const checkMirroringPolicies: UpgradeCheck = (hop, cluster) => {
  if (!endsMirroring(hop)) return [];
  const { to } = hop;
  const found = checkPolicyKey(cluster, 'ha-mode', {
    kind: 'mirroring_policy',
    weight: 'refused',
    effect: `enables classic queue mirroring, and ${to} nodes refuse to start while it exists`,
    remedy: 'remove mirroring before stopping any node',
    copy: { place: 'shell', text: removeMirroring },
    hazard: 'U-HAZ-15',
  });
  const loaded = cluster.definitions.settings.find(({ key }) =>
    ['load_definitions', 'definitions.local.path', 'management.load_definitions'].includes(key),
  );
  if (found.length === 0 || loaded === undefined) return found;
  return [
    ...found,
    {
      kind: 'imported_mirroring',
      weight: 'refused',
      place: loaded.place,
      subject: loaded.key,
      effect: `imports mirroring policies on every boot, which prevents ${to} nodes from starting`,
      remedy: `remove every ha-* key from ${loaded.value}`,
      hazard: 'U-HAZ-19',
    },
  ];
};

/** Between plain nodes, the steps synchronise mirrors. Kubernetes stops the next pod without waiting for anybody. */
export const checkManualSync: UpgradeCheck = (hop, cluster) => {
  const { statefulSet, topology } = hop.scenario;
  if (statefulSet === undefined) return [];
  const queues = listManuallySynchronised(hop, cluster);
  const isInForce = ({ vhost, name }: Policy): boolean =>
    queues.some((queue) => queue.vhost === vhost && queue.policy?.name === name);
  return groupQueueObstacles(queues, {
    kind: 'manual_sync',
    weight: 'lost',
    effect: '{is|are} synchronised manually, so the mirrors on new pods lack {its|their} backlog',
    remedy: 'synchronise mirrors automatically',
    copy: { place: 'policy', text: 'ha-sync-mode: automatic' },
    hazard: 'U-HAZ-2',
    changes: topology.policies.flatMap((policy, index) =>
      isInForce(policy) ? { path: `policies.${index}.definition.ha-sync-mode`, value: 'automatic' } : [],
    ),
  });
};

export const checkOutdatedPolicyKeys: UpgradeCheck = (hop, cluster) => {
  const endsFirstStorage = brings(hop, 'firstStorageIsGone') || brings(hop, 'firstStorageIsRefused');
  return [
    ...(endsFirstStorage || brings(hop, 'lazyModeIsIdle')
      ? checkPolicyKey(cluster, 'queue-mode', {
          kind: 'lazy_policy',
          weight: 'changes',
          effect:
            'sets queue-mode, which no longer has any effect: all classic queues keep their messages on disk',
          remedy: 'remove queue-mode from the policy',
        })
      : []),
    ...(endsFirstStorage
      ? checkPolicyKey(
          cluster,
          'queue-version',
          {
            kind: 'first_storage_policy',
            weight: 'changes',
            effect:
              'selects classic queue version 1, which has been removed: each node converts its queues on boot',
            remedy: 'switch to version 2',
            copy: { place: 'policy', text: 'queue-version: 2' },
            hazard: 'U-HAZ-28',
          },
          (value) => value === 1,
        )
      : []),
    ...(denies(hop, cluster, 'queue_master_locator')
      ? checkPolicyKey(cluster, 'queue-master-locator', {
          kind: 'old_locator_policy',
          weight: 'refused',
          effect: 'sets queue-master-locator, which upgraded nodes reject',
          remedy: 'use its replacement',
          copy: { place: 'policy', text: 'queue-leader-locator: balanced' },
        })
      : []),
  ];
};
