/** Makes a recorded live run again, with the same inputs at the same moments. */
import { loadChosenCell } from '../../../core/public/playground.ts';
import type { Journal } from '../../../core/public/journal.ts';
import type { Experiment, ScenarioRun } from '../../../core/public/runs.ts';
import { LiveCluster } from './live-cluster.ts';
import { acceptsRecorded, readRecording, RecordingError } from './recording.ts';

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
  return replayCluster(file, options).end((listen) => rebuildExperiment(file, options.version, listen));
}

/** Makes the experiment of a recorded run again, with another listener on its journal. */
export function rebuildExperiment(
  file: string,
  version: string,
  listen: (journal: Journal) => void,
): Experiment {
  return replayCluster(file, { version, forReport: false }, listen).finish();
}

/** The cluster in its state at the end of the recorded run. */
function replayCluster(
  file: string,
  options: ReplayOptions,
  onJournal?: (journal: Journal) => void,
): LiveCluster {
  const exact = restoreCluster(file, options, onJournal);
  const partedUs = repeatInputs(file, exact, 'exact');
  if (partedUs === null) return exact;
  options.onOtherCourse?.(partedUs);
  const alike = restoreCluster(file, options, onJournal);
  repeatInputs(file, alike, 'by_time');
  return alike;
}

function restoreCluster(
  file: string,
  { version, forReport }: ReplayOptions,
  onJournal?: (journal: Journal) => void,
): LiveCluster {
  const { experiment, overrides, seed, speed } = readRecording(file).beginning;
  return new LiveCluster(loadChosenCell(experiment, overrides, true), {
    version,
    seed,
    speed,
    forReport,
    nowMs: null,
    epochSeconds: 0,
    accepts: acceptsRecorded,
    ...(onJournal && { onJournal }),
  });
}

/**
 * Gives the cluster the recorded inputs. `exact`: each comes after the same number of events; returns the time at which
 * the run takes another course, or null. `by_time`: each comes at its time.
 */
function repeatInputs(file: string, cluster: LiveCluster, how: 'exact' | 'by_time'): number | null {
  const { experiment } = cluster.run;
  for (const [events, timeUs, input] of readRecording(file).inputs) {
    if (how === 'by_time') experiment.advance(timeUs);
    else if (!experiment.advanceTo(events, timeUs)) return timeUs;
    if (input === null) return null;
    cluster.take(input);
    cluster.flush();
  }
  throw new RecordingError(`${file} is truncated: the recorded run was interrupted`);
}
