/** Turns the periods in which a queue did not serve its clients into obstacles. */
import { rulesByName } from '../../../../catalog/rules/registry.ts';
import { NO_RECORD } from '../../../../kernel/record-values.ts';
import {
  getWorkloadClients,
  listDeclaredTargets,
  listClientSpecs,
} from '../../../../scenario/workload-clients.ts';
import type { Workload } from '../../../../scenario/model.ts';
import { isForwarder } from '../../../../scenario/workload-roles.ts';
import {
  deadLetterHeld,
  publishDropped,
  publishHeldUp,
  publishRefused,
} from '../../../../world/records/messages.ts';
import { DEFAULT_VHOST, formatDisplayName } from '../../../../world/records/resource-name.ts';
import { findStarvingCause } from '../../messages/causes-stuck.ts';
import type { History } from '../../../facts/cluster/history.ts';
import { SILENT_OUTAGES } from '../../../facts/cluster/node-history.ts';
import type { QueueHistory, QueueOutage } from '../../../facts/cluster/queue-history.ts';
import type { LoggedRecord, SettingCitation } from '../../../facts/cluster/record-log.ts';
import type { RecordedWait } from '../../../facts/cluster/wait-history.ts';
import { SHORT_WAIT_US } from '../../../facts/messages/accounts.ts';
import { explainHeldLetters } from './held-letters.ts';
import { listLostQuorums, type LostQuorum } from '../../../facts/cluster/lost-quorum.ts';
import type { QueueWithType } from '../../evidence/queue-with-type.ts';
import { createEnding, type WaitEnding } from '../../evidence/wait-ending.ts';
import { listOutagePhases } from './node-obstacles.ts';
import {
  during,
  follows,
  hasResumed,
  type HeldPeriod,
  intersect,
  type WaitObstacle,
  since,
  subtractSpans,
} from './obstacle.ts';
import { findRecords } from '../../evidence/trace.ts';
import { citeCause, citeRecord, createReason, type WaitReason } from '../../evidence/wait-reason.ts';
import { listProtocols } from '../../evidence/reasons/reason-row.ts';
import { type ReasonStatement, state } from '../../evidence/reasons/reason-table.ts';
import { listQuorumLosses } from '../../../facts/cluster/states.ts';
import { findSpanAt, measureOverlapUs, type Span } from '../../../facts/cluster/spans.ts';
import { getOrInsert } from '../../../../kernel/get-or-insert.ts';

const { QQ_10, QQ_15 } = rulesByName;

export class QueueObstacles {
  private readonly lostQuorums = new Map<QueueHistory, readonly LostQuorum[]>();
  private readonly quorumLosses = new Map<QueueHistory, readonly Span[]>();
  /** By publisher and queue. Each of thousands of wait causes can ask for the waits of thousands of clients. */
  private readonly registrations = new Map<Workload, Map<string, readonly RecordedWait[]>>();

  constructor(private readonly history: History) {}

  /** States from which a queue or a channel does not recover by itself. */
  listStuck({
    queue: name,
    workloads,
    wants,
    isLasting,
    fromUs,
    untilUs,
  }: HeldPeriod): readonly WaitObstacle[] {
    const { history } = this;
    const queue = history.queue(name);
    const { leftOut, leaderAskedOnce: asked, outdated } = queue;
    const isStarving = leftOut !== null && Math.abs(leftOut.timeUs - fromUs) <= SHORT_WAIT_US;
    const starvedBy = isStarving ? leftOut : queue.starvedBy;
    const obstacles: WaitObstacle[] = [];
    const isConsumed = wants === 'delivery' || wants === 'relief';
    if (isConsumed && starvedBy !== null)
      obstacles.push(since(starvedBy, () => citeCause(findStarvingCause(queue, starvedBy, history))));
    const cut = asked && history.behind(asked.because, 'step');
    const [workload] = workloads;
    if (asked && cut && workload && isLasting && queue.downSinceUs === null && cut.untilUs < untilUs)
      obstacles.push(
        since(cut, () => {
          const statement = state('waitsForOldLeader', {
            queue: name,
            client: workload.name,
            protocols: listProtocols([workload]),
          });
          const reason = createReason(history, statement, asked);
          const written: readonly SettingCitation[] = [
            { scope: 'workload', subject: workload.name, key: 'via', value: '' },
          ];
          return { ...reason, written };
        }),
      );
    for (const { name: node } of isConsumed ? workloads.flatMap(({ via }) => via) : []) {
      const timeUs = outdated.get(node);
      if (timeUs === undefined) continue;
      const at = { timeUs, because: history.node(node).lastOutage?.number ?? NO_RECORD };
      obstacles.push(
        since(at, () => createReason(history, state('appliesNothing', { node, queue: name }), at)),
      );
    }
    return obstacles;
  }

  /**
   * A transfer of leadership (QQ-53) or a deletion (QQ-60) holds up all clients, and an ignored snapshot its node's
   * consumers (QQ-61).
   */
  listMemberWaits({ queue, workloads, wants }: HeldPeriod): readonly WaitObstacle[] {
    const { history } = this;
    const holdsConsumer = ({ on, fromUs, untilUs }: RecordedWait): boolean =>
      (wants === 'delivery' || wants === 'relief') &&
      workloads.some(({ name }) =>
        history
          .client(name)
          .connections.between(fromUs, untilUs)
          .some(({ node }) => node === on),
      );
    const describeEnd = ({ kind, on }: RecordedWait): WaitEnding | undefined => {
      if (kind === 'transfer') return createEnding('transfer_ended', [this.identify(queue)]);
      return kind === 'snapshot' ? createEnding('snapshot_sent', [on]) : undefined;
    };
    return history.waits
      .list('queue', queue)
      .filter((wait) =>
        wait.kind === 'snapshot' ? holdsConsumer(wait) : ['transfer', 'deletion'].includes(wait.kind),
      )
      .map((wait) => ({
        ...during([wait], describeEnd),
        explain: () => citeRecord(history, wait.record),
        listBehind: (held) => (wait.kind === 'deletion' ? listOutagePhases(history, wait.on, held) : []),
      }));
  }

  identify(name: string): QueueWithType {
    return { name, type: this.history.queue(name).type };
  }

  listLostQuorum(period: Span & Pick<HeldPeriod, 'queue'>): readonly WaitObstacle[] {
    const { history } = this;
    const queue = history.queue(period.queue);
    const losses = getOrInsert(this.lostQuorums, queue, () => listLostQuorums(history, queue));
    return losses
      .filter(({ span }) => measureOverlapUs(span, period) > 0)
      .map((lost) => {
        const place = lost.zone === null ? null : { zone: lost.zone };
        const statement = state('lostQuorum', {
          queue: queue.name,
          type: queue.type,
          members: lost.members.length,
          missing: lost.missing,
          place,
        });
        const explain = (): WaitReason => {
          const reason = createReason(history, statement, lost.at, lost.causes);
          // A queue that one failure takes down has too few replicas.
          const written = lost.missing.length === 1 ? listSizeSettings(queue.name, lost.members) : [];
          return { ...reason, written };
        };
        const listBehind = (held: Span): readonly WaitObstacle[] =>
          this.listReturned(lost).flatMap((node) => listOutagePhases(history, node, held));
        return {
          ...during([lost.span], () => createEnding('quorum_back', [this.identify(queue.name)])),
          explain,
          listBehind,
        };
      });
  }

  /** The members whose return restored the quorum. If none ran by then, one has voted before the end of its boot. */
  private listReturned({ missing, span }: LostQuorum): readonly string[] {
    const nodes = missing.map((name) => this.history.node(name));
    const running = nodes.filter(({ outages }) => outages.at(span.untilUs + SHORT_WAIT_US).length === 0);
    const returned =
      running.length > 0 ? running : nodes.filter((node) => node.at(span.untilUs) === 'booting');
    return returned.map(({ name }) => name);
  }

  /** A service that declares the queue to which it publishes is held up by that queue's outages (CLI-22). */
  listDeclaredTargets({ workloads, queue: own }: HeldPeriod): readonly WaitObstacle[] {
    const { history } = this;
    return workloads.filter(isForwarder).flatMap((service) =>
      listClientSpecs(service)
        .flatMap(listDeclaredTargets)
        .flatMap(({ name }) => {
          const target = formatDisplayName(service.vhost ?? DEFAULT_VHOST, name);
          return history.queue(target).outages.map((outage) => {
            const refusals = getWorkloadClients(service)
              .flatMap((client) => history.waits.list('client', client.name))
              .filter(({ record }) => history.behind(record.number, 'queue_gone') === outage.gone);
            const node =
              refusals.length === 0 ? null : history.client(service.name).nodeAt(refusals[0]!.fromUs);
            const statement = state('targetUnavailable', {
              client: service.name,
              queue: target,
              closedBy: node,
            });
            // While its own queue is unavailable too, the service would get nothing without the declaration either.
            const spans = subtractSpans([outage, ...refusals], history.queue(own).outages);
            return {
              ...during(spans, () => createEnding('queue_back', [this.identify(target)])),
              explain: () => createReason(history, statement, outage.gone),
              listBehind: (held: Span) => listOutagePhases(history, outage.gone.node, held),
            };
          });
        }),
    );
  }

  /** The periods in which the queue, or the client's node on its behalf, refused publishes. */
  listRefusals(period: HeldPeriod): readonly WaitObstacle[] {
    const { queue, workloads, wants, fromUs } = period;
    if (wants === 'delivery' || wants === 'declaration' || wants === 'relief') return [];
    const { history } = this;
    const { records } = history;
    const hasServed = (node: string, { timeUs, untilUs }: LoggedRecord): boolean =>
      workloads.some((each) =>
        history
          .client(each.name)
          .connections.between(timeUs, untilUs)
          .some((connection) =>
            getWorkloadClients(each).some(
              ({ name }) =>
                history.findServer(connection.node, name, Math.max(timeUs, connection.fromUs)) === node,
            ),
          ),
      );
    // Pauses between refusals that began before the wait are left out, because a confirm came at the start of the wait.
    const refusing = (record: LoggedRecord, statement: ReasonStatement): WaitObstacle => {
      const confirmed = wants === 'confirm' && hasResumed(period) ? period : undefined;
      const obstacle = this.whileRefusing(queue, record, statement, confirmed);
      const over = record.pauses.filter((pause) => wants === 'confirm' && pause.fromUs < fromUs);
      return { ...obstacle, spans: subtractSpans(obstacle.spans, over) };
    };
    const full = records
      .selectSeries(publishRefused, { queue })
      .map((record) => this.cutAtOutage(refusing(record, state('full', { queue })), record, period));
    const dropped = records.listSeries(publishDropped).flatMap((record) => {
      const { node, rule } = records.read(record, publishDropped);
      if (workloads.length > 0 && !hasServed(node, record)) return [];
      if (Number(rule) === QQ_10.index)
        return refusing(record, state('refusesPublishes', { node, protocols: listProtocols(workloads) }));
      // The record names the full queue only through the limit that it cites.
      const { subject = queue } = record.settings[0] ?? {};
      const isFull = Number(rule) === QQ_15.index && workloads.length > 0 && subject === queue;
      return isFull ? refusing(record, state('full', { queue })) : [];
    });
    return [...dropped, ...full];
  }

  /** Refusals that stop because their queue goes down explain none of its outage, and their end has freed nothing. */
  private cutAtOutage(refusals: WaitObstacle, { pauses }: LoggedRecord, period: HeldPeriod): WaitObstacle {
    if (period.wants !== 'confirm') return refusals;
    const cuts = this.history
      .queue(period.queue)
      .outages.filter(({ fromUs }) => fromUs > period.fromUs && fromUs < period.untilUs)
      .flatMap(({ fromUs }) =>
        pauses
          .filter((pause) => pause.fromUs <= fromUs && fromUs < pause.untilUs)
          .map(({ untilUs }) => ({ fromUs, untilUs })),
      );
    return {
      ...refusals,
      spans: subtractSpans(refusals.spans, cuts),
      findEnding: (timeUs) =>
        cuts.some(({ fromUs }) => follows(timeUs, fromUs)) ? undefined : refusals.findEnding?.(timeUs),
    };
  }

  /** A quorum queue has nothing to deliver while the channels of its publishers cannot register with it (QQ-10). */
  listFailedRegistrations(
    { queue }: HeldPeriod,
    publishers: HeldPeriod['workloads'],
  ): readonly WaitObstacle[] {
    const { history } = this;
    if (history.queue(queue).type !== 'quorum') return [];
    return history.records.listSeries(publishDropped).flatMap((record) => {
      const { node, rule } = history.records.read(record, publishDropped);
      if (Number(rule) !== QQ_10.index) return [];
      const refused = publishers.filter((each) =>
        getWorkloadClients(each).some(
          ({ name }) => history.findClientServer(each.name, name, record.timeUs) === node,
        ),
      );
      if (refused.length === 0) return [];
      return this.whileRefusing(
        queue,
        record,
        state('refusesPublishes', { node, protocols: listProtocols(refused) }),
      );
    });
  }

  /** A channel that waits to register with one of its `targets` sends nothing to the others (QQ-55). */
  listOtherRegistrations(
    { queue }: HeldPeriod,
    publisher: Workload,
    targets: readonly string[],
  ): readonly WaitObstacle[] {
    const { history } = this;
    const protocols = listProtocols([publisher]);
    if (!targets.includes(queue)) return [];
    return [...new Set(targets)]
      .filter((target) => target !== queue && this.listRegistrations(publisher, target).length > 0)
      .flatMap((target) => {
        const statement = state('registersElsewhere', {
          publisher: publisher.name,
          protocols,
          awaited: target,
          queue,
        });
        return this.listRegistrations(publisher, target).map(({ fromUs, untilUs, record }) => ({
          ...during([{ fromUs, untilUs }], () => createEnding('queue_back', [this.identify(target)])),
          explain: () => createReason(history, statement, { fromUs, because: record.causes[0]?.number }),
        }));
      });
  }

  private listRegistrations(publisher: Workload, target: string): readonly RecordedWait[] {
    const { waits } = this.history;
    const byTarget = getOrInsert(
      this.registrations,
      publisher,
      () => new Map<string, readonly RecordedWait[]>(),
    );
    return getOrInsert(byTarget, target, () =>
      getWorkloadClients(publisher).flatMap(({ name }) =>
        waits.listFor('queue', target, name).map((wait) => {
          // The wait ends at the next reconnect, because a channel that dies records no end of its wait.
          const loss = waits
            .list('client', name)
            .find(({ kind, fromUs }) => kind === 'reconnect' && fromUs >= wait.fromUs);
          return { ...wait, untilUs: Math.min(wait.untilUs, loss?.fromUs ?? Infinity) };
        }),
      ),
    );
  }

  /** A publish that was lost on its way to the leader holds up the later ones of its channel (QQ-13). */
  listHeldPublishes({ queue, workloads, untilUs, fromUs }: HeldPeriod): readonly WaitObstacle[] {
    const protocols = listProtocols(workloads);
    const { history } = this;
    return history.records
      .selectSeries(publishHeldUp, { queue })
      .filter((record) => record.untilUs >= fromUs - SHORT_WAIT_US && record.timeUs <= untilUs)
      .map((record) =>
        since(record, () => citeRecord(history, record, state('commandLost', { queue, protocols }))),
      );
  }

  /** Nothing reaches a queue that a step has unbound. A delivery since then shows that it has a route again. */
  listUnbindings({ queue, wants, fromUs }: HeldPeriod): readonly WaitObstacle[] {
    const { history } = this;
    return history.removals.unbindings
      .filter(
        (each) =>
          wants === 'delivery' && each.queue === queue && each.record.timeUs >= fromUs - SHORT_WAIT_US,
      )
      .map(({ record, exchange }) =>
        since(record, () => citeRecord(history, record, state('bindingRemoved', { queue, exchange }))),
      );
  }

  listKeptConsumers({ queue, wants }: HeldPeriod): readonly WaitObstacle[] {
    const { history } = this;
    const kept = wants === 'delivery' || wants === 'relief' ? history.vacancies.listKeptConsumers(queue) : [];
    return kept.map((span) => ({
      ...during([span], () =>
        createEnding('consumer_released', [this.identify(queue)], span.record.settings),
      ),
      explain: () => citeRecord(history, span.record),
    }));
  }

  listHeldLetters({ queue, wants }: HeldPeriod): readonly WaitObstacle[] {
    const { history } = this;
    if (wants !== 'delivery') return [];
    return [...history.queue(queue).heldLetters].flatMap(([source, spans]) =>
      spans.map((span) => ({
        ...during([span], () => createEnding('letters_released', [this.identify(source)])),
        explain: () => {
          const held = history.records
            .selectSeries(deadLetterHeld, { from: source })
            .filter(({ timeUs }) => timeUs <= span.untilUs);
          return explainHeldLetters(history, 'lettersHeldUp', source, held, span.fromUs);
        },
      })),
    );
  }

  listSynchronisations(queue: string): readonly WaitObstacle[] {
    const { history } = this;
    return history.queue(queue).synchronisations.all.flatMap((sync) =>
      findRecords(history, sync.obstacle || sync.record).map((record) => ({
        ...during([sync], () => createEnding('sync_ended', [this.identify(queue)])),
        explain: () => citeRecord(history, record),
      })),
    );
  }

  /** `confirmed` is a wait that ended with a confirm. */
  private whileRefusing(
    queue: string,
    record: LoggedRecord,
    statement: ReasonStatement,
    confirmed?: Span,
  ): WaitObstacle {
    const span = { fromUs: record.timeUs, untilUs: record.untilUs };
    // The queue also accepts messages at each pause, and when it confirms one amid the refusals that began the wait.
    const bursts = subtractSpans([span], record.pauses).map((burst) =>
      confirmed && burst.fromUs >= confirmed.fromUs - SHORT_WAIT_US && burst.fromUs < confirmed.untilUs
        ? intersect(burst, confirmed)
        : burst,
    );
    return {
      ...during([span, ...bursts], () => createEnding('refusals_ended', [this.identify(queue)])),
      spans: [span],
      explain: () => citeRecord(this.history, record, statement),
    };
  }

  explainOutage(queue: QueueHistory, { gone }: QueueOutage): WaitReason {
    const { history } = this;
    const { name, type, mirrored } = queue;
    const isWithNode = history.behind(gone.because, 'outage') !== null;
    // A queue that is being deleted loses its leader first.
    const [deletion] = isWithNode ? [] : findRecords(history, queue.findDeletionAt(gone.timeUs)?.number);
    if (deletion !== undefined) return citeRecord(history, deletion);
    const pending = history.waits
      .list('queue', name)
      .find(({ kind, fromUs }) => kind === 'deletion' && Math.abs(fromUs - gone.timeUs) <= SHORT_WAIT_US);
    if (pending !== undefined) return citeRecord(history, pending.record);
    const isHomeDown = type === 'classic' && !mirrored && isWithNode;
    const statement = isHomeDown
      ? state('homeDown', { queue: name })
      : state('noLeader', { queue: name, type });
    const [record] = findRecords(history, gone.number);
    return record === undefined
      ? createReason(history, statement, gone)
      : citeRecord(history, record, statement);
  }

  /** Another replica takes over at once, unless the node of the leader fell silent. */
  awaitsDetection(queue: QueueHistory, { gone, fromUs }: QueueOutage): boolean {
    const silent = this.history.behind(gone.because, 'outage', ({ how }) => SILENT_OUTAGES.includes(how));
    return silent !== null && this.hasSuccessor(queue, fromUs);
  }

  /** True if another replica of the queue could lead at this time: a mirror, or a majority of the members. */
  private hasSuccessor(queue: QueueHistory, timeUs: number): boolean {
    if (queue.type === 'classic') return queue.mirrored;
    const losses = getOrInsert(this.quorumLosses, queue, () => listQuorumLosses(this.history, queue));
    return findSpanAt(losses, timeUs) === undefined;
  }
}

function listSizeSettings(queue: string, members: readonly string[]): readonly SettingCitation[] {
  return [
    { scope: 'queue', subject: queue, key: 'members', value: '' },
    { scope: 'queue', subject: queue, key: 'x-quorum-initial-group-size', value: '' },
    { scope: 'node', subject: '', key: 'nodes', value: `[${members.join(', ')}]` },
  ];
}
