/** Gathers the state that the page of a live cluster shows. */
import type { ObservedQueue } from '../../../world/records/observation.ts';
import type { LiveCluster } from '../live-cluster.ts';
import { ClientWatch, listConsumedQueues } from './client-watch.ts';
import type { LiveQueue, LiveState, QueueSide } from './live-state.ts';
import { LiveKeyEvents } from './live-key-events.ts';
import { LiveTimeline } from './live-timeline.ts';
import { SECOND_US } from '../../../time.ts';

/** The largest number of queues that the page shows. The fullest queues are shown. */
const QUEUES_MAX = 200;
const STEPS_MAX = 50;
const CLIENT_EVENTS_MAX = 50;

/** Keeps the steps and client events, because the journal keeps no records. */
export class LiveWatch {
  private readonly steps: { readonly time_s: number; readonly text: string }[] = [];

  private readonly clients: ClientWatch;
  private readonly keyEvents: LiveKeyEvents;
  private readonly timeline: LiveTimeline;
  private sampledUs = 0;

  constructor(private readonly cluster: LiveCluster) {
    this.clients = new ClientWatch(cluster);
    const { broker } = cluster;
    this.keyEvents = new LiveKeyEvents(broker);
    this.timeline = new LiveTimeline(broker);
    // Samples are also taken while no page is open, so that a page opened later has the right times.
    cluster.onTurn(() => {
      if (cluster.nowUs - this.sampledUs >= SECOND_US * Math.max(1, cluster.speed)) this.sample();
    });
    broker.onClusterEvent((event) => {
      if (event.kind !== 'step') return;
      this.steps.unshift({ time_s: event.timeUs / SECOND_US, text: event.text });
      this.steps.length = Math.min(this.steps.length, STEPS_MAX);
    });
  }

  private sample(): LiveState['messages'] {
    const { broker, nowUs } = this.cluster;
    const { published, confirmed, delivered, acknowledged, duplicated, redelivered, lost, dropped } =
      broker.countMessages();
    this.sampledUs = nowUs;
    this.keyEvents.count(nowUs, lost);
    this.timeline.sample(nowUs, { lost, duplicated, redelivered });
    return { published, confirmed, delivered, acknowledged, lost, dropped };
  }

  now(): LiveState {
    const { cluster } = this;
    const { broker } = cluster;
    const { nodes, queues, clients, cuts, alarms, splitQueues, clientNodes } = broker.takeSnapshot();
    const names = Object.keys(nodes);
    const messages = this.sample();
    const rows = Object.entries(queues).map(([name, queue]): LiveQueue => {
      const sides = splitQueues.get(name)?.map(toQueueSide);
      return { name, type: queue.type, ...toQueueSide(queue), ...(sides && { sides }) };
    });
    return {
      name: cluster.scenario.name,
      version: [...new Set(names.map((name) => broker.node(name).release))].toSorted().join(' and '),
      time_s: cluster.nowUs / SECOND_US,
      nodes: Object.entries(nodes).map(([name, { state, partitions }]) => ({
        name,
        state,
        partitions,
        version: broker.node(name).release,
      })),
      cuts,
      alarms,
      queues: rows
        .toSorted((a, b) => b.ready + b.unacknowledged - a.ready - a.unacknowledged)
        .slice(0, QUEUES_MAX),
      queues_in_all: rows.length,
      clients: [
        ...cluster
          .clientConnections()
          .filter(({ isOpen }) => isOpen)
          .map((connection) => ({
            name: connection.name,
            node: connection.node,
            connected_to: [connection.node],
            user: connection.user,
            state: connection.clientState,
            consumes: listConsumedQueues(connection),
          })),
        // The observation also has an entry for each workload as a whole.
        ...[...clientNodes].flatMap(([name, connected]) => {
          const state = clients[name];
          return state === undefined
            ? []
            : [{ name, node: 'simulated', connected_to: connected, user: '', state }];
        }),
      ],
      messages,
      told: this.clients.events.slice(-CLIENT_EVENTS_MAX).toReversed(),
      steps: this.steps,
      story: this.keyEvents.lines,
      timeline: this.timeline.sketch(),
    };
  }
}

function toQueueSide(queue: ObservedQueue): QueueSide {
  const isClassic = queue.type === 'classic';
  return {
    state: queue.state,
    leader: isClassic ? queue.master : queue.leader,
    copies: isClassic ? queue.mirrors : queue.online,
    ready: queue.messages_ready,
    unacknowledged: queue.messages_unacknowledged,
  };
}
