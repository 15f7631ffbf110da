/** The exports of the stage that gathers facts. Code outside the analysis may use only these. */
export { History, type OnStep } from './cluster/history.ts';
export type { BootFailure } from './cluster/node-history.ts';
export { PodHistories } from './cluster/pod-history.ts';
export { groupConnectedNodes } from './cluster/sides.ts';
export type { QueueHistory } from './cluster/queue-history.ts';
export { deriveSpans, type Span } from './cluster/spans.ts';
export { findSide, listNodeStates, listReplicaStates } from './cluster/states.ts';
export type { EndedRun } from './ended-run.ts';
export { gatherFacts } from './gather-facts.ts';
export { FlowWatch, listPublishedFlows } from './jobs/flows.ts';
export { LONG_WAIT_US, SHORT_WAIT_US } from './messages/accounts.ts';
export { computeTurnUs, listUnattendedSpans } from './messages/availability.ts';
export { DropClock } from './messages/drop-clock.ts';
export { GapMeter, type GapSpan } from './messages/gap-meter.ts';
