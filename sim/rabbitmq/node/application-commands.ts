/** Commands that run inside the application of a node, each in a process of its own. */
import type { RecordNumber } from '../../kernel/record-values.ts';
import type { NodeContext } from '../broker/node-context.ts';
import { rabbitQueue, type QueueRecord } from '../broker/queue-record.ts';
import type { QueueType } from '../broker/queue-type.ts';
import { writeRow } from '../broker/rows.ts';
import { vhostExists } from '../broker/access/virtual-hosts.ts';
import { TaskProcess } from '../../world/erlang/task-process.ts';
import type { Answered, Done, Refusal } from './node-commands.ts';
import type { RabbitNode } from './rabbit-node.ts';
import type { TableWrite } from '../metadata/table-store.ts';
import type { BrokerNode } from '../broker/broker-node.ts';

/** The public part of a class. Tests can replace it by an object. */
export type Public<Class> = Pick<Class, keyof Class>;

/** The virtual host and the user that a command needs. Null or absent: none. */
interface Needed {
  readonly vhost?: string | null;
  readonly user?: string | null;
}

export abstract class ApplicationCommands {
  constructor(
    protected readonly node: RabbitNode,
    /**
     * The step of `chaos` that gives the commands, as numbered in its `fault_began` record. `NO_RECORD` if there is
     * none.
     */
    protected readonly because: RecordNumber,
  ) {}

  /**
   * Runs `work` until it calls `over`. Refuses if no application runs, if the process ended because a change of the
   * metadata took too long, or if the virtual host or the user does not exist.
   */
  protected run(
    done: Done,
    work: (context: NodeContext, steps: TaskProcess, over: (refusal?: Refusal | null) => void) => void,
    needed?: Needed,
  ): void {
    this.ask(
      done,
      undefined,
      (context, steps, answer) => work(context, steps, (refusal) => answer(undefined, refusal)),
      needed,
    );
  }

  /** Like `run`, for commands with an answer. A refusal comes with the answer `none`. */
  protected ask<Answer>(
    done: Answered<Answer>,
    none: NoInfer<Answer>,
    work: (
      context: NodeContext,
      steps: TaskProcess,
      answer: (answer: Answer, refusal?: Refusal | null) => void,
    ) => void,
    { vhost = null, user = null }: Needed = {},
  ): void {
    const { application, vm } = this.node;
    if (application === null || vm === null) return done({ reason: 'nodedown' }, none);
    const steps = new TaskProcess(vm, 'rabbitmqctl_worker', () => done({ reason: 'metadata_timeout' }, none));
    vm.why.noteRequest(steps, this.because);
    const answer = (value: Answer, refusal: Refusal | null = null): void => {
      steps.finish();
      done(refusal, value);
    };
    const { context } = application;
    if (user !== null && application.broker.users.find(user) === undefined)
      answer(none, { reason: 'no_such_user', detail: user });
    else if (vhost !== null && !vhostExists(context.database, vhost))
      answer(none, { reason: 'no_such_vhost', detail: vhost });
    else work(context, steps, answer);
  }

  /** Like `run`, for a change of the metadata that is never refused. */
  protected change(
    done: Done,
    work: (context: NodeContext, steps: TaskProcess, over: () => void) => void,
    needed?: Needed,
  ): void {
    this.run(done, (context, steps, over) => work(context, steps, () => over()), needed);
  }

  /** Reads a list from the metadata. */
  protected read<Row>(
    done: Answered<readonly Row[]>,
    list: (context: NodeContext) => readonly Row[],
    needed?: Needed,
  ): void {
    this.ask(done, [], (context, _steps, answer) => answer(list(context)), needed);
  }

  /** The broker of the running application. */
  protected get broker(): BrokerNode {
    return this.node.application!.broker;
  }

  /** Writes a row of the metadata. */
  protected write(done: Done, row: TableWrite, needed?: Needed): void {
    this.change(done, ({ database }, steps, over) => writeRow(database, steps, row, over), needed);
  }

  /** Runs `work` on an existing queue. */
  protected onQueue<Answer>(
    queue: string,
    done: Answered<Answer>,
    none: NoInfer<Answer>,
    work: (
      record: QueueRecord,
      type: QueueType,
      context: NodeContext,
      steps: TaskProcess,
      answer: (answer: Answer, refusal?: Refusal | null) => void,
    ) => void,
  ): void {
    this.ask(done, none, (context, steps, answer) => {
      const record = context.database.read(rabbitQueue, queue);
      const type = record === undefined ? undefined : context.queueTypes.get(record.type);
      if (record === undefined || type === undefined) answer(none, { reason: 'not_found' });
      else work(record, type, context, steps, answer);
    });
  }
}
