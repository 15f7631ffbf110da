/** Writes the page of `watership play`, and opens it if asked. */
import path from 'node:path';
import { readdirSync, readFileSync } from 'node:fs';
import { noteFileRead } from '../../../../scenario/files/files-read.ts';
import { loadFile, type TextLoadOptions } from '../../../../scenario/load.ts';
import { findPackageRoot, readPackageVersion } from '../../../../engine/package.ts';
import { toPrintable } from '../../../../text/printable.ts';
import type { PlayExperiment } from '../../../../tools/adapters/playground/experiment.ts';
import { applyOverrides } from '../../../../tools/adapters/playground/plain-scenario.ts';
import { renderPlay } from '../../../../tools/play/write-page.ts';
import type { CommandContext, ParsedArguments } from '../../command.ts';
import { ExitCode } from '../../../shared/errors.ts';
import { openPage } from '../../open-page.ts';
import { readLoadOptions, readSeed, readTextOption } from '../../options.ts';
import { OutputFile } from '../../../shared/output-file.ts';
import { ProgressDisplay } from '../../progress.ts';
import { listInputFiles } from '../../../../inputs/scenario-files.ts';
import { redactScenarioText, redactSource } from '../../../../scenario/redaction/scenario-text.ts';
import { requireHeap } from '../../../../engine/heap-check.ts';

/** Nobody expects that writing a page takes long, so a log soon says why. */
const FIRST_LOGGED_MS = 5_000;

export async function runPlayCommand(
  { operands, options }: ParsedArguments,
  { terminal }: CommandContext,
): Promise<ExitCode> {
  const file = operands[0] ?? null;
  const load = readLoadOptions(options);
  const seed = readSeed(options);
  const scenarios = file === null ? listBundledScenarios() : [];
  const experiment = file === null ? scenarios[0]! : readExperiment(file, load);
  const text =
    file === null ? redactScenarioText(applyOverrides(experiment, load.overrides)) : experiment.text;
  const stored = file === null && load.overrides.length > 0 && { stored: experiment.text };
  const name = `${path.parse(file ?? TOUR).name}.play.html`;
  const output = new OutputFile(
    readTextOption(options, 'out') ?? name,
    'result',
    file === null ? [] : listInputFiles([file], load.overrides),
  );
  const progress = new ProgressDisplay(terminal, false, FIRST_LOGGED_MS);
  try {
    const { onProgress } = progress.begin(experiment.file);
    const onTrial = (trial: number): void => progress.showText(`Testing fixes, trial ${trial}`);
    output.write(
      renderPlay(
        { ...experiment, ...stored, text, seed },
        scenarios,
        readPackageVersion(),
        onProgress,
        onTrial,
      ),
    );
    output.commit();
  } finally {
    progress.end();
    output.discard();
  }
  terminal.out(`Page    ${toPrintable(output.path)}\n`);
  if (options.open === true) await openPage(output.path, terminal);
  return ExitCode.held;
}

/** Returns the scenario in a file, with the files that it imports but without any passwords. Throws ScenarioError. */
export function readExperiment(file: string, options: TextLoadOptions = {}): Omit<PlayExperiment, 'seed'> {
  const [scenario] = loadFile(file, options);
  requireHeap(scenario!);
  const { text, overrides = [], files, allowUnmodelled } = redactSource(scenario!.source);
  return {
    file,
    text: applyOverrides({ file, text, files, allowUnmodelled }, overrides),
    ...(overrides.length > 0 && { stored: text }),
    ...(files && { files }),
    ...(allowUnmodelled && { allowUnmodelled }),
  };
}

/** Scenario that newcomers see first. */
export const TOUR = 'scenarios/tour/tour.yaml';

/** What newcomers look for comes before the other scenarios; the last one here comes first. */
const LEADING = ['scenarios/failover/', 'scenarios/partitions/', TOUR];

function rankScenario(file: string): number {
  return LEADING.findIndex((start) => file.startsWith(start));
}

/** Returns all scenarios of the package, the tour first, by their paths in the package. */
export function listBundledScenarios(): readonly Omit<PlayExperiment, 'seed'>[] {
  const top = findPackageRoot();
  const files = readdirSync(path.join(top, 'scenarios'), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => `scenarios/${file.split(path.sep).join('/')}`)
    .toSorted((a, b) => rankScenario(b) - rankScenario(a) || (a < b ? -1 : 1));
  return files.map((file) => {
    noteFileRead(path.join(top, file));
    const text = readFileSync(path.join(top, file), 'utf8');
    // Only a few scenarios import other files. Reading all scenarios as YAML would take a second.
    return /^definitions:|import_definitions/m.test(text)
      ? { ...readExperiment(path.join(top, file)), file }
      : { file, text };
  });
}
