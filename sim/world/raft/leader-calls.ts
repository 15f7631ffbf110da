/**
 * Calls to the leader of a group, through any of its members (`ra_server_proc:statem_call`). A follower names the
 * leader. A member that knows no leader keeps the call until it knows one. If a member does not answer in time, the
 * next one is asked.
 */
import type { ErlangProcess } from '../erlang/erlang-process.ts';
import {
  type CallCommand,
  type CommandAnswer,
  type LeaderRequest,
  type LogCommand,
  addressMember,
  UNREADABLE,
} from './raft-messages.ts';

export interface LeaderAnswer<T> {
  readonly value: T;
  readonly leader: string;
}

/** The error if there is no answer: no member has answered, or the leader has refused. */
export interface NoAnswer {
  readonly error: string;
  /** True if no member has a living process. */
  readonly nobody: boolean;
  /** The reason for which the last member did not answer; absent if the leader refused. */
  readonly last?: string;
}

type LeaderCallback<T> = (answer: LeaderAnswer<T> | NoAnswer) => void;

export interface LeaderCall {
  readonly caller: ErlangProcess;
  readonly group: string;
  /** Nodes of the members, in the order in which they are asked. */
  readonly members: readonly string[];
  readonly timeoutUs: number;
  /** True if the caller is blocked meanwhile. Default: true. */
  readonly suspends?: boolean;
}

function callLeader<T>(call: LeaderCall, request: LeaderRequest, done: LeaderCallback<T>): void {
  const { caller, group, members, timeoutUs, suspends = true } = call;
  const left = [...members];
  let nobody = true;
  let last = 'noproc';
  const tryNext = (): void => {
    const node = left.shift();
    if (node === undefined) done({ error: 'no_more_servers_to_try', nobody, last });
    else ask(node);
  };
  const outcome = {
    reply: (answer: CommandAnswer): void => {
      if ('redirect' in answer) ask(answer.redirect);
      else if ('error' in answer) done({ error: answer.error, nobody: false });
      else done({ value: answer.ok as T, leader: answer.leader });
    },
    failed: (reason: string): void => {
      // A leader that crashes by this command would take the next member along. So the caller does not ask again.
      if (reason === UNREADABLE) return done({ error: reason, nobody: false, last: reason });
      nobody &&= reason === 'noproc';
      last = reason;
      tryNext();
    },
    timeoutUs,
  };
  const ask = (node: string): void => {
    if (suspends) caller.call(addressMember(node, group), request, outcome);
    else caller.ask(addressMember(node, group), request, outcome);
  };
  tryNext();
}

/** Sends a command and waits until it is applied. `nearest`: the member on the caller's node answers. */
export function processCommand<T>(
  call: LeaderCall,
  command: LogCommand,
  done: LeaderCallback<T>,
  answeredBy: CallCommand['answeredBy'] = 'leader',
): void {
  callLeader(call, { type: 'ra_call', command, answeredBy }, done);
}

/** Asks the leader for the members of its group. */
export function askLeader(call: LeaderCall, done: LeaderCallback<readonly string[]>): void {
  callLeader(call, { type: 'ra_members' }, done);
}

/** Adds a member to the group, or removes one. */
export function changeMembers(
  call: LeaderCall,
  change: 'join' | 'leave',
  node: string,
  done: LeaderCallback<unknown>,
): void {
  callLeader(call, { type: `ra_${change}`, node }, done);
}

/** Asks the leader to hand its role to the member on `to`. */
export function transferLeadership(call: LeaderCall, to: string, done: LeaderCallback<unknown>): void {
  const because = call.caller.vm.why.acts(call.caller);
  callLeader(call, { type: 'transfer_leadership', to, because }, done);
}
