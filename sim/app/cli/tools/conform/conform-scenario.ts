/**
 * Compares a scenario with a real cluster. The real runs come first, because they are the ones that can fail on this
 * machine.
 */
import path from 'node:path';
import { toPrintable } from '../../../../text/printable.ts';
import { group } from '../../../../output/document/blocks.ts';
import { compareWithSeeds } from '../../../../tools/conform/compare-with-seeds.ts';
import type { ConformanceRecording } from '../../../../tools/conform/conformance/recording.ts';
import { sumPublishingRate } from '../../../../tools/conform/conformance/tolerance.ts';
import { describeFailedComparison } from '../../../../tools/conform/describe-failure.ts';
import { describeExperiment } from '../../../../tools/conform/document.ts';
import { LaboratoryError } from '../../../../tools/conform/laboratory-error.ts';
import { recordOnRealCluster, type LaboratoryProgress } from '../../../../tools/conform/laboratory.ts';
import { describeMatches } from '../../../../tools/conform/match-table.ts';
import { formatRecording } from '../../../../tools/conform/recording.ts';
import { DEFAULT_SEEDS, endAsPlanned, simulateSeeds } from '../../../../tools/conform/simulate-seeds.ts';
import { type ComparedTimelines, pairTimelines } from '../../../../tools/conform/compared-lanes.ts';
import { readRecording } from '../../../../tools/conform/stored-recording.ts';
import {
  describeComparisonPicture,
  describeTimelines,
  summariseTimelines,
} from '../../../../tools/conform/timelines-document.ts';
import { readPackageVersion } from '../../../../engine/package.ts';
import { inlineColours } from '../../../../../reports/picture/colours.ts';
import { drawComparisonPicture } from '../../../../../reports/picture/comparison-picture.ts';
import { checkPicture, writePicture } from '../../run/picture.ts';
import { callFeature } from '../../call-feature.ts';
import { type OutputOptions, readOutputOptions } from '../../presenter.ts';
import type { Scenario } from '../../../../scenario/model.ts';
import type { ParsedArguments, CommandContext } from '../../command.ts';
import { AlertsOfBoth } from './conform-alerts.ts';
import { ExitCode, UsageError } from '../../../shared/errors.ts';
import { readLoadOptions, readTextOption, readWholeNumber } from '../../options.ts';
import { guardOutputs } from '../../../shared/output-file.ts';
import { listInputFiles, loadOnlyScenario } from '../../../../inputs/scenario-files.ts';
import { printOut } from '../../print-blocks.ts';
import { requireHeap } from '../../../../engine/heap-check.ts';

const BROKER_OPTIONS = ['repeat', 'broker', 'rules', 'out'] as const;

export async function conform(
  { operands: [file = ''], options }: ParsedArguments,
  context: CommandContext,
): Promise<ExitCode> {
  const repeats = readWholeNumber(options, 'repeat', 1, 100) ?? 3;
  const seeds = readWholeNumber(options, 'seeds', 1, 10_000) ?? DEFAULT_SEEDS;
  const pictureFile = checkPicture(readTextOption(options, 'picture'));
  const storedFile = readTextOption(options, 'recording');
  const idle = BROKER_OPTIONS.find((name) => options[name] !== undefined);
  if (storedFile !== null && idle !== undefined)
    throw new UsageError(
      `--${idle} needs real brokers, but --recording starts none`,
      'leave one of them out',
    );
  const load = readLoadOptions(options);
  const flags = readOutputOptions(options);
  const written = loadOnlyScenario(
    file,
    load,
    'conform takes a single scenario: copy one matrix cell to its own file',
  );
  // The heap is checked now, because the simulation only starts after the real runs, which take minutes.
  requireHeap(written);
  const scenario = endAsPlanned(written);
  const rules = readTextOption(options, 'rules');
  const alerts = rules === null ? null : await AlertsOfBoth.of(scenario, rules, context.terminal);
  const inputs = [
    ...listInputFiles([file], load.overrides),
    ...[rules, storedFile].filter((each) => each !== null),
  ];
  return guardOutputs(async (open) => {
    const output = open(readTextOption(options, 'out'), 'result', inputs);
    const picture = open(pictureFile, 'result', inputs);
    const recording = await obtainRecording(
      scenario,
      { repeats, alerts, storedFile, brokerFolder: readTextOption(options, 'broker') },
      flags,
      context,
    );
    if (picture !== null && recording.timelines === undefined)
      throw new UsageError(
        `${storedFile} has no timelines to draw`,
        'record the scenario again with --out, or leave out --picture',
      );
    output?.write(formatRecording(recording));
    output?.commit();
    const { passed, timelines } = await compare(scenario, { recording, seeds, alerts }, flags, context);
    if (picture !== null) {
      const svg = drawComparisonPicture(describeComparisonPicture(timelines!, readPackageVersion()));
      await writePicture(picture, inlineColours(svg));
    }
    return passed ? ExitCode.held : ExitCode.failed;
  });
}

async function obtainRecording(
  scenario: Scenario,
  {
    repeats,
    alerts,
    storedFile,
    brokerFolder,
  }: {
    readonly repeats: number;
    readonly alerts: AlertsOfBoth | null;
    readonly storedFile: string | null;
    readonly brokerFolder: string | null;
  },
  { showsProgress }: OutputOptions,
  { terminal }: CommandContext,
): Promise<ConformanceRecording> {
  const onProgress = ({ repeat, of, phase }: LaboratoryProgress): void => {
    if (!showsProgress || phase === 'over') return;
    const doing = phase === 'boots' ? 'booting' : 'running';
    terminal.err(`${toPrintable(scenario.name)}: repetition ${repeat} of ${of} is ${doing}\n`);
  };
  const onWarning = (message: string): void => terminal.err(`warning: ${toPrintable(message)}\n`);
  try {
    if (storedFile !== null) return readRecording(storedFile, scenario, onWarning);
    const recording = await recordOnRealCluster(scenario, {
      repeats,
      onProgress,
      onWarning,
      ...(brokerFolder !== null && { brokerFolder: path.resolve(brokerFolder) }),
      ...(alerts !== null && { metrics: alerts.collection }),
    });
    return alerts === null ? recording : { ...recording, metrics: alerts.recorded() };
  } catch (error) {
    if (error instanceof LaboratoryError) throw new UsageError(error.message, error.hint);
    throw error;
  }
}

async function compare(
  scenario: Scenario,
  {
    recording,
    seeds,
    alerts,
  }: {
    readonly recording: ConformanceRecording;
    readonly seeds: number;

    readonly alerts: AlertsOfBoth | null;
  },
  flags: OutputOptions,
  context: CommandContext,
): Promise<{ readonly passed: boolean; readonly timelines: ComparedTimelines | null }> {
  const { terminal } = context;
  const observe = alerts && ((seed: number) => alerts.simulate(seed));
  const comparison = await compareWithSeeds(
    { recording, seeds, ratePerSecond: sumPublishingRate(scenario.workloads) },
    (more) => callFeature((run) => simulateSeeds(scenario, { ...more, observe }, run), flags, context),
  );
  const { evidence, rows, shares, matches, agrees } = comparison;
  const timelines = pairTimelines(scenario, recording, evidence);
  const compared = await alerts?.compare(recording.metrics ?? {});
  const passed = agrees && compared?.agrees !== false;
  if (flags.isText) {
    printOut(terminal, [
      !passed && group(describeFailedComparison(comparison)),
      describeExperiment(recording, evidence.length, rows, evidence, shares),
    ]);
    if (matches !== null) printOut(terminal, describeMatches(matches), { continues: true });
    printOut(terminal, group(describeTimelines(timelines)), { continues: true });
  }

  if (flags.json) {
    const { name, broker, machine } = recording;
    const data = {
      scenario: name,
      broker,
      machine,
      passed,

      ...matches,
      outcomes: shares.map(({ outcome, realRuns, simulatedRuns }) => ({
        outcome,
        real: realRuns,
        simulated: simulatedRuns,
      })),
      differences: rows
        .filter(({ verdict }) => verdict === 'unexplained')
        .map((row) => ({ kind: row.kind, name: row.name, real: row.real, simulated: row.simulated })),
      alerts_agree: compared?.agrees ?? null,
      timelines: timelines && summariseTimelines(timelines),
    };
    terminal.out(`${JSON.stringify(data)}\n`);
  } else printOut(terminal, compared?.blocks, { continues: true });
  return { passed, timelines };
}
