/** Builds and checks what a queue has at time 0: its `backlog` and its `members`. */
import type { ScenarioCluster } from '../clusters.ts';
import type { Queue } from '../model.ts';
import type { Written } from '../schema/scenario.ts';
import type { Checker } from '../checks/checker.ts';

/** The largest backlog of a queue that stores its messages one by one. */
const SINGLE_BACKLOG_MAX = 5_000_000;

type WrittenState = Pick<Written['queues'][number], 'backlog' | 'members' | 'declare_on'>;

export function buildStartingState(
  at: Checker,
  { backlog, members, declare_on: declareOn }: WrittenState,
  type: string,
  cluster: ScenarioCluster,
): Pick<Queue, 'backlog' | 'members'> {
  if (backlog !== undefined && type !== 'quorum' && backlog.messages > SINGLE_BACKLOG_MAX)
    at.in('backlog').problem('only a quorum queue can start with more than 5,000,000 messages');
  if (members !== undefined) {
    if (type !== 'quorum')
      at.in('members').problem(
        'only quorum queues have members; to place mirrors, use a policy with ha-mode: nodes',
      );
    at.in('members').distinct('member', members);
    members.forEach((member, nth) => {
      if (!cluster.nodes.some(({ name, running, clustered }) => name === member && running && clustered))
        at.in('members', nth).problem(`${member} is not a running node of the queue's cluster`);
    });
    if (declareOn !== undefined && declareOn !== members[0])
      at.in('declare_on').problem(
        `the first of the members leads the queue, so it must be declared on ${members[0]}`,
      );
  }
  return {
    ...(backlog !== undefined &&
      backlog.messages > 0 && {
        backlog: { messages: backlog.messages, bodyBytes: backlog.body, synchronised: backlog.synchronised },
      }),
    ...(members !== undefined && { members }),
  };
}
