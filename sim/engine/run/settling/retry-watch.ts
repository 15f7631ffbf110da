/**
 * Tells retries that end by themselves from loops. The length of a queue shows neither: a message that fails and comes
 * back leaves it unchanged.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Journal } from '../../../kernel/journal.ts';
import { NO_RECORD } from '../../../kernel/record-values.ts';
import type { ConsumeOptions } from '../../../clients/workload-options.ts';
import { failureHandled, handlerFailed } from '../../../world/records/applications.ts';
import type { Workload } from '../../../scenario/model.ts';
import { getWorkloadClients } from '../../../scenario/workload-clients.ts';
import { computeLongestWorkUs, isSubscriber } from '../../../scenario/workload-roles.ts';
import { findLeaders } from '../backlogs.ts';
import type { World } from '../world.ts';

export class RetryWatch {
  /** When a message last failed whose retries will end. */
  retriedUs = 0;
  /** The same for retries that a limit ends, rather than chance. */
  countedUs = 0;
  /** For each queue with retries: true until one of them has turned out to be a loop. */
  private readonly isBounded = new Map<string, boolean>();
  private readonly failures = new Map<string, number>();
  private readonly deliveryLimits = new Map<string, number>();

  constructor(
    workloads: readonly Workload[],
    private readonly world: World,
    journal: Journal,
  ) {
    const specs = new Map(workloads.flatMap(getWorkloadClients).map(({ name, spec }) => [name, spec]));
    const findConsumer = (client: number) => {
      const spec = specs.get(journal.text(client));
      return spec !== undefined && isSubscriber(spec) ? spec : undefined;
    };

    journal.on(handlerFailed, ({ timeUs, workload, publisher, sequence, queue: id, poison, because }) => {
      const spec = findConsumer(workload);
      if (spec === undefined) return;
      const queue = journal.text(id);
      if (!poison && because === NO_RECORD && healsByItself(spec)) return this.noteRetry(queue, timeUs);
      const allowed = this.countAllowedAttempts(spec, queue);
      if (allowed === Infinity) {
        if (poison) this.isBounded.set(queue, false);
        return;
      }
      const key = `${id} ${publisher} ${sequence}`;
      const failures = (this.failures.get(key) ?? 0) + 1;
      // A healthy message with a single attempt needs no count, and an outage can fail millions of them.
      if (poison || allowed > 1) this.failures.set(key, failures);
      if (failures < allowed) this.noteCountedRetry(queue, timeUs);
      // A dead-letter route has brought it back, and the attempts begin again.
      if (failures > allowed) this.isBounded.set(queue, false);
    });

    journal.on(failureHandled, ({ timeUs, workload, queue, outcome }) => {
      const spec = findConsumer(workload);
      const attempts = (spec?.redelivery ?? spec?.retry)?.attempts ?? null;
      if (journal.text(outcome) === 'uncounted') this.isBounded.set(journal.text(queue), false);
      if (journal.text(outcome) === 'retried' && attempts !== null)
        this.noteCountedRetry(journal.text(queue), timeUs);
    });
  }

  /** The queues all of whose retries end by themselves. */
  listRetryingQueues(): readonly string[] {
    return [...this.isBounded].flatMap(([queue, isBounded]) => (isBounded ? queue : []));
  }

  private noteRetry(queue: string, timeUs: number): void {
    this.retriedUs = timeUs;
    if (!this.isBounded.has(queue)) this.isBounded.set(queue, true);
  }

  private noteCountedRetry(queue: string, timeUs: number): void {
    this.noteRetry(queue, timeUs);
    if (this.isBounded.get(queue) === true) this.countedUs = timeUs;
  }

  /** How often a message can fail before it leaves its queue. Infinity if it, or its copies, can fail for ever. */
  private countAllowedAttempts(spec: ConsumeOptions, queue: string): number {
    const { retry, redelivery, requeue, errorTarget, acksFailures, diesOfFailures } = spec;
    if (retry?.attempts === null || redelivery?.attempts === null) return Infinity;
    const inProcess = retry?.mode === 'in_process' ? retry.attempts : 1;
    const comesBack =
      diesOfFailures === true || (requeue && errorTarget === undefined && acksFailures !== true);
    if (!comesBack) return inProcess;
    const findLimit = (): number => findLeaders(this.world).get(queue)?.[0]?.limits.deliveryLimit ?? Infinity;
    return inProcess * (1 + getOrInsert(this.deliveryLimits, queue, findLimit));
  }
}

/** True if a healthy message that fails succeeds in the end. In a batch, it can fail with a poison message for ever. */
function healsByItself(spec: Workload & ConsumeOptions): boolean {
  const { fail, handlerModule, timeLimit, batch, poison = 0 } = spec;
  // A dead letter can come back as a redelivery, and then never reaches the handler.
  if (spec.failsRedelivered === true) return false;
  const isTooSlow = computeLongestWorkUs(spec) > (timeLimit?.us ?? Infinity);
  return fail < 1 && handlerModule === undefined && !isTooSlow && (batch === undefined || poison === 0);
}
