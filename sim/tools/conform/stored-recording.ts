/** Opens a recording that `conform --out` saved. */
import { parseJsonFile } from '../../core/public/files.ts';
import type { Scenario } from '../../core/public/scenario.ts';
import { quote } from '../../core/public/wording.ts';
import { type ConformanceRecording, recordingShape } from './conformance/recording.ts';
import { LaboratoryError } from './laboratory-error.ts';
import { hashScenario } from './scenario-hash.ts';

/** With nothing to compare, the two sides would agree. */
const completeShape = recordingShape.refine(
  ({ repeats, figures: metrics, outcomes, runs, timelines }) =>
    Object.keys(metrics).length > 0 &&
    [outcomes, runs, timelines, ...Object.values(metrics)].every(
      (list) => list === undefined || list.length === repeats,
    ),
  'it does not have one result for each of its runs',
);

/** Throws UsageError if the file is no recording, and LaboratoryError if it is that of another scenario. */
export function readRecording(
  file: string,
  scenario: Scenario,
  warn: (message: string) => void,
): ConformanceRecording {
  const recording = parseJsonFile(file, 'recording', completeShape);
  const { name, scenario_hash: hash } = recording;
  const hasSameName = name === scenario.name;
  if (hash === undefined ? !hasSameName : hash !== hashScenario(scenario))
    throw new LaboratoryError(
      `${file} is a recording of ${hasSameName ? 'another version of' : 'another scenario,'} ${quote(name)}`,
      'use the scenario and the --set options that it was recorded with, or record again with --out',
    );
  if (hash === undefined)
    warn(`${file} is from an earlier release, so only the name of its scenario was checked`);
  return recording;
}
