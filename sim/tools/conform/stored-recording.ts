/** Opens a recording that `conform --out` saved. */
import { parseJsonFile } from '../../inputs/json-file.ts';
import {
  renameFormerMetric,
  renameFormerMetrics,
  renameFormerMetricsOfEach,
} from '../../analysis/result/former-metrics.ts';
import { isPublisher } from '../../scenario/workload-roles.ts';
import type { Scenario } from '../../scenario/model.ts';
import { quote } from '../../text/phrases.ts';
import { type ConformanceRecording, recordingShape } from './conformance/recording.ts';
import { LaboratoryError } from './laboratory-error.ts';
import { MessageRoutes } from './message-routes.ts';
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
  if (hash === undefined) warn(`${file} has no hash of its scenario, so only the name was checked`);
  return migrateRecording(recording, scenario);
}

function migrateRecording(recording: ConformanceRecording, scenario: Scenario): ConformanceRecording {
  return forgetPartialLosses(renameOrderMetric(recording), scenario);
}

/** A real run only shows the order of deliveries, which releases up to 2.9.0 called `out_of_order`. */
function renameOrderMetric(recording: ConformanceRecording): ConformanceRecording {
  const { figures, queue_figures: byQueue, workload_figures: byWorkload, answers } = recording;
  const questions = Object.entries(answers).map(([question, counts]) => [
    question.replace(/(?<=^figure )\w+/, renameFormerMetric),
    counts,
  ]);
  return {
    ...recording,
    figures: renameFormerMetrics(figures),
    queue_figures: renameFormerMetricsOfEach(byQueue),
    ...(byWorkload && { workload_figures: renameFormerMetricsOfEach(byWorkload) }),
    answers: Object.fromEntries(questions),
  };
}

/**
 * Before recordings had `queues`, `lost` left out the losses of single queues, and those of services and RPC clients
 * without confirms. Where the scenario can have such losses, the count becomes unknown. Measurements that an earlier
 * release did not make stay absent.
 */
function forgetPartialLosses(recording: ConformanceRecording, scenario: Scenario): ConformanceRecording {
  const { timelines } = recording;
  if (timelines === undefined || timelines.some(({ queues }) => queues !== undefined)) return recording;
  const { hasFanOut, senders } = new MessageRoutes(scenario);
  const hasAllSenders = [...senders.values()].every(
    ({ spec, isConfirming }) => isConfirming || isPublisher(spec),
  );
  if (hasAllSenders && !hasFanOut) return recording;
  return { ...recording, timelines: timelines.map((run) => ({ ...run, lost: undefined })) };
}
