/**
 * The delayed message plugin of one node (`rabbit_delayed_message`). This object lasts as long as the node's disk. Its
 * process only starts with the first message, so that the plugin changes no run that does not use it.
 *
 * Left out: the memory that the table takes, and the time for which a channel waits for the plugin's process.
 */
import { type Rule, rulesByName } from '../../../catalog/rules/registry.ts';
import { hasDelayPlugin } from '../../../catalog/versions/plugins.ts';
import type { Version } from '../../../catalog/versions/versions.ts';
import type { Simulation } from '../../../kernel/virtual-clock.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import {
  delayBegan,
  delayLost,
  delayPending,
  delayStranded,
  delayMissed,
} from '../../../world/records/delays.ts';
import { unroutable } from '../../../world/records/messages.ts';
import type { NodeName } from '../../../world/records/names.ts';
import { toDisplayName } from '../../../world/records/resource-name.ts';
import type { BasicMessage, FieldTable } from '../../broker/amqp/basic-message.ts';
import type { BrokerNode } from '../../broker/broker-node.ts';
import {
  CHANNEL_CRASHED,
  type ChannelError,
  formatExchange,
  preconditionFailed,
} from '../../broker/errors.ts';
import {
  DELAY_HEADER,
  type DelayPluginPort,
  type DelaySource,
  hasUnreadableDelay,
  readDelayMs,
} from '../../broker/routing/delayed-exchange.ts';
import { DELAYED_MESSAGE } from '../../broker/routing/exchange.ts';
import { DelayTable, LOG_FLUSH_US } from './delay-table.ts';
import { type DelayedMessage, findDueRoute, routeDueMessage, announceIfOverdue } from './due-message.ts';

const { BRK_10, DM_1, DM_2, DM_5, DM_6, DM_7, DM_8 } = rulesByName;

/**
 * How far the log's timer and the clocks of publishers disagree. Without it, a steady publisher would meet each flush
 * in the same phase with every seed.
 */
const JITTER_US = 2_000;

interface DelayTimeout {
  readonly type: 'delay_timeout';
  readonly action: () => void;
}

class DelayProcess extends ErlangProcess<DelayTimeout> {
  isFlushPlanned = false;

  constructor(vm: Vm) {
    super(vm, 'rabbit_delayed_message');
  }

  after(delayUs: number, action: () => void): void {
    this.startTimer(Math.max(0, delayUs), { type: 'delay_timeout', action });
  }

  protected handleMessage({ action }: DelayTimeout): void {
    action();
  }
}

export class DelayPlugin implements DelayPluginPort {
  private readonly table = new DelayTable<DelayedMessage>();
  /** As in the file `enabled_plugins`, which a reset leaves alone. */
  isEnabled = true;
  /** The application in which the plugin runs; null if it does not. */
  private broker: BrokerNode | null = null;
  private process: DelayProcess | null = null;
  private hasTable = true;
  /** The record of why the plugin last stopped. */
  private stoppedBy = NO_RECORD;
  /** True once the workloads have ended. No message becomes due any more. */
  private hasRunEnded = false;

  constructor(
    private readonly simulation: Simulation,
    private readonly node: NodeName,
    private readonly getVersion: () => Version,
  ) {}

  get isLoaded(): boolean {
    return this.isEnabled && hasDelayPlugin(this.getVersion());
  }

  /** The messages that the plugin will route unless something happens to it. */
  listScheduled(): Iterable<DelayedMessage> {
    return this.isRunning ? this.table.rows : [];
  }

  private get isRunning(): boolean {
    return this.broker !== null && !this.broker.context.vm.isFrozen;
  }

  // --- messages --------------------------------------------------------------------------------------------

  take(
    exchanges: readonly string[],
    message: BasicMessage,
    headers: FieldTable | undefined,
    source: DelaySource | null,
  ): ChannelError | null {
    if (!this.isLoaded)
      return preconditionFailed(
        `Cannot route message through ${formatExchange(exchanges[0]!)}: exchange type ${DELAYED_MESSAGE} not found`,
      );
    if (hasUnreadableDelay(headers)) return CHANNEL_CRASHED;
    const delayMs = readDelayMs(headers);
    if (delayMs === 0) return null;
    const { broker, simulation, node } = this;
    if (broker === null || !this.hasTable) return CHANNEL_CRASHED;
    const { context } = broker;
    context.vm.markRule(DM_1);
    context.vm.markRule(DM_2);
    const delayUs = delayMs * 1_000;
    const dueHeaders = { ...headers, [DELAY_HEADER]: -delayMs };
    for (const exchange of exchanges) {
      const row: DelayedMessage = {
        message,
        exchange,
        dueHeaders,
        source,
        delayUs,
        sinceUs: simulation.nowUs,
        queues: findDueRoute(context, { exchange, message, dueHeaders }).nameIds,
        restoredBy: NO_RECORD,
      };
      simulation.journal.record(delayBegan, {
        message,
        node,
        exchange: toDisplayName(exchange),
        delayUs,
        rule: DM_2,
      });
      if (this.hasRunEnded) this.recordRemaining(row, NO_RECORD);
      else {
        this.table.insert(row, message.bodyBytes, simulation.nowUs);
        this.planFlush();
        this.schedule(row);
      }
    }
    return null;
  }

  private getProcess(): DelayProcess {
    return (this.process ??= new DelayProcess(this.broker!.context.vm));
  }

  private schedule(row: DelayedMessage): void {
    const { simulation, table } = this;
    const process = this.getProcess();
    process.after(row.sinceUs + row.delayUs - simulation.nowUs, () => {
      if (this.hasRunEnded || !table.rows.has(row)) return;
      routeDueMessage(this.broker!, process, row);
      table.delete(row, simulation.nowUs);
      this.planFlush();
    });
  }

  private planFlush(): void {
    const process = this.getProcess();
    if (process.isFlushPlanned) return;
    process.isFlushPlanned = true;
    const draws = this.simulation.random.stream(`delay_log/${this.node}`);
    process.after(draws.uniformUs(LOG_FLUSH_US - JITTER_US, LOG_FLUSH_US + JITTER_US), () => {
      process.isFlushPlanned = false;
      this.table.flush(this.simulation.nowUs);
    });
  }

  // --- the life of the node --------------------------------------------------------------------------------

  /** Starts the plugin, if it is enabled. Messages that became due meanwhile are routed at once (DM-6). */
  start(broker: BrokerNode): void {
    if (!this.isLoaded || this.broker !== null) return;
    this.broker = broker;
    this.hasTable = true;
    this.table.sync();
    if (this.table.rows.size > 0) broker.context.vm.markRule(DM_6);
    for (const row of [...this.table.rows].toSorted((a, b) => a.sinceUs + a.delayUs - b.sinceUs - b.delayUs))
      this.schedule(row);
  }

  /** Stops the plugin gracefully. */
  stop(because: RecordNumber): void {
    this.process?.exit('shutdown');
    this.table.sync();
    this.forgetApplication(because);
  }

  /** Called when the VM has died, or when the host has lost power. */
  crash(losesPower: boolean, because: RecordNumber): void {
    const { lost, restored } = this.table.crash(this.simulation.nowUs, losesPower);
    if (lost.length + restored.length > 0) this.broker?.context.vm.markRule(DM_5);
    for (const row of lost) this.recordLoss(row, DM_5, because);
    for (const row of restored) row.restoredBy = because;
    this.forgetApplication(because);
  }

  private forgetApplication(because: RecordNumber): void {
    if (this.broker !== null) this.stoppedBy = because;
    this.broker = null;
    this.process = null;
  }

  /** `broker` is null unless the application runs. */
  enable(broker: BrokerNode | null): void {
    this.isEnabled = true;
    if (broker !== null) this.start(broker);
  }

  /** Only a running plugin deletes its table. Otherwise the messages stay on the disk (DM-7). */
  disable(because: RecordNumber): void {
    this.isEnabled = false;
    if (this.broker === null) return void (this.stoppedBy = because);
    this.broker.context.vm.markRule(DM_7);
    this.erase(DM_7, because);
    this.stop(because);
  }

  /** Called when the node's metadata has moved to Khepri (DM-8). */
  loseMnesia(because: RecordNumber): void {
    if (this.table.rows.size > 0) this.broker?.context.vm.markRule(DM_8);
    this.erase(DM_8, because);
    this.hasTable = false;
  }

  /** Called when the node loses its data directory. */
  wipe(because: RecordNumber): void {
    this.erase(DM_2, because);
  }

  private erase(rule: Rule, because: RecordNumber): void {
    for (const row of this.table.rows) this.recordLoss(row, rule, because);
    this.table.rows.clear();
    this.table.sync();
  }

  // --- records ---------------------------------------------------------------------------------------------

  /** Records the messages that remain when the workloads end. `outage` is that of the node, or `NO_RECORD`. */
  endRun(outage: RecordNumber): void {
    this.hasRunEnded = true;
    for (const row of this.table.rows) this.recordRemaining(row, outage || this.stoppedBy);
  }

  private recordRemaining(row: DelayedMessage, because: RecordNumber): void {
    if (row.restoredBy !== NO_RECORD) return;
    const { journal } = this.simulation;
    const fields = this.describe(row);
    const queues = this.isRunning ? findDueRoute(this.broker!.context, row).nameIds : row.queues;
    // More time would not give the message a queue.
    if (queues.length === 0 && row.source === null)
      journal.record(unroutable, { ...fields, queue: '', rule: BRK_10 });
    for (const queue of queues)
      if (this.isRunning) journal.record(delayPending, { ...fields, queue, rule: DM_2 });
      else journal.record(delayStranded, { ...fields, queue, rule: DM_2, because });
    if (!this.isRunning) announceIfOverdue(this.simulation, this.node, queues, row, because);
  }

  /** A message that a crash has restored was routed before, so its loss is none. */
  private recordLoss(row: DelayedMessage, rule: Rule, because: RecordNumber): void {
    if (row.restoredBy !== NO_RECORD) return;
    const { journal, nowUs } = this.simulation;
    for (const queue of row.queues.length > 0 ? row.queues : ([''] as const))
      journal.record(delayLost, { ...this.describe(row), queue, rule, because });
    const durationUs = Math.max(0, row.sinceUs + row.delayUs - nowUs);
    for (const queue of row.queues)
      journal.announce(delayMissed, { queue, node: this.node, durationUs, because });
  }

  private describe({ message, exchange, source }: DelayedMessage) {
    const from = source?.from ?? ('' as const);
    return { message, from, node: this.node, exchange: toDisplayName(exchange) };
  }
}
