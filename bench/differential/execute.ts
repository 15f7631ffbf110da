/** Runs a program on a broker. After each step it waits until the broker is idle, and then inspects every queue. */
import type { FieldValue } from '../../sim/rabbitmq/broker/amqp/basic-message.ts';
import type { BrokerAccess } from './broker-access.ts';
import { NoReply, type RawChannel, RawConnection } from './client.ts';
import { describeError, ObservedChannel, type TraceWriter } from './observed-channel.ts';
import {
  appendDrain,
  type MethodStep,
  NAME_MARK,
  numberProgram,
  PROGRAM_DIGITS,
  type Program,
  type ProgramStep,
  type ProgramTrace,
  serialize,
  sortUnique,
  type StepTrace,
  usesConsumerTimeout,
} from './program.ts';

/** The connection that inspects and drains queues. */
const INSPECTOR = 'i';
/** A broker that is still busy after this many barriers is in a loop, such as a cycle of dead letters. */
const BARRIERS_MAX = 12;
/** A confirm can wait for a timer, during which the broker looks idle. */
const CONFIRM_BARRIERS = 8;
const DRAINED_MAX = 100;
export const STAYS_BUSY = 'the broker stays busy';

interface WatchedQueue {
  /** The only connection that may inspect an exclusive queue. */
  readonly connection: string;
  readonly isStream: boolean;
  depth: FieldValue;
  consumers: number;
}

export async function execute(
  program: Program,
  broker: BrokerAccess,
  stepLimit = Infinity,
): Promise<ProgramTrace> {
  const prefix = `p${String(numberProgram(program)).padStart(PROGRAM_DIGITS, '0')}.`;
  const steps = JSON.parse(JSON.stringify(appendDrain(program)).replaceAll(NAME_MARK, prefix)) as Program;
  const run = new ProgramRun(broker, usesConsumerTimeout(program));
  const trace: StepTrace[] = [];
  for (const step of steps.slice(0, stepLimit)) {
    broker.beginStep?.(trace.length);
    trace.push(await run.observe(step));
    if ('stuck' in trace.at(-1)!) break;
  }
  if (broker.isShared) await run.cleanUp(steps).catch(ignoreNoReply);
  return JSON.parse(serialize(trace).replaceAll(prefix, NAME_MARK)) as ProgramTrace;
}

function ignoreNoReply(error: unknown): void {
  if (!(error instanceof NoReply)) throw error;
}

class ProgramRun {
  stepIndex = 0;
  private events: Record<string, FieldValue[]> = {};
  private eventCount = 0;
  private readonly connections = new Map<string, RawConnection>();
  private readonly channels = new Map<string, ObservedChannel>();
  /** Channels whose errors are no observations, by connection. */
  private readonly probes = new Map<string, RawChannel>();
  private readonly queues = new Map<string, WatchedQueue>();

  constructor(
    private readonly broker: BrokerAccess,
    private readonly awaitsTimeouts: boolean,
  ) {}

  readonly note: TraceWriter = (source, event) => {
    (this.events[source] ??= []).push(event);
    this.eventCount += 1;
  };

  async observe(step: ProgramStep): Promise<StepTrace> {
    this.stepIndex += 1;
    this.events = {};
    try {
      await this.perform(step);
      await this.awaitSilence();
      for (const [name, queue] of this.queues) await this.inspect(name, queue);
    } catch (error) {
      ignoreNoReply(error);
      this.note('stuck', `no reply to ${(error as NoReply).message}`);
    }
    return this.events;
  }

  async cleanUp(steps: Program): Promise<void> {
    // What happens from here on is not part of the last step.
    this.events = {};
    for (const [name, connection] of this.connections)
      if (name !== INSPECTOR) await connection.close('disconnect');
    const findNames = (kind: ProgramStep['do'], field: string): readonly string[] =>
      sortUnique(steps.filter((step) => step.do === kind).map((step) => String(Reflect.get(step, field))));
    for (const kind of ['shovel', 'policy', 'operator_policy'] as const)
      for (const name of findNames(`set_${kind}`, 'name'))
        await this.broker.operate({ do: `clear_${kind}`, name });
    for (const queue of findNames('queue.declare', 'queue'))
      await (await this.openProbe(INSPECTOR)).call('queue.delete', { queue });
    for (const exchange of findNames('exchange.declare', 'exchange'))
      await (await this.openProbe(INSPECTOR)).call('exchange.delete', { exchange });
    await this.connections.get(INSPECTOR)?.close('connection.close');
  }

  private async perform(step: ProgramStep): Promise<void> {
    if (step.do === 'restart') return this.broker.restart();
    if (step.do === 'drain') return this.drain(step.queue);
    if (step.do === 'disconnect' || step.do === 'connection.close')
      return this.connections.get(step.on[0]!)?.close(step.do);
    if ('on' in step) return this.call(step);
    if (!(await this.broker.operate(step))) this.note('error operator', 'refused');
  }

  private async call(step: MethodStep): Promise<void> {
    if (step.do === 'channel.close' && this.channels.get(step.on)?.raw.isOpen !== true) return;
    const reply = await (await this.openChannel(step.on)).perform(step);
    if (reply === undefined || !('queue' in step) || step.queue === undefined) return;
    if (step.do === 'queue.declare' && !this.queues.has(step.queue))
      this.queues.set(step.queue, {
        connection: step.exclusive === true ? step.on[0]! : INSPECTOR,
        isStream: step.arguments?.['x-queue-type'] === 'stream',
        depth: 0,
        consumers: 0,
      });
    if (reply.type === 'basic.get-empty') this.note(`deliver ${step.on}`, 'empty');
    const isCount = reply.type === 'queue.purge-ok' || reply.type === 'queue.delete-ok';
    if (isCount && this.queues.get(step.queue)?.isStream !== true) this.note('removed', reply.messageCount);
  }

  private async drain(queue: string): Promise<void> {
    const watched = this.queues.get(queue);
    if (watched === undefined) return;
    const on = `${watched.connection}-drain`;
    const channel = await this.openChannel(on);
    if (watched.isStream) {
      await channel.perform({ do: 'basic.qos', on, prefetchCount: DRAINED_MAX });
      const fromStart = { 'x-stream-offset': 'first' };
      await channel.perform({ do: 'basic.consume', on, queue, consumerTag: queue, arguments: fromStart });
      await this.awaitSilence(false);
      await channel.perform({ do: 'channel.close', on });
      return;
    }
    for (let count = 0; count < DRAINED_MAX; count += 1)
      if ((await channel.perform({ do: 'basic.get', on, queue, noAck: true }))?.type !== 'basic.get-ok')
        return;
  }

  /** Waits until a barrier passes without an event. A client's reaction to an error can cause further events. */
  private async awaitSilence(awaitsTimeouts = this.awaitsTimeouts): Promise<void> {
    const findOpen = (): readonly ObservedChannel[] =>
      [...this.channels.values()].filter(({ raw }) => raw.isOpen);
    for (let barriers = 1; barriers <= BARRIERS_MAX; barriers += 1) {
      const countBefore = this.eventCount;
      if (!(await this.broker.awaitIdle())) break;
      if (awaitsTimeouts && findOpen().some(({ held }) => held.length > 0)) await this.broker.awaitTimeouts();
      const awaitsConfirm =
        barriers < CONFIRM_BARRIERS && findOpen().some(({ unconfirmed }) => unconfirmed.size > 0);
      if (this.eventCount === countBefore && !awaitsConfirm) return;
    }
    this.note('stuck', STAYS_BUSY);
  }

  private async inspect(name: string, queue: WatchedQueue): Promise<void> {
    const probe = await this.openProbe(queue.connection);
    const reply = await probe.call('queue.declare', { queue: name, passive: true });
    if (reply?.type !== 'queue.declare-ok') {
      this.queues.delete(name);
      return this.note(`depth ${name}`, 'gone');
    }
    // The counts of a stream come from metrics that lag by seconds.
    if (queue.isStream) return;
    if (reply.messageCount !== queue.depth) this.note(`depth ${name}`, reply.messageCount);
    if (reply.consumerCount !== queue.consumers) this.note(`consumers ${name}`, reply.consumerCount);
    queue.depth = reply.messageCount;
    queue.consumers = reply.consumerCount;
  }

  private connect(name: string): RawConnection {
    const known = this.connections.get(name);
    if (known?.isOpen === true) return known;
    const connection = new RawConnection(this.broker, (close) =>
      this.note(`error ${name}`, describeError(close)),
    );
    this.connections.set(name, connection);
    return connection;
  }

  private async openChannel(name: string): Promise<ObservedChannel> {
    const known = this.channels.get(name);
    if (known?.raw.isOpen === true) return known;
    const channel = new ObservedChannel(name, this);
    await channel.open(this.connect(name[0]!));
    this.channels.set(name, channel);
    return channel;
  }

  private async openProbe(connection: string): Promise<RawChannel> {
    const known = this.probes.get(connection);
    if (known?.isOpen === true) return known;
    const probe = await this.connect(connection).openChannel(() => {});
    this.probes.set(connection, probe);
    return probe;
  }
}
