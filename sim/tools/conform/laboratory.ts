/**
 * The laboratory runs a scenario several times on a real cluster on this machine and records the results. Only one
 * process at a time can use a laboratory's names (addresses.ts). No namespace, broker or folder stays behind, even
 * after an error, an interrupt or the death of an earlier laboratory.
 */
import os from 'node:os';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { ConformanceRecording } from './conformance/recording.ts';
import type { Collection } from '../../engine/metrics/collect.ts';
import type { Scenario } from '../../scenario/model.ts';
import { stateFolder } from './addresses.ts';
import { RealCluster } from './cluster.ts';
import { observeOnce, type Observations, type RealClientOptions } from './experiment.ts';
import { chooseDialect } from './dialects.ts';
import { LaboratoryError } from './laboratory-error.ts';
import {
  checkComputer,
  describeSubstitute,
  readOr,
  thisComputer,
  type ComputerFacts,
} from './this-computer.ts';
import { passOnPriority } from './host-process.ts';
import { formatIdleRules } from './idle-timeouts.ts';
import { buildNetwork, loadFilterRules, removeNetwork } from './network.ts';
import { removeDisks } from './node-disk.ts';
import { buildRecording } from './recording.ts';
import { refuseUndoable } from './refusals.ts';

export interface LaboratoryProgress {
  /** Number of the repeat, from 1. */
  readonly repeat: number;
  readonly of: number;
  readonly phase: 'boots' | 'runs' | 'over';
}

export interface LaboratoryOptions extends RealClientOptions {
  readonly repeats: number;
  readonly onProgress?: (progress: LaboratoryProgress) => void;
  readonly onWarning?: (message: string) => void;
  /**
   * Folder with the broker's own system. If absent, the broker is installed on this machine or in the usual folder for
   * brokers.
   */
  readonly brokerFolder?: string;
  readonly machine?: ComputerFacts;
  /** The metrics to collect in each repeat. Absent: none, and the nodes run without the plugin for Prometheus. */
  readonly metrics?: (repeat: number) => Collection;
  /** Priority of brokers and clients, which inherit it. By default, other work on the machine has to wait for them. */
  readonly priority?: number;
  /** A lower priority until the cluster has formed, so that its boot does not delay other laboratories' runs. */
  readonly bootPriority?: number;
  /** Called at the end of each repeat, also of a failed one, while the nodes and their logs still exist. */
  readonly inspect?: (cluster: RealCluster) => void;
}

const SESSION_FIELD = 3;
const START_TIME_FIELD = 19;

const ownerFile = `${stateFolder}.pid`;
const interrupts: readonly NodeJS.Signals[] = ['SIGINT', 'SIGTERM', 'SIGHUP'];

/** Runs the scenario as `observeOnRealCluster` does, and makes one recording of all repeats. */
export async function recordOnRealCluster(
  scenario: Scenario,
  options: LaboratoryOptions,
): Promise<ConformanceRecording> {
  const { broker, observed } = await observeOnRealCluster(scenario, options);
  return buildRecording(scenario, broker, observed);
}

/**
 * Runs the scenario. Throws ScenarioError if a real cluster cannot do a part of the scenario, and LaboratoryError if
 * this machine cannot run it or the cluster did not start. After an interrupt the function cleans up and ends the
 * process.
 */
export function observeOnRealCluster(
  scenario: Scenario,
  options: LaboratoryOptions,
): Promise<{ readonly broker: string; readonly observed: readonly Observations[] }> {
  return useRealCluster(scenario, options, (cluster, repeat) =>
    observeOnce(scenario, cluster, options.metrics?.(repeat), options),
  );
}

/** Like `observeOnRealCluster`, but hands the empty cluster of each repeat to `observe`. */
export async function useRealCluster<Observed>(
  scenario: Scenario,
  options: LaboratoryOptions,
  observe: (cluster: RealCluster, repeat: number) => Promise<Observed>,
): Promise<{ readonly broker: string; readonly observed: readonly Observed[] }> {
  const { repeats, onProgress, brokerFolder, machine = thisComputer, metrics, priority = -19 } = options;
  refuseUndoable(scenario);
  const able = checkComputer(machine, chooseDialect(scenario), brokerFolder);
  const substitute = describeSubstitute(able, scenario.rabbitmq);
  if (substitute !== null) options.onWarning?.(substitute);
  takeOwnership();
  const priorityBefore = os.getPriority();
  setPriority(priority);
  const interrupted = (signal: NodeJS.Signals): void => {
    void cleanUp().finally(() => process.exit(signal === 'SIGINT' ? 130 : 143));
  };
  for (const signal of interrupts) process.on(signal, interrupted);
  try {
    await removeState();
    mkdirSync(stateFolder, { recursive: true, mode: 0o700 });
    const observed: Observed[] = [];
    for (let repeat = 1; repeat <= repeats; repeat += 1) {
      const notify = (phase: LaboratoryProgress['phase']): void =>
        onProgress?.({ repeat, of: repeats, phase });
      notify('boots');
      const cluster = new RealCluster(able, scenario, metrics !== undefined);
      await buildNetwork(cluster.addresses);
      const idleRules = formatIdleRules(scenario, cluster.addresses);
      if (idleRules !== null) await loadFilterRules(idleRules);
      await removeDisks(stateFolder);
      try {
        setPriority(options.bootPriority ?? priority);
        await cluster.boot();
        setPriority(priority);
        for (const name of cluster.addresses.keys()) cluster.host(name).inheritPriority();
        notify('runs');
        observed.push(await observe(cluster, repeat));
      } finally {
        options.inspect?.(cluster);
      }
      notify('over');
    }
    return { broker: able.broker, observed };
  } finally {
    await cleanUp();
    setPriority(priorityBefore);
    for (const signal of interrupts) process.off(signal, interrupted);
  }
}

/** The clients and CLI tools run in this session, so it gets the priority too, unless it is that of a shell. */
function setPriority(priority: number): void {
  os.setPriority(priority);
  if (readStatus('self')[SESSION_FIELD] === `${process.pid}`) passOnPriority(process.pid);
}

/** Makes this process the only laboratory. Throws LaboratoryError while another one runs; dead ones do not count. */
function takeOwnership(): void {
  const [owner = '', born = ''] = readOr(ownerFile, '').trim().split(' ');
  if (born !== '' && owner !== `${process.pid}` && readStartTime(owner) === born)
    throw new LaboratoryError(
      `another real cluster is running on this machine (process ${owner})`,
      'wait for it to finish: only one can run at a time',
    );
  writeFileSync(ownerFile, `${process.pid} ${readStartTime(`${process.pid}`)}\n`);
}

/**
 * Start time of a process in kernel ticks, which distinguishes it from a later one with the same id. Empty: no process.
 */
function readStartTime(processId: string): string {
  return readStatus(processId)[START_TIME_FIELD] ?? '';
}

/** The fields of `/proc/PID/stat` after the command's name. */
function readStatus(processId: string): readonly string[] {
  const stat = readOr(path.join('/proc', processId, 'stat'), '');
  return stat.slice(stat.lastIndexOf(')') + 2).split(' ');
}

async function cleanUp(): Promise<void> {
  await removeNetwork();
  await removeState();
  rmSync(ownerFile, { force: true });
}

async function removeState(): Promise<void> {
  await removeDisks(stateFolder);
  rmSync(stateFolder, { recursive: true, force: true });
}
