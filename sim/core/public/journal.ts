/** What happened in a run: the journal, its records, and the history that is derived from them. */

// The journal
export { type RenderedRecord, renderRecord } from '../../model/kernel/journal-text.ts';
export type { Journal, RecordType } from '../../model/kernel/journal.ts';
export type { HeardRecord } from '../../model/world/records/record.ts';

// Records of messages
export {
  acked,
  confirmed,
  copyConfirmed,
  copyDestroyed,
  copyStored,
  copyTaken,
  deduplicated,
  delegated,
  delivered,
  deliveryLost,
  drained,
  forgotten,
  nacked,
  published,
  publishRepeated,
  publishSkipped,
  rejectSent,
  returned,
  rolledBack,
  routed,
  skipped,
} from '../../model/world/records/messages.ts';

// Records of nodes, queues and connections
export { clientRefused } from '../../model/world/records/applications.ts';
export {
  alarmCleared,
  alarmSet,
  autohealAborted,
  autohealFinished,
  autohealWinner,
  bootFailed,
  channelClosed,
  connectionBlocked,
  connectionLost,
  connectionOpened,
  connectionUnblocked,
  consumerCancelled,
  consumerStarted,
  faultBegan,
  faultEnded,
  intentionalDisconnect,
  memberForgotten,
  metadataLeader,
  mirrorAdded,
  nodedown,
  nodePaused,
  nodeRestarting,
  nodeResumed,
  nodeStarted,
  nodeState,
  nodeStopped,
  nodeup,
  operator,
  outageBegan,
  type OutageKind,
  partialPartitionDetected,
  partitionDetected,
  phase,
  queueDeclared,
  queueDepth,
  queuePromoted,
  rabbitDown,
  rabbitUp,
  waitingForTables,
} from '../../model/world/records/cluster.ts';

// Memory and disk
export type { ResourceLimitMetrics } from '../../model/world/records/resource-metrics.ts';

// Listeners that derive more from the records
export { listClientNames } from '../analysis/accounts/availability.ts';
export type { History } from '../analysis/history/history.ts';
export type { Span } from '../analysis/history/spans.ts';
export { Timeline } from '../analysis/ledger/timeline.ts';
