/** Counts a chain of services end to end: the messages that entered it, and those that each stage got and processed. */
import { getOrInsert, groupBy } from '../../../../model/kernel/get-or-insert.ts';
import { identifyStage, orderStages } from '../../result/stages.ts';
import type { EndToEndCounts } from '../../result/work.ts';
import type { RangeCounter } from './job-sink.ts';
import type { JobAccounts } from './job-accounts.ts';
import type { TracedJob } from './job-state.ts';

class DistinctMessages {
  private unrepeated = 0;
  private readonly repeated = new Set<object>();
  /** Those of which more than one output was added. */
  readonly addedAgain = new Set<object>();

  get count(): number {
    return this.unrepeated + this.repeated.size;
  }

  add(messages: number, identities: readonly object[]): void {
    this.unrepeated += messages - identities.length;
    for (const identity of identities)
      (this.repeated.has(identity) ? this.addedAgain : this.repeated).add(identity);
  }
}

class OpenStage {
  readonly publishers = new Set<string>();
  readonly messages = new DistinctMessages();
  readonly confirmed = new DistinctMessages();
  readonly processed = new DistinctMessages();

  constructor(readonly consumers: readonly string[]) {}
}

export class StageTally {
  private readonly stages = new Map<string, OpenStage>();
  private entered = 0;
  private hasOutputs = false;

  /** `services` are the workloads that publish in response to messages. */
  constructor(
    private readonly accounts: JobAccounts,
    private readonly services: ReadonlySet<string>,
  ) {}

  /** For messages of `workload` that each have these jobs. Null if the scenario has no service. */
  createCounter(jobs: readonly TracedJob[], workload: string, isConfirmed: boolean): RangeCounter | null {
    if (this.services.size === 0) return null;
    const owed = jobs.filter(({ consumers }) => consumers.length > 0);
    const counts = [...groupBy(owed, identifyStage)].flatMap(([key, own]) => {
      const stage = getOrInsert(this.stages, key, () => new OpenStage(own[0]!.consumers));
      stage.publishers.add(workload);
      return [
        stage.messages,
        ...(isConfirmed ? [stage.confirmed] : []),
        ...(own.every(({ reason }) => reason === 'processed') ? [stage.processed] : []),
      ];
    });
    return (publisher, from, to) => {
      if (this.services.has(workload)) this.hasOutputs = true;
      else this.entered += to - from;
      const identities = this.accounts.repeatedOutputs.listIdentities(publisher, from, to);
      for (const count of counts) count.add(to - from, identities);
    };
  }

  /** Undefined unless a service has published a message. */
  close(): EndToEndCounts | undefined {
    if (!this.hasOutputs) return undefined;
    const stages = [...this.stages.values()].map((stage) => ({
      consumers: stage.consumers,
      publishers: [...stage.publishers],
      messages: stage.messages.count,
      confirmed: stage.confirmed.count,
      processed: stage.processed.count,
      ...(stage.processed.addedAgain.size > 0 && { repeated: stage.processed.addedAgain.size }),
    }));
    return { entered: this.entered, stages: orderStages(stages.filter(({ messages }) => messages > 0)) };
  }
}
