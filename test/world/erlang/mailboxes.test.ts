/** The type checker makes most assertions of this file: `npm run typecheck` fails if one of the mistakes compiles. */
/* oxlint-disable typescript/ban-ts-comment -- the expected errors are the test */
import { expect, test } from 'vitest';
import { ErlangProcess } from '../../../sim/world/erlang/erlang-process.ts';
import {
  defineName,
  type CallFrom,
  type CallRequest,
  type Message,
  type Pid,
} from '../../../sim/world/erlang/message.ts';
import { TestWorld } from './world.ts';

type CounterMailbox = Readonly<{ type: 'add'; amount: number }> | Message<'reset'>;
type Read = CallRequest<'read', number>;

const COUNTER = defineName<CounterMailbox, Read>('counter');

class Counter extends ErlangProcess<CounterMailbox, Read> {
  private count = 0;

  protected handleMessage(message: CounterMailbox): void {
    this.count = message.type === 'add' ? this.count + message.amount : 0;
  }

  protected override handleCall(_request: Read, from: CallFrom<Read>): void {
    this.reply(from, this.count);
  }
}

class Forgetful extends ErlangProcess<CounterMailbox> {
  // @ts-expect-error The handler lacks `add`.
  protected handleMessage(_message: Message<'reset'>): void {}
}

/** Only compiled, never called. */
function makeMistakes(sender: Forgetful, { pid, vm }: Counter, watched: Pid, from: CallFrom<Read>): void {
  const failed = (): void => {};
  // @ts-expect-error A misspelt message.
  sender.send(pid, { type: 'ad', amount: 1 });
  // @ts-expect-error An omitted field.
  sender.send({ node: 'a', name: COUNTER }, { type: 'add' });
  // @ts-expect-error A field of another message.
  sender.send(pid, { type: 'reset', amount: 1 });
  // @ts-expect-error A timer with a misspelt field.
  sender.startTimer(1, { type: 'add', amont: 1 });
  // @ts-expect-error A plain pid accepts nothing.
  sender.send(watched, { type: 'reset' });
  // @ts-expect-error Nor does a plain name.
  sender.send({ node: 'a', name: 'counter' }, { type: 'reset' });
  // @ts-expect-error A call as a message.
  sender.send(pid, { type: 'read' });
  // @ts-expect-error A message as a call.
  sender.call(pid, { type: 'reset' }, { reply: () => {}, failed });
  // @ts-expect-error A call with an excess field.
  sender.call(pid, { type: 'read', amount: 1 }, { reply: () => {}, failed });
  // @ts-expect-error The caller expects another answer.
  sender.call(pid, { type: 'read' }, { reply: (_count: string) => {}, failed });
  // @ts-expect-error The callee gives another answer.
  sender.reply(from, 'ok');
  // @ts-expect-error The mailbox lacks `DOWN`.
  sender.monitor(pid);
  // @ts-expect-error The process does not answer the calls of this name.
  vm.register(COUNTER, sender);
}

void makeMistakes;

test('a pid and a registered name accept the messages and calls of their process', () => {
  const world = new TestWorld();
  const vm = world.vm('a');
  const counter = new Counter(vm, COUNTER);
  vm.register(COUNTER, counter);
  const sender = new Forgetful(vm, 'sender');
  const counts: number[] = [];
  sender.send(counter.pid, { type: 'add', amount: 2 });
  sender.send({ node: 'a', name: COUNTER }, { type: 'add', amount: 3 });
  sender.ask(counter.pid, { type: 'read' }, { reply: (count) => counts.push(count), failed: () => {} });
  world.runUntil(1);
  expect(counts).toEqual([5]);
});
