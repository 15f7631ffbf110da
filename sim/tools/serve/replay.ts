/** Makes a recorded live run again, with the same inputs at the same moments. */
import type { ClusterStarter, Replayer } from '../adapters/broker/broker-cluster.ts';
import { seedNemesesByLine } from '../../scenario/migrate.ts';
import { enableMqtt } from '../../scenario/protocol-support.ts';
import { loadChosenCell } from '../adapters/playground/experiment.ts';
import { LiveCluster } from './live-cluster.ts';
import { acceptsRecorded, readRecording, RecordingError } from './recording.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';

export interface ReplayOptions {
  /** The version of the package. Another version may run differently. */
  readonly version: string;
  readonly forReport: boolean;
  /**
   * Called if the run takes another course than the recorded one, because the simulator has changed since. `fromUs` is
   * the time at which the courses part. The clients then do the same at the same times.
   */
  readonly onOtherCourse?: (fromUs: number) => void;
}

/** Throws RecordingError if the file is not a recording. */
export function replayRecording(file: string, options: ReplayOptions): ScenarioRun {
  return replayCluster(file, options).end(createReplayer(file, options.version));
}

/** Lets the simulator repeat a recorded run, which it needs for the report of a long one. */
export function createReplayer(file: string, version: string): Replayer {
  return (start) => {
    const cluster = replayCluster(file, { version, forReport: false }, start);
    cluster.finish();
    return cluster.broker;
  };
}

/** The cluster in its state at the end of the recorded run. */
function replayCluster(file: string, options: ReplayOptions, start?: ClusterStarter): LiveCluster {
  const exact = restoreCluster(file, options, start);
  const partedUs = repeatInputs(file, exact, 'exact');
  if (partedUs === null) return exact;
  options.onOtherCourse?.(partedUs);
  const alike = restoreCluster(file, options, start);
  repeatInputs(file, alike, 'by_time');
  return alike;
}

function restoreCluster(
  file: string,
  { version, forReport }: ReplayOptions,
  start?: ClusterStarter,
): LiveCluster {
  const { experiment, overrides, seed, speed, servesMqtt, seedsNemesisByLine } =
    readRecording(file).beginning;
  const loaded = loadChosenCell(experiment, overrides, true);
  const scenario = seedsNemesisByLine ? seedNemesesByLine(loaded) : loaded;
  return new LiveCluster(servesMqtt ? enableMqtt(scenario) : scenario, {
    version,
    seed,
    speed,
    forReport,
    nowMs: null,
    epochSeconds: 0,
    accepts: acceptsRecorded,
    ...(start && { start }),
  });
}

/**
 * Gives the cluster the recorded inputs. `exact`: each comes after the same number of events; returns the time at which
 * the run takes another course, or null. `by_time`: each comes at its time.
 */
function repeatInputs(file: string, cluster: LiveCluster, how: 'exact' | 'by_time'): number | null {
  const { broker } = cluster;
  for (const [events, timeUs, input] of readRecording(file).inputs) {
    if (how === 'by_time') broker.advance(timeUs);
    else if (!broker.advanceTo(events, timeUs)) return timeUs;
    if (input === null) return null;
    cluster.take(input);
    cluster.flush();
  }
  throw new RecordingError(`${file} is truncated: the recorded run was interrupted`);
}
