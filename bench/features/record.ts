/** Runs each scenario that has no real run yet, in several laboratories at once. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import process, { stdout } from 'node:process';
import { setTimeout } from 'node:timers/promises';
import { LABORATORY_VARIABLE } from '../../sim/tools/conform/addresses.ts';
import type { RecordedRace } from '../races/folder.ts';
import { findBrokerFolder, reserveLaboratories } from '../shared/laboratories.ts';
import { readFeatureRun } from './counts.ts';

const WORKER = path.join(import.meta.dirname, `worker${path.extname(import.meta.filename)}`);
const RUN_LIMIT_MS = 480_000;
/** All scenarios have one schedule, so laboratories that began together would compete in each busy moment. */
const STAGGER_MS = 15_000;

/** Returns false if a laboratory failed. */
export async function recordFeatureRuns(
  folder: string,
  scenarios: readonly RecordedRace[],
  jobs: number,
  brokerFolders: readonly string[],
): Promise<boolean> {
  const open = scenarios
    .filter(({ scenario }) => readFeatureRun(folder, scenario) === null)
    .map(({ name, scenario }) => ({ name, broker: findBrokerFolder(scenario, brokerFolders) }));
  let isComplete = true;
  const work = async (laboratory: number, index: number): Promise<void> => {
    const env = { ...process.env, [LABORATORY_VARIABLE]: `${laboratory}` };
    await setTimeout(index * STAGGER_MS);
    for (let next = open.shift(); next !== undefined; next = open.shift()) {
      const words = [folder, next.name, next.broker].filter((word) => word !== undefined);
      const [code] = await once(fork(WORKER, words, { env, detached: true, timeout: RUN_LIMIT_MS }), 'exit');
      isComplete &&= code === 0;
      stdout.write(`${next.name}: ${code === 0 ? 'recorded' : 'the laboratory failed'}\n`);
    }
  };
  await Promise.all((await reserveLaboratories(Math.min(jobs, open.length))).map(work));
  return isComplete;
}
