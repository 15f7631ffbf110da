/** Reads the steps of one message, and the events around it. */
import type { FlowStepKind } from '../../sim/output/report-data/format/run-report.ts';
import { capitalise } from '../../sim/text/phrases.ts';
import { SECOND_US } from '../../sim/time.ts';
import type { DecodedFlow } from '../data/flow.ts';
import type { PageData } from '../page-data.ts';
import { describeEvent, type EventWords, findFirstRow, readEvent } from './events.ts';
import type { ChartData } from '../views/chart-data.ts';
import type { ListedTable } from '../outcomes/ranges.ts';

export interface TraceStep extends Omit<FlowStepKind, 'refers'> {
  readonly timeUs: number;
  /** True for a fault, or for an event of the message's queues, nodes or clients. `what` is a whole sentence then. */
  readonly isContext?: true;
}

/** What a trace knows about the cluster. */
export interface TraceSetting
  extends
    Pick<ChartData, 'nodes' | 'nodeLanes' | 'queueLanes' | 'faults'>,
    Pick<PageData, 'events'>,
    ListedTable {}

const CONTEXT_MAX = 200;
const OF_QUEUES: readonly string[] = ['queue_promoted', 'queue_deleted'];
const OF_NODES: readonly string[] = ['node_state', 'autoheal_winner'];
const OF_CLIENTS: readonly string[] = [
  'connection_lost',
  'channel_closed',
  'consumer_cancelled',
  'client_exited',
];

export const isOfClient = ({ node, process }: TraceStep): boolean => node !== '' && node === process;

/**
 * A large run keeps the times of steps in units of `quantumUs`. A trace moves every time to the end of its unit, so
 * that a step has the time of the event that caused it, and sees its effects. No time as printed changes by that.
 */
export function alignTime(us: number, quantumUs: number): number {
  return (Math.floor(us / quantumUs) + 1) * quantumUs - 1;
}

export function readSteps(flow: DecodedFlow, message: number): readonly TraceStep[] {
  const start = flow.start[message]!;
  return Array.from(flow.coursesOf[flow.course[message]!] ?? [], (number, nth) => {
    const kind = flow.kinds[number]!;
    const other = flow.others.get(start + nth);
    const named = other === undefined ? '' : ` ${flow.publishers[other[0]] ?? '?'}-${other[1]}`;
    return {
      ...kind,
      what: kind.what + named,
      timeUs: alignTime(flow.timesUs[start + nth]!, flow.quantumUs),
    };
  });
}

/**
 * Adds the events from the first step until `untilUs` that concern the message. They come before steps of their time.
 */
export function addContext(
  steps: readonly TraceStep[],
  untilUs: number,
  quantumUs: number,
  { events, faults, nodes }: TraceSetting,
): readonly TraceStep[] {
  const fromUs = steps[0]!.timeUs;
  const queues = new Set(steps.map(({ queue }) => queue));
  const places = new Set(steps.flatMap(({ node, peer }) => [node, peer?.node]));
  const toContext = (timeUs: number, record: string, what: string, node = '', queue = ''): TraceStep => ({
    timeUs: alignTime(timeUs, quantumUs),
    record,
    what,
    node,
    process: '',
    queue,
    isContext: true,
  });
  // The message has no step of a consumer that never received it, so only the time relates the two.
  const isBeforeRequeue = (us: number): boolean =>
    steps.some(({ record, timeUs }) => record === 'copy_requeued' && us <= timeUs && timeUs < us + SECOND_US);
  const context = faults
    .filter((fault) => fromUs < fault.fromUs && fault.fromUs <= untilUs)
    .map((fault) => toContext(fault.fromUs, 'fault_began', fault.label));
  for (let at = findFirstRow(events, fromUs + 1); at < events.rows.length; at += 1) {
    const event = readEvent(events, at);
    const { timeUs, record, place, queue } = event;
    if (timeUs > untilUs) break;
    const isRelevant =
      (OF_QUEUES.includes(record) && queues.has(queue)) ||
      // A step that ends a fault, such as `start`, already has its row.
      (record === 'fault_ended' &&
        event.details.length > 0 &&
        !faults.some(({ fromUs: us }) => us === timeUs)) ||
      (context.length < CONTEXT_MAX &&
        ((OF_NODES.includes(record) && places.has(place)) ||
          (record === 'client_given_up' && isBeforeRequeue(timeUs)) ||
          (OF_CLIENTS.includes(record) && places.has(findClient(event)))));
    if (!isRelevant) continue;
    context.push(
      toContext(timeUs, record, describeContext(event, nodes), nodes.includes(place) ? place : '', queue),
    );
  }
  return [...context, ...steps].toSorted((a, b) => a.timeUs - b.timeUs);
}

function findClient({ details, place }: EventWords): string {
  const fields = new Map(details);
  return fields.get('client') ?? fields.get('workload') ?? place;
}

/** The list of events has a column for the place, so its sentences lack their subject. */
function describeContext(event: EventWords, nodes: readonly string[]): string {
  const words = describeEvent(event);
  switch (event.record) {
    case 'node_state':
      return `${event.place} is now ${new Map(event.details).get('state')}`;
    case 'fault_ended': {
      const label = new Map(event.details).get('label')!;
      return nodes.some((node) => label.startsWith(node)) ? label : capitalise(label);
    }
    case 'autoheal_winner':
      return `On ${event.place}, ${words}`;
    case 'connection_lost':
      return `Client ${words}`;
    case 'consumer_cancelled':
      return `The subscription of "${findClient(event)}" to "${event.queue}" is cancelled`;
    case 'client_exited':
      return `Client "${findClient(event)}" ${words}`;
    default:
      return `${event.place} ${words}`;
  }
}
