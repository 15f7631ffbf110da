/** Explains the problems of a finished run, each with its causal chain. */
import { wasNeverPublished } from '../../result/job-outcomes.ts';
import type { PerformedChaos } from '../../../scenario/run-ending.ts';
import { listWaitingWorkloads, getPeriod } from '../../result/wait-cause.ts';
import type { ClientWait } from '../../result/wait.ts';
import { findBufferDrop } from './buffers.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { createSettingLocator } from '../../../scenario/queries/setting-places.ts';
import { faultBegan } from '../../../world/records/cluster.ts';
import type { ChainSetting } from '../../result/chain.ts';
import type { StepFact } from '../../facts/cluster/fact.ts';
import { measureOverlapUs } from '../../facts/cluster/spans.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { Reasons } from '../waits/reasons.ts';
import type { FoundWaitCause } from '../waits/wait-causes.ts';
import type { TracedCause } from './cause-list.ts';
import type { JobSources } from '../../facts/jobs/job-sources.ts';
import type { JobGroup } from '../../result/work.ts';
import type { BacklogExplainer } from '../waits/obstacles/backlog.ts';
import { buildChain, type ChainContext } from './build-chain.ts';
import type { ConfirmLatencyLookup } from './confirm-window.ts';
import { WaitDivider, type DividedMetrics } from './divided-waits.ts';
import { Conditions } from './conditions.ts';
import { DECIDED_BY_LEDGER, type JobLeads, JobTracer } from './jobs.ts';
import { listKeys } from './conclusions.ts';
import { HoldUpTracer } from './hold-ups.ts';
import { explainLineageBreak } from './lineage-breaks.ts';
import { type ProblemPeriod, PartitionTracer } from './partition-course.ts';
import { PaceExplainer } from './pace.ts';
import { StepIndex } from './steps.ts';
import { type Explanation, getCauses, listEntryRecords, type Reason } from '../evidence/explanation.ts';
import { listOutages } from '../evidence/explanation-source.ts';
import { findRecords, findStep, listAncestors } from '../evidence/trace.ts';
import { SECOND_US } from '../../../time.ts';
import { findRefusedSubscription } from './refused-subscriber.ts';
import { SHORT_WAIT_US } from '../../facts/messages/accounts.ts';
import { omitRepublishing } from './republishing.ts';
import { withholdTimers } from './timers.ts';
import { waitBegan } from '../../../world/records/reasons.ts';
import type { UnsentBatch } from '../../facts/jobs/unsent.ts';
import { explainRepeatedWork, explainUnevenLoad } from './lateness.ts';
import type { BusyPeriods } from '../../facts/waits/busy-periods.ts';
import type { MeasuredSubscriber } from '../../facts/waits/settle-waits.ts';
import { measureSpansUs } from '../waits/obstacles/obstacle.ts';
import { WaitExplainer } from './wait-explainer.ts';
import type { TracedChain, TracedLink } from './traced-chain.ts';
import { explainFailingHandlers, explainRecord } from '../waits/resolve-reason.ts';
import type { ShortageFacts } from './explain-shortage.ts';

/** The chain of a problem about which the journal has nothing. */
const NO_CHAIN: TracedChain = { links: [], complete: false, confirmed: false };

export interface RecurringDisconnects {
  readonly client: string;
  /** The chain behind the first of them. */
  readonly chain: TracedChain;
}

export class Explainer {
  private readonly context: ChainContext;
  private readonly backlogs: BacklogExplainer | undefined;
  private readonly holdUps: HoldUpTracer;
  private readonly jobs: JobTracer;
  private readonly partitions: PartitionTracer;
  private readonly conditions: Conditions;

  /** `resources` has the metrics of memory and disk, which no record holds. */
  constructor(
    readonly history: History,
    private readonly reasons: Reasons | null,
    readonly scenario: Scenario,
    performed: PerformedChaos & { readonly durationUs: number },
    resources: ShortageFacts['resources'],
    findConfirmSeconds: ConfirmLatencyLookup,
    private readonly waitCauses: readonly FoundWaitCause[],
  ) {
    this.backlogs = reasons?.backlogs;
    this.holdUps = new HoldUpTracer(
      reasons && new WaitExplainer(history, reasons.obstacles),
      scenario.workloads,
      performed.durationUs,
      new PaceExplainer(history, scenario),
    );
    this.jobs = new JobTracer(
      history,
      this.holdUps,
      scenario.workloads,
      performed.durationUs,
      findConfirmSeconds,
    );
    this.partitions = new PartitionTracer(history, scenario, performed.durationUs);
    this.conditions = new Conditions(history, scenario, reasons?.identity);
    this.context = {
      history,
      steps: new StepIndex(history, performed),
      locate: createSettingLocator(scenario),
      shortageFacts: { scenario, resources, shortages: history.shortages.all },
    };
  }

  /** True if the scenario's file sets this key of the workload. */
  isWritten(workload: string, key: string): boolean {
    return this.listWritten([workload], [key]).length > 0;
  }

  listWritten(workloads: readonly string[], keys: readonly string[]): readonly ChainSetting[] {
    return listKeys(workloads, keys)
      .map(this.context.locate)
      .filter(({ line }) => line !== null);
  }

  /** True if one of the queues is unavailable from this time to the end of the run. */
  staysUnavailable(queues: readonly string[], timeUs: number): boolean {
    return this.waitCauses.some(
      (waitCause) =>
        waitCause.kind === 'queue_down' &&
        waitCause.from * SECOND_US <= timeUs + SHORT_WAIT_US &&
        waitCause.queues.some((queue) => queues.includes(queue)),
    );
  }

  /** `conditions` are other waits that keep this one from ending. */
  explainWaitCause(waitCause: FoundWaitCause, conditions: readonly FoundWaitCause[] = []): TracedChain {
    const { kind, reason, queues } = waitCause;
    const { from, until } = getPeriod(waitCause);
    const clients = listWaitingWorkloads(waitCause);
    if (reason === null) {
      const workloads = this.scenario.workloads.filter(({ name }) => clients.includes(name));
      const period = { fromUs: from * SECOND_US, untilUs: (until ?? from) * SECOND_US };
      return this.buildFrom(explainFailingHandlers(this.history, workloads, period), queues);
    }
    const escape =
      until === null ? [] : this.conditions.findEscape(clients, from * SECOND_US, until * SECOND_US);
    const ends: readonly Explanation[] = [
      { ...this.linkToConsumers(reason, queues[0]), ...(escape.length > 0 && { despite: 'net_ticktime' }) },
      ...escape,
      ...(reason.further ?? []),
      ...conditions.flatMap((each) => (each.reason ? { ...each.reason, role: 'condition' as const } : [])),
    ];
    const { queues: all } = this.history;
    const split =
      kind === 'cluster_split' || kind === 'partitioned'
        ? all.all.map(({ name }) => name).filter((name) => all.listRivalLeaders(name).length > 0)
        : [];
    // What happens after a lasting wait has set in does not explain it.
    const records = listAncestors(ends.flatMap(getCauses));
    const setInUs = [
      ...ends.map(({ timeUs, record }) => Math.max(timeUs, record?.untilUs ?? 0)),
      ...records.map(({ timeUs }) => timeUs),
    ];
    const untilUs = until === null ? Math.max(...setInUs) : until * SECOND_US;
    const chain = this.build(ends, {
      queues: reason.queue ? [reason.queue] : [...queues, ...split],
      clients,
      untilUs,
      isLasting: until === null,
    });
    // Republishing saves messages, but does not shorten a wait.
    return clients.length === 0 ? chain : withholdTimers(omitRepublishing(chain));
  }

  /** The chain behind messages that were lost, duplicated, skipped or held back. */
  explainCause(
    { explanation, queues, messages }: Pick<TracedCause, 'explanation' | 'queues' | 'messages'>,
    publishers: readonly string[] = [],
  ): TracedChain {
    if (explanation === undefined) return NO_CHAIN;
    const end = citeDependency(
      this.linkToConsumers(
        this.linkToAlarm(this.conditions.addAckMode(explanation, queues), publishers),
        queues[0],
      ),
      publishers,
      queues[0],
    );
    return this.buildFrom(messages > 1 ? this.conditions.addPrefetch(end, queues) : end, queues);
  }

  /** The record of a message that was dropped unconfirmed does not say what had held up its confirm. */
  explainUnconfirmed(end: Explanation, waitCause: Explanation, queues: readonly string[]): TracedChain {
    const causes = [...getCauses(end), ...listEntryRecords(waitCause)];
    return this.build(
      [
        { ...end, causes },
        { ...waitCause, role: 'condition' },
      ],
      { queues, untilUs: end.timeUs },
    );
  }

  /**
   * Explains republished messages, whose record does not say what had held up their confirms. `holdUp` is the
   * reason for the publishers' wait, which began at `fromUs`.
   */
  explainResends(
    end: Explanation,
    holdUp: Explanation | null,
    { publishers, queue }: JobGroup,
    fromUs: number,
  ): TracedChain {
    const causes = [...getCauses(end), ...listEntryRecords(holdUp)];
    // The timer that a wait cites is not blamed, because it need not have run out.
    const despite = holdUp?.record?.type === waitBegan ? holdUp.record.settings[0]?.key : undefined;
    return this.build(
      [
        { ...citeDependency(end, publishers), causes },
        ...(holdUp ? [{ ...holdUp, despite, role: 'condition' as const }] : []),
        ...this.conditions.findWatchdog(publishers, fromUs, end.timeUs),
      ],
      { queues: [queue], untilUs: end.timeUs },
    );
  }

  /** The chain behind jobs that were not simply processed. `cause` is the ledger's for the same messages. */
  explainJobs(group: JobGroup, leads: JobLeads, cause?: TracedCause): TracedChain {
    const isDecided =
      cause !== undefined &&
      cause.explanation?.chain?.onlySays !== 'run_ended' &&
      DECIDED_BY_LEDGER.has(group.reason);
    // The records of a refused output show the refusal, and not the loss that follows from it.
    const reason = leads.lineageBreak?.kind === 'refused_output' ? leads.lineageBreak.refusal : group.reason;
    const recorded = isDecided ? null : this.jobs.findEnd({ ...group, reason }, leads);
    const end = leads.lineageBreak
      ? explainLineageBreak(group, leads.lineageBreak, recorded ?? cause?.explanation)
      : recorded;
    if (end !== null)
      return this.build(
        [
          this.linkToSubscriber(end, group),
          ...(reason !== group.reason && recorded ? [{ ...recorded, role: 'condition' as const }] : []),
          ...(end.condition ? [{ ...end.condition, role: 'condition' as const }] : []),
        ],
        {
          queues: [group.queue],
          clients: group.consumers,
          untilUs: end.record?.untilUs ?? end.timeUs,
        },
      );
    return cause === undefined ? NO_CHAIN : this.explainCause(cause, group.publishers);
  }

  /** True if the queue of these jobs ends with two leaders, and nothing else holds up its consumers. */
  isStrandedBySplit(group: JobGroup): boolean {
    // Circling jobs count too: a failed message is circling even if nobody gets the other side's copy.
    if (group.reason !== 'stalled' && group.reason !== 'circling') return false;
    const { kind } = this.jobs.findEnd({ ...group, reason: 'stalled' }, {}) ?? {};
    return kind === 'onOtherSide' || kind === 'declaredTwice';
  }

  /**
   * The reason for unsent messages that were due while their publisher had no connection; otherwise null. It
   * can differ from the wait cause's reason, because a wait cause can have several parts.
   */
  findOfflineReason(group: JobGroup, leads: JobLeads, { reason }: FoundWaitCause): Reason | null {
    if (group.reason !== 'unsent' || leads.episode === undefined || reason?.kind.startsWith('wait_'))
      return null;
    const holdUp = this.holdUps.findUnsent(group, leads);
    return holdUp?.kind === 'wait_server' || holdUp?.kind === 'wait_reconnect' ? holdUp : null;
  }

  /** Builds the chain for messages that a publisher's buffer dropped before they were sent. Null for other jobs. */
  explainBufferDrop(group: JobGroup, leads: JobLeads): { chain: TracedChain; messages: number } | null {
    if (!wasNeverPublished(group)) return null;
    const drop = findBufferDrop(this.history, group, () => this.holdUps.findUnsent(group, leads));
    return (
      drop && {
        chain: this.build([drop.end], { queues: [group.queue], untilUs: drop.end.timeUs }),
        messages: drop.messages,
      }
    );
  }

  /** The chain behind most of these batches of one publisher, and how many messages that is. */
  explainUnsent(
    group: JobGroup,
    batches: readonly UnsentBatch[],
    targets?: readonly string[],
  ): { chain: TracedChain; messages: number } {
    const leads = { episode: this.holdUps.findLargestEpisode(group, batches), targets };
    return (
      this.explainBufferDrop(group, leads) ?? {
        chain: this.explainJobs(group, leads),
        messages: leads.episode!.messages,
      }
    );
  }

  findLeads(group: JobGroup, sources: JobSources | undefined): JobLeads {
    return {
      cause: sources?.cause,
      lineageBreak: sources?.lineageBreak,
      episode: this.holdUps.findLargestEpisode(group, sources?.unsent ?? []),
    };
  }

  /**
   * Builds the chain behind a wait that is too short to have a cause of its own. `queue` is the queue that a publisher
   * sends to, and null for a consumer.
   */
  explainWait(wait: ClientWait, queue: string | null): TracedChain {
    const end = this.holdUps.findWait(wait, queue);
    return withholdTimers(this.buildFrom(end, end?.queue ? [end.queue] : []));
  }

  /** The chain behind the subscriber's greatest lateness. `repeats` is the work that it had done again by then. */
  explainLateness(
    subscriber: MeasuredSubscriber,
    busy: Pick<BusyPeriods, 'listIdleParts'>,
    repeats = 0,
  ): TracedChain {
    const { queue, clients, lateness: period } = subscriber;
    if (period === null) return NO_CHAIN;
    const workloads = [...new Set(clients.map(({ workload }) => workload))];
    const halfUs = measureSpansUs([period]) / 2;
    const wasBusy = measureSpansUs(busy.listIdleParts(clients, period)) < halfUs;
    const hasWaited = subscriber.waits.some((wait) => measureOverlapUs(wait, period) > halfUs);
    const end =
      // Brief failures do not explain the backlog of consumers that kept working.
      explainFailingHandlers(this.history, workloads, period, wasBusy ? halfUs : 0) ??
      (subscriber.wasLatestRequeued ? this.holdUps.findHeldDelivery(queue, period) : null) ??
      explainUnevenLoad(this.history, subscriber, period, busy) ??
      (wasBusy ? explainRepeatedWork(workloads, repeats, period) : null) ??
      // If the consumers were free and got other messages, only one publisher's messages were missing.
      (wasBusy || hasWaited
        ? null
        : this.holdUps.findHeldPublisher(subscriber.latestPublisher, queue, period)) ??
      this.holdUps.findDelay(
        workloads.map(({ name }) => name),
        queue,
        period,
        wasBusy,
      );
    return withholdTimers(this.buildFrom(end, [queue]));
  }

  /** Divides waits into their parts. Null if the ledger does not know the whole scenario. */
  createWaitDivider(metrics: DividedMetrics): WaitDivider | null {
    const { reasons, history, scenario, context } = this;
    return (
      reasons &&
      new WaitDivider(
        new WaitExplainer(history, reasons.obstacles),
        scenario.workloads,
        context.locate,
        metrics,
      )
    );
  }

  explainLag(queue: string): TracedChain {
    return this.buildFrom(this.holdUps.findLag(queue), [queue]);
  }

  /** The chain behind messages that are queued more than once; undefined if no publisher repeated any. */
  explainRepublishing(): TracedChain | undefined {
    const end = this.jobs.findRepublishing();
    return end === null ? undefined : this.buildFrom(end, []);
  }

  /** The client that the setup itself disconnects most often; null if that happens to none repeatedly. */
  explainDisconnects(): RecurringDisconnects | null {
    const { history } = this;
    const clients = history.clients.connected().map((client) => {
      const losses = history.clients.get(client).troubles.all.filter(({ kind }) => kind === 'disconnected');
      const causes = findRecords(history, ...losses.map(({ because }) => because));
      return {
        client,
        causes: causes.filter((cause) => cause.type !== null && findStep([cause], history) === null),
      };
    });
    const [worst] = clients.toSorted((a, b) => b.causes.length - a.causes.length);
    if (worst === undefined || worst.causes.length < 2) return null;
    const chain = this.build([explainRecord(history, worst.causes[0]!)], { queues: [], untilUs: 0 });
    return chain.complete ? { client: worst.client, chain } : null;
  }

  /** One link for each step that has happened and can be blamed. A nemesis has one for all that it drew. */
  listFaults(isMeant: (step: StepFact) => boolean = () => true): readonly TracedLink[] {
    const { steps } = this.context;
    const drawn = new Set<number>();
    return this.history.steps.all.filter(isMeant).flatMap((step) => {
      const { line, timeUs, isDrawn } = step;
      const stated = isDrawn ? steps.stateNemesis(step) : steps.state(step);
      if (stated.isRepair || steps.isStaging(step) || drawn.has(line)) return [];
      if (isDrawn) drawn.add(line);
      const time = timeUs / 1_000_000;
      const link = { time, kind: faultBegan.name, actor: '', identity: stated.identity, rule: '' };
      return {
        ...link,
        statement: { type: 'step', step: stated } as const,
        fault: { line, time },
        settings: [],
        because: [],
        key: true,
      };
    });
  }

  /** Publishes that go with their connection were only unread because an alarm had blocked it. */
  private linkToAlarm(end: Explanation, publishers: readonly string[]): Explanation {
    const block = publishers
      .flatMap((name) => (end.chain?.mayFollowAlarm ? this.history.client(name).blocks() : []))
      .find(({ fromUs, untilUs, because }) => {
        // The broker only learns some time later that a blocked client has left.
        const alarm = this.history.behind(because, 'alarm');
        return fromUs < end.timeUs && end.timeUs <= Math.max(untilUs, alarm?.untilUs ?? 0);
      });
    return block ? { ...end, causes: [...getCauses(end), ...findRecords(this.history, block.because)] } : end;
  }

  private linkToSubscriber(end: Explanation, group: JobGroup): Explanation {
    if (end.kind !== 'unroutable' || getCauses(end).length > 0) return end;
    return { ...end, causes: findRefusedSubscription(this.scenario, this.history, group) };
  }

  /** The broker's record of a requeue has no link to what the consumer did, or was told. */
  private linkToConsumers(end: Explanation, queue = ''): Explanation {
    const { backlogs } = this;
    if (backlogs === undefined) return end;
    const causes = getCauses(end);
    const follows = end.chain?.follows;
    if (follows === 'rejections' && causes.length === 0)
      return { ...end, causes: backlogs.findRejections(queue) };
    if (follows === 'absence' && causes.length === 0)
      return { ...end, causes: backlogs.findAbsence(queue, end.timeUs) };
    if (follows === 'backlog' && causes.length === 0)
      return { ...end, causes: backlogs.findHoldUp(queue, { fromUs: end.timeUs - 1, untilUs: end.timeUs }) };
    if (follows !== 'channel_loss') return end;
    if (causes.length === 0)
      return { ...end, causes: backlogs.findAbsence(queue, end.timeUs).flatMap((wait) => wait.causes) };
    return { ...end, causes: [...backlogs.findChannelError(queue, end), ...causes] };
  }

  private buildFrom(end: Explanation | null, queues: readonly string[]): TracedChain {
    return end === null ? NO_CHAIN : this.build([end], { queues, untilUs: end.timeUs });
  }

  private build(explanations: readonly Explanation[], problem: ProblemPeriod): TracedChain {
    const ends = explanations.map((end) => ({
      ...end,
      areOutagesLinked: areOutagesLinked(end, this.history),
    }));
    for (const end of ends) this.backlogs?.extend(end);
    const { acts, findings } = this.partitions.trace(ends, problem);
    const built = buildChain(
      [...ends, ...findings, ...this.conditions.list(ends, problem)],
      acts,
      this.context,
    );
    const { timeUs, record } = ends[0]!;
    const isFutile = this.staysUnavailable(problem.queues, Math.max(timeUs, record?.untilUs ?? 0));
    const chain = isFutile ? omitRepublishing(built) : built;
    return record?.type === waitBegan ? withholdTimers(chain) : chain;
  }
}

/** True if the end begins with outages, and the records behind it have all of them. */
function areOutagesLinked(end: Explanation, history: History): boolean {
  const outages = listOutages(end.source);
  if (outages.length === 0) return false;
  const facts = listAncestors(getCauses(end)).map(({ number }) => history.at(number));
  return outages.every(({ node, how }) =>
    facts.some((fact) =>
      how === 'cut_off'
        ? fact?.kind === 'step'
        : fact?.kind === 'outage' && fact.node === node && fact.how === how,
    ),
  );
}

function citeDependency(end: Explanation, publishers: readonly string[], queue = ''): Explanation {
  const key = end.chain?.dependsOn;
  if (key === undefined || key === 'prefetch' || key === 'ack') return end;
  if (end.record?.settings.some((cited) => cited.key === key)) return end;
  if (key === 'via') return { ...end, written: listKeys(publishers, [key]) };
  return {
    ...end,
    sizedBy:
      key === 'confirm_timeout' || key === 'persistent'
        ? listKeys(publishers, [key])
        : [{ scope: 'queue', subject: queue, key, value: '' }],
  };
}
