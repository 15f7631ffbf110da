/** Finds the service at which the damage of a job began. */
import type { OwnDamage } from '../../result/services.ts';
import type { JobReason } from '../../result/work.ts';
import type { JobAccounts } from '../jobs/job-accounts.ts';
import type { TracedJob } from '../jobs/job-state.ts';
import type { MessageKey } from '../jobs/message-map.ts';
import type { SiblingOutputs } from '../jobs/repeated-outputs.ts';
import type { PublisherAccount } from '../messages/accounts.ts';
import { hasFlag } from '../messages/flags.ts';
import { IdFlag } from '../messages/message-flags.ts';

const CALL_FAILURES: ReadonlySet<JobReason> = new Set(['timed_out', 'call_failed', 'no_reply']);
const OF_HANDLERS: ReadonlySet<JobReason> = new Set(['rejected', 'discarded', 'circling']);
/** Damage with these reasons began at the handler if the job was attempted, and else at the queue. */
const OF_EITHER: ReadonlySet<JobReason> = new Set(['set_aside', 'misrouted', 'processed']);

/** A publisher owns what it could not send or get confirmed, and a caller its failed calls. */
export function isFailedPublish({ state, reason, queue, home, isFailedOutput }: TracedJob): boolean {
  if (state === 'refused' || reason === 'no_reply' || (isFailedOutput === true && state === 'waiting'))
    return true;
  return home === '' || (queue === '' && (reason === 'lost' || reason === 'lost_in_buffer'));
}

/** Says where a job went wrong, such as at its publish or in its queue. Its subscriber must not have processed it. */
export function findDamagePlace(job: TracedJob): OwnDamage['place'] {
  const { reason, queue, wasAttempted = false } = job;
  if (CALL_FAILURES.has(reason) && queue !== '') return 'queue';
  if (isFailedPublish(job)) return 'publish';
  return OF_HANDLERS.has(reason) || (OF_EITHER.has(reason) && wasAttempted) ? 'handler' : 'queue';
}

/** Finds the first service that repeated a piece of work. */
export class RepeatOrigins {
  private readonly publisherCache = new Map<SiblingOutputs | undefined, PublisherAccount>();

  constructor(private readonly jobs: JobAccounts) {}

  /** A service that processes its input again after a nack publishes the same output, under the same ID. */
  isRepublishedOutput({ publisher, sequence }: MessageKey): boolean {
    return (
      hasFlag(publisher.ids.get(sequence), IdFlag.republished) && this.jobs.ancestry.hasOutputs(publisher)
    );
  }

  /** `arrivals` are several outputs for one input, or a republished one. */
  find(arrivals: readonly MessageKey[]): PublisherAccount {
    const passed: (SiblingOutputs | undefined)[] = [];
    let outputs = arrivals;
    let origin: PublisherAccount | undefined;
    while (outputs.length > 1 && origin === undefined) {
      const siblings = this.jobs.repeatedOutputs.findAll(outputs[0]!.publisher, outputs[0]!.sequence);
      passed.push(siblings);
      origin = this.publisherCache.get(siblings);
      const inputs = this.listInputs(outputs);
      if (inputs.length === 1 && !this.isRepublishedOutput(inputs[0]!)) break;
      outputs = inputs;
    }
    origin ??= outputs[0]!.publisher;
    for (const siblings of passed) this.publisherCache.set(siblings, origin);
    return origin;
  }

  private listInputs(outputs: readonly MessageKey[]): readonly MessageKey[] {
    const inputs = outputs.map((output) => this.jobs.ancestry.findInput(output)!);
    return [...new Map(inputs.map((input) => [input.publisher.formatName(input.sequence), input])).values()];
  }
}
