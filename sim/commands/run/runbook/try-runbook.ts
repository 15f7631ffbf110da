/** Replaces the steps of a scenario with the commands of a runbook, timed as an operator would run them. */
import { loadOnlyScenario } from '../../../inputs/scenario-files.ts';
import { readText } from '../../../inputs/text-file.ts';
import { UsageError } from '../../../inputs/usage-error.ts';
import { locateOffset, createOrigin } from '../../../scenario/text/document.ts';
import { formatScalar } from '../../../scenario/text/flow-text.ts';
import type { TextLoadOptions } from '../../../scenario/load.ts';
import { ScenarioError } from '../../../scenario/problem.ts';
import { computeScheduledEndUs } from '../../../engine/run/schedule.ts';
import type { Scenario } from '../../../scenario/model.ts';
import type { Override } from '../../../scenario/settings/overrides.ts';
import { formatTime } from '../../../scenario/units.ts';
import { performRunbook, type Performed } from './perform-runbook.ts';
import { readRunbook, type RunbookCommand } from './read-runbook.ts';
import { maskPasswords } from '../../../scenario/redaction/passwords.ts';
import { readKubectl } from '../../../scenario/kubernetes/task.ts';

/** Largest runbook, in bytes. */
const bytesMax = 1_000_000;

export interface RunbookStep extends Pick<Performed, 'status' | 'outcome' | 'reason'> {
  readonly line: number;
  readonly command: string;
  /** How long the command took; null unless it finished. */
  readonly seconds: number | null;
}

interface TriedRunbook {
  /** The options that load the scenario with the steps of the runbook. */
  readonly load: Required<TextLoadOptions>;
  readonly steps: readonly RunbookStep[];
}

/** Finds out when each command can start. Rejects with UsageError or ScenarioError. */
export async function tryRunbook(
  runbook: string,
  files: readonly string[],
  load: Required<TextLoadOptions>,
  { seed, checkpoint }: { readonly seed: number | undefined; readonly checkpoint: () => Promise<void> },
): Promise<TriedRunbook> {
  const [file, second] = files;
  if (file === undefined || second !== undefined)
    throw new UsageError('--runbook takes exactly one scenario');
  const text = readText(runbook, bytesMax);
  const loadWithSteps = (steps: readonly object[]) => {
    const overrides = [...load.overrides, ['chaos', JSON.stringify(steps)] as const];
    return loadOnlyScenario(file, { ...load, overrides }, 'pick one matrix cell with --set');
  };
  const scenario = loadWithSteps([]);
  if (scenario.statefulSet === undefined)
    throw new UsageError(
      `--runbook needs a cluster on Kubernetes, but the nodes of ${file} are not pods`,
      'generate a scenario from your manifests or Helm values: watership init --conf FILE',
    );
  const commands = readRunbook(text, scenario.statefulSet.name);
  if (commands.length === 0)
    throw new UsageError(
      `${runbook} has no commands`,
      'a runbook is a shell script, or Markdown with code blocks',
    );
  // A scenario has nodes only for the pods that its steps ask for.
  const scaled = loadWithSteps(listScalingSteps(commands, scenario.statefulSet.name));
  const performed = await performRunbook({ ...scaled, chaos: [] }, commands, {
    seed: seed ?? scenario.seed,
    checkpoint,
    place: createErrorLocator(runbook, text),
  });
  const rows = performed.flatMap(({ command: { task }, atUs, status }) =>
    task.kind === 'step' && (status === 'finished' || status === 'hangs')
      ? [
          `{ at: ${atUs / 1_000_000}s, ${Object.entries(task.step)
            .map(([key, value]) => `${key}: ${formatScalar(value)}`)
            .join(', ')} }`,
        ]
      : [],
  );
  const overrides: readonly Override[] = [
    ...load.overrides,
    ['chaos', `[${rows.join(', ')}]`],
    ...extendSettle(scenario, performed),
  ];
  return { load: { ...load, overrides }, steps: performed.map(toRunbookStep) };
}

/** Waits are no steps of the scenario, but `settle` must not begin before the last of them is over. */
function extendSettle(scenario: Scenario, performed: readonly Performed[]): readonly Override[] {
  if (scenario.settlesUntilQuiet) return [];
  const finished = performed.filter(({ status }) => status === 'finished');
  const isWait = ({ command }: Performed): boolean => command.task.kind !== 'step';
  const waitedUntilUs = Math.max(0, ...finished.filter(isWait).map(({ atUs, tookUs }) => atUs + tookUs));
  const busyUntilUs = Math.max(
    computeScheduledEndUs(scenario) - scenario.settleUs,
    ...finished.filter((each) => !isWait(each)).map(({ atUs }) => atUs),
  );
  if (waitedUntilUs <= busyUntilUs) return [];
  return [['settle', formatTime(scenario.settleUs + waitedUntilUs - busyUntilUs)]];
}

/** Reports the errors of a command at its place in the runbook. */
function createErrorLocator(file: string, text: string) {
  const origin = createOrigin(file, text);
  return (command: RunbookCommand, error: ScenarioError): ScenarioError => {
    const start = origin.lines.lineStarts[command.line - 1] ?? 0;
    const place = locateOffset(origin, start);
    return new ScenarioError(
      error.problems.map(({ kind, message, hint }) => ({
        kind,
        ...place,
        message,
        ...(hint !== undefined && { hint }),
      })),
    );
  };
}

function toRunbookStep({ command: { line, text }, status, tookUs, outcome, reason }: Performed): RunbookStep {
  return {
    line,
    command: maskPasswords(text),
    seconds: status === 'finished' ? tookUs / 1_000_000 : null,
    status,
    ...(outcome && { outcome }),
    ...(reason && { reason: maskPasswords(reason) }),
  };
}

function listScalingSteps(commands: readonly RunbookCommand[], setName: string): readonly object[] {
  return commands
    .flatMap(({ task }) => (task.kind === 'step' ? (task.step['kubectl'] ?? []) : []))
    .filter((kubectl) => readKubectl(kubectl, setName).request.kind === 'scale')
    .map((kubectl) => ({ at: '0s', kubectl }));
}
