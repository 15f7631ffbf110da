/** What the MQTT connections of one node share: the client IDs in use (MQ-18) and the retained messages (MQ-15). */
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { defineName, type Message, type Pid } from '../../../world/erlang/message.ts';
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { readRetainedSyncUs } from './settings.ts';

const { MQ_15, MQ_18 } = rulesByName;

/** Message to a connection: a newer one has its client ID. */
export interface TakenOver extends Message<'taken_over'> {
  /** For records only: the name of the newer client. */
  readonly client: string;
}

interface ClientIdClaim extends Message<'client_id_claimed'> {
  readonly clientId: string;
  readonly by: Pid;
  readonly client: string;
}

const SYNC: Message<'sync'> = { type: 'sync' };

const NAME = defineName<ClientIdClaim>('rabbit_mqtt');
const RETAINED_FILE = 'mqtt_retained';

/** Client IDs and topics are resource names, so that each virtual host has its own. */
export class MqttNode extends ErlangProcess<ClientIdClaim | typeof SYNC> {
  private readonly connections = new Map<string, Set<Pid<TakenOver>>>();
  private readonly retained: Map<string, BasicMessage>;
  private isSyncDue = false;
  private hasChangedLately = false;

  constructor(private readonly context: NodeContext) {
    super(context.vm, NAME);
    context.vm.register(NAME, this);
    this.retained = new Map(this.vm.disk.read<Map<string, BasicMessage>>(RETAINED_FILE));
  }

  /** Registers a connection, and has the older ones of its client ID closed without waiting for that. */
  claim(clientId: string, by: Pid<TakenOver>, client: string): void {
    getOrInsert(this.connections, clientId, () => new Set()).add(by);
    const claim: ClientIdClaim = { type: 'client_id_claimed', clientId, by, client, outlastsReset: true };
    this.closeOthers(claim);
    for (const node of this.vm.connectedNodes()) this.send({ node, name: NAME }, claim);
  }

  release(clientId: string, by: Pid<TakenOver>): void {
    const holders = this.connections.get(clientId);
    holders?.delete(by);
    if (holders?.size === 0) this.connections.delete(clientId);
  }

  private closeOthers({ clientId, by, client }: ClientIdClaim): void {
    for (const holder of this.connections.get(clientId) ?? []) {
      if (holder === by) continue;
      this.vm.markRule(MQ_18);
      this.send(holder, { type: 'taken_over', client });
    }
  }

  /** An empty message removes the topic's retained message. */
  retain(topic: string, message: BasicMessage): void {
    this.vm.markRule(MQ_15);
    if (message.bodyBytes === 0) this.retained.delete(topic);
    else this.retained.set(topic, message);
    this.hasChangedLately = true;
    if (!this.isSyncDue) this.syncLater();
  }

  private syncLater(): void {
    this.isSyncDue = true;
    this.startTimer(readRetainedSyncUs(this.context.config), SYNC);
  }

  /** DETS only saves a table that has not changed for a whole interval. */
  private syncIfQuiet(): void {
    if (this.hasChangedLately) this.syncLater();
    else this.sync();
    this.hasChangedLately = false;
  }

  /** The store is a plain lookup, so a filter with a wildcard finds nothing. */
  findRetained(filter: string): BasicMessage | undefined {
    return this.retained.get(filter);
  }

  protected handleMessage(message: ClientIdClaim | typeof SYNC): void {
    if (message.type === 'sync') this.syncIfQuiet();
    else this.closeOthers(message);
  }

  private sync(): void {
    if (this.isSyncDue) this.vm.disk.write(RETAINED_FILE, new Map(this.retained));
    this.isSyncDue = false;
  }

  protected override onExit(): void {
    this.sync();
  }
}
