/**
 * Memory and disk alarms (`rabbit_alarm`, BRK-44). Each node tells the other nodes of its own alarms, and tells its
 * connections of all alarms that it knows. In RabbitMQ, nodes first register with each other to receive alarms. The
 * simulator only sends a registration that could bring an alarm back (OVR-5): a cluster without alarms sends nothing.
 */
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { defineName, type Message, type Pid } from '../../../world/erlang/message.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { alarmCleared, alarmSet } from '../../../world/records/cluster.ts';
import type { Resource } from '../../../world/records/resources.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { NO_RECORD, pickEarliestRecord, type RecordNumber } from '../../../kernel/record-values.ts';
import type { ConserveResources } from '../channel-messages.ts';
import type { NodeContext } from '../node-context.ts';
import { cite, type CitedSettings } from '../../../world/records/reasons.ts';

const { BRK_44 } = rulesByName;

const NAME = defineName<AlarmMessage>('rabbit_alarm');

export type { Resource };

/** Message from node to node about an alarm of the sender. */
interface RemoteAlarm extends Message {
  readonly type: 'remote_alarm';
  readonly node: string;
  readonly resource: Resource;
  /** The record of the alarm; `NO_RECORD` if it has cleared. */
  readonly alarm: RecordNumber;
}

/** Asks a node for its alarms. */
interface AlarmRegistration extends Message<'register'> {
  readonly node: string;
}

type AlarmMessage = RemoteAlarm | AlarmRegistration;

export class Alarms extends ErlangProcess<AlarmMessage> {
  /** The records of the alarms of each node. */
  private readonly alarmed = new Map<string, Map<Resource, RecordNumber>>();
  private readonly connections = new Set<Pid<ConserveResources>>();
  /** The peers that the node monitor has seen come up. After a partition, Mnesia may not list them as running. */
  private readonly peers = new Set<string>();

  constructor(private readonly context: NodeContext) {
    super(context.vm, NAME);
    context.vm.register(NAME, this);
  }

  static find(vm: Vm): Alarms | undefined {
    const running = vm.whereis(NAME);
    return running instanceof Alarms ? running : undefined;
  }

  /** The resources that have an alarm now. The connection is notified of every change until `unregister`. */
  register(connection: Pid<ConserveResources>): readonly Resource[] {
    this.connections.add(connection);
    return [...new Set([...this.alarmed.values()].flatMap((resources) => [...resources.keys()]))];
  }

  unregister(connection: Pid<ConserveResources>): void {
    this.connections.delete(connection);
  }

  /** Every alarm that this node knows, its own included. */
  list(): { readonly node: string; readonly resource: Resource }[] {
    return [...this.alarmed].flatMap(([node, resources]) =>
      [...resources.keys()].map((resource) => ({ node, resource })),
    );
  }

  /** The record of the oldest alarm that this node knows; `NO_RECORD` if there is none. */
  get oldest(): RecordNumber {
    const alarms = [...this.alarmed.values()].flatMap((resources) => [...resources.values()]);
    return pickEarliestRecord(alarms);
  }

  /** The same among the alarms for one resource. */
  findOldest(resource: Resource): RecordNumber {
    const alarms = [...this.alarmed.values()].flatMap((resources) => resources.get(resource) ?? []);
    return pickEarliestRecord(alarms);
  }

  /** Returns whether this node itself has an alarm for the resource. */
  isSet(resource: Resource): boolean {
    return this.alarmed.get(this.context.node)?.has(resource) === true;
  }

  /** Sets or clears an alarm of this node. Called by the node's own resource monitors. */
  change(resource: Resource, isSet: boolean, because = NO_RECORD, limit: CitedSettings = {}): void {
    const { context } = this;
    if (this.isSet(resource) === isSet) return;
    this.vm.markRule(BRK_44);
    const { journal } = this.vm.simulation;
    const [nodeId, resourceId] = [context.intern(context.node), context.intern(resource)];
    let alarm = NO_RECORD;
    if (isSet)
      alarm = cite(
        journal,
        journal.record(alarmSet, { node: nodeId, resource: resourceId, because }),
        'node',
        context.node,
        limit,
      );
    else journal.record(alarmCleared, { node: nodeId, resource: resourceId });
    this.note(context.node, resource, alarm);
    const connected = [...this.peers].filter((peer) => this.vm.netKernel.isConnected(peer));
    for (const node of new Set([...context.database.runningNodes(), ...connected]))
      if (node !== context.node) this.tell(node, resource, alarm);
  }

  /** Exchanges alarms with a node whose application has started, or is reachable again. */
  nodeUp(node: string): void {
    this.peers.add(node);
    this.tellAll(node);
    // A busy node monitor may have cleared an alarm that the peer had already sent again.
    if (this.alarmed.has(node))
      this.send({ node, name: NAME }, { type: 'register', node: this.context.node });
  }

  nodeDown(node: string): void {
    this.peers.delete(node);
    for (const [resource] of [...(this.alarmed.get(node) ?? [])]) this.note(node, resource, NO_RECORD);
  }

  protected handleMessage(message: AlarmMessage): void {
    if (message.type === 'register') this.tellAll(message.node);
    else this.note(message.node, message.resource, message.alarm);
  }

  private tellAll(node: string): void {
    for (const [resource, alarm] of this.alarmed.get(this.context.node) ?? [])
      this.tell(node, resource, alarm);
  }

  private tell(node: string, resource: Resource, alarm: RecordNumber): void {
    const message: RemoteAlarm = { type: 'remote_alarm', node: this.context.node, resource, alarm };
    this.send({ node, name: NAME }, message);
  }

  private note(node: string, resource: Resource, alarm: RecordNumber): void {
    const resources = this.alarmed.get(node) ?? new Map<Resource, RecordNumber>();
    if (alarm === NO_RECORD) resources.delete(resource);
    else resources.set(resource, alarm);
    this.alarmed.set(node, resources);
    const conserve = [...this.alarmed.values()].some((those) => those.has(resource));
    const message: ConserveResources = { type: 'conserve_resources', resource, conserve };
    for (const connection of this.connections) this.send(connection, message);
  }
}
