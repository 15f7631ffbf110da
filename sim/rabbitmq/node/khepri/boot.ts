/**
 * Loads the metadata at the boot of a node with Khepri. The node waits for a leader (K-16), then until its own member
 * has everything that the leader had (K-15), and then for silent nodes (K-38).
 */
import type { TaskProcess } from '../../../world/erlang/task-process.ts';
import { wait, type Task } from '../../../kernel/task.ts';
import { KhepriChange } from '../../metadata/khepri/change.ts';
import type { Khepri } from '../../metadata/khepri/khepri.ts';
import { METADATA_GROUP, request } from '../../metadata/khepri/request.ts';
import { askLeader } from '../../../world/raft/leader-calls.ts';
import { addressMember, type LocalQuery } from '../../../world/raft/raft-messages.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { waitToFit } from '../silent-peers.ts';

const { K_15, K_16, K_17 } = rulesByName;

/** RabbitMQ's setting `khepri_leader_wait_retry_timeout`. */
const LEADER_TIMEOUT_US = 300_000_000;
/** The pause before the node looks for a leader again, after a known leader did not answer. */
const LOOK_AGAIN_US = 200_000;
/** The time that the founder of a new cluster gives the other nodes to start their members. */
const FORMATION_US = 100_000;
/** The time for a new cluster to settle: every node checks for unresponsive peers once, before any fault occurs. */
const SETTLING_US = 5_000_000;

/** The origin of a cluster: its Raft group, and the node that began it and leads the store at first (K-9). */
export interface Formation {
  readonly cluster: number;
  /** The node that began the cluster. Null: the first node to boot. */
  founder: string | null;
  /** True: the cluster has had a leader. */
  isOver: boolean;
}

/** Waits until the metadata can be used. Returns null then, or else the reason for the end of the boot. */
export function* bootKhepri(khepri: Khepri, steps: TaskProcess, formation: Formation): Task<string | null> {
  const { vm } = steps;
  vm.markRule(K_17);
  const deadlineUs = vm.simulation.nowUs + LEADER_TIMEOUT_US;
  if (!formation.isOver && (formation.founder ?? vm.node) === vm.node) yield* beginCluster(steps, formation);
  if (!(yield* findLeader(steps, deadlineUs))) {
    vm.markRule(K_16);
    return 'timeout_waiting_for_leader';
  }
  vm.markRule(K_15);
  if (!(yield* catchUp(steps, () => khepri.leader(), LEADER_TIMEOUT_US))) return 'timeout';
  yield* wait((fits) => waitToFit(steps, fits));
  return null;
}

/** Makes this node the leader of a new cluster, and waits until the cluster has settled. */
function* beginCluster(steps: TaskProcess, formation: Formation): Task {
  formation.isOver = true;
  yield* steps.pause(FORMATION_US);
  const trigger: LocalQuery = { type: 'trigger_election' };
  const isBegun = yield* wait<boolean>((answered) =>
    steps.call(addressMember(steps.vm.node, METADATA_GROUP), trigger, {
      reply: () => answered(true),
      failed: () => answered(false),
    }),
  );
  if (isBegun) yield* steps.pause(SETTLING_US);
}

/** Asks this node's member for the leader until there is one. Returns false if the time is over. */
function* findLeader(steps: TaskProcess, deadlineUs: number): Task<boolean> {
  const { simulation, node } = steps.vm;
  for (;;) {
    const timeoutUs = deadlineUs - simulation.nowUs;
    if (timeoutUs <= 0) return false;
    const call = { caller: steps, group: METADATA_GROUP, members: [node], timeoutUs };
    const answer = yield* wait<object>((answered) => askLeader(call, answered));
    if ('value' in answer) return true;
    yield* steps.pause(LOOK_AGAIN_US);
  }
}

/**
 * Sends the leader a command that changes nothing. The answer means that this node has applied all earlier commands.
 * Returns false if there is no answer in time.
 */
export function catchUp(steps: TaskProcess, leader: () => string, timeoutUs: number): Task<boolean> {
  const call = { process: steps, suspends: true, timeoutUs, leader };
  const nothing = new KhepriChange(() => null);
  return wait<boolean>((over) =>
    request(
      call,
      nothing,
      () => over(true),
      () => over(false),
    ),
  );
}
