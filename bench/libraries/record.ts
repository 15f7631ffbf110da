/** Runs a consumer of each real library against one real cluster, and notes what each reports. */
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { createInterface } from 'node:readline';
import { assignAddresses } from '../../sim/tools/conform/addresses.ts';
import { LaboratoryError } from '../../sim/tools/conform/laboratory-error.ts';
import { observeOnRealCluster } from '../../sim/tools/conform/laboratory.ts';
import {
  ADDRESSES,
  buildLibraryScenario,
  FAULT_AT_S,
  LIBRARY_NAMES,
  type LibraryFault,
  type RealLibrary,
} from './faults.ts';
import { addEvent, type ConsumerEvent, type LibraryRecording } from './recording.ts';
import { compileGo, compileJava, findDebianVersion, type LibraryProgram } from './toolchains.ts';

const SOURCES = 'bench/libraries/consumers';

type ConsumerPrograms = Readonly<Record<RealLibrary, LibraryProgram>>;

/** Compiles the consumers, and records the faults one after the other. */
export async function* recordLibraries(
  faults: readonly LibraryFault[],
  brokerFolder: string | undefined,
): AsyncGenerator<readonly [LibraryFault, LibraryRecording]> {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'watership-libraries-'));
  try {
    const programs = buildPrograms(folder);
    for (const fault of faults) yield [fault, await recordFault(fault, programs, brokerFolder)];
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function buildPrograms(folder: string): ConsumerPrograms {
  const locate = (file: string): string => path.join(SOURCES, file);
  const amqplib = JSON.parse(readFileSync('node_modules/amqplib/package.json', 'utf8')) as {
    version: string;
  };
  return {
    amqplib: { command: [process.execPath, locate('consumer.mjs')], version: amqplib.version },
    java: compileJava(locate('Consumer.java'), folder),
    pika: {
      command: ['/usr/bin/python3', locate('consumer.py')],
      version: findDebianVersion('python3-pika'),
    },
    go: compileGo(locate('consumer.go'), folder),
    bunny: { command: ['ruby', locate('consumer.rb')], version: findDebianVersion('ruby-bunny') },
  };
}

async function recordFault(
  fault: LibraryFault,
  programs: ConsumerPrograms,
  brokerFolder: string | undefined,
): Promise<LibraryRecording> {
  const scenario = buildLibraryScenario(fault, []);
  const addresses = assignAddresses(scenario.nodes.map(({ name }) => name));
  const nodesByIp = new Map(ADDRESSES.map((node) => [addresses.get(node)!.ip, node]));
  const runs = LIBRARY_NAMES.map((library) => ({ library, events: [] as ConsumerEvent[] }));
  const children: ChildProcess[] = [];
  const startConsumers = (originMs: number): void => {
    for (const { library, events } of runs) {
      const [program, ...words] = programs[library].command;
      const child = spawn(program, [...words, library, fault.ack ?? 'manual', ...nodesByIp.keys()], {
        stdio: ['ignore', 'pipe', 'inherit'],
      });
      children.push(child);
      createInterface(child.stdout).on('line', (line) => {
        const timeS = Math.round((Date.now() - originMs) / 100) / 10;
        const [kind, ip = ''] = line.split(' ');
        if (timeS > fault.lengthS) return;
        if (kind === 'connected') addEvent(events, [timeS, kind, nodesByIp.get(ip) ?? ip]);
        else if (kind === 'interrupted' || kind === 'delivery') addEvent(events, [timeS, kind]);
      });
    }
  };
  const stopConsumers = (): void => {
    for (const child of children) child.kill('SIGKILL');
  };
  const { broker } = await observeOnRealCluster(scenario, {
    repeats: 1,
    tickMs: 20,
    ...(brokerFolder !== undefined && { brokerFolder }),
    onWorkloadEvent: (_event, originMs) => {
      if (children.length === 0) startConsumers(originMs);
    },
    inspect: stopConsumers,
  });
  for (const { library, events } of runs)
    if (!events.some(([timeS, kind]) => kind === 'delivery' && timeS < FAULT_AT_S))
      throw new LaboratoryError(`the consumer of ${library} received nothing before the fault`);
  const libraries = runs.map(({ library, events }) => [
    library,
    { version: programs[library].version, events },
  ]);
  return {
    broker,
    load: Math.round((10 * os.loadavg()[0]!) / os.availableParallelism()) / 10,
    libraries: Object.fromEntries(libraries) as LibraryRecording['libraries'],
  };
}
