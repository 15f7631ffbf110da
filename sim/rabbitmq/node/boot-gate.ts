/**
 * Checks that a node must pass at its boot if its cluster runs several versions, or if its disk was used by another
 * version. They concern the flags on its own disk, the flags of the other nodes, and features that a newer version
 * makes the others deny.
 */
import { listPolicies } from '../broker/policies/policies.ts';
import { deleteUser } from '../broker/access/users.ts';
import { loseVhosts } from '../broker/access/virtual-hosts.ts';
import { TaskProcess } from '../../world/erlang/task-process.ts';
import type { Vm } from '../../world/erlang/vm.ts';
import { inTurn } from '../../kernel/callbacks.ts';
import { Priority, type Simulation } from '../../kernel/virtual-clock.ts';
import { rulesByName, type Rule } from '../../catalog/rules/registry.ts';
import {
  listInitialFlags,
  listFeatureFlags,
  KHEPRI,
  findBlockingFlag,
  listOwnFlags,
} from '../../catalog/versions/feature-flags.ts';
import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import type { ApplicationMaster } from './application.ts';
import type { MetadataStore } from './metadata-store.ts';
import type { NodeSettings } from './settings.ts';

const { U_2, U_4, U_7, U_12, U_25, U_29 } = rulesByName;

/** A node as the other nodes of its cluster see it, which may run other versions. */
export interface VersionedNode {
  readonly name: string;
  readonly settings: NodeSettings;
  /** All nodes of the experiment. */
  readonly everyNode: () => readonly VersionedNode[];
  readonly simulation: Simulation;
  readonly vm: Vm | null;
  readonly application: ApplicationMaster | null;
  readonly store: MetadataStore;
  /** The step of `chaos` that last started or stopped this node. `NO_RECORD` if the node acted by itself. */
  readonly because: RecordNumber;
  /** The enabled feature flags on the node's disk. */
  readonly flags: Set<string>;
  /** True: this disk was used by another version before. */
  readonly hasChangedVersion: boolean;
  /** True: this disk was used by a 4.x version (U-12). */
  hasRunAs4: boolean;
  /** True: this node has moved the metadata to Khepri although the other nodes could not follow (U-29). */
  hasMovedAlone: boolean;
  /** True: the metadata moved to Khepri in 3.13, in a form that no later version reads (U-25). */
  readonly hasKhepriOf3: boolean;
  /** Makes this node refuse new policies with mirroring, because nodes of a newer version demand it (U-7). */
  denyMirroring(): void;
  /** Deletes all queues on the disk, and records what they had. */
  eraseQueues(decidedBy: Rule, because: RecordNumber): void;
}

export interface BootRefusal {
  /** The reason in the last log line of the node. */
  readonly reason: string;
  /** The time from the check to the end of the boot. */
  readonly afterUs: number;
  readonly decidedBy: Rule;
}

/** Boots that fail, measured: 3.8 s from start to end if a flag is missing, 4.5 to 4.9 s if the other nodes refuse. */
const FLAG_MISSING_US = 1_700_000;
const OTHERS_REFUSE_US = 2_200_000;
/** The metadata of the old nodes disappear 4.3 s after the start of the new node. */
const METADATA_GONE_US = 100_000;
/** The old version ends after 3.3 s if the node has moved the metadata alone. */
const MOVED_ALONE_US = 1_200_000;
/** RabbitMQ waits ten times for half a minute. */
const PROJECTIONS_US = 300_000_000;

/** Members of the node's cluster that run their application and can be reached. */
export function listRunningPeers(node: VersionedNode): readonly VersionedNode[] {
  const members = new Set(node.store.members().map(({ name }) => name));
  return node
    .everyNode()
    .filter(
      (other) =>
        other !== node &&
        members.has(other.name) &&
        other.application?.isUp === true &&
        node.vm?.why.apart(other.name) === NO_RECORD,
    );
}

/** Checks whether a node may boot. Null: it may, and has the same flags as the other nodes from then on. */
export function checkBoot(
  node: VersionedNode,
  markRule: (rule: { readonly index: number }) => void,
): BootRefusal | null {
  const { version } = node.settings;
  const others = listRunningPeers(node);
  // Only a node that has just joined has no flags at all.
  if (node.flags.size === 0)
    for (const flag of others[0]?.flags ?? listInitialFlags(version)) node.flags.add(flag);
  if (!node.hasChangedVersion && others.every((other) => other.settings.version.name === version.name))
    return null;
  const refuse = (decidedBy: Rule, reason: string, afterUs: number): BootRefusal => {
    markRule(decidedBy);
    return { reason, afterUs, decidedBy };
  };
  const own = listOwnFlags(version);
  if (node.hasMovedAlone && !own.includes(KHEPRI)) {
    loseMetadata(others, node.because);
    return refuse(U_29, 'khepri_mnesia_migration_ex,all_mnesia_nodes_must_run', MOVED_ALONE_US);
  }
  const missing = findBlockingFlag(version, node.flags);
  if (missing !== undefined) return refuse(U_2, `disabled_required_feature_flag,${missing}`, FLAG_MISSING_US);
  if (version.configKeys === 3 && node.hasRunAs4)
    return refuse(U_12, 'waiting for Khepri projections', PROJECTIONS_US);
  if (version.configKeys === 4 && node.hasKhepriOf3)
    return refuse(U_25, 'khepri_db was enabled in 3.13', OTHERS_REFUSE_US);
  if (version.configKeys === 4) node.hasRunAs4 = true;
  const mustMove = own.includes(KHEPRI) && node.store.kind === 'mnesia';
  if (mustMove && !others.every((other) => knowsAll(other, own))) {
    node.hasMovedAlone = true;
    const { because } = node;
    if (others.some((other) => other.settings.version.configKeys === 3))
      node.simulation.after(METADATA_GONE_US, Priority.world, () => loseMetadata(others, because));
    return refuse(U_29, 'incompatible_feature_flags', OTHERS_REFUSE_US);
  }
  const [first] = others;
  if (first !== undefined && !(fits(node, first) && fits(first, node) && knowsAll(first, own)))
    return refuse(U_4, 'incompatible_feature_flags', OTHERS_REFUSE_US);
  const mirroring = others.filter((other) => other.settings.version.mirrorsQueues);
  if (!version.mirrorsQueues && mirroring.length > 0) {
    if (mirroring.some(hasMirrorPolicy))
      return refuse(U_7, 'failed_to_deny_deprecated_features,[classic_queue_mirroring]', OTHERS_REFUSE_US);
    for (const other of mirroring) other.denyMirroring();
  }
  for (const flag of [...others.flatMap((other) => [...other.flags]), ...own])
    if (flag !== KHEPRI) for (const member of [node, ...others]) member.flags.add(flag);
  return null;
}

/** True if the feature flags of a node allow that it joins this running node (U-4, U-5). */
export function mayJoin(node: VersionedNode, target: string): boolean {
  const { version } = node.settings;
  const seed = node.everyNode().find(({ name }) => name === target);
  const isAnswering = seed?.application?.isUp === true && node.vm?.why.apart(target) === NO_RECORD;
  if (!isAnswering || seed.settings.version.name === version.name) return true;
  const may = fits(node, seed) && (version.takesFlagsOnJoin || fits(seed, node));
  if (!may) node.vm?.markRule(U_4);
  return may;
}

/** True if a node knows every flag that is enabled on another node. */
function fits(node: VersionedNode, { flags }: VersionedNode): boolean {
  return knowsAll(node, [...flags]);
}

function knowsAll({ settings: { version } }: VersionedNode, flags: readonly string[]): boolean {
  const known = new Set(listFeatureFlags(version).map(({ name }) => name));
  return flags.every((flag) => known.has(flag));
}

export function hasMirrorPolicy({ application }: VersionedNode): boolean {
  const { database } = application!.context;
  return [...listPolicies(database), ...listPolicies(database, true)].some(
    ({ definition }) => definition['ha-mode'] !== undefined,
  );
}

/**
 * Ends a cluster whose metadata a node of 4.3 has moved to a store that the other nodes cannot read (U-29). These nodes
 * have neither virtual hosts nor users any more, and their queues end. `because` is the record of the step that
 * started the new node.
 */
function loseMetadata(nodes: readonly VersionedNode[], because: RecordNumber): void {
  const running = nodes.filter(({ application }) => application?.isUp === true);
  const [first] = running;
  if (first === undefined) return;
  const { context } = first.application!;
  const steps = new TaskProcess(first.vm!, 'khepri_mnesia_migration');
  context.vm.why.noteRequest(steps, because);
  const users = first.application!.broker.users.list();
  loseVhosts(context, steps, () => {
    for (const node of running) node.application?.endQueues(() => node.eraseQueues(U_29, because));
    inTurn(
      users,
      ({ name }, next) => deleteUser(context, steps, name, next),
      () => steps.finish(),
    );
  });
}
