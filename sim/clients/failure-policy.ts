/** What an application does with a message after a failed attempt, unless its handler has decided that. */
import type { RandomStream } from '../kernel/random.ts';
import type { FailureOutcome } from '../world/records/applications.ts';
import type { CitedSettings } from '../world/records/reasons.ts';
import type { Attempt, Publication } from './handler.ts';
import { readNumber, RETRIES } from './job-headers.ts';
import { createErrorCopy, createRetryCopy, drawDelayUs } from './retries.ts';
import type { JobEnding } from './settler.ts';
import type { ConsumeOptions } from './workload-options.ts';

export class FailurePolicy {
  /** The settings that decide how long the attempts on a message go on. */
  readonly retrySettings: CitedSettings;

  constructor(
    private readonly spec: ConsumeOptions,
    private readonly jitter: RandomStream,
  ) {
    const { retry } = spec;
    this.retrySettings =
      retry === undefined
        ? { retry: 'none' }
        : {
            'retry.counter': retry.countsDeaths === true ? 'x-death' : undefined,
            'retry.attempts': retry.attempts ?? 'unlimited',
            'retry.delay': retry.queue === undefined ? { us: retry.delaysUs[0]! } : undefined,
          };
  }

  /** The time until the handler tries again in process. Null: it does not. */
  drawRestUs(attempt: Attempt): number | null {
    const { retry, redelivery, diesOfFailures } = this.spec;
    const number = attempt.number - (redelivery === undefined ? 0 : readNumber(attempt.message, RETRIES));
    if (diesOfFailures === true || retry?.mode !== 'in_process' || number >= (retry.attempts ?? Infinity))
      return null;
    return drawDelayUs(retry, number, this.jitter);
  }

  /** The end of a delivery that is not tried again in process. */
  decide(attempt: Attempt, nowUs: number): JobEnding | 'crash' {
    const { redelivery, errorTarget, diesOfFailures, leavesUnanswered, acksFailures, requeue } = this.spec;
    const { retrySettings } = this;
    // A process that dies has no chance to retry or republish.
    if (diesOfFailures === true) return 'crash';
    const retry = redelivery ?? this.spec.retry;
    const copies = readNumber(attempt.message, RETRIES);
    const number = redelivery === undefined ? attempt.number : copies + 1;
    if (retry !== undefined && retry.mode !== 'in_process' && number < (retry.attempts ?? Infinity)) {
      const delayUs = drawDelayUs(retry, number, this.jitter);
      const outcome = number > copies ? 'retried' : 'uncounted';
      return this.handOver(createRetryCopy(retry, attempt, delayUs, nowUs), outcome, retrySettings);
    }
    if (errorTarget !== undefined) {
      const settings = { ...retrySettings, error_queue: errorTarget.routingKey };
      return this.handOver(createErrorCopy(errorTarget, attempt.message), 'set_aside', settings);
    }
    if (leavesUnanswered === true) return giveUp('none', { refuse_with: 'nothing' });
    if (acksFailures === true) return giveUp('ack', { ...retrySettings, refuse_with: 'ack' });
    return giveUp(requeue ? 'requeue' : 'reject', { requeue, ...retrySettings });
  }

  private handOver(copy: Publication, outcome: FailureOutcome, settings: CitedSettings): JobEnding {
    const settle = this.spec.rejectsOriginals === true ? 'reject' : 'ack';
    return { settle, reason: 'republished', publish: [copy], outcome, settings };
  }
}

export function giveUp(settle: JobEnding['settle'], settings: CitedSettings): JobEnding {
  return { settle, reason: 'gave_up', publish: [], settings };
}
