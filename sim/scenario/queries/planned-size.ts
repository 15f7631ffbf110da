/** The size of a run, as far as its file shows. Faults can block publishers, and steps that wait can prolong a run. */
import type { Scenario, Workload } from '../model.ts';
import { isOriginator } from '../workload-roles.ts';

/** Without `settle`, a run waits at most this long for the cluster to become quiet. */
export const SETTLE_CAP_US = 900_000_000;

/** The scenario as if it had this `settle`. */
export function fixSettle({ settlesUntilQuiet: _open, ...scenario }: Scenario, settleUs: number): Scenario {
  return { ...scenario, settleUs };
}

/**
 * The time at which the last client stops and the last step with a fixed time ends. Without `settle`, a run also waits
 * for clients to start, and to send their number of messages.
 */
export function computePlannedBusyUs({ workloads, chaos, settlesUntilQuiet }: Scenario): number {
  let untilUs = 0;
  for (const workload of workloads)
    untilUs = Math.max(untilUs, workload.stopUs ?? (settlesUntilQuiet ? findLastTurnUs(workload) : 0));
  for (const { when, forUs, action } of chaos) {
    if (when.kind === 'at') untilUs = Math.max(untilUs, when.atUs + (forUs ?? 0));
    if (action.verb === 'nemesis') untilUs = Math.max(untilUs, action.untilUs);
  }
  return untilUs;
}

/** The time at which a client has started, and has sent its number of messages if nothing holds it up. */
export function findLastTurnUs(workload: Workload): number {
  if (!isOriginator(workload)) return workload.startUs;
  const { startUs, messages, ratePerSecond } = workload;
  return (
    startUs +
    (messages === null || ratePerSecond === null ? 0 : Math.ceil((messages * 1_000_000) / ratePerSecond))
  );
}

export function computePlannedEndUs(scenario: Scenario): number {
  return computePlannedBusyUs(scenario) + scenario.settleUs;
}

/** The messages of publishers and RPC clients. What services and servers publish in response is not counted. */
export function countPlannedMessages(scenario: Scenario): number {
  const endUs = computePlannedEndUs(scenario);
  let total = 0;
  for (const workload of scenario.workloads) {
    if (!isOriginator(workload)) continue;
    const { count, messages, ratePerSecond, startUs, stopUs } = workload;
    const seconds = Math.max(0, (stopUs ?? endUs) - startUs) / 1_000_000;
    const byRate = ratePerSecond === null ? (messages ?? 0) : Math.floor(seconds * ratePerSecond);
    total += count * Math.min(byRate, messages ?? Infinity);
  }
  return total;
}

/** Up to this many queues and workloads, a cluster forms in a fraction of a second. */
const QUICKLY_FORMED = 200;

export function hasLargeCluster({ topology, workloads }: Scenario): boolean {
  return topology.queues.length + workloads.length > QUICKLY_FORMED;
}

/** Up to this many queues and clients, each slice of a run and its analysis take less than a second. */
const QUICKLY_ANALYSED = 1_000;

export function isSlowToAnalyse({ topology, workloads }: Scenario): boolean {
  return workloads.reduce((sum, { count }) => sum + count, topology.queues.length) > QUICKLY_ANALYSED;
}

/** True if an alarm may hold publishers back, or if one without a rate may stop before it has sent its `messages`. */
export function maySendFewerThanPlanned({ nodes, chaos, workloads }: Scenario): boolean {
  return (
    nodes.some(({ disk, memoryBytes }) => disk.freeBytes !== null || memoryBytes !== undefined) ||
    chaos.some(({ action }) => action.verb === 'fill_disk' || action.verb === 'fill_memory') ||
    chaos.some(({ action }) => 'words' in action && action.words.some((word) => ALARM_COMMANDS.has(word))) ||
    workloads.filter(isOriginator).some((each) => each.ratePerSecond === null && each.stopUs !== null)
  );
}

const ALARM_COMMANDS: ReadonlySet<string> = new Set(['set_vm_memory_high_watermark', 'set_disk_free_limit']);

/** TCP retransmits at least every two minutes. */
export const RETRANSMISSION_US_MAX = 125_000_000;
/** Every client library gives up a silent connection within so many of its heartbeat timeouts. */
export const MISSED_HEARTBEATS_MAX = 3;
