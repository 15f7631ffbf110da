/** Writes a run for Perfetto: a slice for each step of a message, spans for states and faults, and counters. */
import type { WorkloadEvent } from '../../adapters/events/workload-events.ts';
import type { RunEvents, WatchedRun } from '../../adapters/events/watch-run.ts';
import type { JournalEntry } from '../../adapters/events/journal-entries.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { type Exporter, type Write, listUnansweredClients } from './exporter.ts';
import { TraceEvents, type Station } from './trace-events.ts';

const CLIENTS = 'clients';
const SCENARIO = 'scenario';
/** Records that appear as periods or counters, and not as events of their own. */
const IN_PERIODS_AND_COUNTERS = new Set<JournalEntry['kind']>([
  'phase',
  'node_state',
  'fault_began',
  'fault_ended',
  'queue_depth',
]);
/** Shortest time between two values of a publish counter. */
const COUNTER_US = 100_000;

type PerfettoFields = Readonly<Record<string, string | number | boolean>>;

export class PerfettoTrace implements Exporter {
  private readonly events: TraceEvents;
  private readonly flows = new Set<number>();
  private readonly pending = new Map<string, PendingCounter>();
  private readonly unanswered: ReadonlySet<string>;

  constructor(
    private readonly scenario: Scenario,
    private readonly seed: number,
    write: Write,
  ) {
    this.unanswered = listUnansweredClients(scenario.workloads);
    this.events = new TraceEvents(write);
    this.events.process(SCENARIO);
    for (const { name } of scenario.nodes) this.events.process(nameNodeProcess(name));
    this.events.process(CLIENTS);
  }

  listen(run: RunEvents): void {
    run.onQueueDepth(({ timeUs, queue, node, ready, unacknowledged }) =>
      this.events.counter(nameNodeProcess(node), timeUs, `messages in ${queue}`, { ready, unacknowledged }),
    );
    run.onWorkloadEvent((event) => this.countPending(event));
    run.onJournalEntry((entry) => this.writeEntry(entry));
  }

  end(run: WatchedRun): void {
    this.writePeriods(run);
    for (const counter of this.pending.values()) this.count(counter, run.endUs);
    this.events.end({ scenario: this.scenario.name, seed: this.seed });
  }

  /** Writes a step of a message as a slice in the message's flow, and any other record as an instant. */
  private writeEntry({ timeUs, record, kind, fields, message }: JournalEntry): void {
    if (IN_PERIODS_AND_COUNTERS.has(kind)) return;
    if (message === null) return this.events.instant(chooseProcess(fields), 'events', timeUs, record, fields);
    const { workload, queue } = fields;
    const name = `${record} ${message.id}`;
    const station = this.findStation(kind, message.key);
    if (workload !== undefined)
      return this.events.slice(CLIENTS, String(workload), timeUs, name, fields, station);
    // Routing is the work of a channel, although its record names a queue.
    const isQueues = queue !== undefined && kind !== 'routed' && kind !== 'delivery_lost';
    const thread = isQueues ? `queue ${String(queue)}` : `channel of ${message.publisher}`;
    this.events.slice(chooseProcess(fields), thread, timeUs, name, fields, station);
  }

  private findStation(kind: JournalEntry['kind'], flow: number): Station | null {
    if (kind === 'published' && !this.flows.has(flow)) {
      this.flows.add(flow);
      return { phase: 's', flow };
    }
    if (!this.flows.has(flow)) return null;
    if (kind !== 'delivered' && kind !== 'drained') return { phase: 't', flow };
    this.flows.delete(flow);
    return { phase: 'f', flow };
  }

  private writePeriods({ periods }: WatchedRun): void {
    for (const period of periods) {
      const process = 'node' in period ? nameNodeProcess(period.node) : SCENARIO;
      const write = (category: string, name: string, args: PerfettoFields = {}): void =>
        this.events.span(process, period.fromUs, period.untilUs, category, name, args);
      switch (period.kind) {
        case 'phase':
          write('phase', period.label);
          break;
        case 'fault':
          write('faults', period.label);
          break;
        case 'node_state':
          write('state', period.state, { why: period.why });
          break;
        case 'leader':
          write(
            'leader',
            `leads ${period.queue}`,
            period.leaderFor === null ? {} : { leaderFor: period.leaderFor.join(' ') },
          );
          break;
        case 'stale_leader':
          write('stale leader', `stale leader of ${period.queue}`);
          break;
        case 'synchronisation':
          write('synchronising', `synchronises ${period.queue}`);
          break;
        case 'alarm':
          write('alarm', `${period.resource} alarm`);
          break;
      }
    }
  }

  /** Follows the number of unconfirmed publishes of each client. */
  private countPending(event: WorkloadEvent): void {
    const { timeUs, kind } = event;
    if (kind === 'published') this.changePending(timeUs, event.client, 1);
    else if (kind === 'confirmed' || kind === 'nacked') this.changePending(timeUs, event.client, -1);
    else if (kind === 'connection_lost') {
      const counter = this.pending.get(event.client);
      if (counter !== undefined) this.changePending(timeUs, event.client, -counter.value);
    }
  }

  private changePending(timeUs: number, client: string, by: number): void {
    if (this.unanswered.has(client)) return;
    const counter = getOrInsert(this.pending, client, () => ({ name: client, value: 0, nextUs: 0 }));
    counter.value = Math.max(0, counter.value + by);
    if (timeUs >= counter.nextUs) this.count(counter, timeUs);
  }

  private count(counter: PendingCounter, timeUs: number): void {
    counter.nextUs = timeUs + COUNTER_US;
    this.events.counter(CLIENTS, timeUs, `unconfirmed publishes of ${counter.name}`, {
      messages: counter.value,
    });
  }
}

interface PendingCounter {
  readonly name: string;
  value: number;
  nextUs: number;
}

function nameNodeProcess(node: string): string {
  return `node ${node}`;
}

/** A record that concerns no node has an empty name there, or no such field. */
function chooseProcess({ node, on, workload, proxy }: PerfettoFields): string {
  if (workload !== undefined) return CLIENTS;
  if (proxy && !node) return `proxy ${String(proxy)}`;
  const where = node || on;
  return where ? nameNodeProcess(String(where)) : SCENARIO;
}
