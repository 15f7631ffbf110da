/**
 * Sends a command to the metadata store until the command is committed. One time limit covers all attempts together
 * (K-3). A member that does not lead answers with the leader's name. If the asked member is gone, the next attempt
 * looks up the leader again.
 */
import type { CallOutcome, ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { Priority } from '../../../kernel/virtual-clock.ts';
import {
  type CommandAnswer,
  type LeaderRequest,
  type LogCommand,
  addressMember,
} from '../../../world/raft/raft-messages.ts';

/** The group of the metadata store, and the name under which its member is registered on each node. */
export const METADATA_GROUP = 'rabbitmq_metadata';

/** The pause between a failed attempt and the next one. */
const RETRY_INTERVAL_US = 200_000;

export interface Requester {
  readonly process: ErlangProcess;
  /** True if the process blocks until the reply arrives. */
  readonly suspends: boolean;
  readonly timeoutUs: number;
  /** The node to ask first. Looked up for every attempt. */
  readonly leader: () => string;
}

export function request<R>(
  requester: Requester,
  command: LogCommand,
  done: (result: R) => void,
  timedOut: () => void,
): void {
  askMetadataLeader(requester, { type: 'ra_call', command, answeredBy: 'nearest' }, done, timedOut);
}

export function askMetadataLeader<R>(
  { process, suspends, timeoutUs, leader }: Requester,
  message: LeaderRequest,
  done: (result: R) => void,
  timedOut: () => void,
): void {
  const { simulation } = process.vm;
  const deadlineUs = simulation.nowUs + timeoutUs;
  const attempt = (node: string): void => {
    const leftUs = deadlineUs - simulation.nowUs;
    if (leftUs <= 0) return timedOut();
    const outcome: CallOutcome<CommandAnswer> = {
      reply: (answer) => {
        if ('redirect' in answer) attempt(answer.redirect);
        else if ('ok' in answer) done(answer.ok as R);
        else again();
      },
      failed: (reason) => {
        if (reason === 'timeout') timedOut();
        else again();
      },
      timeoutUs: leftUs,
    };
    const to = addressMember(node, METADATA_GROUP);
    if (suspends) process.call(to, message, outcome);
    else process.ask(to, message, outcome);
  };
  const again = (): void => {
    const pauseUs = Math.min(RETRY_INTERVAL_US, Math.max(0, deadlineUs - simulation.nowUs));
    const next = (): void => attempt(leader());
    if (suspends) process.sleep(pauseUs, next);
    else simulation.after(pauseUs, Priority.timer, () => process.deliverUrgent(next));
  };
  attempt(leader());
}
