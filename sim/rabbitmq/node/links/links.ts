/**
 * All shovels and federation links of one node. The links start with the application and stop before its queues. If a
 * scenario has no links, its nodes have no such processes.
 */
import { defineName } from '../../../world/erlang/message.ts';
import type { FieldValue } from '../../broker/amqp/basic-message.ts';
import type { FederationEvents, NodeContext, PolicyChange } from '../../broker/node-context.ts';
import { rabbitQueue } from '../../broker/queue-record.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { allAtOnce, inTurn } from '../../../kernel/callbacks.ts';
import { perform } from '../../../kernel/task.ts';
import { toQueueKey } from '../../../world/records/queue-key.ts';
import {
  toPlainName,
  toResourceName,
  toDisplayName,
  getVhost,
} from '../../../world/records/resource-name.ts';
import { Federation, FEDERATION_SUPERVISORS } from './federation.ts';
import { CLIENT_STOPPED } from './link-worker.ts';
import type { LinkContext, LinkStatus } from './link-context.ts';
import { LinkSupervisor, type LinkRestart } from './link-supervisor.ts';
import {
  callSupervisor,
  MirroredSupervisor,
  stopSupervisor,
  type MirroredSupervisorName,
} from './mirrored-supervisor.ts';
import {
  components,
  deleteParameter,
  listParameters,
  readParameter,
  writeParameter,
  type ParameterKey,
  type ParameterRecord,
} from './parameters.ts';
import type { ConsumerState } from './queue-link.ts';
import { readShovel, readStaticShovel, type ShovelDefinition } from './shovel-definition.ts';
import { ShovelWorker } from './shovel.ts';
import { isFederated } from './upstream.ts';
import { SECOND_US } from '../../../time.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';

const { BRK_87, BRK_89, BRK_92 } = rulesByName;

const SHOVELS: MirroredSupervisorName = defineName('rabbit_shovel_dyn_worker_sup_sup');
const STATIC_SHOVELS: MirroredSupervisorName = defineName('rabbit_shovel_worker_sup');

/** The settings of the node's plugins for shovels and federation. */
export interface LinkSettings extends Omit<LinkContext, 'context' | 'statuses' | 'alarms'> {
  /** The shovels in `advanced.config`. These shovels are the same on every node of the cluster. */
  readonly staticShovels: readonly { readonly name: string; readonly value: FieldValue }[];
}

export class NodeLinks implements FederationEvents {
  private readonly home: LinkContext;
  private supervisors: readonly MirroredSupervisor[] = [];
  private federation: Federation | undefined;

  constructor(
    context: NodeContext,
    private readonly settings: LinkSettings,
    alarms: LinkContext['alarms'],
  ) {
    this.home = { context, statuses: new Map(), alarms, ...settings };
  }

  /** Starts all links. Called when the application is up. */
  start(): void {
    const { database } = this.home.context;
    const shovels = new MirroredSupervisor(this.home, SHOVELS, { start: (name) => this.startShovel(name) });
    this.federation = new Federation(this.home);
    const { exchanges, queues } = this.federation;
    this.supervisors = [shovels, exchanges, queues];
    if (!this.home.isSettingUp()) this.startStaticShovels();
    shovels.begin(listParameters(database, 'shovel').map(({ vhost, name }) => toResourceName(vhost, name)));
  }

  /** The set-up calls this after the topology, which a cluster that has run for a while already has. */
  startStaticShovels(): void {
    const statics = new MirroredSupervisor(this.home, STATIC_SHOVELS, {
      start: (name) => this.startStatic(name),
      isPermanent: true,
    });
    statics.begin(this.settings.staticShovels.map(({ name }) => name));
    this.supervisors = [...this.supervisors, statics];
  }

  /** The status of the links on this node. A link that has ended is listed with its last status. */
  status(kind: LinkStatus['kind']): readonly LinkStatus[] {
    return [...this.home.statuses.values()].filter((status) => status.kind === kind);
  }

  /** Stops the links on this node in order. Calls `done` when the last connection is closed. */
  stop(caller: ErlangProcess, done: () => void): void {
    const { supervisors, federation } = this;
    const { config, vm } = this.home.context;
    federation?.unsubscribe();
    if (federation !== undefined && federation.exchanges.listWorkers().length > 0) vm.markRule(BRK_89);
    const reason = config.stopDeletesUpstreamQueues ? 'shutdown' : CLIENT_STOPPED;
    this.supervisors = [];
    allAtOnce(supervisors, (supervisor, over) => stopSupervisor(caller, supervisor, reason, over), done);
  }

  /** Called when the node enters maintenance mode. `because` is the record of that step. */
  drain(because: RecordNumber): void {
    if (this.home.context.config.drainRestartsFederation) this.federation?.disconnectLinks(because);
  }

  /** Stops the links at the end of an experiment, without waiting for anything. */
  end(): void {
    this.federation?.unsubscribe();
    // This exit reason keeps the queues upstream. A link that ends in order deletes its queue with all messages.
    for (const supervisor of this.supervisors) supervisor.shutdown('end_of_experiment');
    this.supervisors = [];
  }

  exchangeDeclared(name: string): void {
    this.federation?.exchangeDeclared(name);
  }

  policiesChanged(caller: ErlangProcess, changes: readonly PolicyChange[], done: () => void): void {
    if (this.federation === undefined) done();
    else perform(this.federation.applyPolicyChanges(caller, changes), done);
  }

  /** Called by a queue's leader. Tells the queue's links on all nodes whether a consumer waits for messages. */
  consumerStateChanged(leader: ErlangProcess, queue: string, run: boolean): void {
    const { database, vm } = this.home.context;
    if (!isFederated(database.read(rabbitQueue, queue)?.policy ?? null)) return;
    const message: ConsumerState = { type: 'consumer_state', queue, run };
    // The links are in a process group, which spans connected nodes even if Mnesia is still partitioned.
    for (const node of [vm.node, ...vm.connectedNodes()].toSorted())
      leader.send({ node, name: FEDERATION_SUPERVISORS.queue }, message);
  }

  /** Starts a shovel. `id` is the shovel's name with its virtual host. */
  private startShovel(id: string): LinkSupervisor | null {
    const value = readParameter(this.home.context.database, toShovelKey(id));
    if (value === undefined) return null;
    return this.supervise(id, 'dynamic', readShovel(value).shovel);
  }

  private startStatic(name: string): LinkSupervisor | null {
    const found = this.settings.staticShovels.find((each) => each.name === name);
    return found === undefined ? null : this.supervise(name, 'static', readStaticShovel(found.value).shovel);
  }

  private supervise(id: string, type: 'dynamic' | 'static', shovel: ShovelDefinition): LinkSupervisor {
    const { context } = this.home;
    const recordName = toQueueKey(this.home.findCluster(context.node), id);
    return new LinkSupervisor(context.vm, `supervisor of shovel ${toDisplayName(id)}`, [
      {
        name: recordName,
        restart: chooseRestart(context, shovel),
        startWorker: () => new ShovelWorker(this.home, { id, recordName, type }, shovel),
        ended: (supervisor, reason) => {
          // A shovel that deletes itself after its work also deletes its parameter.
          this.home.statuses.delete(recordName);
          if (reason === 'autodelete')
            deleteParameter(context.database, supervisor, toShovelKey(id), () => {});
        },
      },
    ]);
  }

  /** Sets a parameter whose value has been checked. If the value is new, the links that it affects restart. */
  set(caller: ErlangProcess, record: ParameterRecord, done: () => void): void {
    const { database, vm } = this.home.context;
    writeParameter(database, caller, record, (hasChanged) => {
      if (hasChanged) return this.parameterChanged(caller, record, 'set', done);
      vm.markRule(BRK_92);
      done();
    });
  }

  /** Deletes a parameter. `done` is told whether the parameter existed. */
  clear(caller: ErlangProcess, key: ParameterKey, done: (found: boolean) => void): void {
    deleteParameter(this.home.context.database, caller, key, (found) => {
      if (found) this.parameterChanged(caller, key, 'cleared', () => done(true));
      else done(false);
    });
  }

  private parameterChanged(
    caller: ErlangProcess,
    key: ParameterKey,
    how: 'set' | 'cleared',
    done: () => void,
  ): void {
    if (key.component === 'shovel') {
      const id = toResourceName(key.vhost, key.name);
      const start = (): void => callSupervisor(caller, SHOVELS, { type: 'start_child', id }, done);
      const stop = { type: 'stop_child', id, because: caller.vm.why.acts(caller) } as const;
      callSupervisor(caller, SHOVELS, stop, how === 'set' ? start : done);
    } else if (this.federation === undefined) done();
    else perform(this.federation.applyParameterChange(caller, key, how), done);
  }

  /** Deletes all parameters of a virtual host that is being deleted, one after the other. */
  clearAllIn(caller: ErlangProcess, vhost: string, done: () => void): void {
    const { database } = this.home.context;
    const parameters = components.flatMap((component) => listParameters(database, component, vhost));
    inTurn(parameters, (parameter, next) => this.clear(caller, parameter, next), done);
  }
}

function toShovelKey(id: string): ParameterKey {
  return { vhost: getVhost(id), component: 'shovel', name: toPlainName(id) };
}

function chooseRestart(
  { config, vm }: NodeContext,
  { reconnectDelayS, source }: ShovelDefinition,
): LinkRestart {
  const delayUs = reconnectDelayS * SECOND_US;
  if (reconnectDelayS === 0) return { kind: 'temporary', delayUs };
  if (source.deleteAfter !== 'never') {
    if (!config.selfDeletingShovelsReconnect) return { kind: 'transient', delayUs };
    vm.markRule(BRK_87);
  }
  return { kind: 'permanent', delayUs };
}
