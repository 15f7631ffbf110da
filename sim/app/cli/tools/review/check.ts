/** The command `watership check`: validates scenarios and judges deployment files, without running anything. */
import {
  type CheckView,
  describeFailures,
  describeFile,
  describePods,
  describeProject,
  listProjectCaveats,
} from '../../../../tools/check/document.ts';
import { judgeDeployments } from '../../../../tools/check/judge-deployments.ts';
import { podsMax } from '../../../../tools/readers/cluster/set-rows.ts';
import { printScenarioError, printWarnings } from '../../../../scenario/problem.ts';
import type { CheckedManifests } from '../../../../tools/check/check-manifests.ts';
import { check, type CheckedFile } from '../../../../tools/check/check.ts';
import { toPrintable } from '../../../../text/printable.ts';
import type { CommandContext, ParsedArguments } from '../../command.ts';
import { ExitCode, UsageError } from '../../../shared/errors.ts';
import { printLeftOut } from '../../left-out.ts';
import { readSetOptions, readTextOption } from '../../options.ts';
import { printCaveats, printOut } from '../../print-blocks.ts';
import { type Terminal, wantsColour } from '../../terminal.ts';

export async function checkCommand(
  { operands, options }: ParsedArguments,
  { terminal }: CommandContext,
): Promise<ExitCode> {
  const { passed, findings, manifests, files, project } = await check({
    files: operands,
    deployment: readTextOption(options, 'deployment') ?? undefined,
    ...readSetOptions(options),
  });
  const view: CheckView = { listsOk: options.quiet !== true };
  if (options.json === true) terminal.out(`${JSON.stringify({ passed, findings })}\n`);
  else {
    printOut(terminal, [
      describeFailures(judgeDeployments(project, manifests)),
      describeProject(project, view),
    ]);
    printCaveats(listProjectCaveats(project), terminal);
    printManifests(manifests, view, terminal);
    for (const file of files) printFile(file, view, terminal);
  }
  printLeftOut(files, terminal);
  const unchecked = manifests.clusters.find(({ isChecked }) => !isChecked);
  if (unchecked !== undefined)
    throw new UsageError(
      `the pods of "${unchecked.name}" were not checked`,
      `a StatefulSet needs 1 to ${podsMax} replicas, and a name of lowercase letters, digits and hyphens`,
    );
  if (files.some((file) => 'error' in file)) return ExitCode.wrongUse;
  return passed ? ExitCode.held : ExitCode.failed;
}

function printManifests({ caveats, clusters }: CheckedManifests, view: CheckView, terminal: Terminal): void {
  printCaveats(caveats, terminal);
  for (const pods of clusters) {
    terminal.err(printWarnings(pods.warnings, { colour: wantsColour(terminal.paintErr) }));
    printOut(terminal, describePods(pods, view));
    for (const note of pods.notes) terminal.err(`${toPrintable(note)}\n`);
  }
}

function printFile(checked: CheckedFile, view: CheckView, terminal: Terminal): void {
  if ('error' in checked)
    return terminal.err(printScenarioError(checked.error, { colour: wantsColour(terminal.paintErr) }));
  printCaveats(checked.caveats, terminal);
  terminal.err(printWarnings(checked.warnings, { colour: wantsColour(terminal.paintErr) }));
  printOut(terminal, describeFile(checked, view));
}
