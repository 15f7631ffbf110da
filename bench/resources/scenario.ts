/** Turns a measurement into a scenario. Only the set-up is used, never the observed sizes. */
import { stringify } from 'yaml';
import { TIMER_SLACK_US } from '../../sim/engine/run/workloads.ts';
import type { Measurement } from './measurement.ts';

type Publisher = Measurement['publishers'][number];

/** The memory of the measuring machine, from which the default watermark follows. */
const MACHINE_MEMORY = '25GB';
const IDLE_QUEUE = 'idle';

export const nodeName = (number: number): string => `rabbit${number}`;
const time = (seconds: number): string => `${Math.round(seconds * 1000)}ms`;

/** The scenario file in which the clients do what they did on the real cluster, at the same times. */
export function scenarioText(measurement: Measurement): string {
  const { name, rabbitmq, nodes, config, volume_bytes, seconds, idle_connections, events } = measurement;
  const queues = measurement.queues.flatMap((queue) =>
    queue.count === undefined
      ? [queue]
      : Array.from({ length: queue.count }, (_, index) => ({ ...queue, name: `${queue.name}${index + 1}` })),
  );
  const idleClients = { name: 'idle', count: idle_connections, consume: { queue: IDLE_QUEUE } };
  return stringify({
    name,
    rabbitmq: rabbitmq.split('.').slice(0, 2).join('.'),
    nodes: Array.from({ length: nodes }, (_, index) => nodeName(index + 1)),
    memory: MACHINE_MEMORY,
    disk: volume_bytes === undefined ? undefined : `${volume_bytes}B`,
    config,
    exchanges: [...new Set(queues.flatMap(({ fanout }) => fanout ?? []))].map((fanout) => ({
      name: fanout,
      type: 'fanout',
    })),
    queues: [
      ...queues.map((queue) => ({
        name: queue.name,
        type: queue.type,
        arguments: { ...queue.arguments },
        declare_on: nodeName(queue.node),
      })),
      ...(idle_connections === undefined ? [] : [{ name: IDLE_QUEUE }]),
    ],
    bindings: queues.flatMap((queue) =>
      queue.fanout === undefined ? [] : [{ source: queue.fanout, destination: queue.name }],
    ),
    workloads: [
      ...measurement.publishers.flatMap((publisher, index) => publishers(publisher, index + 1, seconds)),
      ...measurement.consumers.map(consumer),
      ...(idle_connections === undefined ? [] : [idleClients]),
    ],
    // The last step changes nothing. It makes the run as long as the measurement.
    chaos: [...events.map(step), { at: time(seconds), rabbitmqctl: 'cluster_status' }],
    settle: '0s',
    drain: false,
  });
}

/**
 * The measurement as it would have gone without its first alarm: the publisher that was blocked sends all that it had
 * planned, and nothing follows. A replay of the messages that were really sent could never show a later alarm.
 */
export function removeFirstAlarm(measurement: Measurement): Measurement {
  const [alarm] = measurement.observed.alarms;
  if (alarm === undefined) return measurement;
  const isEarlier = ({ from }: { readonly from: number }): boolean => from < alarm.from;
  const started = measurement.publishers.filter(isEarlier);
  const blocked = started.at(-1)!;
  return {
    ...measurement,
    seconds: blocked.from + blocked.planned / blocked.per_second + 2,
    publishers: [...started.slice(0, -1), { ...blocked, sent: blocked.planned }],
    consumers: measurement.consumers
      .filter(isEarlier)
      .map((each) => ((each.until ?? 0) > alarm.from ? { ...each, until: undefined } : each)),
    events: measurement.events.filter(({ at }) => at < alarm.from),
  };
}

/** One workload for each flow of the publisher. */
function publishers(publisher: Publisher, number: number, endSeconds: number): readonly object[] {
  const { flows } = publisher;
  return flows
    .map((flow, index) => ({
      name: `publisher-${number}-${index + 1}`,
      publish: {
        via: nodeName(publisher.node),
        start: time(publisher.from),
        stop: time(endSeconds),
        exchange: flow.exchange,
        routing_key: flow.queues,
        messages: Math.ceil((publisher.sent - index) / flows.length),
        rate: `${(publisher.per_second / flows.length).toFixed(2)}/s`,
        body: `${flow.body_bytes}B`,
        confirms: true,
        max_in_flight: Math.ceil(publisher.max_in_flight / flows.length),
        heartbeat: '0s',
      },
    }))
    .filter(({ publish }) => publish.messages > 0);
}

function consumer(measured: Measurement['consumers'][number], index: number): object {
  const { node, from, until, queues, prefetch, ack, per_second } = measured;
  return {
    name: `consumer-${index + 1}`,
    consume: {
      via: nodeName(node),
      start: time(from),
      stop: until === undefined ? undefined : time(until),
      queue: queues,
      prefetch,
      ack,
      processing_time: per_second === undefined ? undefined : processingTime(per_second),
      heartbeat: '0s',
    },
  };
}

/** A simulated consumer takes the slack of its timer on top of its processing time. */
function processingTime(perSecond: number): string {
  return `${Math.max(0, Math.round(1e6 / perSecond) - TIMER_SLACK_US)}us`;
}

function step(event: Measurement['events'][number]): object {
  const at = time(event.at);
  if ('kill' in event) return { at, kill: nodeName(event.kill) };
  if ('start' in event) return { at, start: nodeName(event.start) };
  const { name, pattern, definition } = event.policy;
  return { at, rabbitmqctl: `set_policy ${name} '${pattern}' '${JSON.stringify(definition)}'` };
}
