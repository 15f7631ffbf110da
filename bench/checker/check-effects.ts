/**
 * Checks each figure under a step, in the last table and of the worse run, by repeating its run. It reads the rerun's
 * service graph, and so does not rely on the code that lists and compares problems for the advice.
 */
import type { StepEffect, StepTable } from '../../sim/analysis/result/advice-steps.ts';
import type { RunAnswer } from '../../sim/analysis/result/answer.ts';
import type { ProblemChange, ProblemSize } from '../../sim/analysis/result/problems.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { type CommandRunner, readFlag } from './commands.ts';
import type { Violation } from './violation.ts';

export function checkEffects(
  { do_this: advice, worse_run: worse }: RunAnswer,
  run: CommandRunner,
): readonly Violation[] {
  const ofWorse = (worse?.command ? worse.problems : []).flatMap((problem) => [
    ...compareSize(problem.key, problem, worse!.command, run),
    ...(!worse!.is_light && lowersRates(worse!.command, advice?.step_table?.as_written.command)
      ? [{ kind: 'worse: light traffic', claim: problem.key, problem: worse!.command }]
      : []),
  ]);
  const table = advice?.step_table;
  return table === undefined
    ? ofWorse
    : [...ofWorse, ...checkRows(table, run), ...checkRemaining(table, run)];
}

function lowersRates(command: string, asWritten = command): boolean {
  const own = readFlag(asWritten, '--set');
  return readFlag(command, '--set').some((change) => change.includes('.rate=') && !own.includes(change));
}

function checkRows({ as_written: asWritten, rows }: StepTable, run: CommandRunner): readonly Violation[] {
  return rows.flatMap(({ effects, instruction, run: after }, nth) => {
    const before = nth === 0 ? asWritten : rows[nth - 1]!.run;
    const own = effects.find(({ fault, is_light: isLight }) => fault === undefined && !isLight);
    const repeatable = effects.filter(
      (effect) => effect.before.command !== '' && effect.after.command !== '',
    );
    // If a step states no gain or cost in the user's run, the runs before and after it are still searched for costs.
    const unstated: readonly StepEffect[] =
      own === undefined && before?.command && after?.command && !after.is_unsettled
        ? [{ before, after, gains: [], costs: [] }]
        : [];
    const stated = new Set(effects.flatMap(({ costs }) => costs.map(({ key }) => key)));
    return [
      ...repeatable.flatMap((effect) =>
        [...effect.gains, ...effect.costs].flatMap((change) => compareChange(change, effect, run)),
      ),
      ...[...repeatable, ...unstated].flatMap((effect) =>
        listGrown(run(effect.before.command), run(effect.after.command))
          .filter((key) => !stated.has(key))
          .map((key) => ({
            kind: 'step: missing cost',
            claim: instruction,
            problem: `${key}: ${effect.after.command}`,
          })),
      ),
    ];
  });
}

function checkRemaining(
  { as_written: before, rows, remaining }: StepTable,
  run: CommandRunner,
): readonly Violation[] {
  const after = rows.at(-1)!.run;
  if (remaining === undefined || !before.command || !after?.command) return [];
  const fixed = run(after.command);
  const missing = [...readSizes(fixed).keys()].filter(
    (key) => isOwn(key, fixed) && !key.startsWith('late:') && remaining.every((each) => each.key !== key),
  );
  return [
    ...remaining.flatMap((change) => compareChange(change, { before, after }, run)),
    ...missing.map((key) => ({ kind: 'last table: missing row', claim: key, problem: after.command })),
  ];
}

function compareChange(
  change: ProblemChange,
  commands: Pick<StepEffect, 'before' | 'after'>,
  run: CommandRunner,
): readonly Violation[] {
  return (['before', 'after'] as const).flatMap((side) =>
    compareSize(change.key, change[side], commands[side].command, run),
  );
}

function compareSize(
  key: string,
  { size, end }: ProblemSize,
  command: string,
  run: CommandRunner,
): readonly Violation[] {
  const [stated, real] = [end === 'never' ? Infinity : size, findSize(readSizes(run(command)), key)];
  // A stated lateness of 0 is right for any lateness below a second.
  if (stated === real || (key.startsWith('late:') && stated === 0 && real < 1)) return [];
  return [{ kind: 'step: wrong size', claim: `${key} ${stated}`, problem: `${command} shows ${real}` }];
}

/** Looks up a size. If a step has added an instance to the service, the earlier run has it under its shorter name. */
export function findSize(sizes: ReadonlyMap<string, number>, key: string): number {
  return sizes.get(key) ?? sizes.get(key.replace(/ \+ [^+]*$/, '')) ?? 0;
}

/** Every figure of a run that is not zero, by the key that its problem has. */
export function readSizes({ services, scorecard, clients = {} }: RunResult): ReadonlyMap<string, number> {
  const sizes = new Map<string, number>();
  const add = (key: string, size = 0): void => {
    if (size > 0) sizes.set(key, (sizes.get(key) ?? 0) + size);
  };
  const owners = [
    ...services!.nodes,
    ...services!.queues.map(({ name, own }) => ({ name: `queue:${name}`, own })),
  ];
  for (const { name, own } of owners)
    for (const { outcome, count } of own)
      if (outcome !== 'queued' && outcome !== 'intended') add(`${outcome}:${name}`, count);
  for (const { name, wait, lateness, workloads, confirm_timeouts: timeouts } of services!.nodes) {
    if (wait) add(`wait:${name}`, wait.end === 'never' ? Infinity : wait.until - wait.from);
    add(`late:${name}`, lateness?.seconds);
    add(`confirm_timeouts:${name}`, timeouts);
    for (const [client, ending] of Object.entries(clients))
      if (ending === 'not_recovered' && workloads.includes(client.replace(/\.\d+$/, '')))
        add(`not_recovered:${name}`, 1);
  }
  for (const ending of scorecard.ends) add(ending, 1);
  add('unroutable', scorecard.unroutable);
  return sizes;
}

/** False for a figure that another one accounts for, such as a wait for a waiting source. */
function isOwn(key: string, { answer, services }: RunResult): boolean {
  const [kind, name] = key.split(/:(.*)/);
  const node = services!.nodes.find((each) => each.name === name);
  if (kind === 'wait') return answer.problems.find((each) => each.key === key)?.follows === undefined;
  if (kind === 'not_recovered') return node!.wait?.end !== 'never';
  if (kind === 'timed out' || kind === 'failed calls')
    return node?.own.some(({ place }) => place === 'publish') ?? true;
  if (kind !== 'late') return true;
  const related = services!.nodes.filter(
    (each) => each === node || node!.sources.some((one) => one.name === each.name),
  );
  const others = related.flatMap((each) => [
    each.wait ? each.wait.until - each.wait.from : 0,
    each === node ? 0 : (each.lateness?.seconds ?? 0),
  ]);
  return node!.lateness!.substantial && others.every((seconds) => 2 * seconds <= node!.lateness!.seconds);
}

/** The figures that are substantial afterwards, and more than a quarter larger than before. */
export function listGrown(before: RunResult, after: RunResult): readonly string[] {
  const had = readSizes(before);
  return [...readSizes(after)].flatMap(([key, size]) => {
    const [kind = '', name] = key.split(/:(.*)/);
    const isExact = /^(?:lost|stuck|circling|not_recovered|\w+_down|partitioned)$/.test(kind);
    const least = kind === 'wait' || kind === 'late' ? 10 : 5;
    const from = findSize(had, key);
    const hasGrown = isExact ? size > 1.25 * from : size >= least && size > 1.25 * from + 2;
    // A wait that the end of the run cut short may have been as long already, so a finite one is no growth.
    const wasOpen =
      kind === 'wait' && before.services!.nodes.find((each) => each.name === name)?.wait?.end === 'cut_short';
    return hasGrown && isOwn(key, after) && !(wasOpen && size < Infinity) ? key : [];
  });
}
