/**
 * Promise: real Celery, NestJS and Symfony, connected to `watership serve`, complete the same jobs as their models. Job
 * 7 always throws, and the worker is killed while jobs 11 and later block in their handlers.
 */
import { existsSync, writeFileSync } from 'node:fs';
import process from 'node:process';
import { expect, test } from 'vitest';
import type { LiveState } from '../../../sim/tools/serve/live/live-state.ts';
import { inFolder } from '../../file-folder.ts';
import { runExperiment } from '../../scenario/frameworks/experiments.ts';
import { program } from '../../build.ts';
import { WatchedProcess } from '../../../bench/shared/processes.ts';

const folder = 'test/tools/serve/frameworks';
const JOBS = 40;
const STEP_DEADLINE_MS = 90_000;

/** `held` is the number of handlers that block at once, and `queued` the jobs that the broker still has then. */
const frameworks = [
  {
    client: 'celery',
    settings: { worker_concurrency: 2 },
    command: ['/usr/bin/python3', '-B', 'celery_jobs.py'],
    needs: '/usr/lib/python3/dist-packages/celery',
    held: 2,
    queued: 28,
  },
  {
    client: 'nestjs',
    settings: {},
    command: [process.execPath, 'nest.cjs'],
    needs: `${folder}/node_modules/@nestjs/microservices`,
    held: 30,
    queued: 0,
  },
  {
    client: 'symfony',
    settings: { 'retry_strategy.delay': 100, sleep: 0.1 },
    command: ['/usr/bin/php', 'symfony.php'],
    needs: '/usr/share/php/Symfony/Component/Messenger/Bridge/Amqp',
    held: 1,
    queued: 31,
  },
];

/** The processes of one experiment, and the handler starts and completions that they have reported. */
class Laboratory {
  private readonly processes: WatchedProcess[] = [];
  private amqpUrl = '';
  private controlUrl = '';

  constructor(private readonly command: readonly string[]) {}

  get starts(): readonly number[] {
    return this.listJobs('start');
  }

  get completions(): readonly number[] {
    return this.listJobs('done');
  }

  /** Each experiment needs a file of its own: a server that reads it while another test rewrites it finds it empty. */
  async serve(file: string): Promise<void> {
    writeFileSync(file, '{ name: served, rabbitmq: "4.2", nodes: [mq] }');
    const server = this.start([process.execPath, program, 'serve', file, '--port', '0']);
    await server.waitUntil('the cluster', () => server.stdout.includes('ready\n'));
    this.amqpUrl = /amqp:\/\/\S+/.exec(server.stdout)![0];
    this.controlUrl = /^page +(\S+)/m.exec(server.stdout)![1]!;
  }

  async send(first: number, last: number): Promise<void> {
    const sender = this.start([...this.command, 'send', String(first), String(last)]);
    if ((await sender.waitForExit()) !== 0) throw new Error(sender.describe());
  }

  work(holds: boolean): WatchedProcess {
    return this.start([...this.command, 'work'], holds ? { HOLD: '1' } : {});
  }

  /** Includes the jobs that wait for a retry. */
  async countQueued(): Promise<number> {
    return (await this.readQueues())
      .filter(({ name }) => name.includes('jobs'))
      .reduce((sum, { ready, unacknowledged }) => sum + ready + unacknowledged, 0);
  }

  /** Fails with the state of all processes and queues. */
  async waitUntil(
    worker: WatchedProcess,
    what: string,
    isMet: () => boolean | Promise<boolean>,
  ): Promise<void> {
    try {
      await worker.waitUntil(what, () => {
        const { exitCode, signalCode } = this.processes[0]!.child;
        if ((exitCode ?? signalCode) !== null) throw new Error('the cluster has ended');
        return isMet();
      });
    } catch (cause) {
      const queues = await this.readQueues().then(JSON.stringify, String);
      throw new Error([`queues: ${queues}`, ...this.processes.map((each) => each.describe())].join('\n'), {
        cause,
      });
    }
  }

  close(): void {
    for (const each of this.processes) each.kill();
  }

  private async readQueues(): Promise<LiveState['queues']> {
    const response = await fetch(`${this.controlUrl}state`, {
      signal: AbortSignal.timeout(STEP_DEADLINE_MS),
    });
    return ((await response.json()) as LiveState).queues;
  }

  private listJobs(event: string): readonly number[] {
    const line = new RegExp(`^${event} (\\d+)\n`, 'gm');
    return this.processes.flatMap(({ stdout }) => [...stdout.matchAll(line)].map(([, job]) => Number(job)));
  }

  private start(command: readonly string[], more = {}): WatchedProcess {
    const env = { ...process.env, AMQP_URL: this.amqpUrl, C_FORCE_ROOT: '1', NO_COLOR: '1', ...more };
    const started = new WatchedProcess(command, {
      cwd: folder,
      env,
      detached: true,
      deadlineMs: STEP_DEADLINE_MS,
    });
    this.processes.push(started);
    return started;
  }
}

test.concurrent.for(frameworks)(
  'real $client completes the same jobs as its model',
  async (framework, context) => {
    const { client, settings, command, needs, held, queued } = framework;
    // CI installs the frameworks, so a missing one is a failure there.
    context.skip(!existsSync(needs) && process.env['CI'] === undefined, `${needs} is missing`);
    const model = runExperiment({ client, settings, fault: 'poison and kill' });
    const lab = new Laboratory(command);
    context.onTestFinished(() => lab.close());
    await lab.serve(inFolder(`${client}.yaml`));
    await lab.send(1, JOBS);
    const worker = lab.work(true);
    await lab.waitUntil(
      worker,
      'blocked handlers',
      () => lab.completions.length >= 9 && lab.starts.length >= 10 + held,
    );
    // Celery acknowledges only after a task has started.
    await lab.waitUntil(worker, 'acknowledgements', async () => (await lab.countQueued()) <= queued);
    worker.kill();
    await worker.waitForExit();
    const successor = lab.work(false);
    await lab.waitUntil(successor, 'the remaining jobs', () => lab.starts.length >= model.starts);
    await lab.send(JOBS + 1, JOBS + 1);
    await lab.waitUntil(
      successor,
      'the last job',
      () => lab.completions.includes(JOBS + 1) && lab.completions.length > model.completed[1],
    );
    const counts = Array.from(
      { length: JOBS },
      (_, index) => lab.completions.filter((each) => each === index + 1).length,
    );
    const completed = [0, 1, 2].map((times) => counts.filter((count) => Math.min(count, 2) === times).length);
    expect({ completed, starts: lab.starts.length - 1 }).toEqual({
      completed: model.completed,
      starts: model.starts,
    });
  },
);
