/** Corrects the state of a traced job by what only its publisher knows: confirms, returns, calls and failed outputs. */
import { isSubscriber } from '../../../scenario/workload-roles.ts';
import type { Decision } from '../messages/decisions.ts';
import type { PublisherAccount } from '../messages/accounts.ts';
import { hasAnyFlag, hasFlag } from '../messages/flags.ts';
import { IdFlag } from '../messages/message-flags.ts';
import { CallFlag } from './job-accounts.ts';
import type { TracedJob } from './job-state.ts';
import type { JobCounter } from './job-sink.ts';
import type { OutputRefusal, TraceContext } from './lineage.ts';
import { hasArrived, type ServiceInput } from './open-outputs.ts';
import type { PublishClock } from './publish-clock.ts';
import type { ClientRole } from './roles.ts';
import { traceInput } from './trace-message.ts';
import type { SurplusOutputs } from './surplus-outputs.ts';
import type { SettleContext } from './settle-jobs.ts';

const OUTPUT_REFUSALS: readonly OutputRefusal[] = ['returned', 'nacked', 'unconfirmed'];

export class PublisherView {
  private readonly role: ClientRole;
  private readonly clock: PublishClock;

  /** `lastAttempts` has the inputs of a service whose outputs have all failed, by the last of these. */
  constructor(
    private readonly context: SettleContext,
    private readonly trace: TraceContext,
    private readonly surplus: SurplusOutputs,
    private readonly publisher: PublisherAccount,
    private readonly lastAttempts: ReadonlyMap<number, ServiceInput> | undefined,
  ) {
    this.role = context.roles.get(publisher.workload.nameId);
    this.clock = context.jobs.getPublisherJobs(publisher).clock;
  }

  createCounters(
    jobs: readonly TracedJob[],
    sequence: number,
    isForNobody = false,
  ): readonly Pick<JobCounter, 'add'>[] {
    const { publisher, role } = this;
    const idFlags = publisher.ids.get(sequence);
    const isConfirmed = hasFlag(idFlags, IdFlag.confirmed);
    const correctedJobs = jobs
      .flatMap((job) => keepDuplicate(job, this.addPublisherView(job, sequence, idFlags)))
      .flatMap((job) => {
        if (this.isFailedOutput(job, sequence))
          return this.followInput({ ...job, isFailedOutput: true }, sequence);
        // The outputs of a handler module are not attempts at the same thing, so none replaces another.
        return isRefusedOutput(job, role) ? this.loseOutput(job) : job;
      });
    const end = this.findLastDecision(sequence);
    // A channel sends a message to a classic queue only once. If it never arrived, it vanished then, and not when its
    // publisher lost the connection.
    const hasVanished =
      end?.kind === 'connection_lost' &&
      correctedJobs.every(
        ({ queue }) => queue !== '' && this.context.history.queue(queue).type === 'classic',
      );
    const decision = hasVanished ? { ...end, timeUs: 0 } : end;
    const isDelivered = hasAnyFlag(idFlags, IdFlag.delivered | IdFlag.abandoned);
    return this.surplus.createCounters(correctedJobs, {
      publisher: role.workload,
      isConfirmed,
      isDelivered,
      isForNobody,
      decision,
    });
  }

  private isFailedOutput(job: TracedJob, sequence: number): boolean {
    const { publisher, role } = this;
    if (role.retriesOutputs) return job.state === 'refused';
    const hasFailed = job.reason === 'lost' || isRefusedOutput(job, role);
    return role.repeatsOutputs && hasFailed && !hasArrived({ publisher, sequence });
  }

  /** The service has acknowledged the input, so the work exists nowhere, although the service knows of the refusal. */
  private loseOutput(job: TracedJob): TracedJob {
    const { workload: service } = this.role;
    // A service that requeues its input after a nack has not acknowledged it. Its queue has dropped it.
    const isRequeued = this.role.retriesOutputs && job.reason === 'nacked';
    const refusal = OUTPUT_REFUSALS.find((each) => each === job.reason && !isRequeued);
    return {
      ...job,
      state: 'gone',
      reason: 'lost',
      ...(refusal && { lineageBreak: { kind: 'refused_output', service, refusal } }),
    };
  }

  /** A failed output of a service shares the outcome of its input, unless a later attempt has replaced it. */
  private followInput(job: TracedJob, sequence: number): readonly TracedJob[] {
    const input = this.lastAttempts?.get(sequence);
    if (input === undefined) return [];
    // A stream keeps its messages, whether or not the service will read them again.
    if (input.copies.queue.isStream) return [job];
    const inputState = traceInput(this.trace, input);
    if (inputState === 'set_aside') return [job];
    if (inputState === 'queued' || inputState === 'unreachable') {
      const reason = inputState === 'queued' ? 'stalled' : inputState;
      return [{ ...job, state: 'waiting', reason, queue: input.copies.queue.name }];
    }
    const lineageBreak = { kind: 'deduplicated_without_output', service: this.role.workload } as const;
    return [{ ...this.loseOutput(job), ...(inputState === 'deduplicated' && { lineageBreak }) }];
  }

  /** Closing the clients can overtake their last publishes, which is the end of the run and no failure. */
  private wasInFlightAtEnd({ reason, mark, queue }: TracedJob, sequence: number, idFlags: number): boolean {
    const { endUs } = this.context;
    const isAnswered = hasAnyFlag(idFlags, IdFlag.confirmed | IdFlag.nacked | IdFlag.returned);
    if ((reason !== 'lost' && reason !== 'unroutable') || isAnswered) return false;
    const end = this.findLastDecision(sequence);
    const endedUs = mark?.timeUs ?? end?.timeUs;
    if (endedUs === undefined) return this.metTeardown(queue, sequence);
    if (reason === 'unroutable') return endedUs >= endUs && this.metTeardown(end!.queue, sequence);
    return endedUs >= endUs && this.clock.isLastMoment(sequence, endUs);
  }

  /** True if the message was still on its way when closing the clients took its queue away. */
  metTeardown(queue: string, sequence: number): boolean {
    const { history, endUs } = this.context;
    return queue !== '' && history.queue(queue).endedInTeardown && this.clock.isLastMoment(sequence, endUs);
  }

  private findLastDecision(sequence: number): Decision | null {
    const { publisher } = this;
    return this.context.jobs.accounts.decisions.at(
      publisher.copyAccounts.reduce(
        (latest, { endDecisions }) => Math.max(latest, endDecisions.get(sequence)),
        publisher.ends.get(sequence),
      ),
    );
  }

  private addPublisherView(job: TracedJob, sequence: number, idFlags: number): TracedJob {
    const { context, publisher, role } = this;
    const call = context.jobs.getPublisherJobs(publisher).calls.get(sequence);
    const isProcessed = job.reason === 'processed';
    if (hasFlag(call, CallFlag.timedOut)) return { ...job, state: 'refused', reason: 'timed_out' };
    if (hasFlag(call, CallFlag.failed)) return { ...job, state: 'refused', reason: 'call_failed' };
    if (hasFlag(call, CallFlag.answered))
      return isProcessed ? job : { ...job, state: 'processed_once', reason: 'processed', successes: 1 };
    if (call !== 0 && isProcessed) return { ...job, state: 'waiting', reason: 'no_reply' };

    const isNacked = hasFlag(idFlags, IdFlag.nacked);
    const isUnderWay = job.reason === 'lost' && job.mark === null && publisher.ends.get(sequence) === 0;
    if ((context.brokenOff && isUnderWay) || this.wasInFlightAtEnd(job, sequence, idFlags))
      return { ...job, state: 'waiting', reason: 'draining' };
    // The confirm that follows a return promises nothing, whatever became of earlier attempts.
    if (job.reason === 'lost' && hasFlag(idFlags, IdFlag.returned))
      return { ...job, state: 'refused', reason: 'returned' };
    const isUnconfirmed =
      (role.awaitsConfirms || publisher.hasConfirms) && !hasFlag(idFlags, IdFlag.confirmed);
    if (isUnconfirmed && (job.state === 'gone' || (job.reason === 'unreachable' && isNacked)))
      return { ...job, state: 'refused', reason: isNacked ? 'nacked' : 'unconfirmed' };
    return job;
  }
}

function isRefusedOutput({ reason }: TracedJob, { spec }: ClientRole): boolean {
  return spec !== null && isSubscriber(spec) && OUTPUT_REFUSALS.some((each) => each === reason);
}

/** Keeps the server's job beside the caller's if the server processed the call more than once. */
function keepDuplicate(ofServer: TracedJob, ofCaller: TracedJob): readonly TracedJob[] {
  if (ofServer.state !== 'processed_repeatedly' || ofCaller === ofServer) return [ofCaller];
  return [ofServer, { ...ofCaller, consumers: [], successes: 0, received: undefined }];
}
