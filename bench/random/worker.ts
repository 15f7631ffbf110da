/**
 * A worker process of `npm run bench -- random`. Each input line asks for the experiments of a chunk:
 * `SEED CHUNK FIRST`. The worker answers with one line of JSON for each experiment, before it begins the next
 * experiment.
 */
import { writeSync } from 'node:fs';
import { argv, stdin } from 'node:process';
import { createInterface } from 'node:readline';
import { stringify } from 'yaml';
import { collectSeldom, prepareForManyRuns } from '../../sim/app/cli/launch/v8-options.ts';
import { loadText } from '../../sim/scenario/load.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { ScenarioError } from '../../sim/scenario/problem.ts';
import { checkRun, type Depth } from '../checker/check.ts';
import { RunRecording } from '../checker/recording.ts';
import { checkMemberStates } from './member-states.ts';
import type { RandomScenario } from './random-scenario.ts';
import { CHUNK, THOROUGH_EVERY, chooseExperiments, drawChunk, type BrokenLine, type Line } from './chunk.ts';
import { shrinkData } from './shrink-data.ts';

const STDOUT = 1;
/** The attempts to shrink a defect whose check makes several runs each time. */
const COSTLY_ATTEMPTS = 60;
/**
 * The kinds of defects that were shrunk. Shrinking takes hundreds of runs, so only one experiment of each kind is
 * shrunk.
 */
const shrunk = new Set<string>();
const isQuick = argv.includes('--quick');
const experiments = chooseExperiments(argv);
let lastLoaded: { readonly text: string; readonly scenario: Scenario } | undefined;

prepareForManyRuns();
collectSeldom();
for await (const order of createInterface({ input: stdin })) {
  const [seed = 1, chunk = 0, first = 0] = order.split(' ').map(Number);
  for (const [nth, experiment] of [...drawChunk(seed, chunk, CHUNK, experiments).entries()].slice(first)) {
    const [end = { kind: 'whole' }] = runAndCheck(experiment, {
      blame: true,
      advice: !isQuick && nth % THOROUGH_EVERY === 0,
    });
    const line = end.kind === 'broken' && !isQuick ? smaller(experiment, end) : end;
    // The line is written synchronously, so that the last line tells where a process died.
    writeSync(STDOUT, `${JSON.stringify(line)}\n`);
  }
}

/** Runs the experiment with its own seed, and returns all that is wrong with it. */
function runAndCheck(experiment: RandomScenario, depth: Depth): readonly Line[] {
  try {
    const recording = checkMemberStates(
      () =>
        new RunRecording(load(experiment), Number(experiment['seed'] ?? 1), {
          forReport: depth.advice === true,
        }),
    );
    const { result } = recording.run;
    const unexplained = result.causes.find(({ hazard }) => hazard === 'unexplained');
    if (unexplained !== undefined) return [broken(`${unexplained.outcome} without a cause`)];
    if (recording.isIncomplete) return [{ kind: 'broken off' }];
    return checkRun(recording, depth).map(({ kind, claim, problem }) => ({
      kind: 'broken',
      way: `answer: ${kind}`,
      message: `${claim} -- ${problem}`,
    }));
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    return [error instanceof ScenarioError ? { kind: 'refused', message } : broken(message)];
  }
}

/** Loads the scenario of an experiment. The next experiments often have the same scenario, only with another seed. */
function load(experiment: RandomScenario): Scenario {
  const data = { ...experiment, seed: 1 };
  const text = JSON.stringify(data);
  // The scenario is loaded from the lines that a kept file has, because the steps of a nemesis depend on its line.
  if (lastLoaded?.text !== text)
    lastLoaded = { text, scenario: loadText('random.yaml', stringify(data))[0]! };
  return lastLoaded.scenario;
}

function broken(message: string): BrokenLine {
  const way = message.replaceAll(/rabbit\d|ha\.[ab]|plain|[\w-]*\d[\w.-]*/g, '…').slice(0, 200);
  return { kind: 'broken', way, message };
}

/** The defect with the smallest experiment that has it, and with the message of that experiment. */
function smaller(experiment: RandomScenario, end: BrokenLine): BrokenLine {
  const { way } = end;
  if (shrunk.has(way)) return end;
  shrunk.add(way);
  // Checks that need further runs are made only if the defect may be theirs.
  const findDefect = (part: RandomScenario, depth: Depth): BrokenLine | undefined =>
    runAndCheck(part, depth).find((each): each is BrokenLine => each.kind === 'broken' && each.way === way);
  const depth = [{}, { blame: true }].find((each) => findDefect(experiment, each)) ?? { advice: true };
  const attempts = Object.keys(depth).length === 0 ? undefined : COSTLY_ATTEMPTS;
  const scenario = shrinkData(experiment, (part) => findDefect(part, depth) !== undefined, attempts);
  return { ...(findDefect(scenario, depth) ?? end), scenario };
}
