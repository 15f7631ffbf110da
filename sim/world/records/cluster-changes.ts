/** The records after which a cluster has to settle again. */
import type { RecordType } from '../../kernel/record-type.ts';
import * as records from './cluster.ts';

export const clusterChanges: readonly RecordType[] = [
  records.faultBegan,
  records.faultEnded,
  records.nodedown,
  records.nodeup,
  records.nodeState,
  records.partitionDetected,
  records.autohealWinner,
  records.queuePromoted,
  records.queueDown,
  records.queueUp,
  records.mirrorAdded,
  records.syncFinished,
];
