/**
 * Moves the leader of a quorum queue on command. The leader asks another member to stand for election at once, and
 * writes no commands until there is a leader. A node in maintenance gives up its leaders and stops its other members
 * (BRK-56, Q4-12).
 */
import { excludeDrained } from '../../broker/connections/maintenance.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import type { QueueLeadership } from '../../broker/queue-type.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { inTurn } from '../../../kernel/callbacks.ts';
import { askLeader, transferLeadership } from '../../../world/raft/leader-calls.ts';
import { MemberSupervisor } from '../../../world/raft/member-supervisor.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import {
  toGroupName,
  createLeaderCall,
  getRecordedLeader,
  listMemberNodes,
  SUPERVISOR,
} from './queue-group.ts';

const { BRK_56, Q4_12, QQ_58 } = rulesByName;

const TRANSFER_TIMEOUT_US = 5_000_000;
/** Time to wait for each member to name the new leader. */
const ELECTION_TIMEOUT_US = 30_000_000;

export const leadership: QueueLeadership = {
  isReplicated: () => true,
  replicas: (_context, record) => listMemberNodes(record),
  transfer({ config, vm }, caller, record, destination, done) {
    const call = createLeaderCall(caller, record, TRANSFER_TIMEOUT_US, [getRecordedLeader(record)]);
    transferLeadership(call, destination, (answer) => {
      if ('error' in answer)
        return done(answer.error === 'no_more_servers_to_try' ? 'timeout' : answer.error);
      vm.markRule(QQ_58);
      askLeader({ ...call, timeoutUs: config.successorTimeoutUs }, (now) =>
        done('leader' in now && now.leader === destination ? null : 'timeout'),
      );
    });
  },
};

/** Queues that a member under this supervisor leads. */
function listLedQueues(supervisor: MemberSupervisor | undefined, { database }: NodeContext): QueueRecord[] {
  const records = [...database.entries(rabbitQueue)].map(([, record]) => record);
  return records.filter(
    ({ quorum, name }) =>
      quorum !== undefined && supervisor?.member(toGroupName(name))?.state.isLeader === true,
  );
}

/** Stops the leaders that another node can replace, and then the other members. */
export function stopMembers(context: NodeContext, caller: ErlangProcess, done: () => void): void {
  const { database, node, vm } = context;
  const supervisor = MemberSupervisor.running(vm, SUPERVISOR);
  const others = excludeDrained(database, database.runningNodes()).filter((other) => other !== node);
  const led = others.length === 0 ? [] : listLedQueues(supervisor, context);
  vm.markRule(BRK_56);
  const because = vm.why.acts(caller);
  for (const { name } of led) supervisor!.member(toGroupName(name))!.shutdownFor(because);
  const awaitLeader = (record: QueueRecord, next: () => void): void => {
    vm.markRule(Q4_12);
    const members = listMemberNodes(record).filter((member) => member !== node);
    askLeader(createLeaderCall(caller, record, ELECTION_TIMEOUT_US, members), next);
  };
  const stopOthers = (): void => {
    supervisor?.stopFollowers(because);
    done();
  };
  // The supervisor answers after the members have ended. So the other members know of the end before they are asked.
  caller.sleep(1, () => inTurn(context.config.drainAwaitsElections ? led : [], awaitLeader, stopOthers));
}
