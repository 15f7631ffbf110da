/**
 * `cluster_formation.node_cleanup`: a node removes the unreachable members that peer discovery does not list (CLU-39).
 */
import { rulesByName } from '../../catalog/rules/registry.ts';
import { NODE_CLEANUP } from '../../catalog/versions/peer-listing.ts';
import { perform, wait, type Task } from '../../kernel/task.ts';
import type { RecordNumber } from '../../kernel/record-values.ts';
import { TaskProcess } from '../../world/erlang/task-process.ts';
import { cleanupBegan } from '../../world/records/cluster.ts';
import { cite } from '../../world/records/reasons.ts';
import type { ApplicationMaster } from './application.ts';
import type { MembershipCommands } from './metadata-store.ts';

const { CLU_39 } = rulesByName;

/** Only a cleanup that removes nodes has settings. One that logs warnings changes nothing. */
export interface CleanupSettings {
  readonly intervalUs: number;
  /** The time from the start of the application to its first check. */
  drawFirstDelayUs(): number;
  /** The nodes that the backend of peer discovery lists now. */
  listDiscovered(): readonly string[];
  /** The record of the fault that keeps a peer away; `NO_RECORD` if there is none. Only for journal records. */
  findObstacle(peer: string): RecordNumber;
}

type CreateMembership = (because: RecordNumber) => MembershipCommands;

/** Checks the members at every interval, for as long as the application runs. */
export function startNodeCleanup(
  application: ApplicationMaster,
  settings: CleanupSettings,
  createMembership: CreateMembership,
): void {
  const steps = new TaskProcess(application.context.vm, 'rabbit_peer_discovery_cleanup');
  perform(keepChecking(steps, application, settings, createMembership), () => steps.finish());
}

function* keepChecking(
  steps: TaskProcess,
  application: ApplicationMaster,
  settings: CleanupSettings,
  createMembership: CreateMembership,
): Task {
  yield* steps.pause(settings.drawFirstDelayUs());
  while (application.isUp) {
    for (const peer of listUnknownPeers(application, settings)) {
      if (!application.isUp) return;
      const because = recordCleanup(application, settings, peer);
      yield* wait((over) => createMembership(because).forget(peer, () => over()));
    }
    yield* steps.pause(settings.intervalUs);
  }
}

function listUnknownPeers({ context }: ApplicationMaster, settings: CleanupSettings): readonly string[] {
  const { database, vm, node, config } = context;
  vm.markRule(CLU_39);
  const reachable = config.cleanupSparesConnectedNodes ? vm.connectedNodes() : database.runningNodes();
  const spared = new Set([node, ...reachable, ...settings.listDiscovered()]);
  return database.members().filter((member) => !spared.has(member));
}

function recordCleanup(
  { context }: ApplicationMaster,
  settings: CleanupSettings,
  peer: string,
): RecordNumber {
  const { vm, node } = context;
  const { journal } = vm.simulation;
  const began = journal.record(cleanupBegan, { node, peer, because: settings.findObstacle(peer) });
  return cite(journal, began, 'node', node, { [NODE_CLEANUP.onlyWarnsKey]: false });
}
