/** Holds deliveries back from a consumer's handlers: until their countdown is over, or until a batch is complete. */
import { NO_RECORD } from '../kernel/record-values.ts';
import { deliveryDeferred } from '../world/records/applications.ts';
import type { ConsumerHost } from './consumer-host.ts';
import type { FailurePolicy } from './failure-policy.ts';
import { DUE, readNumber } from './job-headers.ts';
import type { Job, Lane } from './lane.ts';
import type { ConsumeOptions } from './workload-options.ts';

const PREFETCH_MAX = 65_535;

export class DeliveryIntake {
  constructor(
    private readonly owner: ConsumerHost,
    private readonly spec: ConsumeOptions,
    private readonly policy: FailurePolicy,
  ) {}

  /** Removes the jobs that have not started. */
  takeWaiting(lane: Lane): readonly Job[] {
    const jobs = this.takeScheduled(lane);
    while (lane.waiting.length > 0) jobs.push(lane.waiting.shift()!);
    lane.taken = 0;
    this.resetBatch(lane);
    return jobs;
  }

  /** Removes the jobs that are not due yet. */
  takeScheduled(lane: Lane): Job[] {
    const jobs = [...lane.scheduled.keys()];
    for (const timer of lane.scheduled.values()) this.owner.simulation.cancel(timer);
    lane.scheduled.clear();
    return jobs;
  }

  /** Holds a message with a countdown until it is due. Returns false if it is due already. */
  schedule(job: Job): boolean {
    const { lane, message } = job;
    const leftUs = readNumber(message, DUE) - this.owner.simulation.nowUs;
    if (leftUs <= 0) return false;
    const timer = this.owner.after(leftUs, () => {
      if (!lane.scheduled.delete(job)) return;
      if (lane.scheduled.size + lane.unanswered === 0) lane.holdRecord = NO_RECORD;
      this.adjustPrefetch(lane);
      lane.waiting.push(job);
      this.owner.dispatch(lane);
    });
    lane.scheduled.set(job, timer);
    if (lane.holdRecord === NO_RECORD) {
      lane.holdRecord = this.owner.simulation.journal.record(deliveryDeferred, {
        client: this.owner.nameId,
        durationUs: leftUs,
      });
      const delay = job.number > 1 ? this.policy.retrySettings['retry.delay'] : undefined;
      this.owner.cite(lane.holdRecord, { 'retry.delay': delay });
    }
    this.adjustPrefetch(lane);
    return true;
  }

  /** Makes room for the retries that wait. Only a limit of the whole channel can change for a running consumer. */
  private adjustPrefetch({ channel, scheduled, pause }: Lane): void {
    const { prefetch, globalPrefetch } = this.spec;
    if (globalPrefetch !== undefined && channel.state === 'open') {
      const prefetchCount = Math.min(globalPrefetch + scheduled.size, PREFETCH_MAX);
      this.owner.send({ type: 'basic.qos', channel: channel.number, prefetchCount, global: true });
    } else if (prefetch > 0 && scheduled.size >= prefetch)
      this.owner.cite(pause.begin('retry', NO_RECORD), {
        ...(this.spec.retry && this.policy.retrySettings),
        prefetch,
      });
    else if (pause.kind === 'retry') pause.end();
  }

  /** Returns true if the batch is incomplete and may still wait. */
  awaitBatch(lane: Lane, isLeaving: boolean): boolean {
    const { batch, prefetch, ack } = this.spec;
    const { size, timeoutUs } = batch!;
    if (lane.waiting.length >= size || lane.isBatchDue || isLeaving) {
      this.resetBatch(lane);
      lane.batches += 1;
      lane.lastBatchUs = this.owner.simulation.nowUs;
      return false;
    }
    if (lane.batchTimer === 0 && timeoutUs !== null)
      lane.batchTimer = this.owner.after(timeoutUs, () => {
        lane.isBatchDue = lane.batchTimer !== 0;
        this.owner.dispatch(lane);
      });
    const cannotFill = ack === 'manual' && lane.waiting.length === prefetch;
    if (cannotFill && lane.pause.kind !== 'batch')
      this.owner.cite(lane.pause.begin('batch', NO_RECORD), {
        prefetch,
        'batch.size': size,
        'batch.timeout': { us: timeoutUs },
      });
    return true;
  }

  private resetBatch(lane: Lane): void {
    this.owner.simulation.cancel(lane.batchTimer);
    lane.batchTimer = 0;
    lane.isBatchDue = false;
    if (lane.pause.kind === 'batch') lane.pause.end();
  }
}
