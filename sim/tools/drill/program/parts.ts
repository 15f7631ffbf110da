/**
 * The parts of a drill for a Node.js program: on virtual time, each in a process of its own. What does not work there
 * is done in real time.
 */
import { fork } from 'node:child_process';
import { runAtExit } from '../../serve/index.ts';
import { type DrillOptions, type DrillParts, partsHere } from '../drill.ts';
import type { NodeProgram } from './node-program.ts';
import type { DrillFiles } from '../scenario.ts';
import type { PartAnswer, PartOrder } from './order.ts';

/** The real time after which a part counts as one that does not work on virtual time. */
const PART_MS = 60_000;

export class ProgramParts implements DrillParts {
  /** Why the program runs in real time. Null: it runs on virtual time. */
  realTimeReason: string | null = null;

  /** `host` is the file with which a process starts that runs a program. */
  constructor(
    private readonly program: NodeProgram,
    private readonly host: string,
    private readonly files: DrillFiles,
  ) {}

  baseline: DrillParts['baseline'] = async (options) => {
    const answer = await this.perform(options, null);
    if (answer.kind === 'baseline') return answer.baseline;
    this.realTimeReason = answer.kind === 'real-time' ? answer.why : null;
    return partsHere.baseline(options);
  };

  failover: DrillParts['failover'] = async (failover, options, baseline) => {
    if (this.realTimeReason !== null) return partsHere.failover(failover, options, baseline);
    const answer = await this.perform(options, { name: failover.name, baseline });
    return answer.kind === 'failover' ? answer.result : partsHere.failover(failover, options, baseline);
  };

  private perform({ message, waitMs }: DrillOptions, failover: PartOrder['failover']): Promise<PartAnswer> {
    const { node, options, words } = this.program;
    const child = fork(this.host, ['application', ...words], {
      execPath: node,
      execArgv: [...options],
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    });
    const release = runAtExit(() => child.kill('SIGKILL'));
    return new Promise((resolve) => {
      const end = (answer: PartAnswer): void => {
        clearTimeout(timer);
        release();
        child.kill('SIGKILL');
        resolve(answer);
      };
      const timer = setTimeout(
        () => end({ kind: 'real-time', why: 'the run in virtual time took too long' }),
        PART_MS,
      );
      child.once('message', (answer) => end(answer as PartAnswer));
      child.once('error', ({ message: why }) => end({ kind: 'real-time', why }));
      child.once('exit', () => end({ kind: 'real-time', why: 'the application exited in virtual time' }));
      const order: PartOrder = { files: this.files, message, waitMs, failover };
      child.send(order, () => {});
    });
  }
}
