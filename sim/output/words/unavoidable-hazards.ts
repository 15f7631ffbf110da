/** The words for the hazards that `accept` names. */
import { findStableSeries, KHEPRI } from '../../catalog/versions/feature-flags.ts';
import { noteLacking } from '../../catalog/versions/old-releases/needs.ts';
import { compareVersions, DEFAULT_VERSION } from '../../catalog/versions/versions.ts';
import type { UnavoidableHazardName } from '../../scenario/results.ts';

interface UnavoidableHazardText {
  readonly description: string;
  /** What a user can do about it. It may depend on the release. */
  readonly wayOut: string | ((release: string | undefined) => string);
}

export const unavoidableHazardWords: Readonly<Record<UnavoidableHazardName, UnavoidableHazardText>> = {
  mnesia_split_brain: {
    description:
      'With Mnesia, a node that returns from a freeze or a partition may stay partitioned under any strategy.',
    wayOut: (release) => `Alert on partitions and rehearse the recovery, or ${adviseKhepri(release)}.`,
  },
  stalled_quorum_consumer: {
    description:
      'A consumer of a quorum queue may get no further deliveries after its node lost the connection to the leader. That was simulated, but never seen on a real cluster.',
    wayOut: 'Try a prefetch of at most 32.',
  },
  stalled_stream_client: {
    description:
      'After two nodes were disconnected, a stream may stop delivering or confirming to their clients, including shovels.',
    wayOut: 'Reconnect a client that makes no progress.',
  },
  too_few_nodes: {
    description: 'With fewer than three nodes, no majority is left to take over.',
    wayOut: 'Use three nodes.',
  },
  duplicate_federation_link: {
    description:
      'After a freeze or a partition, two nodes may run the link of a federated exchange, and one unbinds its upstream queue. That loses confirmed messages in any ack-mode.',
    wayOut: 'Use a shovel from a durable upstream queue instead.',
  },
  mirror_confirms_before_pause: {
    description:
      'Until it pauses, an isolated node confirms messages for a mirrored queue on new channels, and later loses them.',
    wayOut: (release) => `Use a quorum queue${noteLacking(release, 'quorum queues')}.`,
  },
};

function adviseKhepri(release: string | undefined): string {
  const series = findStableSeries(KHEPRI);
  return compareVersions(release ?? DEFAULT_VERSION, series) < 0
    ? `use Khepri (RabbitMQ ${series}+)`
    : `enable Khepri (${KHEPRI})`;
}

export function describeWayOut(name: UnavoidableHazardName, release: string | undefined): string {
  const { wayOut } = unavoidableHazardWords[name];
  return typeof wayOut === 'string' ? wayOut : wayOut(release);
}

/** What happens, and what a user can do about it. */
export function adviseOnHazard(name: UnavoidableHazardName, release: string | undefined): string {
  return `${unavoidableHazardWords[name].description} ${describeWayOut(name, release)}`;
}
