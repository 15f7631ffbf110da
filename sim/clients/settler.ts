/**
 * Ends a consumer's jobs: publishes what results from them, then acknowledges or rejects their deliveries. It writes
 * the records from which the ledger learns whether a job was done.
 */
import { rulesByName, type Rule } from '../catalog/rules/registry.ts';
import type { Journal } from '../kernel/journal.ts';
import { BasicAck, BasicNack } from '../rabbitmq/broker/amqp/message-methods.ts';
import {
  answeredStale,
  deliveryIgnored,
  redeliveryIgnored,
  failureHandled,
  type FailureOutcome,
  outputUnsent,
  settledUnprocessed,
  type UnprocessedReason,
} from '../world/records/applications.ts';
import { deliveryLost, forgotten, rejectSent } from '../world/records/messages.ts';
import { addCause, type CitedSettings } from '../world/records/reasons.ts';
import type { ClientId, QueueId } from '../world/records/names.ts';
import { recordAcked, recordWorked } from '../world/records/message-path.ts';
import { NO_RECORD, type RecordedMessage, type RecordNumber } from '../kernel/record-values.ts';
import type { Publication, Settlement } from './handler.ts';
import type { Job, Lane } from './lane.ts';
import type { OutboxContext, PublishOutcome } from './outbox.ts';
import type { RequeuePacer } from './requeue-pacer.ts';
import type { ConsumeOptions } from './workload-options.ts';
import { outputDelayed } from '../world/records/announcements.ts';
import { DueTime } from '../world/records/due-time.ts';
import { SECOND_US } from '../time.ts';

const { CLI_38, MIR_42 } = rulesByName;

export interface SettlerOwner extends OutboxContext {
  readonly requeuePacer: RequeuePacer | undefined;
  sendSmall(method: BasicAck): void;
  cite(record: RecordNumber, settings: CitedSettings): RecordNumber;
  citeOnce(record: RecordNumber, settings: CitedSettings): void;
  /** Called when the application has answered a delivery, and does not want it again. */
  finished(job: Job): void;
  /** Called when the outbox has finished with a job of this lane. */
  settledLater(lane: Lane): void;
}

/** How a job ends. */
export interface JobEnding {
  readonly settle: Exclude<Settlement, 'crash'>;
  /** `done`: the handler has succeeded. */
  readonly reason: Exclude<UnprocessedReason, 'early'>;
  readonly publish: readonly Publication[];
  /** For a job that a copy carries on: where that goes. */
  readonly outcome?: FailureOutcome;
  /** The settings that have decided the end of a job that was not done. */
  readonly settings?: CitedSettings;
  /** Called when the broker has taken or refused the publications. */
  readonly onAnswer?: (isTaken: boolean) => void;
}

export class Settler {
  private readonly journal: Journal;
  /** A consumer that leaves new messages unanswered too does not do so because of a redelivery. */
  private holdsFirstDeliveries = false;
  private readonly explained = new Set<FailureOutcome>();

  constructor(
    private readonly owner: SettlerOwner,
    private readonly spec: ConsumeOptions,
  ) {
    this.journal = owner.simulation.journal;
  }

  /** Returns the fields that name the job's delivery in a record. */
  identify({ message, queueId }: Job): { workload: ClientId; message: RecordedMessage; queue: QueueId } {
    return { workload: this.owner.nameId, message, queue: queueId };
  }

  /** Ends a job that has succeeded and publishes nothing. */
  succeed(job: Job): void {
    if (this.canAnswer(job) && this.spec.ack === 'manual') this.acknowledge(job);
    else this.end(job, { settle: 'ack', reason: 'done', publish: [] });
  }

  /** Ends a job that an idempotent consumer has done before. */
  dismiss(job: Job): void {
    if (!this.canAnswer(job)) return;
    if (this.spec.ack === 'never') this.hold(job, { ack: 'never' });
    else if (this.owner.mode !== 'transactions') this.acknowledge(job);
    else this.transact(job, () => this.acknowledge(job, 'done'));
  }

  /** Answers a delivery in a transaction of its own, after the commits that are under way. */
  transact({ lane, message }: Job, answer: () => void): void {
    let isLate = false;
    lane.outbox.send(message, [], null, (outcome) => {
      if (outcome !== 'sent') return;
      answer();
      if (isLate) this.owner.settledLater(lane);
    });
    isLate = true;
  }

  end(job: Job, ending: JobEnding): void {
    const { lane, message } = job;
    const { reason, publish } = ending;
    const canPublish = this.canPublish(job, publish);
    // The output cannot be sent, and the input will not come again.
    if (reason === 'done' && job.isAcked && publish.length > 0 && !canPublish)
      return this.forget(job, findUnsentCause(lane));
    // On a separate publishing connection, an acknowledged input only counts as done once its output is written. It can
    // still be lost while the output waits for that connection.
    const isAtRisk =
      reason === 'done' && job.isAcked && publish.length > 0 && lane.outbox.ownRoute !== undefined;
    const onWrite = isAtRisk ? () => this.noteDone(job) : undefined;
    if (reason !== 'done') {
      if (reason === 'republished' || ending.settle === 'ack' || job.isAcked) this.noteFailure(job, ending);
    } else if (!isAtRisk) this.noteDone(job);
    // In a transaction, a rejection also needs a commit.
    if (publish.length === 0 && this.owner.mode !== 'transactions') return this.settle(job, ending);
    if (!canPublish) return this.abandon(job, ending);
    const readyUs = this.owner.simulation.nowUs;
    let isLate = false;
    const done = (outcome: PublishOutcome): void => {
      const durationUs = this.owner.simulation.nowUs - readyUs;
      if (durationUs >= SECOND_US)
        this.journal.announce(outputDelayed, { workload: this.owner.nameId, queue: job.queueId, durationUs });
      if (outcome === 'sent') this.settle(job, ending);
      else if (outcome === 'unsent') this.abandon(job, ending, durationUs);
      else if (outcome !== 'refused') this.failToPublish(job, ending, outcome === 'failed', durationUs);
      else if (job.isAcked) this.drop(job, ending);
      else this.reject(job, true, {});
      if (isLate && outcome !== 'unsent') this.owner.settledLater(lane);
    };
    // An output is as late as its input was, apart from the backlog of a service that works at full capacity.
    const lateUs = Math.max(0, job.startedUs - job.backlogUs - (message.due?.firstUs ?? Infinity));
    lane.outbox.send(
      message,
      publish,
      new DueTime(readyUs, readyUs - lateUs),
      done,
      ending.onAnswer,
      onWrite,
    );
    isLate = true;
  }

  private noteDone({ message, queueId }: Job): void {
    recordWorked(this.journal, this.owner.nameId, message, queueId);
  }

  /** Ends a job whose handler has succeeded without its channel. It cannot acknowledge, nor publish on that channel. */
  succeedDetached(job: Job): void {
    const ending = { settle: 'none', reason: 'done', publish: job.handling.publish ?? [] } as const;
    if (job.lane.outbox.ownRoute !== undefined) return this.end(job, ending);
    this.noteDone(job);
    this.abandon(job, ending);
  }

  /** Acknowledges a delivery. Without a reason, the acknowledgement means that the handler has succeeded. */
  acknowledge(job: Job, reason?: UnprocessedReason): void {
    if (reason !== undefined) this.journal.record(settledUnprocessed, { ...this.identify(job), reason });
    this.noteIfStale(job);
    recordAcked(this.journal, this.owner.nameId, job.message, job.queueId);
    this.owner.finished(job);
    this.owner.sendSmall(new BasicAck(job.lane.channel.number, job.deliveryTag, false));
  }

  /** Sends a handler's answer to a delivery that needs none. The broker does not know its tag (CLI-38). */
  answerAutoAcked(job: Job): void {
    const { lane, generation, deliveryTag, handling } = job;
    if (this.spec.answersAutoAcked !== true || handling.isSettledByHandler !== true) return;
    if (handling.settle === 'none' || handling.settle === 'crash' || generation !== lane.generation) return;
    this.owner.markRule(CLI_38);
    if (handling.settle === 'ack')
      this.owner.sendSmall(new BasicAck(lane.channel.number, deliveryTag, false));
    else this.sendRejection(job, handling.settle === 'requeue', 0);
  }

  /** Loses a message of which the broker has no copy any more. */
  forget(job: Job, because: RecordNumber, settings: CitedSettings = {}, rule: Rule = MIR_42): void {
    const { message, queueId } = job;
    const nodeId = this.owner.nodeId();
    this.journal.record(forgotten, this.identify(job));
    const lost = this.journal.record(deliveryLost, {
      message,
      queue: queueId,
      node: nodeId,
      rule,
      because,
    });
    this.explain(lost, job, { ack: this.spec.acksEarly === true ? 'early' : 'auto', ...settings });
  }

  /** Leaves a delivery unanswered. With as many of them as the prefetch allows, no more come. */
  hold({ lane, failedRecord, redelivered, queueId: queue }: Job, settings: CitedSettings): void {
    const { prefetch, globalPrefetch, ack } = this.spec;
    const client = this.owner.nameId;
    this.holdsFirstDeliveries ||= !redelivered;
    const isForRedelivery = !this.holdsFirstDeliveries && failedRecord === NO_RECORD && ack === 'manual';
    lane.unanswered += 1;
    lane.holdRecord ||= this.owner.cite(
      isForRedelivery
        ? this.journal.record(redeliveryIgnored, { client, queue })
        : this.journal.record(deliveryIgnored, { client, because: failedRecord }),
      settings,
    );
    if (lane.unanswered !== prefetch && lane.unanswered !== globalPrefetch) return;
    const limit = lane.unanswered === prefetch ? { prefetch } : { global_prefetch: globalPrefetch };
    const because = isForRedelivery ? lane.holdRecord : failedRecord;
    this.owner.cite(lane.pause.begin('prefetch', because), { ...settings, ...limit });
  }

  private noteFailure(job: Job, { reason, outcome, settings = {} }: JobEnding): void {
    const word = outcome ?? (reason === 'gave_up' ? 'dropped' : 'republished');
    const record = this.journal.record(failureHandled, {
      ...this.identify(job),
      outcome: word,
      because: job.failedRecord,
    });
    const ack = this.spec.acksEarly === true ? 'early' : 'auto';
    // Once a message is acknowledged, no answer to the broker can save it.
    const { refuse_with: _answer, requeue: _requeue, ...others } = settings;
    const cited = job.isAcked && word === 'dropped' ? { ...others, ack } : settings;
    if (!this.explained.has(word)) this.owner.cite(record, cited);
    this.explained.add(word);
  }

  private settle(job: Job, { settle, reason, settings = {} }: JobEnding): void {
    if (job.isAcked && reason === 'gave_up') return this.forget(job, job.failedRecord, settings);
    if (!this.canAnswer(job)) return;
    if (this.spec.ack === 'never') this.hold(job, { ack: 'never' });
    else if (settle === 'none') this.hold(job, settings);
    else if (settle === 'ack') this.acknowledge(job, reason);
    else this.reject(job, settle === 'requeue', settings);
  }

  /** Ends a job whose channel was lost before it could publish. */
  private abandon(job: Job, ending: JobEnding, durationUs = 0): void {
    if (ending.reason === 'done' && ending.publish.length > 0)
      this.journal.announce(outputUnsent, {
        ...this.identify(job),
        durationUs,
        because: findUnsentCause(job.lane),
      });
    this.drop(job, ending);
  }

  /** Ends a job whose publishing connection has failed, while its consuming channel may still be open. */
  private failToPublish(job: Job, ending: JobEnding, isUnsent: boolean, durationUs: number): void {
    job.failedRecord = findUnsentCause(job.lane);
    if (job.isAcked && isUnsent) return this.forget(job, job.failedRecord, ending.settings);
    if (isUnsent) this.abandon(job, ending, durationUs);
    else this.drop(job, ending);
    this.reject(job, true, {});
  }

  /** Gives up on publishing. The broker delivers the message again, if it still has it. */
  private drop(job: Job, { reason, settings }: JobEnding): void {
    if (job.isAcked && reason !== 'done') this.forget(job, NO_RECORD, settings);
  }

  private reject(job: Job, requeue: boolean, settings: CitedSettings): void {
    if (!this.canAnswer(job) || this.spec.ack === 'never') return;
    this.noteIfStale(job);
    this.explain(this.journal.record(rejectSent, { ...this.identify(job), requeue }), job, settings);
    if (!requeue) this.owner.finished(job);
    const { requeuePacer, mode } = this.owner;
    const { lane, generation } = job;
    if (!requeue || requeuePacer === undefined || mode === 'transactions' || generation !== lane.generation)
      return this.sendRejection(job, requeue, 0);
    const { workload, queue } = this.identify(job);
    const send = (computedRounds: number): void => {
      if (generation === lane.generation) this.sendRejection(job, true, computedRounds);
    };
    requeuePacer.pace({ workload, message: job.message, queue, send });
  }

  private sendRejection({ lane, deliveryTag }: Job, requeue: boolean, computedRounds: number): void {
    const channel = lane.channel.number;
    const method =
      this.spec.nacks === true
        ? new BasicNack(channel, deliveryTag, false, requeue)
        : ({ type: 'basic.reject', channel, deliveryTag, requeue } as const);
    this.owner.send(computedRounds === 0 ? method : { ...method, computedRounds });
  }

  private noteIfStale(job: Job): void {
    if (job.generation !== job.lane.generation)
      this.journal.record(answeredStale, { ...this.identify(job), because: job.lane.lossRecord });
  }

  private explain(record: RecordNumber, job: Job, settings: CitedSettings): void {
    this.owner.citeOnce(record, settings);
    addCause(this.journal, record, job.failedRecord);
  }

  /** A library drops the answer to a delivery from an earlier channel (CLI-6), unless it has that bug. */
  canAnswer({ isAcked, generation, lane }: Job): boolean {
    return !isAcked && (generation === lane.generation || this.spec.acksOnNewChannel === true);
  }

  private canPublish(
    { lane: { channel, outbox }, isAcked }: Job,
    publications: readonly Publication[],
  ): boolean {
    if (outbox.ownRoute !== undefined) return publications.length === 0 || outbox.ownRoute.admit(isAcked);
    if (channel.state === 'open') return true;
    const needsAnswer = publications.some(({ queueDeclaration }) => queueDeclaration !== undefined);
    return this.spec.acksOnNewChannel === true && !needsAnswer;
  }
}

function findUnsentCause({ outbox, lossRecord }: Lane): RecordNumber {
  return outbox.ownRoute?.findCause() ?? lossRecord;
}
