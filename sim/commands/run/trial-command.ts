/** The command that repeats one trial of a search, without the search. */
import { formatReplayCommand } from '../../engine/replay.ts';
import { completeTimes, findStage } from '../../engine/run/rehearsal/stages.ts';
import { type Change, toRereadOptions, tryIfValid } from '../../fixes/edits/change.ts';
import { createReader } from '../../fixes/edits/reread.ts';
import type { Scenario } from '../../scenario/model.ts';
import { formatTime } from '../../scenario/units.ts';

export interface BrokenTrial {
  readonly scenario: Scenario;
  /** If it rehearses a recovery: when each stage has begun. */
  readonly stagesUs: readonly number[];
}

/** Null if `--set` cannot express the trial. Only the whole search then repeats it. */
export function formatTrialCommand(trial: BrokenTrial, written: Scenario, file: string): string | null {
  const { rehearsal: _, stopsAt: __, ...scenario } = trial.scenario;
  const { seed, limits, source } = scenario;
  const [again] = tryIfValid(() => createReader(written)(toRereadOptions(scenario, []))) ?? [];
  if (JSON.stringify({ ...again, seed, limits, source }) !== JSON.stringify(scenario)) return null;
  const { allowUnmodelled = false } = source;
  const reading = toRereadOptions(scenario, listPostponements(trial));
  return `${formatReplayCommand({ file, seed, ...reading, allowUnmodelled })} --no-remedies`;
}

function listPostponements({ scenario, stagesUs }: BrokenTrial): readonly Change[] {
  const timesUs = completeTimes(scenario, stagesUs);
  const move = (path: string, us: number | null, fromUs = 0): readonly Change[] => {
    const timeUs = timesUs[findStage(scenario, fromUs + (us ?? Infinity))];
    return timeUs === undefined ? [] : [{ path, value: formatTime(timeUs - fromUs) }];
  };
  return [
    ...scenario.chaos.flatMap(({ index, when, forUs }) =>
      when.kind === 'at'
        ? [...move(`chaos.${index}.at`, when.atUs), ...move(`chaos.${index}.for`, forUs, when.atUs)]
        : [],
    ),
    ...scenario.workloads.flatMap(({ name, kind, startUs, stopUs }) => [
      ...move(`workloads.${name}.${kind}.start`, startUs),
      ...move(`workloads.${name}.${kind}.stop`, stopUs),
    ]),
  ];
}
