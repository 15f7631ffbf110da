/**
 * The delegates of a node (`delegate`, `delegate_sup`): 16 processes through which a sender on another node reaches
 * several processes here with one message (NET-13). A delegate passes each message on to all receivers, one after the
 * other. With a call, it waits for each answer before it asks the next receiver, and its other messages wait meanwhile.
 * A message through a delegate takes one hop more than a direct message of the same sender, so the direct message may
 * overtake it.
 *
 * A delegate that hibernates needs time to wake up. A delegate that is awake only needs the time for its work. Both
 * times were measured with delegates of RabbitMQ 3.10.8, between two VMs with one scheduler each. A direct message was
 * sent some time after a message through a delegate, and overtook it in 49 % of the cases after 20 µs, 19 % after 40
 * µs, 14 % after 80 µs, 7 % after 150 µs and 2 % after 300 µs. The lognormal distribution with the two parameters below
 * matches this. Messages directly behind each other took 5 µs.
 *
 * Not modelled: monitors through delegates (`delegate:monitor`), with which queues watch their channels. This hop is
 * within the watcher's VM and only delays a DOWN message. Also not modelled: delegates for functions other than casts
 * and calls of queues, which direct reply-to and the management plugin's own pool use.
 */
import type { BasicMessage } from '../amqp/basic-message.ts';
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import {
  assumePid,
  defineName,
  type CallFrom,
  type CallRequest,
  type Incoming,
  type Message,
  type Pid,
  type ProcessName,
  type Recipient,
} from '../../../world/erlang/message.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { inTurn } from '../../../kernel/callbacks.ts';
import { recordDelegated } from '../../../world/records/message-path.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';

const { NET_13 } = rulesByName;

/** The number of delegates on a node (`delegate_count`). */
const DELEGATES = 16;
const WAKE_MEDIAN_US = 20;
const WAKE_P99_US = 440;
/** Processor time for each message, and for each of its receivers. */
const HAND_ON_COST_US = 3;
const RECEIVER_COST_US = 1;

/** Cast to a delegate: pass `message` on to each of `receivers`, which live on this node. */
export interface DelegatedCast extends Message {
  readonly type: 'delegated_cast';
  readonly receivers: readonly Pid[];
  readonly message: Message;
  /** The client's message that `message` carries, or null. */
  readonly content: BasicMessage | null;
}

/** Call to a delegate: ask `receivers` in turn. The answer `ok` comes when the last one has answered or is dead. */
export interface DelegatedCall extends CallRequest<'delegated_call', 'ok'> {
  readonly receivers: readonly Pid[];
  readonly request: Message;
}

export type DelegateName = ProcessName<DelegatedCast, DelegatedCall>;

type CountDelegates = CallRequest<'count_delegates', number>;

/** A receiver as a delegate sees it. The sender has checked that it accepts the message (`fan-out.ts`). */
type DelegatedPid = Pid<Message, Message>;

class Delegate extends ErlangProcess<DelegatedCast, DelegatedCall> {
  private isAwake = false;

  constructor(
    vm: Vm,
    private readonly number: number,
  ) {
    super(vm, nameDelegate(number));
    vm.register(nameDelegate(number), this);
  }

  protected override costUs(message: Incoming<DelegatedCast, DelegatedCall>): number {
    return (
      HAND_ON_COST_US + (message.type === 'delegated_cast' ? RECEIVER_COST_US * message.receivers.length : 0)
    );
  }

  protected handleMessage(message: DelegatedCast): void {
    this.whenAwake(() => this.handOn(message));
  }

  protected override handleCall({ receivers, request }: DelegatedCall, from: CallFrom<DelegatedCall>): void {
    const ask = (receiver: Pid, next: () => void): void =>
      this.call(assumePid<DelegatedPid>(receiver), request, { reply: next, failed: next });
    const answer = (): void => {
      this.vm.markRule(NET_13);
      this.reply(from, 'ok');
    };
    this.whenAwake(() => inTurn(receivers, ask, answer));
  }

  /** Lets the delegate hibernate when its mailbox is empty. */
  protected override onIdle(): void {
    this.isAwake = false;
  }

  private whenAwake(then: () => void): void {
    if (this.isAwake) then();
    else {
      this.isAwake = true;
      const { simulation, node } = this.vm;
      const draws = simulation.random.stream(`delegate/${node}`);
      this.sleep(draws.lognormalUs(WAKE_MEDIAN_US, WAKE_P99_US), then);
    }
  }

  private handOn({ receivers, message, content }: DelegatedCast): void {
    const { vm } = this;
    vm.markRule(NET_13);
    if (content !== null) {
      const { journal } = vm.simulation;
      recordDelegated(journal, content, this.number, journal.intern(vm.node), receivers.length);
    }
    for (const receiver of receivers) this.send(assumePid<DelegatedPid>(receiver), message);
  }
}

/** Starts the delegates of a node, and answers `count_delegates`. The delegates end with their supervisor. */
export class DelegateSupervisor extends ErlangProcess<never, CountDelegates> {
  private readonly delegates: readonly Delegate[];

  constructor(vm: Vm) {
    super(vm, SUPERVISOR);
    vm.register(SUPERVISOR, this);
    this.delegates = Array.from({ length: DELEGATES }, (_, number) => new Delegate(vm, number));
  }

  protected handleMessage(_message: never): void {}

  protected override handleCall(_request: CountDelegates, from: CallFrom<CountDelegates>): void {
    this.reply(from, this.delegates.length);
  }

  protected override onExit(): void {
    for (const delegate of this.delegates) delegate.exit('shutdown');
  }
}

const SUPERVISOR = defineName<never, CountDelegates>('delegate_sup');

/** The address of a node's delegate supervisor, which tells the number of delegates. */
export function addressDelegateSupervisor(node: string): Recipient<never, CountDelegates> {
  return { node, name: SUPERVISOR };
}

/**
 * The name of the delegate that a process uses for sending, out of `count` delegates. The name is the same on every
 * node. RabbitMQ hashes the external form of the pid (`erlang:phash2`), which contains node, number and creation. Here
 * the hash uses the number of the process in the simulation. The processes that share a delegate are therefore not the
 * same as on a real cluster.
 */
export function chooseDelegate(sender: ErlangProcess, count: number = DELEGATES): DelegateName {
  let hash = Math.imul(sender.id + 1, 0x9e3779b1);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  return nameDelegate(((hash ^ (hash >>> 13)) >>> 0) % count);
}

function nameDelegate(number: number): DelegateName {
  return defineName(`delegate_${number}`);
}
