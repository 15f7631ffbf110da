/**
 * For `conform` only: both sides of a comparison as the same plain events. It runs a scenario's workloads and faults
 * against a cluster whose connections, hosts, links and clock the caller supplies, or follows a simulated run. The
 * model's clients, their event queue and the journal stay hidden.
 */

// A session, and what its clients do
export { ClientSession } from '../adapters/clients/client-session.ts';
export type { ClientLoop, ExternalClock } from '../adapters/clients/paced-loop.ts';
export type { WorkloadEvent, ClientMessage } from '../adapters/events/workload-events.ts';

// Their waits, as a result measures them
export {
  computeTurnUs,
  GapMeter,
  type GapSpan,
  listUnattendedSpans,
  LONG_WAIT_US,
  SHORT_WAIT_US,
} from '../analysis/facts/index.ts';

// The caller's connections
export type {
  ConnectionRequest,
  ExternalConnection,
  MessageIds,
} from '../adapters/clients/external-connections.ts';
export type { ConnectionOwner } from '../../model/world/clients/connection.ts';

// The caller's hosts and links
export {
  type ExternalCluster,
  type ExternalLinks,
  findExternalObstacle,
} from '../adapters/clients/external-target.ts';
export type { CommandLine, DirectedLink, Lasting, Step, TargetHost } from '../scenario/chaos/target.ts';
export type { LinkParameters } from '../../model/world/network/network.ts';

// A simulated run, event by event
export type { JournalEntry } from '../adapters/events/journal-entries.ts';
export type { MessageStep } from '../adapters/events/message-steps.ts';
export type { RabbitNodeEvent } from '../adapters/events/node-events.ts';
export { streamNodeEvents } from '../adapters/events/stream-node-events.ts';
export { type RunEvents, type WatchedRun, listOutcomes, watchRun } from '../adapters/events/watch-run.ts';
export type { OutageKind } from '../../model/world/records/cluster.ts';
