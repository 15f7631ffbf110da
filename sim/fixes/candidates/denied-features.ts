/** Detects declarations that need a deprecated feature which the release denies. */
import type { Scenario } from '../../scenario/model.ts';
import { listDeniedFeatures } from '../../scenario/settings/rabbitmq-conf.ts';

export const TRANSIENT_QUEUES = 'transient_nonexcl_queues';

/** True if the release only refuses transient queues, and no framework declares them, so `durable` fixes all. */
export function onlyLacksDurability({ workloads, nodes }: Scenario): boolean {
  const denied = workloads.flatMap((workload) => {
    const queue = 'declare' in workload ? workload.declare : undefined;
    const features = queue ? listDeniedFeatures(queue, nodes[0]!.config) : [];
    return features.map((feature) => ({ feature, isOwn: workload.framework === undefined }));
  });
  return denied.length > 0 && denied.every(({ feature, isOwn }) => isOwn && feature === TRANSIENT_QUEUES);
}
