/**
 * Sending one message to several processes (`delegate:invoke_no_result`, `delegate:invoke`). Receivers that share
 * another node are reached through one of its delegates. A receiver that is alone on its node, and all receivers on the
 * sender's own node, are reached directly (NET-13).
 *
 * RabbitMQ 3.10.8 uses delegates for publishes, first to all leaders and then to all mirrors, for dead letters in the
 * same way, for the start and end of a channel's shared limit, and for the end of a channel, which is a call. All other
 * messages go directly to one process: acknowledgements, refusals, credit, consuming and getting, the resume of a
 * limiter, and the messages of queues to channels, mirrors and rings. Quorum queues are reached without delegates.
 *
 * Later releases delegate every cast to another node (V40-7). A sender's casts then keep their order, so the hop
 * itself is left out. What a client notices is the channel's wait for the number of delegates.
 */
import type { BasicMessage } from '../amqp/basic-message.ts';
import type { CallOutcome, ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { Message, Pid } from '../../../world/erlang/message.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import {
  addressDelegateSupervisor,
  chooseDelegate,
  type DelegatedCall,
  type DelegatedCast,
  type DelegateName,
} from './delegate.ts';

const { V40_7 } = rulesByName;

const COUNT: Message<'count_delegates'> = { type: 'count_delegates' };

/** A message for several processes. `content` is the client's message that it carries, or null. */
interface Cast<Sent extends Message> {
  readonly message: Sent;
  readonly bytes: number | undefined;
  readonly content: BasicMessage | null;
}

/** The other nodes with several of the receivers, and these receivers. Null if there is no such node. */
function findSharedNodes(sender: ErlangProcess, receivers: readonly Pid[]): Map<string, Pid[]> | null {
  const here = sender.vm.node;
  const byNode = new Map<string, Pid[]>();
  let shared = false;
  for (const receiver of receivers) {
    if (receiver.node === here) continue;
    const others = byNode.get(receiver.node);
    if (others === undefined) byNode.set(receiver.node, [receiver]);
    else {
      others.push(receiver);
      shared = true;
    }
  }
  if (!shared) return null;
  for (const [node, { length }] of byNode) if (length === 1) byNode.delete(node);
  return byNode;
}

function castBy<Sent extends Message>(
  delegate: DelegateName,
  sender: ErlangProcess,
  receivers: readonly Pid<Sent>[],
  shared: ReadonlyMap<string, Pid[]>,
  { message, bytes, content }: Cast<Sent>,
): void {
  for (const [node, together] of shared) {
    const cast: DelegatedCast = { type: 'delegated_cast', receivers: together, message, content };
    sender.send({ node, name: delegate }, cast, bytes);
  }
  for (const receiver of receivers) if (!shared.has(receiver.node)) sender.send(receiver, message, bytes);
}

/** Casts a message from a queue's process, which knows the number of delegates, such as a dead letter. */
export function castToAll<Sent extends Message = never>(
  sender: ErlangProcess,
  receivers: readonly Pid<Sent>[],
  cast: Cast<NoInfer<Sent>>,
  delegatesEveryCast: boolean,
): void {
  const shared = delegatesEveryCast ? null : findSharedNodes(sender, receivers);
  if (shared !== null) castBy(chooseDelegate(sender), sender, receivers, shared, cast);
  else for (const receiver of receivers) sender.send(receiver, cast.message, cast.bytes);
}

/** Makes one call without blocking the sender. */
type PlannedCall = (outcome: CallOutcome<unknown>) => void;

/**
 * The calls that ask all of `receivers` the same `request`. In RabbitMQ, a helper process of the sender makes the
 * calls. The helper has its own pid and therefore uses another delegate than the sender.
 */
export function planCalls<Request extends Message = never>(
  sender: ErlangProcess,
  receivers: readonly Pid<never, Request>[],
  request: NoInfer<Request>,
): readonly PlannedCall[] {
  const shared = findSharedNodes(sender, receivers);
  const calls: PlannedCall[] = [];
  for (const receiver of receivers) {
    const together = shared?.get(receiver.node);
    if (together === undefined)
      calls.push((outcome) => sender.ask<Request, Request['type']>(receiver, request, outcome));
    else if (together[0] === receiver) {
      const call: DelegatedCall = { type: 'delegated_call', receivers: together, request };
      calls.push((outcome) =>
        sender.ask({ node: receiver.node, name: chooseDelegate(sender) }, call, outcome),
      );
    }
  }
  return calls;
}

/**
 * The casts of one channel. Before the first cast that needs a delegate, the channel asks for the number of delegates
 * and blocks until the answer comes. A silent node does not answer.
 */
export class FanOut<Sent extends Message> {
  private receivers: Pid<Sent>[] = [];
  private delegate: DelegateName | undefined;
  /** Casts that the channel makes while it asks for the number of delegates. Undefined when it does not ask. */
  private held: (() => void)[] | undefined;

  constructor(
    private readonly sender: ErlangProcess,
    private readonly delegatesEveryCast: boolean,
  ) {}

  /** Casts a message to a receiver that shares its node with no other receiver. */
  castTo(receiver: Pid<Sent>, message: Sent, bytes?: number): void {
    if (this.held === undefined && !this.mustAskFor(receiver))
      return this.sender.send(receiver, message, bytes);
    this.add(receiver);
    this.cast(message, bytes);
  }

  /** True until the channel knows the number of delegates, if any cast may make it ask. */
  get mayBlock(): boolean {
    return this.held !== undefined || (this.delegatesEveryCast && this.delegate === undefined);
  }

  private mustAskFor({ node }: Pid): boolean {
    return this.delegatesEveryCast && this.delegate === undefined && node !== this.sender.vm.node;
  }

  add(receiver: Pid<Sent>): void {
    this.receivers.push(receiver);
  }

  /** Casts a message to all receivers that were added since the last cast. */
  cast(message: Sent, bytes?: number, content: BasicMessage | null = null): void {
    const { receivers } = this;
    if (receivers.length === 0) return;
    this.receivers = [];
    const cast: Cast<Sent> = { message, bytes, content };
    if (this.held === undefined) this.castNow(receivers, cast);
    else this.held.push(() => this.castNow(receivers, cast));
  }

  private castNow(receivers: readonly Pid<Sent>[], cast: Cast<Sent>): void {
    const { sender, delegate } = this;
    const shared = this.delegatesEveryCast ? null : findSharedNodes(sender, receivers);
    if (delegate === undefined) {
      const delegated = receivers.filter((pid) => this.mustAskFor(pid) || shared?.has(pid.node));
      if (delegated.length > 0) {
        if (this.delegatesEveryCast) sender.vm.markRule(V40_7);
        this.held = [() => this.castNow(receivers, cast)];
        return this.ask([...new Set(delegated.map(({ node }) => node))].toSorted());
      }
    }
    if (shared === null) for (const receiver of receivers) sender.send(receiver, cast.message, cast.bytes);
    else castBy(delegate!, sender, receivers, shared, cast);
  }

  /** Asks one node after the other for its number of delegates. The first answer counts for all; none means 1. */
  private ask(nodes: readonly string[]): void {
    const [node, ...others] = nodes;
    if (node === undefined) this.answered(1);
    else {
      this.sender.call(addressDelegateSupervisor(node), COUNT, {
        reply: (count) => this.answered(count),
        failed: () => this.ask(others),
      });
    }
  }

  private answered(count: number): void {
    this.delegate = chooseDelegate(this.sender, count);
    const held = this.held ?? [];
    this.held = undefined;
    for (const cast of held) cast();
  }
}
