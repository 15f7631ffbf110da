/**
 * Decides whether any subscriber wanted the messages of a queue at a given time. That depends on when the scenario runs
 * its subscribers, on how the queue ended, and on whether another consumer is due to take over.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { SECOND_US } from '../../../time.ts';
import { isMqtt } from '../../../world/records/protocols.ts';
import type { Workload } from '../../../scenario/model.ts';
import { declaresLastingQueue, isSubscriber } from '../../../scenario/workload-roles.ts';
import type { QueueGone } from '../cluster/fact.ts';
import type { History } from '../cluster/history.ts';
import type { Stays } from '../messages/stays.ts';
import type { MessageFlowKey } from '../../result/flows.ts';
import { Handovers } from './handovers.ts';
import type { WorkScenario } from './queue-purposes.ts';
import type { Roles } from './roles.ts';
import type { Subscribers } from './subscribers.ts';

/** A subscriber has declared and bound its queue this long after its start. */
const SUBSCRIBING_US = SECOND_US;

export class Demand {
  /** By successor and queue: a test for the messages that only its predecessors wanted. */
  private readonly givenUpTests = new Map<string, (flows: readonly MessageFlowKey[]) => boolean>();
  /** By reader and stream. */
  private readonly laterReaders = new Map<string, readonly string[]>();
  private readonly handovers: Handovers;

  constructor(
    private readonly subscribers: Subscribers,
    private readonly roles: Roles,
    private readonly stays: Stays,
    private readonly history: History,
    scenario: WorkScenario,
  ) {
    this.handovers = new Handovers(scenario);
  }

  /** The times at which subscribers of the queue leave, and at which their successors have taken over. */
  listChangesUs(queue: string): readonly number[] {
    const stopsUs = this.listSubscribers(queue).flatMap(({ stopUs }) => stopUs ?? []);
    return [...stopsUs, ...this.listSuccessors(queue).map(({ startUs }) => startUs + SUBSCRIBING_US)];
  }

  /** True if a successor declares the queue again, so that the routing key may decide whether a message is wanted. */
  isDeclaredAgain(queue: string): boolean {
    return this.history.queue(queue).deletions.length > 0 && this.listSuccessors(queue).length > 0;
  }

  /** The clients that take the place of this reader of a stream when it stops. */
  listLaterReaders(reader: string, stream: string): readonly string[] {
    const { spec } = this.roles.find(reader);
    if (spec === null || spec.stopUs === null) return [];
    return getOrInsert(this.laterReaders, `${reader}\n${stream}`, () =>
      this.subscribers.get(stream).clients.filter((client) => {
        const next = this.roles.find(client).spec;
        return next !== null && this.handovers.replacesReader(next, spec);
      }),
    );
  }

  hasLastingSubscriber(queue: string): boolean {
    return this.listSubscribers(queue).some(({ stopUs }) => stopUs === null);
  }

  /** True if a subscriber that stays for the whole run binds the queue itself. */
  isBoundAtStart(queue: string): boolean {
    return this.subscribers.get(queue).clients.some((client) => {
      const { spec } = this.roles.find(client);
      if (spec === null || !isSubscriber(spec) || this.stays.of(client).length > 1) return false;
      return (
        spec.startUs === 0 &&
        spec.stopUs === null &&
        (spec.bind ?? []).length > 0 &&
        declaresLastingQueue(spec)
      );
    });
  }

  /** True if the queue was meant to end with its subscribers, and all of them have stopped permanently. */
  isAbandoned(queue: string, timeUs: number): boolean {
    const { hasLink, isConsumed, clients } = this.subscribers.get(queue);
    const hasLeft = (client: string): boolean => {
      const { spec } = this.roles.find(client);
      return spec !== null && (spec.stopUs ?? Infinity) <= timeUs && declaresTemporaryQueue(spec);
    };
    return isConsumed && !hasLink && clients.every(hasLeft);
  }

  /**
   * True if this deletion ended the demand. A subscriber that only reconnects or restarts has not unsubscribed, and one
   * that takes the queue over later wants the messages of the gap, unless it has given up all of these `flows`.
   */
  endedWith(
    queue: string,
    deletion: QueueGone,
    timeUs: number,
    flows: readonly MessageFlowKey[] = [],
  ): boolean {
    const isWaiting = (client: string, at: string): boolean => {
      const { spec } = this.roles.find(client);
      if (spec === null || (spec.stopUs ?? Infinity) <= timeUs) return false;
      if (spec.startUs >= deletion.timeUs)
        return timeUs < spec.startUs + SUBSCRIBING_US && !this.hasGivenUp(client, spec, at, flows);
      const stay = this.stays.at(client, timeUs);
      return !stay?.move || stay.queues.includes(at);
    };
    // A shovel that reconnects takes an auto-delete queue with it, but the consumers behind it have not left.
    const served = deletion.why === 'auto_delete' ? this.subscribers.listDestinations(queue) : [queue];
    const isWanted = served.some((at) =>
      this.subscribers.get(at).clients.some((client) => isWaiting(client, at)),
    );
    return this.history.queues.wasLeft(deletion) && !isWanted;
  }

  /** True if a queue that was missing should have been there. A durable one collects messages for absent consumers. */
  wasDue(queue: string, timeUs: number, flows: readonly MessageFlowKey[]): boolean {
    const { deletions, durable } = this.history.queue(queue);
    const deletion = deletions.findLast((each) => each.timeUs <= timeUs);
    if (deletion === undefined)
      return (
        durable &&
        this.listSubscribers(queue).some(
          (each) => declaresLastingQueue(each) && !isOpeningSession(each, timeUs),
        )
      );
    return this.subscribers.get(queue).isConsumed && !this.endedWith(queue, deletion, timeUs, flows);
  }

  private hasGivenUp(
    client: string,
    successor: Workload,
    queue: string,
    flows: readonly MessageFlowKey[],
  ): boolean {
    return getOrInsert(this.givenUpTests, JSON.stringify([client, queue]), () => {
      const predecessors = this.listSubscribers(queue).filter(({ startUs }) => startUs < successor.startUs);
      return this.handovers.createGivenUpTest(successor, predecessors);
    })(flows);
  }

  private listSuccessors(queue: string): readonly Workload[] {
    const subscribers = this.listSubscribers(queue);
    const firstStopUs = subscribers.reduce(
      (first, { stopUs }) => Math.min(first, stopUs ?? Infinity),
      Infinity,
    );
    return subscribers.filter(({ startUs }) => startUs >= firstStopUs);
  }

  private listSubscribers(queue: string): readonly Workload[] {
    return this.subscribers.get(queue).clients.flatMap((client) => this.roles.find(client).spec ?? []);
  }
}

/** An MQTT client that starts with its publishers misses their first messages, whether or not its session persists. */
function isOpeningSession(spec: Workload, timeUs: number): boolean {
  return isSubscriber(spec) && isMqtt(spec.protocol?.name) && spec.startUs === 0 && timeUs < SECOND_US;
}

/** An MQTT session that expires is meant to keep messages for a client that has left. */
function declaresTemporaryQueue(spec: Workload): boolean {
  if (!isSubscriber(spec) || !spec.declare) return false;
  const { exclusive, autoDelete, arguments: table } = spec.declare;
  return exclusive || autoDelete || ('x-expires' in table && !isMqtt(spec.protocol?.name));
}
