/** The strategies of `cluster_partition_handling`: the decisions of a node that has lost another one. */
import { rulesByName } from '../../catalog/rules/registry.ts';
import { confirmsReleased } from '../../world/records/cluster.ts';
import { listAliveMembers, allMembersAlive, hasMajority } from './alive.ts';
import type { MonitorPort, PartitionHandling } from './port.ts';

const { PAR_5, PAR_6, PAR_8, PAR_10, PAR_14, PAR_17, PAR_28, PAR_29, PAR_30, PAR_40 } = rulesByName;

export interface PartitionStrategy {
  /** This VM lost its connection to `node` (PAR-4). */
  nodeDown(node: string): void;
  /** A partial partition: this VM has lost another node, which `proxy` still reaches (PAR-14). */
  partialPartition(proxy: string): void;
  /** True if confirms may be sent at this moment (PAR-10). */
  mayConfirm(): boolean;
  /** True if autoheal restarts the losers once all nodes are connected again. */
  readonly heals: boolean;
  /** The value of `cluster_partition_handling`. */
  readonly name: PartitionHandling['kind'];
}

/** The actions that a strategy can take through the node monitor. */
export interface StrategyActions {
  /** Stops the application until `condition` holds, tested after each round of pings (PAR-6, PAR-7). */
  pauseUntil(condition: () => boolean): void;
  /** Disconnects a peer that still reaches both sides, so that a partial partition becomes a full one (PAR-14). */
  upgradeToFullPartition(proxy: string): void;
  /** Autoheal's own reaction to a lost node (PAR-25). */
  autohealNodeDown(node: string): void;
}

export type StrategyFactory = (port: MonitorPort, actions: StrategyActions) => PartitionStrategy;

export function chooseStrategyFactory(handling: PartitionHandling): StrategyFactory {
  switch (handling.kind) {
    case 'ignore':
      return ignore;
    case 'pause_minority':
      return pauseMinority;
    case 'autoheal':
      return autoheal;
    case 'pause_if_all_down':
      return (port, actions) => pauseIfAllDown(port, actions, handling);
  }
}

/** What is left of a strategy with Khepri: nothing triggers its actions, but channels still ask its guard (K-30). */
export function createConfirmGuard(port: MonitorPort, handling: PartitionHandling): () => boolean {
  const none = (): void => {};
  const strategy = chooseStrategyFactory(handling)(port, {
    pauseUntil: none,
    upgradeToFullPartition: none,
    autohealNodeDown: none,
  });
  return () => strategy.mayConfirm();
}

/** `ignore`: a node does nothing when it loses a peer. A partial partition becomes a full one (PAR-5, PAR-14). */
function ignore(port: MonitorPort, actions: StrategyActions): PartitionStrategy {
  return {
    name: 'ignore',
    heals: false,
    nodeDown: () => port.vm.markRule(PAR_5),
    partialPartition: (proxy) => actions.upgradeToFullPartition(proxy),
    mayConfirm: () => true,
  };
}

/** `autoheal`: both sides serve clients, as with `ignore`. `autoheal.ts` heals the partition afterwards (PAR-17). */
function autoheal(port: MonitorPort, actions: StrategyActions): PartitionStrategy {
  return {
    ...ignore(port, actions),
    name: 'autoheal',
    heals: true,
    nodeDown: (node) => {
      port.vm.markRule(PAR_17);
      actions.autohealNodeDown(node);
    },
  };
}

/**
 * `pause_minority`: a node that no longer sees a majority stops its application until it sees one again. In a partial
 * partition the application stays down until the node sees all members (PAR-6 to PAR-14).
 */
function pauseMinority(port: MonitorPort, actions: StrategyActions): PartitionStrategy {
  return {
    name: 'pause_minority',
    heals: false,
    nodeDown: (node) => {
      port.vm.markRule(PAR_6);
      if (hasMajority(port, node)) return;
      if (port.members().length % 2 === 0) port.vm.markRule(PAR_8);
      actions.pauseUntil(() => hasMajority(port));
    },
    partialPartition: () => {
      port.vm.markRule(PAR_14);
      actions.pauseUntil(() => allMembersAlive(port));
    },
    mayConfirm: confirmGuard(port, () => hasMajority(port)),
  };
}

/**
 * `pause_if_all_down`: a node that sees none of the listed nodes stops its application until it sees one. If several
 * sides have a listed node, the recovery mode decides what happens after the heal (PAR-28 to PAR-30).
 */
function pauseIfAllDown(
  port: MonitorPort,
  actions: StrategyActions,
  preference: Extract<PartitionHandling, { readonly kind: 'pause_if_all_down' }>,
): PartitionStrategy {
  const preferred = (exceptDown?: string): boolean => {
    const members = port.members();
    const listed = preference.nodes.filter((node) => members.includes(node));
    if (listed.length === 0) return true;
    return listAliveMembers(port, listed).some((node) => node !== exceptDown);
  };
  return {
    name: 'pause_if_all_down',
    heals: preference.recover === 'autoheal',
    nodeDown: (node) => {
      port.vm.markRule(PAR_28);
      if (!preferred(node)) actions.pauseUntil(() => preferred());
      if (preference.recover === 'autoheal') {
        port.vm.markRule(PAR_29);
        actions.autohealNodeDown(node);
      }
    },
    partialPartition: (proxy) => {
      if (preferred()) actions.upgradeToFullPartition(proxy);
    },
    mayConfirm: confirmGuard(port, () => {
      port.vm.markRule(PAR_30);
      return preferred();
    }),
  };
}

/**
 * The guard that channels ask before they send confirms. A node that is about to pause must not confirm messages that
 * its pause will lose (PAR-10). The guard tests its condition again only after the VM's connections have changed.
 */
function confirmGuard(port: MonitorPort, condition: () => boolean): () => boolean {
  let lastVersion = -1;
  let lastAnswer = true;
  return () => {
    const version = port.vm.netKernel.connectionsVersion;
    if (version !== lastVersion) {
      port.vm.markRule(PAR_10);
      lastVersion = version;
      const wasWithholding = !lastAnswer;
      lastAnswer = condition();
      if (wasWithholding && lastAnswer) {
        port.vm.markRule(PAR_40);
        port.vm.simulation.journal.record(confirmsReleased, { node: port.vm.node });
      }
    }
    return lastAnswer;
  };
}
