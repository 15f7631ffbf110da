/** The commands of the maintenance tools. `queue` and `stream` are the broker's names of a queue and a stream. */
import type { NodeListeners } from '../broker/connections/listeners.ts';
import type { NodeLinks } from './links/links.ts';
import { AMQP_PORT } from '../broker/amqp/methods.ts';
import { compilePattern } from '../broker/amqp/pattern.ts';
import { isBeingDrained, setDrained, excludeDrained } from '../broker/connections/maintenance.ts';
import type { NodeContext } from '../broker/node-context.ts';
import { rabbitQueue, type QueueRecord } from '../broker/queue-record.ts';
import type { OnlineReplicas, QueueType, ReplicaStatus } from '../broker/queue-type.ts';
import { DISTRIBUTION_PORT } from '../../world/erlang/net-kernel.ts';
import type { TaskProcess } from '../../world/erlang/task-process.ts';
import { inTurn } from '../../kernel/callbacks.ts';
import { perform, wait, type Task } from '../../kernel/task.ts';
import { getMirrors } from '../queues/classic/mirror-lists.ts';
import { listOnlineQueues } from '../queues/quorum/membership.ts';
import { toGroupName, toMemberName } from '../queues/quorum/queue-group.ts';
import type { QuorumMachine } from '../queues/quorum/quorum-machine.ts';
import { askStatus, type MemberStatus } from '../../world/raft/ask-status.ts';
import { Member } from '../../world/raft/member.ts';
import { DEFAULT_VHOST, toPlainName, toResourceName, getVhost } from '../../world/records/resource-name.ts';
import { rulesByName } from '../../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import { ApplicationCommands } from './application-commands.ts';
import type {
  Answered,
  BalanceRow,
  ClusterStatus,
  Critical,
  Done,
  GrowCommand,
  PortListener,
  MemberChange,
  RebalanceCommand,
} from './node-commands.ts';
import { changeEach, changeMember, findMembership, shrink } from './queue-operations.ts';
import type { MonitorStatus } from '../partitions/autoheal.ts';
import { NODE_MONITOR } from '../partitions/port.ts';
import { rebalance } from './rebalance.ts';
import { isReplicated } from '../broker/queue-facts.ts';
import { listRecords } from '../metadata/database.ts';

const { BRK_56, CLI_41, KB_66 } = rulesByName;

/** The explanation that clients get when `drain` closes their connection. */
const EXPLANATION = 'Node was put into maintenance mode';

const NOTHING_CRITICAL: Critical = { applies: true, queues: [] };

/** Time that a check gives each node to answer whether RabbitMQ runs there. */
const ANSWER_LIMIT_US = 10_000_000;

/** Asks each running node which of its members are online. A node that does not answer counts as down (KB-66). */
function askOnlineReplicas(
  { database, node, vm }: NodeContext,
  steps: TaskProcess,
  done: (online: OnlineReplicas) => void,
): void {
  const queues = listRecords(database, rabbitQueue).flatMap(({ name, quorum }) => (quorum ? name : []));
  const running = database.runningNodes();
  const answered = (online: OnlineReplicas): void => {
    if (online.size < running.length) vm.markRule(KB_66);
    done(online);
  };
  steps.callNodes(
    running,
    (other) => new Set(listOnlineQueues(other, queues, node)),
    answered,
    ANSWER_LIMIT_US,
  );
}

/** The queues and components that cannot spare this node. */
function findCritical(context: NodeContext, online: OnlineReplicas): Critical {
  const { database, queueTypes } = context;
  const queues = listRecords(database, rabbitQueue).filter(
    (record) => queueTypes.get(record.type)?.isCritical?.(context, record, online) === true,
  );
  const silent = database.runningNodes().filter((node) => !online.has(node));
  const components = [
    ...[...queueTypes.values()].flatMap((type) => type.criticalComponents?.(context, online) ?? []),
    ...(database.group?.isCritical(silent) === true ? ['rabbitmq_metadata'] : []),
  ];
  return { applies: true, queues: queues.map(({ name }) => name), components };
}

export class RabbitMaintenance extends ApplicationCommands {
  /** True while the application boots (`rabbit:is_booting/0`). */
  isBooting(): boolean {
    return this.node.state === 'booting';
  }

  /** Opens or closes the ports for clients. Existing connections stay. */
  setListeners(open: boolean, done: Done): void {
    const { application } = this.node;
    this.run(done, (_context, _steps, over) => {
      if (open) application!.listener.open();
      else application!.listener.close();
      over();
    });
  }

  /**
   * Starts the maintenance of this node (BRK-56): the mark that all nodes read, the listeners, the connections of
   * clients, and the node's replicas of queues. Leaders of classic queues stay where they are, as in RabbitMQ 3.10.
   */
  drain(done: Done): void {
    const { application } = this.node;
    this.change(done, (context, steps, over) => {
      context.vm.markRule(BRK_56);
      perform(runDrain(context, steps, application!.listener, application!.links), over);
    });
  }

  revive(done: Done): void {
    const { application } = this.node;
    this.change(done, (context, steps, over) => {
      context.vm.markRule(BRK_56);
      onEachType(context, steps, 'revive', () => {
        application!.listener.open();
        setDrained(context.database, steps, context.node, false, over);
      });
    });
  }

  /** All listeners, also suspended listeners. Empty while the application does not run. */
  listeners(): readonly PortListener[] {
    if (this.node.application?.isUp !== true) return [];
    return [
      { port: DISTRIBUTION_PORT, protocol: 'clustering' },
      { port: AMQP_PORT, protocol: 'amqp' },
    ];
  }

  /** Waits until the connected members have said whether they run, as `rabbit_nodes:list_running/0` does (CLI-41). */
  askPeers(done: Done): void {
    this.change(done, ({ database, vm }, steps, over) => {
      vm.markRule(CLI_41);
      const peers = vm.connectedNodes().filter((node) => database.members().includes(node));
      steps.callNodes(peers, () => true, over, ANSWER_LIMIT_US);
    });
  }

  /** The record of the oldest alarm that this node knows; `NO_RECORD` if there is none. */
  findAlarm(): RecordNumber {
    return this.node.application?.broker.alarms.oldest ?? NO_RECORD;
  }

  /** True if a connection to the port is accepted. */
  accepts(port: number): boolean {
    const { vm } = this.node;
    return port === DISTRIBUTION_PORT ? vm !== null : vm?.machine.findAcceptor(port) !== undefined;
  }

  /**
   * The state machine's version that this node's member can run, and the version that the member runs. Null: no member.
   */
  machineVersions(queue: string): { readonly own: number; readonly effective: number } | null {
    const member = this.node.vm?.whereis(toGroupName(toResourceName(DEFAULT_VHOST, queue)));
    return member instanceof Member ? (member.stateMachine as QuorumMachine).runs : null;
  }

  /** True if a node runs, as far as this node knows. */
  sees(node: string): boolean {
    return this.node.application?.context.database.isRunning(node) === true;
  }

  /** The alarms of the whole cluster, as this node knows them. */
  alarms(): ClusterStatus['alarms'] {
    return this.node.application?.broker.alarms.list() ?? [];
  }

  /** True while this node is in maintenance mode. */
  isDrained(): boolean {
    const context = this.node.application?.context;
    return context !== undefined && isBeingDrained(context.database, context.node);
  }

  /** The nodes from which this node reports a partition. No other node is asked. */
  partitions(done: Answered<readonly string[]>): void {
    this.ask(done, [], ({ node }, steps, answer) =>
      steps.call(
        { node, name: NODE_MONITOR },
        { type: 'status' },
        { reply: ({ partitions }: MonitorStatus) => answer(partitions), failed: () => answer([]) },
      ),
    );
  }

  /** Mirrored queues led here that have no synchronised mirror on a running node. */
  mirrorSyncCritical(done: Answered<Critical>): void {
    this.ask(done, NOTHING_CRITICAL, (context, _steps, answer) => {
      const { database } = context;
      if (database.members().length === 1) return answer({ applies: false, why: 'single_node' });
      const queues = listRecords(database, rabbitQueue).filter((record) =>
        isMirrorSyncCritical(context, record),
      );
      answer({ applies: true, queues: queues.map(({ name }) => name) });
    });
  }

  /** Queues with a replica here that would have no majority without this replica. */
  quorumCritical(done: Answered<Critical>): void {
    this.ask(done, NOTHING_CRITICAL, (context, steps, answer) => {
      const { database, node } = context;
      if (database.members().length === 1) return answer({ applies: false, why: 'single_node' });
      if (isBeingDrained(database, node)) return answer({ applies: false, why: 'maintenance' });
      askOnlineReplicas(context, steps, (online) => answer(findCritical(context, online)));
    });
  }

  rebalance(command: RebalanceCommand, done: Answered<readonly BalanceRow[]>): void {
    this.ask(done, [], (context, steps, answer) => perform(rebalance(context, steps, command), answer));
  }

  /** The status of each member of a quorum queue, as the member itself reports it. */
  quorumStatus(queue: string, done: Answered<readonly MemberStatus[]>): void {
    this.onQueue(queue, done, [], ({ type, quorum }, _type, _context, steps, answer) => {
      if (quorum === undefined) return answer([], { reason: 'has_no_status', detail: type });
      const members = quorum.nodes.map((node) => toMemberName(queue, node));
      askStatus(steps, members, answer);
    });
  }

  /** The status of each member of the metadata store. Empty if the store is no Raft group. */
  storeStatus(done: Answered<readonly MemberStatus[]>): void {
    this.ask(done, [], ({ database }, steps, answer) => {
      if (database.group === undefined) answer([]);
      else database.group.askMembers(steps, answer);
    });
  }

  changeMember(change: 'add' | 'remove', queue: string, node: string, done: Done): void {
    this.run(done, (context, steps, over) =>
      changeMember(context, steps, { change, type: 'quorum', queue, node }, over),
    );
  }

  /** Moves the leader of a queue to a node. The answer is an error, or null. */
  transferLeadership(queue: string, node: string, done: Answered<string | null>): void {
    this.ask(done, null, (context, steps, answer) => {
      const record = context.database.read(rabbitQueue, queue);
      const type = record && context.queueTypes.get(record.type);
      if (record === undefined || type === undefined) answer('not_found');
      else if (type.name !== 'quorum' || type.leadership === undefined) answer('unsupported');
      else if (record.pid?.node === node) answer('already_leader');
      else type.leadership.transfer(context, steps, record, node, answer);
    });
  }

  /** Makes the member on this node the only member of a queue, by force. */
  keepOnlyThis(queue: string, done: Done): void {
    this.run(done, (context, steps, over) => {
      const record = context.database.read(rabbitQueue, queue);
      const membership = record && findMembership(context, record, 'quorum');
      const ended = (error: string | null): void =>
        over(error === null ? null : { reason: 'invalid', detail: error });
      if (membership?.keepOnlyThis === undefined) ended('not_found');
      else membership.keepOnlyThis(context, steps, record!, ended);
    });
  }

  /** Adds a member on a node to every queue that matches the patterns and the strategy. */
  grow(command: GrowCommand, done: Answered<readonly MemberChange[]>): void {
    const { node, strategy, queuePattern, vhostPattern } = command;
    this.ask(done, [], (context, steps, answer) => {
      const pattern = compilePattern(queuePattern);
      const vhosts = compilePattern(vhostPattern);
      const isThere = context.database.isRunning(node);
      const add = { change: 'add', type: 'quorum', node } as const;
      changeEach(context, steps, add, answer, ({ name }, members) => {
        const suits = strategy === 'all' || members.length % 2 === 0;
        const isNew = !members.includes(node);
        return (
          isThere && isNew && vhosts.matches(getVhost(name)) && suits && pattern.matches(toPlainName(name))
        );
      });
    });
  }

  shrink(node: string, done: Answered<readonly MemberChange[]>): void {
    this.ask(done, [], (context, steps, answer) => shrink(context, steps, 'quorum', node, answer));
  }
}

export class RabbitStreams extends ApplicationCommands {
  changeReplica(change: 'add' | 'remove', queue: string, node: string, done: Done): void {
    this.run(done, (context, steps, over) =>
      changeMember(context, steps, { change, type: 'stream', queue, node }, over),
    );
  }

  /** Restarts a stream. The answer is the node of the new writer. Null: there was none in time. */
  restart(stream: string, preferred: string | null, done: Answered<string | null>): void {
    this.onQueue(stream, done, null, (record, { leadership }, context, steps, answer) => {
      if (leadership?.restart === undefined) answer(null, { reason: 'has_no_members', detail: record.type });
      else leadership.restart(context, steps, record, preferred, answer);
    });
  }

  status(stream: string, done: Answered<readonly ReplicaStatus[]>): void {
    this.onQueue(stream, done, [], (record, { membership }, context, steps, answer) => {
      if (membership?.replicas === undefined) answer([], { reason: 'has_no_status', detail: record.type });
      else membership.replicas(context, steps, record, answer);
    });
  }
}

function* runDrain(
  context: NodeContext,
  steps: TaskProcess,
  listener: NodeListeners,
  links?: NodeLinks,
): Task {
  yield* wait((marked) => setDrained(context.database, steps, context.node, true, marked));
  const because = steps.vm.why.acts(steps);
  links?.drain(because);
  listener.close();
  listener.closeNetworkConnections(EXPLANATION, because);
  yield* wait((drained) => onEachType(context, steps, 'drain', drained));
  yield* wait((handedOver) => handOverStore(context, steps, handedOver));
}

/** Hands the leadership of the metadata store to a running node that is not under maintenance, if this node leads. */
function handOverStore({ database, node }: NodeContext, steps: TaskProcess, done: () => void): void {
  const others = excludeDrained(database, database.runningNodes()).filter((other) => other !== node);
  if (database.group === undefined) done();
  else database.group.handOver(steps, others, done);
}

/** Drains or revives one queue type after the other. */
function onEachType(
  context: NodeContext,
  steps: TaskProcess,
  change: 'drain' | 'revive',
  done: () => void,
): void {
  const work = (type: QueueType, next: () => void): void => {
    if (type[change] === undefined) next();
    else type[change](context, steps, next);
  };
  inTurn([...context.queueTypes.values()], work, done);
}

function isMirrorSyncCritical(context: NodeContext, record: QueueRecord): boolean {
  const { database, node } = context;
  return (
    record.type === 'classic' &&
    record.state !== 'crashed' &&
    record.exclusiveOwner === null &&
    record.pid?.node === node &&
    isReplicated(context, record) &&
    !getMirrors(record).syncSlavePids.some((pid) => database.isRunning(pid.node))
  );
}
