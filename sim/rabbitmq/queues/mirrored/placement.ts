/** The nodes on which the policy wants a queue's replicas (MIR-1 to MIR-5). */
import type { FieldValue } from '../../broker/amqp/basic-message.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import type { QueueRecord } from '../../broker/queue-record.ts';
import type { RandomStream } from '../../../kernel/random.ts';
import { getRule, rulesByName, type Rule } from '../../../catalog/rules/registry.ts';
import { getMirrors } from '../classic/mirror-lists.ts';

const { MIR_5 } = rulesByName;

/** Names of nodes; mirrors oldest first. */
export interface ReplicaNodes {
  readonly leader: string;
  readonly mirrors: readonly string[];
}

export interface ActualNodes extends ReplicaNodes {
  /** Nodes of synchronised mirrors, newest first. */
  readonly synchronised: readonly string[];
}

interface HaMode {
  readonly name: string;
  readonly rule: Rule;
  /**
   * The wanted replicas. `params` is the value of `ha-params`, `actual` the present replicas, `possible` the nodes that
   * may have a replica.
   */
  suggest(
    params: FieldValue | undefined,
    actual: ActualNodes,
    possible: readonly string[],
    random: RandomStream,
  ): ReplicaNodes;
}

/** A mirror on every possible node (MIR-2). */
const all: HaMode = {
  name: 'all',
  rule: getRule('MIR-2'),
  suggest(_params, actual, possible) {
    return { leader: actual.leader, mirrors: possible.filter((node) => node !== actual.leader) };
  },
};

/** A fixed number of replicas. The oldest mirrors stay; missing mirrors are placed at random (MIR-3). */
const exactly: HaMode = {
  name: 'exactly',
  rule: getRule('MIR-3'),
  suggest(params, actual, possible, random) {
    const wanted = (typeof params === 'number' ? params : 1) - 1;
    const { leader, mirrors } = actual;
    if (wanted <= mirrors.length) return { leader, mirrors: mirrors.slice(0, Math.max(wanted, 0)) };
    const candidates = random.shuffle(possible.filter((node) => node !== leader && !mirrors.includes(node)));
    return { leader, mirrors: [...mirrors, ...candidates.slice(0, wanted - mirrors.length)] };
  },
};

/** Replicas on the running nodes of the list. A leader elsewhere stays until a mirror is synchronised (MIR-4). */
const onNodes: HaMode = {
  name: 'nodes',
  rule: getRule('MIR-4'),
  suggest(params, actual, possible) {
    const listed = (Array.isArray(params) ? params : []).map((node) => resolveNode(String(node), possible));
    const { leader, synchronised } = actual;
    // The leader stays if no mirror is synchronised, listed or not: dropping it would lose messages.
    const wanted = synchronised.length === 0 ? [...new Set([leader, ...listed])].toSorted() : listed;
    const available = wanted.filter((node) => possible.includes(node));
    if (available.length === 0) return { leader, mirrors: [] };
    if (available.includes(leader)) return { leader, mirrors: available.filter((node) => node !== leader) };
    const next = available.find((node) => synchronised.includes(node)) ?? synchronised[0]!;
    return { leader: next, mirrors: available.filter((node) => node !== next) };
  },
};

/** The node with this name. Policies name nodes as Erlang does (`rabbit@host`), or by the host alone. */
function resolveNode(name: string, possible: readonly string[]): string {
  return possible.find((node) => node === name || `rabbit@${node}` === name) ?? name;
}

const modes: readonly HaMode[] = [all, exactly, onNodes];

export function readPolicyKey(record: QueueRecord, key: string): FieldValue | undefined {
  return record.policy?.definition[key];
}

function findHaMode(record: QueueRecord): HaMode | undefined {
  const name = readPolicyKey(record, 'ha-mode');
  return modes.find((mode) => mode.name === name);
}

/** True if the effective policy asks for mirrors and the queue may have them (MIR-1, MIR-5). */
export function isMirrored(record: QueueRecord): boolean {
  return record.type === 'classic' && findHaMode(record) !== undefined && record.exclusiveOwner === null;
}

export function isMirroredOnNodes(record: QueueRecord): boolean {
  return isMirrored(record) && findHaMode(record) === onNodes;
}

export function getActualNodes(record: QueueRecord, defaultLeader: string): ActualNodes {
  const { slavePids, syncSlavePids } = getMirrors(record);
  return {
    leader: record.pid?.node ?? defaultLeader,
    mirrors: slavePids.map((pid) => pid.node),
    synchronised: syncSlavePids.map((pid) => pid.node),
  };
}

/** The nodes that may get a mirror. From 3.12 on, that includes the other side of a healed partition (CLU-30). */
export function listPossibleNodes(context: NodeContext): readonly string[] {
  return [...context.database.runningNodes(), ...(context.listPartitionedPeers?.() ?? [])];
}

/** The replicas that the policy wants. `possible` are the nodes that may have a replica. */
export function suggestNodes(
  context: NodeContext,
  record: QueueRecord,
  possible: readonly string[] = listPossibleNodes(context),
): ReplicaNodes {
  const actual = getActualNodes(record, context.node);
  const mode = findHaMode(record);
  if (mode === undefined) return { leader: actual.leader, mirrors: [] };
  if (record.exclusiveOwner !== null) {
    context.vm.markRule(MIR_5);
    return { leader: actual.leader, mirrors: [] };
  }
  context.vm.markRule(mode.rule);
  const random = context.vm.simulation.random.stream(`ha-mode/${mode.name}/${record.name}`);
  return mode.suggest(readPolicyKey(record, 'ha-params'), actual, possible, random);
}
