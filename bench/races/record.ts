/** Repeats races on real clusters, in several laboratories at once. Each run is saved as it ends. */
import { type ChildProcess, fork } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import path from 'node:path';
import process, { stdout } from 'node:process';
import { computeScheduledEndUs } from '../../sim/engine/run/schedule.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { LABORATORY_VARIABLE } from '../../sim/tools/conform/addresses.ts';
import { LaboratoryError } from '../../sim/tools/conform/laboratory-error.ts';
import { showsOutcome } from '../../sim/tools/conform/recording.ts';
import { refuseUndoable } from '../../sim/tools/conform/refusals.ts';
import { findBrokerFolder, reserveLaboratories } from '../shared/laboratories.ts';
import { appendRun, type RecordedRace } from './folder.ts';
import type { RaceMessage, RaceOrder, RaceReply } from './worker.ts';

/** A race is given up after this many failures in a row. */
const FAILURES_MAX = 3;
/** The time that a run may take beyond its scenario. */
const OVERTIME_MS = 360_000;

export interface RaceRecordOptions {
  readonly repeats: number;
  readonly jobs: number;
  readonly brokerFolders: readonly string[];
}

/** Adds runs until each race has `repeats`. Returns false if a race was given up. */
export async function recordRaces(
  folder: string,
  races: readonly RecordedRace[],
  { repeats, jobs, brokerFolders }: RaceRecordOptions,
): Promise<boolean> {
  const states = races
    .filter(({ runs }) => runs.length < repeats)
    .map(({ name, scenario, runs }) => ({
      name,
      brokerFolder: checkRace(scenario, brokerFolders),
      limitMs: computeScheduledEndUs(scenario) / 1_000 + OVERTIME_MS,
      saved: runs.length,
      begun: runs.length,
      failures: 0,
    }));
  // The race with the fewest runs is next, so that changes of the load spread over all races. Among
  // those, the longest goes first, so that the last laboratories end together.
  const findNext = () =>
    states
      .filter(({ begun, failures }) => begun < repeats && failures < FAILURES_MAX)
      .toSorted((a, b) => a.begun - b.begun || b.limitMs - a.limitMs)[0];
  // Booting takes most of a run's processor time, so one cluster boots at a time.
  let lastBoot = Promise.resolve();
  const awaitTurnToBoot = (): Promise<() => void> =>
    new Promise((begin) => {
      lastBoot = lastBoot.then(() => new Promise((end) => begin(end)));
    });
  const work = async (laboratory: LaboratoryProcess): Promise<void> => {
    for (let race = findNext(); race !== undefined; race = findNext()) {
      const { name, brokerFolder, limitMs } = race;
      race.begun += 1;
      const endBoot = await awaitTurnToBoot();
      const logs = path.join(folder, 'logs', name);
      mkdirSync(logs, { recursive: true });
      const logFolder = mkdtempSync(path.join(logs, 'unfinished-'));
      const beganMs = Date.now();
      const reply = await laboratory.run(
        { folder, name, brokerFolder, logFolder, isAlone: jobs === 1 },
        limitMs,
        endBoot,
      );
      endBoot();
      if ('failure' in reply) {
        race.begun -= 1;
        race.failures += 1;
        const line = `${name}: the laboratory failed (logs: ${logFolder}): ${reply.failure}\n`;
        appendFileSync(path.join(folder, 'failures.log'), line);
        stdout.write(line);
        continue;
      }
      race.saved += 1;
      race.failures = 0;
      appendRun(folder, name, reply.run);
      const kept = path.join(logs, `run-${race.saved}`);
      if (existsSync(kept)) rmSync(kept, { recursive: true });
      renameSync(logFolder, kept);
      const { outcome, load } = reply.run;
      const seconds = Math.round((Date.now() - beganMs) / 1_000);
      stdout.write(`${name}, run ${race.saved} of ${repeats}: ${outcome} (${seconds} s, load ${load})\n`);
    }
  };
  const missing = states.reduce((sum, { saved }) => sum + repeats - saved, 0);
  const numbers = await reserveLaboratories(Math.min(jobs, missing));
  await Promise.all(
    numbers.map(async (number) => {
      const laboratory = new LaboratoryProcess(number);
      await work(laboratory).finally(() => laboratory.close());
    }),
  );
  const incomplete = states.filter(({ saved }) => saved < repeats);
  for (const { name, saved } of incomplete)
    stdout.write(`${name}: given up with ${saved} of ${repeats} runs\n`);
  return incomplete.length === 0;
}

/** Throws unless this machine can record the scenario. Returns its broker's folder; undefined for the usual places. */
function checkRace(scenario: Scenario, brokerFolders: readonly string[]): string | undefined {
  refuseUndoable(scenario);
  if (!showsOutcome(scenario) || scenario.settlesUntilQuiet)
    throw new LaboratoryError(
      `${scenario.name} has no outcome that both sides can show`,
      'a race needs "settle" and the final drain, and no limit, TTL or step that removes messages',
    );
  return findBrokerFolder(scenario, brokerFolders);
}

/** A worker that stays for many runs, because loading the sources costs seconds. It is replaced if it dies. */
class LaboratoryProcess {
  private child: ChildProcess | null = null;

  constructor(private readonly number: number) {}

  run(order: RaceOrder, limitMs: number, onBooted: () => void): Promise<RaceReply> {
    const child = this.child?.connected === true ? this.child : this.start();
    return new Promise((resolve) => {
      // The laboratory cleans up on SIGTERM.
      const watchdog = setTimeout(() => child.kill(), limitMs);
      const finish = (reply: RaceReply): void => {
        clearTimeout(watchdog);
        child.off('message', onMessage).off('exit', onExit);
        resolve(reply);
      };
      const onExit = (): void =>
        finish({ failure: child.killed ? 'the run took too long' : 'its process died' });
      const onMessage = (message: RaceMessage): void => (message === 'booted' ? onBooted() : finish(message));
      child.on('message', onMessage).on('exit', onExit).send(order);
    });
  }

  close(): void {
    if (this.child?.connected === true) this.child.disconnect();
  }

  private start(): ChildProcess {
    const worker = path.join(import.meta.dirname, `worker${path.extname(import.meta.filename)}`);
    const env = { ...process.env, [LABORATORY_VARIABLE]: `${this.number}` };
    // Only in a session of its own can the laboratory give its clients and CLI tools priority.
    this.child = fork(worker, { env, detached: true });
    return this.child;
  }
}
