/**
 * Whether anybody wanted the messages of a queue at a given time. That depends on what the scenario meant its
 * subscribers to do then, on how the queue of that time ended, and on whether a successor is still to take it over.
 */
import { getOrInsert } from '../../../../model/kernel/get-or-insert.ts';
import { SECOND_US } from '../../../../model/time.ts';
import { isMqtt } from '../../../../model/world/records/protocols.ts';
import type { Workload } from '../../../scenario/model.ts';
import { declaresLastingQueue, isSubscriber } from '../../../scenario/workload-roles.ts';
import type { QueueGone } from '../cluster/fact.ts';
import type { History } from '../cluster/history.ts';
import type { Stays } from '../messages/stays.ts';
import { bindsOtherKeys } from './handovers.ts';
import type { WorkScenario } from './queue-purposes.ts';
import type { Roles } from './roles.ts';
import type { Subscribers } from './subscribers.ts';

/** A subscriber has declared and bound its queue this long after its start. */
const SUBSCRIBING_US = SECOND_US;

export class Demand {
  /** By successor and queue: true if it binds other keys than its predecessors. */
  private readonly hasOtherKeys = new Map<string, boolean>();

  constructor(
    private readonly subscribers: Subscribers,
    private readonly roles: Roles,
    private readonly stays: Stays,
    private readonly history: History,
    private readonly scenario: WorkScenario,
  ) {}

  /** The times at which subscribers of the queue leave, and at which their successors have taken over. */
  listChangesUs(queue: string): readonly number[] {
    const subscribers = this.listSubscribers(queue);
    const stopsUs = subscribers.flatMap(({ stopUs }) => stopUs ?? []);
    const successors = subscribers.filter(({ startUs }) => stopsUs.some((stopUs) => stopUs <= startUs));
    return [...stopsUs, ...successors.map(({ startUs }) => startUs + SUBSCRIBING_US)];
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

  /** True if the queue was meant to end with its subscribers, and all of them have stopped for good. */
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
   * that takes the queue over later wants the messages of the gap.
   */
  endedWith(queue: string, deletion: QueueGone, timeUs: number): boolean {
    const isWaiting = (client: string, at: string): boolean => {
      const { spec } = this.roles.find(client);
      if (spec === null || (spec.stopUs ?? Infinity) <= timeUs) return false;
      if (spec.startUs >= deletion.timeUs)
        return timeUs < spec.startUs + SUBSCRIBING_US && this.takesOver(client, spec, at);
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
  wasDue(queue: string, timeUs: number): boolean {
    const { deletions, durable } = this.history.queue(queue);
    const deletion = deletions.findLast((each) => each.timeUs <= timeUs);
    if (deletion === undefined)
      return (
        durable &&
        this.listSubscribers(queue).some(
          (each) => declaresLastingQueue(each) && !isOpeningSession(each, timeUs),
        )
      );
    return this.subscribers.get(queue).isConsumed && !this.endedWith(queue, deletion, timeUs);
  }

  private takesOver(client: string, successor: Workload, queue: string): boolean {
    return !getOrInsert(this.hasOtherKeys, JSON.stringify([client, queue]), () => {
      const predecessors = this.listSubscribers(queue).filter(({ startUs }) => startUs < successor.startUs);
      return bindsOtherKeys(successor, predecessors, this.scenario);
    });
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
