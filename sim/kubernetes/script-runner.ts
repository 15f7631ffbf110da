/** Runs the commands of a probe or hook one after the other, as a shell does. */
import { perform, wait, type Task } from '../kernel/task.ts';
import type { ProbeCheck } from './stateful-set.ts';
import { readAction, type ScriptAction, type ScriptCommand } from './script-command.ts';
import type { Container, PageFacts } from './container.ts';

export type ScriptShell = Pick<Container, 'get' | 'run' | 'accepts'>;

export interface ScriptClock {
  after(delayUs: number, action: () => void): number;
}

/** Runs the script in the container. `done` gets the exit code of the last command that ran. */
export function runScript(
  clock: ScriptClock,
  container: ScriptShell,
  script: readonly ScriptCommand[],
  facts: PageFacts,
  done: (exit: number) => void,
): void {
  perform(runCommands(clock, container, script, facts), done);
}

function* runCommands(
  clock: ScriptClock,
  container: ScriptShell,
  script: readonly ScriptCommand[],
  facts: PageFacts,
): Task<number> {
  let exit = 0;
  for (const { when, words, repeatsAfterSeconds } of script) {
    const isDue = when === 'always' || (when === 'passed') === (exit === 0);
    if (!isDue) continue;
    if (words[0] === 'exit') return Number(words[1] ?? exit);
    const action = readAction(words);
    for (;;) {
      exit = yield* wait<number>((ended) => runAction(clock, container, action, facts, ended));
      if (exit === 0 || repeatsAfterSeconds === undefined) break;
      yield* wait((over) => clock.after(repeatsAfterSeconds * 1_000_000, over));
    }
  }
  return exit;
}

function runAction(
  clock: ScriptClock,
  container: ScriptShell,
  action: ScriptAction,
  facts: PageFacts,
  done: (exit: number) => void,
): void {
  switch (action.kind) {
    case 'tool':
      return container.run(action.tool, action.words, facts, done);
    case 'health_script':
      return container.run('rabbitmq-diagnostics', ['check_running'], facts, done);
    case 'httpGet':
      return container.get(action.path, action.port, facts, (isGood) => done(isGood ? 0 : 22));
    case 'tcpSocket':
      return done(container.accepts(action.port) ? 0 : 1);
    case 'shell':
      if (action.seconds === 0) return done(action.exit);
      return void clock.after(action.seconds * 1_000_000, () => done(action.exit));
    case 'unknown':
      return done(0);
  }
}

export function runCheck(
  clock: ScriptClock,
  container: Container,
  check: ProbeCheck,
  facts: PageFacts,
  done: (isGood: boolean) => void,
): void {
  if (check.kind === 'tcpSocket') done(container.accepts(check.port));
  else if (check.kind === 'httpGet') container.get(check.path, check.port, facts, done);
  else runScript(clock, container, check.script, facts, (exit) => done(exit === 0));
}
