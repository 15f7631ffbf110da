// An operator who knows nothing but the printed steps, and types them into a simulated cluster.
import { computeSettledUs } from '../../../sim/commands/find/index.ts';
import { stageProcedure } from '../../../sim/tools/adapters/procedures/stage-procedure.ts';
import type { DataMap } from '../../../sim/scenario/text/document.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';
import { operator } from '../../../sim/world/records/cluster.ts';
import type { UpgradeStep } from '../../../sim/tools/upgrade/steps.ts';
import { simulate } from '../../simulation.ts';

const SECOND_US = 1_000_000;
/** Definitions, plugins and questions that the simulator does not answer. */
const NOT_SIMULATED =
  /^rabbitmq(?:-plugins|admin) |^rabbitmqctl (?:(?:ex|im)port_definitions|eval|await_startup)\b/;
/** How long the operator gives a command, in seconds. */
const PATIENCE: readonly (readonly [RegExp, number])[] = [
  [/ (?:add_user|set_|clear_|list_|check_)/, 0.5],
  [/ (?:grow|shrink|start_app|forget_cluster_node|rebalance) ?/, 15],
  [/./, 5],
];

/** The parts of a step in their order: the nodes on which they are typed, and their lines. */
function listTurns(
  { on, commands }: UpgradeStep,
  anyNode: string,
): readonly (readonly [string, readonly string[]])[] {
  const [, stopped, started] = /^stop (.*); start (.*)$/.exec(on) ?? [];
  const split = (names: string): readonly string[] => names.split(/, (?:then )?/);
  if (stopped !== undefined && started !== undefined)
    return [
      ...split(stopped).map((node) => [node, commands.slice(0, 1)] as const),
      ...split(started).map((node) => [node, commands.slice(1)] as const),
    ];
  const named = /such as (\S+)$/.exec(on)?.[1];
  return (/^(?:any|each|clients)/.test(on) ? [named ?? anyNode] : split(on)).map((node) => [node, commands]);
}

/** Returns each command with its exit code and output, and the result of the run. */
export function followPlan(cluster: Scenario, baseline: Scenario, steps: readonly UpgradeStep[]) {
  const rows: { afterUs: number; row: DataMap }[] = [];
  const down = new Set<string>();
  let nowUs = 0;
  const act = (row: DataMap | null, seconds: number): void => {
    if (row !== null) rows.push({ afterUs: nowUs, row });
    nowUs += seconds * SECOND_US;
  };
  const type = (text: string, usual: string, to: string): void => {
    const [line = '', on = usual] = text.split('  # on ');
    const [tool = '', ...words] = line.split(' ');
    if (/^# (?:install|start the node)/.test(line) && down.delete(on)) act({ start: on, to }, 15);
    else if (line.startsWith('#')) act(null, Number(/^# wait (\d+) s/.exec(line)?.[1] ?? 0));
    else if (!NOT_SIMULATED.test(line)) {
      act({ [tool]: words.join(' '), on }, PATIENCE.find(([pattern]) => pattern.test(line))![1]);
      if (line === 'rabbitmqctl stop') down.add(on);
    }
  };
  // The cluster already has its quorum queues. test/fixes/migrations rehearses the way there.
  for (const step of steps.filter(({ title }) => !/^Migrate .* quorum queue/.test(title))) {
    act(null, Number(/^Wait (\d+) s/.exec(step.title)?.[1] ?? 0));
    // The clients of the scenario move by themselves.
    if (step.title.startsWith('Move the publishers')) nowUs = Math.max(nowUs, 30 * SECOND_US);
    if (step.title.startsWith('Shut down the old cluster')) nowUs = Math.max(nowUs, 60 * SECOND_US);
    const anyNode = cluster.nodes.find(({ name }) => !down.has(name))!.name;
    for (const [node, lines] of listTurns(step, anyNode))
      for (const line of lines.flatMap((each) => each.split(' && '))) type(line, node, step.to);
  }
  const { scenario } = stageProcedure(cluster, { steps: rows, lastsUs: nowUs }, computeSettledUs(baseline));
  const typed: { command: string; exit: number; output: string }[] = [];
  const { result } = simulate(scenario, {
    onJournal: (journal) =>
      journal.onAny((kind, { slots: [command = 0, , exit = 0, output = 0] }) => {
        if (kind === operator)
          typed.push({ command: journal.text(command), exit, output: journal.text(output) });
      }),
  });
  return { typed, result };
}
