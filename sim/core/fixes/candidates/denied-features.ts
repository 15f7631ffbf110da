/** Declarations that need a deprecated feature which the release denies. */
import type { Scenario } from '../../scenario/model.ts';
import { listDeniedFeatures } from '../../scenario/settings/rabbitmq-conf.ts';

export const TRANSIENT_QUEUES = 'transient_nonexcl_queues';

/** True if clients are refused, and none would be with a durable queue. A framework declares as it sees fit. */
export function onlyLacksDurability({ workloads, nodes }: Scenario): boolean {
  const denied = workloads.flatMap((workload) => {
    const queue = 'declare' in workload ? workload.declare : undefined;
    const features = queue ? listDeniedFeatures(queue, nodes[0]!.config) : [];
    return features.map((feature) => ({ feature, isOwn: workload.framework === undefined }));
  });
  return denied.length > 0 && denied.every(({ feature, isOwn }) => isOwn && feature === TRANSIENT_QUEUES);
}
