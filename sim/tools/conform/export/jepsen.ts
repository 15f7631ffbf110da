/**
 * Writes a run as a Jepsen history, for checkers that know nothing of RabbitMQ, such as Jepsen's `total-queue`. A
 * publish is an `enqueue` (ok: confirmed; fail: returned or rolled back; info: outcome unknown). A delivery is a
 * `dequeue`. Messages that the drain took out are a `drain`. Faults are operations of the nemesis.
 *
 * A process of a Jepsen history does one operation at a time, and ends after an operation with an unknown outcome.
 * Publishers of Watership have many publishes under way, so each publish gets a free process. A message that the
 * broker removed by policy (expired, or dropped by a limit), or that nobody had subscribed to, looks lost to such a
 * checker.
 */
import type { WorkloadEvent, ClientMessage } from '../../adapters/events/workload-events.ts';
import type { RunEvents, WatchedRun } from '../../adapters/events/watch-run.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { type Exporter, type Write, listUnansweredClients } from './exporter.ts';
import type { JepsenOperation, OperationType, WriteOperation } from './jepsen-operation.ts';

const NS_PER_US = 1_000;
/** Most values in one `drain` operation, which is one line. */
const drainedAtOnce = 1_000;

interface Enqueue {
  readonly process: number;
  /** Client that published the message. */
  readonly client: string;
  readonly message: ClientMessage;
}

export class JepsenHistory implements Exporter {
  /** Names of the clients whose publishes are never answered. */
  private readonly unanswered: ReadonlySet<string>;
  private index = 0;
  private processes = 0;
  private readonly free: number[] = [];
  /** Enqueues under way, by publisher and then by message id. */
  private readonly open = new Map<string, Map<string, Enqueue>>();
  private readonly consumers = new Map<string, number>();
  private drain: { readonly process: number; readonly values: string[]; timeUs: number } | null = null;

  constructor(
    scenario: Pick<Scenario, 'workloads'>,
    private readonly render: WriteOperation,
    private readonly write: Write,
  ) {
    this.unanswered = listUnansweredClients(scenario.workloads);
  }

  listen(events: RunEvents): void {
    events.onWorkloadEvent((event) => this.add(event));
    events.onFault((timeUs, event, text) => this.fault(timeUs, event, text));
  }

  end({ endUs }: WatchedRun): void {
    for (const open of this.open.values())
      for (const { process, message } of open.values())
        this.say(endUs, { process, type: 'info', f: 'enqueue', value: message.id, error: 'never answered' });
    this.open.clear();
    this.endDrain();
  }

  private add(event: WorkloadEvent): void {
    const { timeUs } = event;
    switch (event.kind) {
      case 'published':
        return this.publish(timeUs, event.client, event.message);
      case 'confirmed':
        return this.answer(timeUs, event.message, 'ok');
      case 'nacked':
        return this.answer(timeUs, event.message, 'info', 'nacked');
      case 'returned':
        return this.answer(timeUs, event.message, 'fail', 'returned: no route');
      case 'rolled_back':
        return this.answer(timeUs, event.message, 'fail', 'rolled back');
      case 'delivered':
        return this.deliver(timeUs, event.client, event.message.id, event.queue, event.node);
      case 'drained':
        return this.takeOut(timeUs, event.message.id);
      case 'connection_lost':
        return this.abandon(timeUs, event.client, 'connection lost');
      case 'channel_lost':
      case 'publish_skipped':
      case 'acked':
      case 'dropped':
        return;
    }
  }

  private publish(timeUs: number, client: string, message: ClientMessage): void {
    this.answer(timeUs, message, 'info', 'published again');
    const process = this.free.pop() ?? this.processes++;
    const { id, publisher } = message;
    this.say(timeUs, { process, type: 'invoke', f: 'enqueue', value: id });
    getOrInsert(this.open, publisher, () => new Map<string, Enqueue>()).set(id, { process, client, message });
    if (this.unanswered.has(client)) this.answer(timeUs, message, 'info', 'published without confirms');
  }

  private answer(
    timeUs: number,
    { id, publisher }: ClientMessage,
    type: OperationType,
    error?: string,
  ): void {
    const enqueue = this.open.get(publisher)?.get(id);
    if (enqueue === undefined) return;
    this.open.get(publisher)?.delete(id);
    const { process } = enqueue;
    this.say(timeUs, { process, type, f: 'enqueue', value: id, ...(error !== undefined && { error }) });
    if (type !== 'info') this.free.push(process);
  }

  /** Ends all enqueues of a client whose connection was lost. They are never answered on another connection. */
  private abandon(timeUs: number, client: string, error: string): void {
    for (const open of this.open.values())
      for (const enqueue of open.values())
        if (enqueue.client === client) this.answer(timeUs, enqueue.message, 'info', error);
  }

  private deliver(timeUs: number, client: string, value: string, queue: string, node: string): void {
    const process = getOrInsert(this.consumers, client, () => this.processes++);
    this.say(timeUs, { process, type: 'invoke', f: 'dequeue', value: null });
    this.say(timeUs, { process, type: 'ok', f: 'dequeue', value, queue, node });
  }

  private takeOut(timeUs: number, value: string): void {
    if (this.drain === null) {
      const process = this.free.pop() ?? this.processes++;
      this.say(timeUs, { process, type: 'invoke', f: 'drain', value: null });
      this.drain = { process, values: [], timeUs };
    }
    this.drain.values.push(value);
    this.drain.timeUs = timeUs;
    if (this.drain.values.length === drainedAtOnce) this.endDrain();
  }

  private endDrain(): void {
    const { drain } = this;
    if (drain === null) return;
    this.drain = null;
    this.say(drain.timeUs, { process: drain.process, type: 'ok', f: 'drain', value: drain.values });
    this.free.push(drain.process);
  }

  /** Writes a fault twice, because checkers pair the beginning and the end of an action. */
  private fault(timeUs: number, f: 'start' | 'stop', value: string): void {
    this.say(timeUs, { process: 'nemesis', type: 'info', f, value });
    this.say(timeUs, { process: 'nemesis', type: 'info', f, value });
  }

  private say(timeUs: number, operation: Omit<JepsenOperation, 'time'>): void {
    // Operations are written in order of time. So a drain ends before any other operation.
    if (operation.f !== 'drain') this.endDrain();
    this.write(this.render({ time: timeUs * NS_PER_US, ...operation }, this.index));
    this.index += 1;
  }
}
