/** Facts about a cluster of pods that several hazards ask for. */
import type { StatefulSet } from '../../../kubernetes/stateful-set.ts';
import { type PodBehaviour, predictPodBehaviour } from '../../../scenario/predictions/pods.ts';
import { chooseMetadataStore } from '../../../scenario/predictions/metadata-store.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { DEFAULT_VERSION } from '../../../catalog/versions/versions.ts';
import { findPodRelease } from '../../../scenario/series.ts';

export interface PodFacts extends PodBehaviour {
  readonly set: StatefulSet;
  readonly isMnesia: boolean;
  /** Release of RabbitMQ: a patch such as `4.2.1` if it is known, or else a series. */
  readonly release: string;
  /** True: a node without a majority of the others pauses, and closes its ports. */
  readonly pauses: boolean;
  /** True: a pod has to boot before it is ready, and so waits for the pods that it needs. */
  readonly isReadyWhenBooted: boolean;
  /** True: a paused pod is not ready. */
  readonly isUnreadyInPause: boolean;
  /** True: the data of a pod outlive the pod. */
  readonly keepsData: boolean;
  /** True if pod 0 forms a new cluster without contacting its peers when its volume is empty. */
  readonly isSeeded: boolean;
  /** True: the preStop hook holds a node that the others cannot spare, for as long as a repair may take. */
  readonly isHeldBack: boolean;
  /** True: there are queues that need a majority of their members, or metadata that do. */
  readonly needsMajority: boolean;
}

/** Minimum time for which a hook has to wait, so that another pod can come back in the meantime. */
const longWaitSeconds = 300;

/** Facts of a scenario; null if its nodes are not pods. */
export function collectPodFacts(scenario: Scenario): PodFacts | null {
  const { statefulSet: set, partitionHandling, rabbitmq = DEFAULT_VERSION, topology } = scenario;
  if (set === undefined) return null;
  const behaviour = predictPodBehaviour(set, findPodRelease(scenario));
  const needsNode = behaviour.readinessProbe?.passesEarly === false;
  const isMnesia = chooseMetadataStore(scenario) === 'mnesia';
  const types = topology.queues.map(({ arguments: table }) => table['x-queue-type']);
  return {
    ...behaviour,
    set,
    isMnesia,
    release: set.template.release ?? rabbitmq,
    pauses: isMnesia && partitionHandling.kind === 'pause_minority',
    isReadyWhenBooted: needsNode || behaviour.waitsInStartHook,
    isUnreadyInPause: needsNode,
    keepsData: set.volumes !== 'emptyDir',
    isSeeded: scenario.nodes[0]?.config.discovery?.nodes.length === 1,
    isHeldBack: behaviour.hookWaitSeconds >= longWaitSeconds,
    needsMajority: !isMnesia || types.some((type) => type === 'quorum' || type === 'stream'),
  };
}
