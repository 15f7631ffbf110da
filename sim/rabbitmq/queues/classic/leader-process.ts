/** The leader of a classic queue as its parts see it. The leader and all its parts are one process. */
import type { NodeContext } from '../../broker/node-context.ts';
import type { QueueRecord } from '../../broker/queue-record.ts';
import type { QueueProcess } from './queue-process.ts';

export interface LeaderProcess {
  readonly context: NodeContext;
  readonly process: QueueProcess;
  /** The record at the start of the process. Fields that can change are read from the metadata. */
  readonly declared: QueueRecord;
  readonly hasConsumers: boolean;
  /** Runs work that had to wait for an answer, and then the steps that follow every message. */
  resumeWork(work: () => void): void;
  /** Crashes the process, because it has found a state that its code assumes to be impossible. */
  crash(): void;
}
