import type { QueueLane } from '../../sim/output/report-data/format/run-report.ts';

/** What RabbitMQ calls a replica that is not the leader. */
export const REPLICA_WORDS: Readonly<Record<QueueLane['type'], string>> = {
  classic: 'mirror',
  quorum: 'follower',
  stream: 'replica',
};
