/**
 * Decides what becomes of a consumer's waiting deliveries and running handlers when its channel ends. The library's row
 * in `MESSAGE_HANDLING` decides (CLI-29), unless the scenario sets something else.
 */
import type { HandlingQuestion, MessageHandling } from '../catalog/clients/handling-questions.ts';
import { rulesByName } from '../catalog/rules/registry.ts';
import type { RecordNumber } from '../kernel/record-values.ts';
import { deliveriesLeftOver } from '../world/records/messages.ts';
import type { HandlerAttempts } from './attempts.ts';
import type { ConsumerHost } from './consumer-host.ts';
import { DeliveryBuffer } from './delivery-buffer.ts';
import type { DeliveryIntake } from './intake.ts';
import type { Job, Lane } from './lane.ts';
import type { Settler } from './settler.ts';
import type { ConsumeOptions } from './workload-options.ts';

const { CLI_29, CLI_30 } = rulesByName;

/** What has ended. `application`: the application closed the channel itself, after it had taken its deliveries. */
export type ChannelEnd = 'application' | 'channel' | 'connection';

interface OrphanCollaborators {
  readonly handling: MessageHandling;
  readonly metQuestions: Set<HandlingQuestion>;
  readonly intake: DeliveryIntake;
  readonly attempting: HandlerAttempts;
  readonly settler: Settler;
}

export class OrphanedWork {
  readonly buffer: DeliveryBuffer;
  private readonly question: 'autoAcked' | 'prefetched';

  constructor(
    private readonly owner: ConsumerHost,
    private readonly spec: ConsumeOptions,
    private readonly parts: OrphanCollaborators,
  ) {
    const isSerial = parts.attempting.concurrency === 1 && spec.batch === undefined;
    this.question = spec.ack === 'auto' ? 'autoAcked' : 'prefetched';
    this.buffer = new DeliveryBuffer(owner, parts.handling[this.question], isSerial, (job, because) =>
      this.discard(job, because),
    );
  }

  release(lane: Lane, end: ChannelEnd, because: RecordNumber): void {
    this.releaseWaiting(lane, end);
    this.releaseRunning(lane, end, because);
  }

  /** Ends the work that is left over from a lost channel, as the end of the process does. */
  interruptLeftOvers(lane: Lane, because: RecordNumber): void {
    const { intake, attempting } = this.parts;
    if (lane.waiting.peek()?.isLeftOver !== true) return;
    intake.takeWaiting(lane);
    for (const task of lane.running.splice(0)) attempting.interrupt(task, because);
  }

  private releaseWaiting(lane: Lane, end: ChannelEnd): void {
    const { ack, acksEarly, batch } = this.spec;
    const { intake, attempting, metQuestions } = this.parts;
    // Waiting deliveries are only in the library's buffer if all handlers are busy. Otherwise they are a batch that the
    // application is collecting.
    const isInLibrary =
      this.owner.isLive() && lane.waiting.length > 0 && lane.running.length >= attempting.concurrency;
    if (isInLibrary && end !== 'application') metQuestions.add(this.question);
    if (ack === 'auto') {
      if (isInLibrary && end !== 'application') this.buffer.channelLost(lane, end === 'connection');
    } else if (isInLibrary && !this.buffer.dropsAll && acksEarly !== true) {
      this.keepLeftOvers(lane);
      this.buffer.channelLost(lane, end === 'connection');
    } else {
      // The waiting deliveries are dropped. Collecting a batch counts as work, so that ends here. A consumer that
      // acknowledges early gets here too, because its acknowledgement fails on a closed channel before any work.
      if (batch !== undefined) for (const job of lane.waiting) attempting.occupancy.stop(job);
      intake.takeWaiting(lane);
    }
  }

  private keepLeftOvers(lane: Lane): void {
    const { simulation, workloadId: workload } = this.owner;
    const { waiting, lossRecord: because } = lane;
    this.parts.intake.takeScheduled(lane);
    for (const job of waiting) job.isLeftOver = true;
    this.owner.markRule(CLI_29);
    simulation.journal.record(deliveriesLeftOver, { workload, messages: waiting.length, because });
  }

  private releaseRunning(lane: Lane, end: ChannelEnd, because: RecordNumber): void {
    const { ack, acksEarly, finishesAfterDisconnect } = this.spec;
    const { handling, attempting, metQuestions } = this.parts;
    if (this.owner.isLive() && lane.running.length > 0) metQuestions.add('running');
    if (finishesAfterDisconnect === true) {
      // A job with an output is marked, so that it is rolled back if its channel is still closed when it ends. With a
      // shared deduplication store, its effect is only committed together with its output.
      if (handling.running.kind === 'finishes_first' && this.spec.sharesDedupeStore === true)
        for (const job of lane.running.flatMap(({ jobs }) => jobs))
          job.isLeftOver = !job.isAcked && (job.handling.publish?.length ?? 0) > 0;
      return;
    }
    if (ack === 'auto' || acksEarly === true) {
      if (handling.running.kind !== 'cancelled' || !this.owner.isLive() || end === 'application') return;
      for (const task of lane.running.splice(0))
        for (const job of attempting.interrupt(task, because)) this.discard(job, lane.lossRecord);
    } else if (lane.waiting.length > 0 && finishesAfterDisconnect === undefined) {
      // The running handlers still count against the concurrency while the library hands over the old deliveries.
      for (const job of lane.running.flatMap(({ jobs }) => jobs)) job.isLeftOver = true;
    } else {
      for (const task of lane.running.splice(0)) attempting.detach(lane, task, because);
      if (lane.waiting.length > 0) this.owner.dispatch(lane);
    }
  }

  /** Drops a delivery unprocessed. Unless it is acknowledged, the broker has already requeued it. */
  private discard(job: Job, because: RecordNumber): void {
    this.parts.attempting.occupancy.stop(job);
    if (!job.isAcked) return;
    this.owner.markRule(CLI_30);
    this.parts.settler.forget(job, because, { client: this.owner.library.name }, CLI_30);
  }
}
