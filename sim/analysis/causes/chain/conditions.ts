/**
 * Finds the lasting conditions behind a problem, such as a saturated network link or a shared connection. They are not
 * events, so the journal has no record of them.
 */
import { NO_RECORD } from '../../../kernel/record-values.ts';
import type { Scenario, Workload } from '../../../scenario/model.ts';
import { ScenarioQueueSettings } from '../../../scenario/queries/queue-settings.ts';
import { getWorkloadClients, getWorkloadQueues } from '../../../scenario/workload-clients.ts';
import { isForwarder, isPublisher, isSubscriber } from '../../../scenario/workload-roles.ts';
import { handlerFailed } from '../../../world/records/applications.ts';
import { alarmSet, faultBegan } from '../../../world/records/cluster.ts';
import type { LinkSaturation } from '../../../world/records/link-saturation.ts';
import { watchdogLosses } from '../../facts/cluster/client-history.ts';
import type { LostPeer } from '../../facts/cluster/fact.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { LoggedRecord } from '../../facts/cluster/record-log.ts';
import { CLIENT_HOST_PREFIX } from '../../facts/cluster/recipients.ts';
import type { ProblemPeriod } from './partition-course.ts';
import { listOutageConditions } from './past-outages.ts';
import { QueueObstacles } from '../waits/obstacles/queue-obstacles.ts';
import { addRemark } from '../evidence/wait-reason.ts';
import { type Explanation, listRecords } from '../evidence/explanation.ts';
import { waitReasons } from '../evidence/reasons/reason-table.ts';
import { findRecords, listAncestors, nameLinkKind } from '../evidence/trace.ts';
import type { Identity } from '../waits/obstacles/identity.ts';
import { createCondition, listKeys } from './conclusions.ts';
import { explainSaturation, resolveReason } from '../waits/resolve-reason.ts';
import { conclude, type ChainFinding } from '../evidence/chain-finding.ts';

/** The reasons for which a confirm never comes, although the connection is healthy. */
const NEVER_CONFIRMED: ReadonlySet<string> = new Set(
  Object.entries(waitReasons).flatMap(([kind, row]) => (row.neverConfirms ? kind : [])),
);

/** A wait that ends within this time of a reconnection was ended by it. */
const RESUMING_US = 1_000_000;

export class Conditions {
  constructor(
    private readonly history: History,
    private readonly scenario: Scenario,
    private readonly identity: Identity | undefined,
  ) {}

  list(
    ends: readonly Explanation[],
    { queues, clients = [], isLasting, untilUs }: ProblemPeriod,
  ): readonly Explanation[] {
    const ancestors = listAncestors(ends.flatMap(listRecords));
    const period = { fromUs: Math.min(ends[0]!.timeUs, untilUs), untilUs };
    const hasAlarm = ancestors.some(({ type }) => type === alarmSet);
    return [
      ...this.findSaturation(ancestors),
      ...this.findLossyLink(ends, ancestors),
      ...(ancestors.length === 0 ? this.findBottleneck(ends, queues[0] ?? '') : []),
      ...this.findLostQuorum(ends, queues, ancestors),
      ...this.findEmptyMirror(ends[0]!, queues[0] ?? ''),
      ...this.findMissingReplicas(ends[0]!, queues[0] ?? '', ancestors),
      ...listOutageConditions(this.history, this.scenario, ends, queues[0] ?? '', period),
      ...(isLasting ? this.findEndlessWait(ends[0]!, clients) : []),
      ...this.findStaleLeader(queues[0] ?? '', clients, ancestors, untilUs),
      ...this.findSharedQueue(ancestors),
      ...this.findFailedBatch(ancestors),
      ...(hasAlarm ? this.findSharedConnection(clients) : []),
    ];
  }

  /** The prefetch decides the size of a burst of duplicates. */
  addPrefetch(end: Explanation, queues: readonly string[]): Explanation {
    if (end.chain?.dependsOn !== 'prefetch') return end;
    // A mirror that is promoted in a split-brain also redelivers what consumers acknowledged to the other leader.
    const isSplit = (queue: string): boolean =>
      this.history.queue(queue).replicas.claimants.at(end.timeUs).length > 1;
    if (end.kind === 'took_over' && queues.some(isSplit)) return end;
    // The prefetch limits neither automatic acknowledgements nor `basic.get`.
    const subscribers = this.scenario.workloads
      .filter(isSubscriber)
      .filter(({ ack, pollUs }) => ack !== 'auto' && pollUs === undefined);
    const listHolders = (queue: string) => {
      const queueSubscribers = subscribers.filter((each) => getWorkloadQueues(each).includes(queue));
      const holders = this.history.queue(queue).requeuedFrom.get(end.record?.number ?? NO_RECORD);
      return queueSubscribers.length === 1
        ? queueSubscribers
        : queueSubscribers.filter(({ name }) => holders?.has(name));
    };
    const consumers = [...new Set(queues.flatMap(listHolders))];
    const unlimited = consumers.flatMap((each) =>
      each.prefetch === 0 && !('globalPrefetch' in each && each.globalPrefetch) ? each.name : [],
    );
    const sizedBy = listKeys(
      consumers.map(({ name }) => name),
      ['prefetch', 'global_prefetch'],
    );
    if (unlimited.length === 0) return { ...end, sizedBy };
    return addRemark(end, { kind: 'no_prefetch_limit', consumers: unlimited });
  }

  /** The broker's record of a delivery that never arrived does not cite the setting of its consumer. */
  addAckMode(end: Explanation, queues: readonly string[]): Explanation {
    if (end.chain?.dependsOn !== 'ack' || end.record?.settings.some(({ key }) => key === 'ack')) return end;
    const consumers = this.scenario.workloads
      .filter(isSubscriber)
      .filter(
        (each) => each.ack === 'auto' && getWorkloadQueues(each).some((queue) => queues.includes(queue)),
      )
      .map(({ name }) => name);
    return { ...end, sizedBy: listKeys(consumers, ['ack']) };
  }

  private findFailedBatch(known: readonly LoggedRecord[]): readonly Explanation[] {
    const failure = known.find(({ type, causes }) => type === handlerFailed && causes.length === 0);
    if (failure === undefined) return [];
    const { workload: client } = this.history.records.read(failure, handlerFailed);
    return this.scenario.workloads
      .filter(isSubscriber)
      .filter((each) => each.batch && getWorkloadClients(each).some(({ name }) => name === client))
      .map(({ name }) =>
        createCondition({
          kind: 'failed_batch',
          timeUs: failure.timeUs,
          finding: conclude('failedBatch', name),
          actor: name,
          written: listKeys([name], ['batch.size', 'poison']),
        }),
      );
  }

  /** The watchdog that made a publisher drop its connection in this period, with confirms outstanding. */
  findWatchdog(publishers: readonly string[], fromUs: number, untilUs: number): readonly Explanation[] {
    return publishers.flatMap((name) => {
      const loss = this.history
        .client(name)
        .troubles.all.find((each) => each.kind === 'disconnected' && each.fromUs >= fromUs);
      if (loss === undefined || loss.fromUs > untilUs || !watchdogLosses.has(loss)) return [];
      return createCondition({
        kind: 'watchdog',
        timeUs: loss.fromUs,
        finding: conclude('watchdogDropped', name),
        actor: name,
        causes: findRecords(this.history, loss.because),
        written: listKeys([name], ['watchdog']),
      });
    });
  }

  /** The watchdog that ended a wait, and so decided its length. */
  findEscape(clients: readonly string[], fromUs: number, untilUs: number): readonly Explanation[] {
    const { history } = this;
    for (const workload of this.scenario.workloads) {
      const { name } = workload;
      if (!clients.includes(name) || !('watchdogUs' in workload) || workload.watchdogUs === undefined)
        continue;
      const client = history.client(name);
      const last = client.connections.all.findLast((each) => each.fromUs <= untilUs);
      const loss = client.troubles.all.findLast(
        (each) => each.kind === 'disconnected' && each.fromUs < untilUs,
      );
      if (!last || !loss || !watchdogLosses.has(loss)) continue;
      const wasKeptOut = last.fromUs - loss.lastUs > (workload.reconnectUs ?? 0) + RESUMING_US;
      if (wasKeptOut || loss.lastUs < fromUs || untilUs - last.fromUs > RESUMING_US) continue;
      return [
        createCondition({
          kind: 'watchdog',
          timeUs: last.fromUs,
          finding: conclude('watchdogReconnected', name, last.node),
          actor: name,
          causes: findRecords(history, loss.because),
          written: listKeys([name], ['watchdog']),
        }),
      ];
    }
    return [];
  }

  /** Why a publisher gets no confirms from the majority either, although that has elected a leader. */
  private findStaleLeader(
    queue: string,
    clients: readonly string[],
    known: readonly LoggedRecord[],
    untilUs: number,
  ): readonly Explanation[] {
    const { history, scenario } = this;
    const promotion = history.queue(queue).promotions.findLast(({ timeUs }) => timeUs < untilUs);
    const publishers = scenario.workloads.filter((each) => isPublisher(each) && clients.includes(each.name));
    if (promotion === undefined) return [];
    return scenario.nodes
      .flatMap(({ name: node }) =>
        history.waits
          .listFor('node', node, promotion.former ?? '')
          .filter((wait) => wait.fromUs < untilUs && wait.untilUs > promotion.timeUs)
          .filter(({ record }) => listAncestors(record.causes).some((each) => known.includes(each)))
          .filter(({ fromUs }) =>
            publishers.some(({ name }) => history.findClientServer(name, name, fromUs) === node),
          )
          .map(({ fromUs, on, record }) =>
            createCondition({
              kind: 'stale_leader',
              timeUs: fromUs,
              finding: conclude('staleLeader', node, on),
              actor: node,
              rule: 'QQ-10',
              causes: record.causes,
            }),
          ),
      )
      .toSorted((a, b) => a.timeUs - b.timeUs)
      .slice(0, 1);
  }

  /** One missing confirm only stops a publisher that limits its unconfirmed messages and never gives up on them. */
  private findEndlessWait(problem: Explanation, clients: readonly string[]): readonly Explanation[] {
    const publisher = this.scenario.workloads
      .filter(isPublisher)
      .find(
        ({ name, maxInFlight, confirmTimeoutUs }) =>
          clients.includes(name) && maxInFlight !== null && confirmTimeoutUs === null,
      );
    if (publisher === undefined || !NEVER_CONFIRMED.has(problem.kind)) return [];
    const { name } = publisher;
    return [
      createCondition({
        kind: 'no_confirm_timeout',
        timeUs: problem.timeUs,
        finding: conclude('noConfirmTimeout', name),
        actor: name,
        written: listKeys([name], ['max_in_flight']),
      }),
    ];
  }

  /** Finds why an unsynchronised mirror was started. It began empty, so that also caused the loss. */
  private findEmptyMirror({ chain, timeUs }: Explanation, queue: string): readonly Explanation[] {
    if (chain?.condition !== 'empty_mirror') return [];
    const { promotions, synchronisations } = this.history.queue(queue);
    const promotion =
      promotions.findLast((each) => !each.synchronised && each.timeUs <= timeUs) ??
      promotions.find((each) => !each.synchronised);
    const start =
      promotion && this.history.vacancies.findMirrorStart(queue, promotion.node, promotion.timeUs);
    if (!start || start.fromUs === 0) return [];
    const hasBegun = synchronisations.between(start.fromUs, promotion.timeUs).length > 0;
    const mode = { scope: 'queue', subject: queue, key: 'ha-sync-mode', value: '' } as const;
    const { scenario } = this;
    const isByDefault =
      !hasBegun &&
      new ScenarioQueueSettings(scenario).of(queue, mode.key).length === 0 &&
      !scenario.chaos.some(({ text }) => text.includes(mode.key));
    return [
      createCondition({
        kind: 'unsynchronised_mirror',
        timeUs: start.fromUs,
        finding: conclude('emptyMirror', start.node, queue, hasBegun, isByDefault),
        actor: start.node,
        causes: start.replaces === null ? [] : [start.replaces],
        written: [mode],
      }),
    ];
  }

  /**
   * A mirrored queue only fails if several replicas are gone, and a record names the end of just one. These are the
   * outages or policies that ended the others: all mirrors when the leader ended, or the leader when a mirror returned.
   */
  private findMissingReplicas(
    { chain, timeUs }: Explanation,
    queue: string,
    known: readonly LoggedRecord[],
  ): readonly Explanation[] {
    const { history } = this;
    const { type, mirrored, replicas, outages, sightLosses } = history.queue(queue);
    if (type !== 'classic' || !mirrored) return [];
    const explain = (
      nodes: readonly string[],
      atUs: number,
      finding: ChainFinding,
    ): readonly Explanation[] => {
      const causes = nodes.flatMap(
        (node) =>
          history.vacancies.findDrop(queue, node, atUs)?.record ??
          findRecords(history, history.node(node).outages.at(atUs)[0]?.number),
      );
      if (causes.length < nodes.length || !addsFault(causes, known)) return [];
      const sinceUs = Math.max(...causes.map((cause) => cause.timeUs));
      return [createCondition({ kind: 'missing_replicas', timeUs: sinceUs, finding, actor: queue, causes })];
    };
    if (chain?.condition === 'lost_leader') {
      const { node = '' } = replicas.claimants.all.findLast(({ fromUs }) => fromUs < timeUs) ?? {};
      return explain([node], timeUs, conclude('lostLeader', queue, node));
    }
    const outage = [...outages, ...sightLosses].find(({ gone }) =>
      known.some(({ number }) => number === gone.number || number === gone.because),
    );
    if (outage === undefined) return [];
    const formerMirrors = replicas.mirrors.all
      .filter(({ fromUs }) => fromUs < outage.fromUs)
      .map(({ node }) => node);
    const mirrors = [...new Set(formerMirrors)].filter((node) => node !== outage.gone.node);
    return explain(mirrors, outage.fromUs, conclude('lostMirrors', queue, mirrors));
  }

  /** Net ticks queue behind other traffic, so a saturated link can look dead. */
  private findSaturation(known: readonly LoggedRecord[]): readonly Explanation[] {
    const { history } = this;
    for (const { number } of known) {
      const lost = history.at(number);
      if (lost?.kind !== 'lost_peer' || history.behind(lost.number, 'outage') !== null) continue;
      const saturation = this.listSaturations(lost).findLast(
        ({ loss, untilUs }) => loss === undefined && untilUs >= history.partitions.findNoticedUs(lost),
      );
      if (saturation !== undefined) return [explainSaturation(saturation, history)];
    }
    return [];
  }

  /**
   * Finds the last timeout on a lossy network link before the problem. Packet loss under `links` is not a step, so
   * nothing records it as a cause. It does not matter which connection the chain names, because nodes answer a timeout
   * by closing other connections too.
   */
  private findLossyLink(
    [problem]: readonly Explanation[],
    known: readonly LoggedRecord[],
  ): readonly Explanation[] {
    const { history } = this;
    if (problem === undefined || known.some(({ type }) => type === faultBegan)) return [];
    const peerLoss = known.findLast(({ number }) => history.at(number)?.kind === 'lost_peer');
    if (peerLoss === undefined && !lacksLeader(problem, history)) return [];
    const { timeUs } = peerLoss ?? problem;
    const timeouts = history.peers.all.filter(
      ({ reason, number }) => reason === 'net_tick_timeout' && history.behind(number, 'step') === null,
    );
    // The node monitor may log a timeout some seconds after its first effect.
    const lost = timeouts.findLast((each) => each.timeUs <= timeUs) ?? timeouts[0];
    if (lost === undefined) return [];
    const saturation = this.listSaturations(lost).findLast(
      ({ loss, fromUs }) => loss !== undefined && fromUs <= timeUs,
    );
    if (saturation === undefined) return [];
    return [explainSaturation(saturation, history, lost)];
  }

  /** The saturations between two nodes that began before one of them gave the other up. */
  private listSaturations({ node, peer, timeUs }: LostPeer): readonly LinkSaturation[] {
    const ends = [node, peer];
    return this.history.saturations.filter(
      ({ from, to, fromUs }) => ends.includes(from) && ends.includes(to) && fromUs <= timeUs,
    );
  }

  /** The link on which messages still waited when they were counted as never having arrived. */
  private findBottleneck([problem]: readonly Explanation[], queue: string): readonly Explanation[] {
    if (problem?.chain?.condition !== 'bottleneck') return [];
    const [longest] = this.history.saturations
      .filter(({ fromUs, untilUs }) => fromUs <= problem.timeUs && untilUs >= problem.timeUs)
      .filter(({ to: node }) => this.identity?.admits(queue, { node }))
      .toSorted((a, b) => a.fromUs - b.fromUs);
    return longest === undefined ? [] : [explainSaturation(longest, this.history)];
  }

  /**
   * A channel that finds no leader does not know that none can be elected. Nor does a client that cannot connect know
   * that the faults which took its hosts have together taken the majority.
   */
  private findLostQuorum(
    [problem]: readonly Explanation[],
    [queue]: readonly string[],
    known: readonly LoggedRecord[],
  ): readonly Explanation[] {
    const { history } = this;
    const isOffline = nameLinkKind(problem!, history) === 'wait_server';
    if (queue === undefined || history.queue(queue).type !== 'quorum') return [];
    const { timeUs, chain } = problem!;
    const outage =
      chain?.condition === 'earlier_lost_quorum'
        ? history.queue(queue).outages.findLast(({ untilUs }) => untilUs < timeUs)
        : undefined;
    if (!isOffline && outage === undefined && !lacksLeader(problem!, history)) return [];
    const moment = outage ?? { fromUs: timeUs - 1, untilUs: timeUs };
    const period = { ...moment, queue, workloads: [], wants: 'confirm', isLasting: false } as const;
    return new QueueObstacles(history)
      .listLostQuorum(period)
      .map(({ explain }): Explanation => ({
        ...resolveReason(history, explain!(moment)),
        role: 'condition',
      }))
      .filter((loss) => !isOffline || combinesFaults(loss, known));
  }

  /**
   * A handler that fails by itself only gets some of the messages if another workload, which does not fail, competes.
   */
  private findSharedQueue(known: readonly LoggedRecord[]): readonly Explanation[] {
    const { history } = this;
    const failure = known.find(({ type, causes }) => type === handlerFailed && causes.length === 0);
    if (failure === undefined) return [];
    const { queue } = history.records.read(failure, handlerFailed);
    const failures = history.records
      .listSeries(handlerFailed)
      .map((each) => history.records.read(each, handlerFailed));
    const sharers = this.scenario.workloads.filter(
      (each) =>
        isSubscriber(each) &&
        getWorkloadQueues(each).includes(queue) &&
        history
          .client(each.name)
          .connections.at(failure.timeUs)
          .some(({ untilUs }) => untilUs >= failure.untilUs),
    );
    const isSound = ({ name }: Workload): boolean => failures.every(({ workload }) => workload !== name);
    const isExclusive = new ScenarioQueueSettings(this.scenario)
      .of(queue, 'single-active-consumer')
      .some(({ value }) => value === true);
    if (history.queue(queue).type === 'stream' || isExclusive || sharers.length < 2 || !sharers.some(isSound))
      return [];
    const names = sharers.map(({ name }) => name);
    return [
      createCondition({
        kind: 'shared_queue',
        timeUs: Math.max(
          ...names.map((name) => history.client(name).connections.at(failure.timeUs)[0]!.fromUs),
        ),
        finding: conclude('sharedQueue', names, queue),
        actor: queue,
      }),
    ];
  }

  private findSharedConnection(clients: readonly string[]): readonly Explanation[] {
    const { history } = this;
    for (const service of this.scenario.workloads.filter(isForwarder)) {
      if (!clients.includes(service.name) || service.ownConnection !== undefined) continue;
      const block = getWorkloadClients(service)
        .flatMap(({ name }) => history.waits.list('host', CLIENT_HOST_PREFIX + name))
        .find(({ kind }) => kind === 'blocked');
      if (block === undefined) continue;
      const finding = conclude('sharedConnection', service.name);
      const { fromUs: timeUs, record } = block;
      return [
        createCondition({
          kind: 'shared_connection',
          timeUs,
          finding,
          actor: service.name,
          rule: 'BRK-45',
          causes: record.causes,
        }),
      ];
    }
    return [];
  }
}

/** True if a channel may have failed to find the leader of a quorum queue. */
function lacksLeader(problem: Explanation, history: History): boolean {
  const kind = nameLinkKind(problem, history);
  return problem.chain?.condition === 'lost_quorum' || kind === 'publish_dropped' || kind === 'nacked';
}

/** True if it takes several faults, all of which are behind the problem anyway. */
function combinesFaults(condition: Explanation, known: readonly LoggedRecord[]): boolean {
  const faults = listAncestors(listRecords(condition)).filter(({ type }) => type === faultBegan);
  return faults.length > 1 && faults.every((fault) => known.includes(fault));
}

/** True if these records lead to a fault that the chain does not have yet. */
function addsFault(records: readonly LoggedRecord[], known: readonly LoggedRecord[]): boolean {
  return listAncestors(records).some((record) => record.type === faultBegan && !known.includes(record));
}
