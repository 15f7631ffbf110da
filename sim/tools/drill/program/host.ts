/** The work of a process that runs a Node.js program on virtual time, for one part of a drill. */
import Module, { createRequire } from 'node:module';
import path from 'node:path';
import process from 'node:process';
import {
  buildMqttVariables,
  NotOnVirtualTime,
  runOutside,
  startProcess,
  VirtualProcess,
} from '../../serve/index.ts';
import { type DrillApplication, RESTART_MS } from '../application.ts';
import { buildBrokerVariables } from '../command-application.ts';
import { type DrillOptions, partsHere } from '../drill.ts';
import { onVirtualTime } from '../on-virtual-time.ts';
import { readDrill } from '../scenario.ts';
import type { PartAnswer, PartOrder } from './order.ts';

/** The command line of this process is that of `worker.ts`, followed by the program and its arguments. */
export function hostApplication(): void {
  process.argv.splice(1, 2);
  process.argv[1] = path.resolve(process.argv[1]!);
  process.once('disconnect', () => process.exit());
  process.once('message', (order) => {
    void perform(order as PartOrder).then((answer) => process.send!(answer));
  });
}

async function perform({ files, message, waitMs, failover }: PartOrder): Promise<PartAnswer> {
  const { scenario, failovers } = readDrill(files);
  const options: DrillOptions = {
    scenario,
    application: () => new ProgramApplication(),
    message,
    waitMs,
    jobs: 1,
    failovers: [],
    caveats: [],
    words: [],
    onCluster: onVirtualTime,
  };
  try {
    if (failover === null) return { kind: 'baseline', baseline: await partsHere.baseline(options) };
    const chosen = failovers.find(({ name }) => name === failover.name)!;
    return { kind: 'failover', result: await partsHere.failover(chosen, options, failover.baseline) };
  } catch (error) {
    const why =
      error instanceof NotOnVirtualTime ? error.what : 'the application does not work in virtual time';
    return { kind: 'real-time', why };
  }
}

class ProgramApplication implements DrillApplication {
  readonly ends: string[] = [];
  cleanEnds = 0;
  readonly isSupervised = true;

  start(urls: readonly string[], authority: string | null, mqttUrls: readonly string[]): void {
    Object.assign(process.env, buildBrokerVariables(urls), buildMqttVariables(mqttUrls), { PORT: '8080' });
    const started = new VirtualProcess('program', (how, exitCode) => {
      this.ends.push(how);
      if (exitCode === 0) this.cleanEnds += 1;
      setTimeout(() => this.start(urls, authority, mqttUrls), RESTART_MS);
    });
    // An earlier start may have left its exit code behind.
    process.exitCode = undefined;
    if (this.ends.length > 0) forgetModules(this.ends.length);
    startProcess(started, () => (Module as unknown as { runMain(): void }).runMain());
  }

  /** On virtual time, the application ends with its cluster. */
  stop(): void {}

  lastOutput(): string {
    return '';
  }
}

/** Lets the program load all its modules anew, as a new process does. Node.js keeps ES modules by their addresses. */
function forgetModules(start: number): void {
  const { cache } = createRequire(import.meta.url);
  // Watership's own chunks stay, or one that loads later would get second copies of the others.
  for (const file of Object.keys(cache))
    if (path.dirname(file) !== import.meta.dirname) Reflect.deleteProperty(cache, file);
  const resolve = `export async function resolve(specifier, context, next) {
    const found = await next(specifier, context);
    return found.url.startsWith('file:') ? { ...found, url: found.url.replace(/[?]start=\\d+$/, '') + '?start=${start}' } : found;
  }`;
  runOutside(() => Module.register(`data:text/javascript,${encodeURIComponent(resolve)}`));
}
