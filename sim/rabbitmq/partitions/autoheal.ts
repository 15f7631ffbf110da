/**
 * Autoheal: once all nodes are connected again, the leader chooses a winning side, and every node of the other sides
 * restarts its application (PAR-16 to PAR-27). Autoheal is a state machine inside the node monitor. So the monitor does
 * no other work during the decision and during the wait for the losers' Mnesia.
 */
import { perform, wait, type Task } from '../../kernel/task.ts';
import { rulesByName } from '../../catalog/rules/registry.ts';
import type { CallRequest } from '../../world/erlang/message.ts';
import type { AutohealActions } from './autoheal-actions.ts';
import type { AutohealMemory } from './outside-process.ts';

const { PAR_16, PAR_18, PAR_19, PAR_20, PAR_21, PAR_22, PAR_23, PAR_25, PAR_34, PAR_35 } = rulesByName;

type AutohealState =
  | { readonly is: 'not_healing' }
  | {
      readonly is: 'winner_waiting';
      readonly outstanding: readonly string[];
      readonly losers: readonly string[];
    }
  | { readonly is: 'leader_waiting'; readonly winner: string; readonly losers: readonly string[] }
  | { readonly is: 'restarting' };

export type AutohealMessage =
  | { readonly type: 'request_start'; readonly node: string }
  | { readonly type: 'become_winner'; readonly losers: readonly string[] }
  | { readonly type: 'winner_is'; readonly winner: string }
  | { readonly type: 'report_autoheal_status' }
  | { readonly type: 'autoheal_finished'; readonly winner: string };

/** The status that a node monitor sends to another node monitor. */
export interface MonitorStatus {
  readonly partitions: readonly string[];
  readonly nodes: readonly string[];
}

export type StatusCall = CallRequest<'status', MonitorStatus>;

/** The status of each node monitor that was asked. Null: the monitor could not answer. */
export type Statuses = ReadonlyMap<string, MonitorStatus | null>;

export class Autoheal {
  private state: AutohealState = { is: 'not_healing' };

  constructor(
    private readonly actions: AutohealActions,
    memory: AutohealMemory,
  ) {
    if (memory === null) return;
    // This node leads the healing and was a loser itself. So this node asks the winner whether the healing is over.
    this.state = { is: 'leader_waiting', ...memory };
    actions.tell(memory.winner, { type: 'report_autoheal_status' });
  }

  /** Asks the leader to start healing: all nodes are connected, and this node knows of a partition (PAR-16). */
  maybeStart(): void {
    if (this.state.is !== 'not_healing') return;
    this.actions.markRule(PAR_16);
    const leader = this.leader();
    this.actions.noteRequest(leader);
    this.actions.tell(leader, { type: 'request_start', node: this.actions.self });
  }

  private leader(): string {
    this.actions.markRule(PAR_18);
    return this.actions.members().toSorted()[0]!;
  }

  handle(request: AutohealMessage): void {
    if (this.state.is === 'restarting') return;
    switch (request.type) {
      case 'request_start':
        return this.takeRequest();
      case 'become_winner':
        return this.becomeWinner(request.losers);
      case 'winner_is':
        return this.lose(request.winner);
      case 'report_autoheal_status':
        if (this.state.is === 'not_healing') this.tellFinished();
        return;
      case 'autoheal_finished':
        if (this.state.is === 'leader_waiting' && this.state.winner === request.winner) this.idle();
        if (this.state.is !== 'not_healing') return this.actions.crashMonitor();
        return this.actions.noteFinish();
      default:
        return request satisfies never;
    }
  }

  private idle(): void {
    this.state = { is: 'not_healing' };
  }

  // --- the leader ------------------------------------------------------------------------------------------

  private takeRequest(): void {
    const { actions } = this;
    if (this.state.is !== 'not_healing') return;
    if (actions.behaviour.healsListedPartitionsOnly === true && actions.partitions().length === 0)
      actions.markRule(PAR_34);
    else perform(this.checkOthers());
  }

  private *checkOthers(): Task {
    const { actions } = this;
    actions.markRule(PAR_19);
    const members = actions.members();
    const others = members.filter((node) => node !== actions.self);
    const answers = yield* wait<Statuses>((answered) => actions.askStatus(others, answered));
    const silent = others.filter((node) => answers.get(node) === null);
    if (silent.length > 0) return actions.noteDenial(`local nodes down: ${silent.join(' ')}`);
    const disconnected = others.filter((node) =>
      members.some((member) => !answers.get(node)!.nodes.includes(member)),
    );
    if (disconnected.length > 0)
      return actions.noteDenial(`remote nodes disconnected: ${disconnected.join(' ')}`);
    const views: [string, readonly string[]][] = [[actions.self, actions.partitions()]];
    for (const node of others) views.push([node, answers.get(node)!.partitions]);
    yield* this.decide(computePartitions(members, views));
  }

  private *decide(partitions: readonly (readonly string[])[]): Task {
    const { actions } = this;
    actions.markRule(PAR_20);
    const counts = yield* wait<ReadonlyMap<string, number>>((counted) =>
      actions.countConnections(partitions.flat(), counted),
    );
    const valued = partitions.map((nodes) => ({
      nodes,
      connections: nodes.reduce((sum, node) => sum + (counts.get(node) ?? 0), 0),
    }));
    valued.sort(
      (a, b) =>
        b.connections - a.connections || b.nodes.length - a.nodes.length || compareLists(b.nodes, a.nodes),
    );
    const winner = valued[0]!.nodes[0]!;
    const losers = valued.slice(1).flatMap((partition) => partition.nodes);
    if (valued.some(({ nodes }) => nodes.length > valued[0]!.nodes.length)) actions.markRule(PAR_21);
    const shown = partitions.map((nodes) => `[${nodes.join(' ')}]`).join(' ');
    actions.noteWinner(winner, losers, shown);
    if (winner === actions.self) this.becomeWinner(losers);
    else {
      actions.tell(winner, { type: 'become_winner', losers });
      this.state = { is: 'leader_waiting', winner, losers };
    }
  }

  // --- the winner ------------------------------------------------------------------------------------------

  private becomeWinner(losers: readonly string[]): void {
    const { actions } = this;
    actions.markRule(PAR_22);
    if (this.state.is === 'winner_waiting' && this.state.losers.join(' ') !== losers.join(' ')) {
      const before = this.state.losers;
      actions.noteAbort('partitions have changed');
      return this.finishAsWinner(before);
    }
    if (this.state.is === 'leader_waiting') return actions.crashMonitor();
    actions.askRunning(losers, (running) => {
      const down = losers.filter((node) => !running.includes(node));
      if (down.length > 0) return this.abort(down, losers);
      for (const loser of losers) actions.tell(loser, { type: 'winner_is', winner: actions.self });
      this.state = { is: 'winner_waiting', outstanding: losers, losers };
    });
  }

  /** Ends the winner's part. The losers may start as soon as their Mnesia is down everywhere (PAR-23). */
  private finishAsWinner(losers: readonly string[]): void {
    const { actions } = this;
    actions.markRule(PAR_23);
    this.idle();
    actions.awaitMnesiaDown(
      losers,
      (stillUp) => {
        for (const loser of stillUp) actions.tell(loser, { type: 'winner_is', winner: actions.self });
      },
      () => {
        for (const loser of losers) actions.safeToStart(loser);
        this.tellFinished();
      },
    );
  }

  private tellFinished(): void {
    this.actions.tell(this.leader(), { type: 'autoheal_finished', winner: this.actions.self });
  }

  private abort(down: readonly string[], losers: readonly string[]): void {
    this.actions.markRule(PAR_25);
    this.actions.noteAbort(`${down.join(' ')} down`);
    this.finishAsWinner(losers.filter((node) => node !== this.actions.self));
  }

  // --- a loser ---------------------------------------------------------------------------------------------

  private lose(winner: string): void {
    if (this.state.is === 'winner_waiting') {
      if (this.actions.behaviour.waitingWinnerYields !== true) return this.actions.crashMonitor();
      this.actions.markRule(PAR_35);
    }
    if (this.state.is === 'leader_waiting' && this.state.winner !== winner)
      return this.actions.crashMonitor();
    const memory: AutohealMemory =
      this.state.is === 'leader_waiting' ? { winner: this.state.winner, losers: this.state.losers } : null;
    this.state = { is: 'restarting' };
    this.actions.noteRestart(winner);
    this.actions.restartSelf(winner, memory);
  }

  // --- deaths ----------------------------------------------------------------------------------------------

  /** Reacts when the application of a peer goes down. */
  rabbitDown(node: string): void {
    if (this.state.is === 'winner_waiting') {
      const outstanding = this.state.outstanding.filter((loser) => loser !== node);
      if (outstanding.length === 0 && this.state.outstanding.length > 0)
        this.finishAsWinner(this.state.losers);
      else this.state = { ...this.state, outstanding };
    } else if (this.state.is === 'leader_waiting' && this.state.winner === node) {
      this.abort([node], this.state.losers);
    }
  }

  /** Reacts when a peer's VM goes down or becomes unreachable (PAR-25). */
  nodeDown(node: string): void {
    switch (this.state.is) {
      case 'not_healing':
        return;
      case 'winner_waiting':
        return this.abort([node], this.state.losers);
      case 'leader_waiting':
        if (this.state.winner !== node) return;
        break;
      case 'restarting':
        break;
    }
    this.actions.markRule(PAR_25);
    this.actions.noteAbort(`${node} down`);
    this.idle();
  }
}

/** Compares two lists of nodes as Erlang does: element by element, and a longer list comes after its prefix. */
function compareLists(a: readonly string[], b: readonly string[]): number {
  for (let index = 0; index < a.length && index < b.length; index++) {
    if (a[index]! < b[index]!) return -1;
    if (a[index]! > b[index]!) return 1;
  }
  return a.length - b.length;
}

/**
 * Calculates the partitions of a cluster from the reports of all nodes about the nodes that they share no state with
 * (PAR-19): all members begin in one set, and each report splits the sets further. `views` has the reports in the order
 * of the answers. The sets and their nodes keep their order, because the order decides ties later.
 */
export function computePartitions(
  members: readonly string[],
  views: readonly (readonly [string, readonly string[]])[],
): string[][] {
  let partitions: string[][] = [[...members]];
  for (const [node, cannotSee] of views) {
    const containing = partitions.find((nodes) => nodes.includes(node));
    if (containing === undefined) continue;
    const seen = containing.filter((other) => !cannotSee.includes(other));
    const unseen = containing.filter((other) => cannotSee.includes(other));
    if (seen.length === 0 || unseen.length === 0) continue;
    partitions = [seen, unseen, ...partitions.filter((nodes) => nodes !== containing)];
  }
  return partitions;
}
