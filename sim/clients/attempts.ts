/**
 * Runs a consumer's handler on its deliveries, from the start of an attempt to the end of the job. A failed attempt
 * goes to the `FailurePolicy`, and the `Settler` ends each job.
 */
import { rulesByName } from '../catalog/rules/registry.ts';
import { invariant } from '../kernel/invariant.ts';
import { NO_RECORD, type RecordNumber } from '../kernel/record-values.ts';
import { consumerDied, handlerFailed, handlerInterrupted } from '../world/records/applications.ts';
import type { ConsumerHost } from './consumer-host.ts';
import { type Deduplicator, remembersOnArrival } from './deduplicator.ts';
import { type FailurePolicy, giveUp } from './failure-policy.ts';
import type { DedupeStores } from './handled-messages.ts';
import type { Attempt, HandlerFailure, Handler, Handling, HandlingContext } from './handler.ts';
import { InjectedFailures, TRANSIENT } from './injected-failures.ts';
import { type HandlerTask, type Job, type Lane, NO_WORK } from './lane.ts';
import { HandlerOccupancy } from './occupancy.ts';
import type { JobEnding, Settler } from './settler.ts';
import type { ConsumeOptions } from './workload-options.ts';
import { announceIfLate } from '../world/records/message-path.ts';

const { CLI_10 } = rulesByName;

/** The options of a simulated consumer in addition to those of the scenario. */
export interface ConsumerOptions extends ConsumeOptions {
  /** Null for an application that receives messages and does nothing with them. */
  readonly handle: Handler | null;
  /** True if each delivery is settled in one transaction with what it publishes. */
  readonly usesTransactions?: true;
  readonly keepsId?: true;
  readonly dedupeStores?: DedupeStores;
}

/** AMQP negotiates heartbeats in whole seconds, so a shorter pause cannot miss one. */
const SHORTEST_HEARTBEAT_US = 1_000_000;
/** Even an immediate retry takes time. Otherwise unlimited retries would stop the clock. */
const SHORTEST_REST_US = 1_000;

export class HandlerAttempts implements HandlingContext {
  /** The number of handlers that each lane may run at once. */
  readonly concurrency: number;
  /** The record of the present outage of the application's dependency, or `NO_RECORD`. */
  outage = NO_RECORD;
  private readonly failures: InjectedFailures;
  /** Draws apart, so that detached handlers do not change which other attempts fail. */
  private readonly detachedFailures: InjectedFailures;
  /** The planned time of all tasks so far. */
  private occupiedUs = 0;
  readonly occupancy: HandlerOccupancy;

  constructor(
    private readonly owner: ConsumerHost,
    private readonly spec: ConsumerOptions,
    private readonly lanes: readonly Lane[],
    private readonly settler: Settler,
    private readonly policy: FailurePolicy,
    private readonly deduplicator: Deduplicator,
  ) {
    const { random } = owner.simulation;
    this.failures = new InjectedFailures(spec, random.stream(`client/${owner.name}/fail`));
    this.detachedFailures = new InjectedFailures(spec, random.stream(`client/${owner.name}/fail_detached`));
    this.concurrency = spec.concurrency === 0 ? Infinity : (spec.concurrency ?? 1);
    this.occupancy = new HandlerOccupancy(owner, lanes, spec, this.concurrency);
  }

  findFailure(attempt: Attempt): HandlerFailure | null {
    const job = attempt as Job;
    if (job.failure === undefined) job.failure = this.failures.draw(job.message, job.outage);
    return job.failure;
  }

  /** The time that all handlers together have spent so far. */
  get busyUs(): number {
    let busyUs = this.occupiedUs;
    for (const { running } of this.lanes)
      for (const { endUs } of running) busyUs -= Math.max(0, endUs - this.owner.simulation.nowUs);
    return busyUs;
  }

  /** Runs the handler. A batch takes as long as its slowest message. */
  attempt(lane: Lane, task: HandlerTask): void {
    let durationUs = 0;
    for (const job of task.jobs) {
      this.begin(job);
      durationUs = Math.max(durationUs, job.handling.durationUs);
    }
    task.isResting = false;
    if (durationUs > 0) this.occupy(lane, task, durationUs);
    else this.finish(lane, task);
  }

  private begin(job: Job): void {
    // A retry in process starts nothing, unless the dependency that it waited for is back.
    const hasWaited = job.outage !== NO_RECORD || this.occupancy.resumeWait(job);
    if (hasWaited ? this.outage === NO_RECORD : job.startedUs === -1) this.occupancy.start(job);
    job.startedUs = this.owner.simulation.nowUs;
    job.isRepeat ||=
      !remembersOnArrival(this.spec) && job.failedRecord === NO_RECORD && this.deduplicator.isRepeat(job);
    if (job.isRepeat) return;
    if (this.spec.acksEarly === true && !job.isAcked) {
      this.settler.acknowledge(job, 'early');
      job.isAcked = true;
    }
    if (this.outage !== NO_RECORD && job.outage === NO_RECORD) this.occupancy.stop(job);
    job.outage = this.outage;
    job.failure = undefined;
    job.handling = this.adjustDuration(job, this.spec.handle?.(job, this) ?? NO_WORK);
  }

  private adjustDuration(job: Job, handling: Handling): Handling {
    const { failureUs, timeLimit } = this.spec;
    const hasOwnTime =
      failureUs !== undefined && (handling.failed === true || this.findFailure(job) !== null);
    const timed = hasOwnTime ? { ...handling, durationUs: failureUs } : handling;
    job.isTimedOut = timed.durationUs > (timeLimit?.us ?? Infinity);
    return job.isTimedOut ? { durationUs: timeLimit!.us, failed: true } : timed;
  }

  /** Spends time on a task. Some libraries send no heartbeats meanwhile (CLI-23). */
  private occupy(lane: Lane, task: HandlerTask, durationUs: number): void {
    const blocks = this.spec.blocksHeartbeats ?? this.owner.library.blocksWhileProcessing === true;
    lane.running.push(task);
    invariant(
      lane.running.length <= this.concurrency,
      'a consumer runs more handlers than its concurrency allows',
    );
    this.occupiedUs += durationUs;
    task.endUs = this.owner.simulation.nowUs + durationUs;
    this.occupancy.update(lane);
    task.isBlocking = blocks && durationUs >= SHORTEST_HEARTBEAT_US;
    if (task.isBlocking) this.owner.blockHeartbeats(durationUs);
    task.timer = this.owner.after(durationUs, () => this.resume(lane, task));
  }

  private resume(lane: Lane, task: HandlerTask): void {
    if (task.isBlocking) {
      // The library now reads what has arrived, which can be the end of the connection.
      task.isBlocking = false;
      this.updateBusy();
    }
    if (!this.owner.isLive()) return;
    if (lane.detached.delete(task)) return this.finishDetached(task);
    const place = lane.running.indexOf(task);
    if (place === -1) return;
    if (place === 0) lane.running.shift();
    else lane.running.splice(place, 1);
    if (task.isResting) {
      if (lane.pause.kind === 'retry') lane.pause.end();
      this.attempt(lane, task);
    } else this.finish(lane, task);
    this.owner.dispatch(lane);
  }

  updateBusy(): void {
    this.owner.setBusy(this.lanes.some(({ running }) => running.some(({ isBlocking }) => isBlocking)));
  }

  /** Ends an attempt. If one message of a batch fails, the whole batch does. */
  private finish(lane: Lane, task: HandlerTask): void {
    if (task.jobs[0]!.isLeftOver && lane.channel.state !== 'open') return this.finishDetached(task);
    let failed: Job | undefined;
    for (const job of task.jobs) {
      if (job.isRepeat) continue;
      job.failure = this.findFailure(job) ?? (job.handling.failed === true ? TRANSIENT : null);
      if (job.failure !== null) failed ??= job;
    }
    if (failed === undefined) {
      for (const job of task.jobs) this.conclude(job);
      return;
    }
    for (const job of task.jobs) if (!job.isRepeat) this.recordFailure(job, job.failure ?? TRANSIENT);
    const restUs = failed.handling.settle === undefined ? this.policy.drawRestUs(failed) : null;
    if (restUs !== null) return this.rest(lane, task, restUs, failed.failedRecord);
    for (const job of task.jobs) {
      if (job.isRepeat || (job.failure !== null && job.handling.settle !== undefined)) this.conclude(job);
      else this.fail(job);
    }
  }

  private recordFailure(job: Job, { kind, because }: HandlerFailure): void {
    job.failedRecord = this.owner.simulation.journal.record(handlerFailed, {
      ...this.settler.identify(job),
      poison: kind === 'poison',
      because: because || (job.handling.because ?? NO_RECORD),
    });
    if (job.isTimedOut)
      this.owner.citeOnce(job.failedRecord, { time_limit: { us: this.spec.timeLimit!.us } });
    else if (job.failure !== null) this.owner.citeOnce(job.failedRecord, this.failures.listSettings(kind));
    if (job.isAcked && this.spec.sharesDedupeStore !== true) this.deduplicator.forget(job.message);
  }

  /** Waits for the next attempt in process. The task keeps its handler. */
  private rest(lane: Lane, task: HandlerTask, restUs: number, because: RecordNumber): void {
    for (const job of task.jobs) job.number += 1;
    task.isResting = true;
    this.occupy(lane, task, Math.max(restUs, SHORTEST_REST_US));
    if (restUs > 0 && lane.running.length >= this.concurrency && lane.running.every((each) => each.isResting))
      this.owner.cite(lane.pause.begin('retry', because), this.policy.retrySettings);
  }

  /** Ends a job as its handler has decided. */
  private conclude(job: Job): void {
    if (job.isRepeat) return this.settler.dismiss(job);
    this.endHandled(job);
    this.settler.answerAutoAcked(job);
  }

  private endHandled(job: Job): void {
    const { settle = 'ack', publish = [] } = job.handling;
    if (settle === 'crash') return this.die(job);
    const isCarriedOn = publish.some(({ role }) => role === 'copy');
    if (job.failure !== null || isCarriedOn || settle !== 'ack') this.occupancy.stop(job);
    else this.announceSuccess(job);
    if (job.failure !== null || isCarriedOn) {
      const reason: JobEnding['reason'] = isCarriedOn ? 'republished' : 'gave_up';
      return this.settler.end(job, {
        settle,
        reason,
        publish,
        settings: { handler: this.spec.handlerModule?.file },
      });
    }
    if (this.spec.sharesDedupeStore === true && publish.length > 0) {
      if (this.deduplicator.isRepeat(job)) this.settler.dismiss(job);
      else this.settler.end(job, { settle, reason: 'done', publish, onAnswer: this.deduplicator.lock(job) });
    } else if (!this.commit(job)) this.settler.dismiss(job);
    else if (settle === 'ack' && publish.length === 0) this.settler.succeed(job);
    else this.settler.end(job, { settle, reason: 'done', publish });
  }

  private announceSuccess({ message, queueId, startedUs }: Job): void {
    announceIfLate(this.owner.simulation, this.owner.nameId, message, queueId, startedUs);
  }

  /** Stores the effect of a handler that has succeeded. False if the unique key of a shared store rolls it back. */
  private commit(job: Job): boolean {
    if (this.spec.sharesDedupeStore === true && this.deduplicator.isRepeat(job)) return false;
    this.deduplicator.add(job.message, job.queueId);
    return true;
  }

  fail(job: Job): void {
    const { timeLimit, errorsNeedDependency } = this.spec;
    this.occupancy.stop(job);
    if (job.isTimedOut && timeLimit?.settle !== undefined)
      return this.settler.end(job, giveUp(timeLimit.settle, { time_limit: { us: timeLimit.us } }));
    const ending = this.policy.decide(job, this.owner.simulation.nowUs);
    if (ending === 'crash') return this.die(job);
    if (ending.outcome === 'set_aside' && errorsNeedDependency === true && this.outage !== NO_RECORD)
      return this.failToSetAside(job);
    if (this.owner.library.name === 'spring' && !job.isAcked && ending.settle !== 'none')
      this.owner.markRule(CLI_10);
    this.settler.end(job, ending);
  }

  /** Nothing catches an exception from the error handling. A redelivery that counts as failed is rejected first. */
  private failToSetAside(job: Job): void {
    const settings = { error_queue_needs_dependency: true };
    if (job.redelivered && this.spec.failsRedelivered === true) {
      job.failedRecord = this.outage;
      this.settler.end(job, giveUp('reject', settings));
    } else if (job.isAcked) this.settler.forget(job, this.outage, settings);
    this.owner.exit('a failed message could not be stored', settings, this.outage);
  }

  /** Ends the handler's process, as a lack of memory does. */
  private die(job: Job): void {
    const { lostHandler, prefetch } = this.spec;
    this.occupancy.stop(job);
    if (lostHandler !== undefined)
      return this.settler.end(job, giveUp(lostHandler, this.owner.findCitation('lost_handler')));
    const because = this.owner.simulation.journal.record(consumerDied, {
      workload: this.owner.workloadId,
      client: this.owner.nameId,
      message: job.message,
      queue: job.queueId,
    });
    this.occupancy.interrupt(job.lane);
    this.owner.cite(because, { refuse_with: 'crash', prefetch });
    if (job.isAcked) this.settler.forget(job, because);
    this.owner.crash(`the process died of message ${job.message.sequence}`, because);
  }

  /** Lets a handler run on without its channel. With a shared store, one that cannot publish its output rolls back. */
  detach(lane: Lane, task: HandlerTask, because: RecordNumber): void {
    const { finishesAfterDisconnect, sharesDedupeStore } = this.spec;
    const canCommit = task.jobs.every(({ handling }) => !handling.publish?.length);
    const goesOn = finishesAfterDisconnect === undefined && (sharesDedupeStore !== true || canCommit);
    if (goesOn && !task.isResting) lane.detached.add(task);
    else this.interrupt(task, because);
  }

  private finishDetached(task: HandlerTask): void {
    const jobs = task.jobs.filter(({ isLeftOver, isRepeat }) => !(isLeftOver && isRepeat));
    const fails = ({ message, outage, failure, handling }: Job): boolean =>
      handling.failed === true ||
      (failure === undefined ? this.detachedFailures.draw(message, outage) : failure) !== null;
    const rollsBack = ({ isLeftOver, handling }: Job): boolean =>
      isLeftOver && this.spec.sharesDedupeStore === true && (handling.publish?.length ?? 0) > 0;
    if (jobs.some(fails) || jobs.some(rollsBack)) return jobs.forEach((job) => this.occupancy.stop(job));
    for (const job of jobs) this.announceSuccess(job);
    // Without its output a job is not finished, so its ID is not remembered.
    for (const job of jobs)
      if (job.handling.publish?.length || this.commit(job)) this.settler.succeedDetached(job);
  }

  interruptDetached(because: RecordNumber): void {
    for (const { detached } of this.lanes) {
      for (const task of detached) this.interrupt(task, because);
      detached.clear();
    }
  }

  interrupt({ jobs, timer, isResting }: HandlerTask, because: RecordNumber): readonly Job[] {
    this.owner.simulation.cancel(timer);
    this.occupancy.interrupt(jobs[0]!.lane);
    for (const job of jobs) this.occupancy.stop(job);
    if (isResting) for (const job of jobs) this.occupancy.suspendWait(job);
    if (this.owner.isLive() && !isResting)
      for (const job of jobs)
        this.owner.simulation.journal.record(handlerInterrupted, { ...this.settler.identify(job), because });
    return jobs;
  }
}
