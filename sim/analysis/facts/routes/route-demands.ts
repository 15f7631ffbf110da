/**
 * Decides which routes a scenario still has when its run ends. For example, a consumer that it has stopped need not
 * process anything, and a publisher that has handed over to another need not get a message through.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { formatDisplayName } from '../../../world/records/resource-name.ts';
import { findActionZone } from '../../../scenario/chaos/action-nodes.ts';
import { preparesJoin } from '../../../scenario/chaos/joining.ts';
import { getVerb } from '../../../scenario/chaos/verbs.ts';
import type { Scenario, Workload } from '../../../scenario/model.ts';
import { findLastTurnUs } from '../../../scenario/queries/planned-size.ts';
import { findRetiredClients } from '../../../scenario/queries/retired-clients.ts';
import type { PerformedChaos } from '../../../scenario/run-ending.ts';
import {
  DEAD_LETTER_PROBE,
  describeRole,
  isOriginator,
  declaresLastingQueue,
  isSubscriber,
} from '../../../scenario/workload-roles.ts';
import type { History } from '../cluster/history.ts';
import { Stays } from '../messages/stays.ts';
import type { RouteSender, RouteWatch } from './route-watch.ts';
import { listClientNames } from '../messages/availability.ts';

/** A queue that ends for one of these reasons has gone with its last user, as it was meant to. */
const UNUSED_DELETIONS: ReadonlySet<string> = new Set(['auto_delete', 'expired', 'exclusive_owner_down']);

/** A consuming workload or a link. */
export interface QueueReader {
  readonly name: string;
  readonly clients: readonly string[];
}

/** The record that took a queue or its binding away from a sender. */
export interface LostRoute {
  readonly exchange: string;
  readonly loss: RecordNumber;
  readonly timeUs: number;
}

interface EndedScenario extends Pick<PerformedChaos, 'rowsOfSteps'> {
  readonly scenario: Scenario;
  readonly history: History;
  readonly durationUs: number;
}

export class RouteDemands {
  private readonly stays: Stays;
  private readonly byName: ReadonlyMap<string, Workload>;
  private readonly readers = new Map<string, readonly QueueReader[]>();
  private retired: ReadonlySet<string> | undefined;

  /** `written` has watched the run as it is written. */
  constructor(
    private readonly run: EndedScenario,
    private readonly written: RouteWatch,
  ) {
    this.stays = new Stays(run.history, run.scenario);
    this.byName = new Map(run.scenario.workloads.map((each) => [each.name, each]));
  }

  /** A publisher's `stop` only ends its traffic, whereas a service's `stop` ends the service. */
  hasRoute({ workload }: RouteSender): boolean {
    if (!isOriginator(workload)) return this.isRunning(workload);
    if (workload.startUs >= this.run.durationUs || workload.name.startsWith(DEAD_LETTER_PROBE)) return false;
    this.retired ??= findRetiredClients(this.run.scenario);
    return !this.retired.has(workload.name);
  }

  /** True if a step hit the publisher itself after its traffic. If that was the end of it, it has no route. */
  wasDismissed({ client, workload }: RouteSender): boolean {
    const { history, rowsOfSteps } = this.run;
    return history.steps.all.some(({ number, fromUs }) => {
      const action = rowsOfSteps.get(number)?.action;
      if (action === undefined || fromUs < findTrafficEndUs(workload)) return false;
      if (action.verb !== 'kill_client' && action.verb !== 'kill_handler' && action.verb !== 'freeze_client')
        return workload.zone !== undefined && findActionZone(action) === workload.zone;
      return action.workloads.includes(client) || action.workloads.includes(workload.name);
    });
  }

  /** Those who are meant to take messages from a queue at the end. `id` is its number in `watch`. */
  listReaders(watch: RouteWatch, id: number): readonly QueueReader[] {
    const queue = watch.journal.text(id);
    return getOrInsert(this.readers, queue, () => [
      ...this.listConsumers(queue, watch.subscribers.get(id) ?? []),
      ...[...(watch.handledUs.get(id)?.keys() ?? [])]
        .filter((reader) => this.isLinkWanted(reader) && this.hasDemandDownstream(queue))
        .map((link) => ({ name: watch.journal.text(link), clients: [watch.journal.text(link)] })),
    ]);
  }

  /** Each consumer of a stream gets every message, so none stands in for another. */
  isStream(queue: string): boolean {
    return this.run.history.queue(queue).type === 'stream';
  }

  /** The queues from which shovels and federation links have brought messages to this one. */
  listLinkSources(queue: string): readonly string[] {
    return [...this.run.history.queue(queue).linkSources].map(({ name }) => name);
  }

  /** What took the way into this queue from the sender, if anything did. */
  findLoss({ workload }: RouteSender, queue: number): LostRoute | null {
    const { journal } = this.written;
    const { history } = this.run;
    const name = describeRole(workload).publishes?.exchange ?? '';
    const exchange = name === '' ? '' : formatDisplayName(workload.vhost ?? '/', name);
    const loss = history.missingRoutes.findLoss(journal.intern(exchange), queue);
    const timeUs = history.records.get(loss)?.timeUs ?? history.at(loss)?.timeUs;
    return loss === NO_RECORD || timeUs === undefined ? null : { exchange, loss, timeUs };
  }

  /**
   * True if the scenario gave the route up. A step may delete a queue or a binding once the traffic is over, or once it
   * goes elsewhere, and a temporary queue goes with its last consumer.
   */
  isGivenUp(
    { workload }: RouteSender,
    queue: string,
    { loss, timeUs }: LostRoute,
    { hasReaders, hasOtherQueues }: { readonly hasReaders: boolean; readonly hasOtherQueues: boolean },
  ): boolean {
    const gone = this.run.history.queue(queue).findDeletion(Infinity);
    const isTemporary = UNUSED_DELETIONS.has(gone?.why ?? '') || this.isTemporary(queue);
    if (!hasReaders && isTemporary) return true;
    return this.isDeliberate(loss) && (hasOtherQueues || timeUs >= findTrafficEndUs(workload));
  }

  private listConsumers(queue: string, subscribed: Iterable<string>): readonly QueueReader[] {
    const { stays, run } = this;
    const planned = stays
      .possibleConsumers(queue)
      .filter(({ client }) => stays.at(client, run.durationUs)?.queues.includes(queue) === true);
    // Only the run shows the name of a queue that the broker names.
    const seen = stays.possibleConsumers(queue).length > 0 ? [] : [...subscribed];
    const consumers = [
      ...planned,
      ...seen
        .flatMap((name) => this.byName.get(name) ?? [])
        .flatMap((workload) => listClientNames(workload).map((client) => ({ client, workload }))),
    ].filter(({ client, workload }) => this.isRunning(workload) && !this.isFrozen(client));
    return [...new Set(consumers.map(({ workload }) => workload))]
      .filter((workload) => (describeRole(workload).intake?.ack ?? 'never') !== 'never')
      .map((workload) => ({ name: workload.name, clients: listClientNames(workload) }));
  }

  /** True for a queue that only its consumers declare, and that does not outlive them. */
  private isTemporary(queue: string): boolean {
    const consumers = this.stays.possibleConsumers(queue);
    return consumers.some(
      ({ workload }) => isSubscriber(workload) && !!workload.declare && !declaresLastingQueue(workload),
    );
  }

  private isRunning({ startUs, stopUs }: Workload): boolean {
    return startUs < this.run.durationUs && stopUs === null;
  }

  private isFrozen(client: string): boolean {
    return this.run.history.waits.isClientFrozen(client, this.run.durationUs);
  }

  /** A link that ended without a cause has finished its work, or was removed. */
  private isLinkWanted(link: number): boolean {
    const { links, linkEndings } = this.written;
    const ending = linkEndings.get(link);
    return links.has(link) && (ending === undefined || (ending !== NO_RECORD && !this.isDeliberate(ending)));
  }

  /** A federated queue only fetches messages for its own consumers. */
  private hasDemandDownstream(queue: string): boolean {
    const { queues } = this.run.history;
    const upstream = queues.get(queue);
    return (
      upstream.linkType !== 'federation' ||
      queues.all.some(
        (each) => each.linkSources.has(upstream) && this.listConsumers(each.name, []).length > 0,
      )
    );
  }

  /** A join deletes all queues of the new node, but they end with the stop before it. */
  private isDeliberate(record: RecordNumber): boolean {
    const { history, rowsOfSteps, scenario } = this.run;
    const step = history.behind(record, 'step')?.number ?? NO_RECORD;
    const action = rowsOfSteps.get(step)?.action;
    if (action === undefined) return false;
    return getVerb(action).purpose(action) === 'change' || preparesJoin(step, rowsOfSteps, scenario.nodes);
  }
}

/** Infinity for a publisher that goes on until the run ends, and for a service. */
export function findTrafficEndUs(workload: Workload): number {
  const isCounted = isOriginator(workload) && workload.messages !== null;
  return Math.min(workload.stopUs ?? Infinity, isCounted ? findLastTurnUs(workload) : Infinity);
}
