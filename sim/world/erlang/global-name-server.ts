/**
 * `global_name_server`. On every new connection, the name servers of the two VMs greet each other, lock the nodes that
 * both know, and exchange their names. Then they are in step, and `global:sync` does not wait for the other node any
 * more. Each server tells the nodes that it knew before about the new node, and these get in step with the new node
 * without a greeting. Global names are left out, because RabbitMQ does not use them. The locks that let only one pair
 * of nodes agree at a time are left out too.
 *
 * Two errors can happen, and last as long as the connection unless RabbitMQ steps in:
 * - A greeting for a lost connection travels on the next connection, beside the right greeting. Each side then assumes
 * that the other side starts again, cancels, and greets again, without end (NET-24).
 * - A server that has heard of a node from a third node does not greet it when it comes back. If the node had not
 * noticed the loss of the connection, or if its message was lost in a failed dial, it sends nothing more (NET-25).
 */
import { allAtOnce } from '../../kernel/callbacks.ts';
import type { EventHandle } from '../../kernel/virtual-clock.ts';
import { rulesByName } from '../../catalog/rules/registry.ts';
import { ErlangProcess } from './erlang-process.ts';
import { defineName, type CallFrom, type CallRequest, type Message, type NodeMessage } from './message.ts';
import type { Vm } from './vm.ts';

const { NET_24, NET_25 } = rulesByName;

export const GLOBAL_NAME_SERVER = defineName<Word, NameServerCall>('global_name_server');

/**
 * Delay before the locker sets a lock, to let other nodes go first. A node that knows no others waits for
 * `LOCK_ALONE_US`; otherwise the delay grows with each known node.
 */
const LOCK_ALONE_US = 200_000;
const LOCK_OTHERS_US = 1_000_000;
const LOCK_EACH_US = 100_000;
const LOCK_MOST_US = 3_000_000;
/** Attempts to connect to a node that a third node has named, after the first (`connect_retries`). */
const CONNECT_RETRIES = 5;

/** A message from the name server of another VM. `nodes` are the nodes that it knows. */
interface Word extends Message {
  readonly type:
    | 'init_connect'
    | 'cancel_connect'
    | 'lock_set'
    | 'resolved'
    | 'new_nodes'
    | 'in_sync'
    | 'start_over';
  readonly node: string;
  readonly nodes: readonly string[];
}

type Lock = Readonly<{ type: 'lock' }>;

/** A call to a name server. It answers when every node that it is connected to has answered it or is gone. */
export interface AskAround extends CallRequest<'ask_around', true> {
  /** Longest time to wait for each node; null: no limit. */
  readonly patienceUs: number | null;
}

type NameServerMailbox = NodeMessage | Word | Lock;
type NameServerCall = AskAround | CallRequest<'are_you_there', true>;

const ARE_YOU_THERE: Message<'are_you_there'> = { type: 'are_you_there' };

interface PendingSync {
  readonly nodes: Set<string>;
  readonly done: () => void;
}

export class GlobalNameServer extends ErlangProcess<NameServerMailbox, NameServerCall> {
  /** Nodes of the same partition: this server has agreed with them or has heard of them. */
  private readonly known = new Set<string>();
  private readonly inStep = new Set<string>();
  /** Nodes that this server has greeted without an agreement yet. `answered`: their greeting has come too. */
  private readonly greeted = new Map<string, 'alone' | 'answered' | 'at odds'>();
  private locker: EventHandle = 0;
  private syncers: PendingSync[] = [];

  constructor(vm: Vm) {
    super(vm, GLOBAL_NAME_SERVER);
    vm.register(GLOBAL_NAME_SERVER, this);
    vm.monitorNodes(this);
  }

  /** Connected nodes that this node is not in step with. */
  get blockedBy(): readonly string[] {
    return this.vm.netKernel.connectedNodes().filter((node) => !this.inStep.has(node));
  }

  /** `global:sync`: calls `done` when this node is in step with all nodes that are connected now, maybe at once. */
  sync(done: () => void): void {
    const nodes = new Set(this.blockedBy);
    if (nodes.size === 0) done();
    else this.syncers.push({ nodes, done });
  }

  /** Makes both sides of each missing handshake start over, as if their connection were new (CLU-29). */
  repeatHandshakes(): void {
    for (const node of this.blockedBy) {
      if (this.greeted.get(node) === 'at odds') continue;
      this.tell(node, 'start_over');
      this.startOver(node);
    }
  }

  private startOver(node: string): void {
    this.forget(node);
    this.greet(node);
  }

  protected handleMessage(message: NameServerMailbox): void {
    switch (message.type) {
      case 'nodeup':
        if (this.known.has(message.node)) this.vm.markRule(NET_25);
        else this.greet(message.node);
        return;
      case 'nodedown':
        return this.forget(message.node);
      case 'lock':
        return this.lock();
      default:
        this.hear(message);
    }
  }

  /**
   * Asks all other connected nodes and waits for silent ones. Stands for two operations that work alike: setting a lock
   * of `global`, and asking for the running nodes.
   */
  protected override handleCall(request: NameServerCall, from: CallFrom<NameServerCall>): void {
    if (request.type === ARE_YOU_THERE.type) return this.reply(from, true);
    const { patienceUs } = request;
    const others = this.vm.netKernel.connectedNodes().filter((node) => node !== from.pid.node);
    const ask = (node: string, over: () => void): void => {
      const outcome = { reply: over, failed: over, ...(patienceUs !== null && { timeoutUs: patienceUs }) };
      this.ask({ node, name: GLOBAL_NAME_SERVER }, ARE_YOU_THERE, outcome);
    };
    allAtOnce(others, ask, () => this.reply(from, true));
  }

  private hear({ type, node, nodes }: Word): void {
    switch (type) {
      case 'init_connect':
        return this.takeGreeting(node);
      case 'cancel_connect':
        return this.fallOutWith(node);
      case 'lock_set':
        if (this.greeted.get(node) !== 'answered') return;
        this.tell(node, 'resolved');
        return this.agree(node, nodes);
      case 'resolved':
        // A node that has heard of the sender from a third node meanwhile is in step with it all the same.
        if (this.greeted.get(node) === 'answered') this.agree(node, nodes);
        else this.stepWith(node);
        return;
      case 'new_nodes':
        return this.countIn(nodes.filter((each) => each !== this.vm.node && !this.known.has(each)));
      case 'start_over':
        return this.startOver(node);
      case 'in_sync':
        return this.takeAsAgreed(node);
      default:
        return type satisfies never;
    }
  }

  private tell(node: string, type: Word['type'], nodes: readonly string[] = [...this.known]): void {
    const word: Word = { type, node: this.vm.node, nodes };
    this.send({ node, name: GLOBAL_NAME_SERVER }, word);
  }

  private greet(node: string): void {
    this.greeted.set(node, 'alone');
    this.tell(node, 'init_connect');
  }

  private takeGreeting(node: string): void {
    const talk = this.greeted.get(node);
    if (talk === undefined) return;
    if (talk === 'alone') {
      this.greeted.set(node, 'answered');
      return this.waitToLock();
    }
    this.tell(node, 'cancel_connect');
    this.fallOutWith(node);
  }

  private fallOutWith(node: string): void {
    this.vm.markRule(NET_24);
    this.greeted.set(node, 'at odds');
  }

  /** Starts the locker's delay again. Every message to the locker does so. */
  private waitToLock(): void {
    this.cancelTimer(this.locker);
    const others = this.known.size;
    const delayUs =
      others === 0 ? LOCK_ALONE_US : Math.min(LOCK_OTHERS_US + others * LOCK_EACH_US, LOCK_MOST_US);
    this.locker = this.startTimer(delayUs, { type: 'lock' });
  }

  private lock(): void {
    for (const [node, talk] of this.greeted) {
      if (talk !== 'answered') continue;
      this.tell(node, 'lock_set');
      return this.waitToLock();
    }
  }

  /** Joins the partitions of two nodes: this node now knows the other node and all nodes that the other knows. */
  private agree(node: string, theirs: readonly string[]): void {
    const before = [...this.known];
    this.greeted.delete(node);
    this.known.add(node);
    for (const each of before) this.tell(each, 'new_nodes', [node, ...theirs]);
    this.countIn(theirs.filter((each) => each !== this.vm.node));
    this.stepWith(node);
  }

  /** Adds nodes that a third node has named. They are notified, and no greeting is needed. */
  private countIn(nodes: readonly string[]): void {
    for (const node of nodes) {
      this.greeted.delete(node);
      this.known.add(node);
      this.reach(node, CONNECT_RETRIES);
    }
  }

  /**
   * Notifies a node that this server knows it, as soon as the two are connected. Gives the node up after some attempts.
   */
  private reach(node: string, retries: number): void {
    this.vm.netKernel.ping(node, (isConnected) => {
      if (!this.alive) return;
      if (isConnected) this.tell(node, 'in_sync');
      else if (retries > 0) this.reach(node, retries - 1);
      else this.deliver({ type: 'nodedown', node, reason: 'noconnection' });
    });
  }

  /**
   * Gets in step with a node that has heard of this node from a third one. If the two were about to agree, the third
   * node's message is for this node as well.
   */
  private takeAsAgreed(node: string): void {
    const wereTalking = this.greeted.get(node) === 'answered';
    this.greeted.delete(node);
    this.stepWith(node);
    if (wereTalking) this.countIn([node]);
  }

  private stepWith(node: string): void {
    this.inStep.add(node);
    this.release(node);
  }

  private forget(node: string): void {
    this.known.delete(node);
    this.inStep.delete(node);
    this.greeted.delete(node);
    this.release(node);
  }

  /** Ends all waits for this node. */
  private release(node: string): void {
    for (const { nodes } of this.syncers) nodes.delete(node);
    const ready = this.syncers.filter(({ nodes }) => nodes.size === 0);
    if (ready.length === 0) return;
    this.syncers = this.syncers.filter(({ nodes }) => nodes.size > 0);
    for (const { done } of ready) done();
  }
}

/** Starts the name server of a VM, together with its distribution. */
export function startNameServer(vm: Vm): GlobalNameServer {
  return new GlobalNameServer(vm);
}
