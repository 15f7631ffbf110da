import type { QueueLane } from '../../sim/core/output/index.ts';

/** What RabbitMQ calls a replica that is not the leader. */
export const REPLICA_WORDS: Readonly<Record<QueueLane['type'], string>> = {
  classic: 'mirror',
  quorum: 'follower',
  stream: 'replica',
};
