/**
 * Performs the commands of a runbook as an operator would: each starts when the previous one has finished. The result
 * says when each command ran.
 */
import { podState } from '../../../world/records/pods.ts';
import { buildManualStep } from '../../../scenario/reading/manual-step.ts';
import type { ChaosRow } from '../../../scenario/chaos/row-model.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { ScenarioError, type Problem } from '../../../scenario/problem.ts';
import { OpenRun } from '../../../engine/run-to-verdict.ts';
import { AwaitedPods, awaitsReadiness } from './awaited-pods.ts';
import type { RunbookCommand } from './read-runbook.ts';
import { SECOND_US } from '../../../time.ts';
import type { StepReport } from '../../../world/records/step-report.ts';
import { requireHeap } from '../../../engine/heap-check.ts';
import { readDataOnly } from '../../../engine/run-reader.ts';

export interface Performed {
  readonly command: RunbookCommand;
  readonly atUs: number;
  /** `skipped`: not simulated. `not_reached`: an earlier command hangs, or `&&` or `||` passes over this one. */
  readonly status: 'finished' | 'read_only' | 'skipped' | 'hangs' | 'not_reached';
  /** Time until the next command could begin. */
  readonly tookUs: number;
  readonly outcome?: StepReport['outcome'];
  readonly reason?: string;
}

type PerformedEnding = Pick<Performed, 'status' | 'outcome' | 'reason'>;

interface PerformOptions {
  readonly seed: number;
  readonly checkpoint: () => Promise<void>;
  /** Relocates an error to the runbook line of the command that caused it. */
  readonly place: (command: RunbookCommand, error: ScenarioError) => ScenarioError;
}

/** The first command runs once the clients are busy. */
const startUs = 10_000_000;
/** A command that takes longer than this is considered to hang. */
const timeoutUs = 1_800 * SECOND_US;

/**
 * `scenario` has no steps of its own. Throws ScenarioError if the cluster has no pod or worker node of a given name.
 */
export async function performRunbook(
  scenario: Scenario,
  commands: readonly RunbookCommand[],
  { seed, checkpoint, place }: PerformOptions,
): Promise<readonly Performed[]> {
  requireHeap(scenario);
  const { experiment, history } = new OpenRun(readDataOnly, scenario, { seed });
  const { journal } = experiment.simulation;
  const pods = new AwaitedPods(scenario, history.pods);
  // A pod may be gone and back between two looks at the history, which has only the present state of a pod.
  journal.on(podState, ({ node, state }) => {
    if (journal.text(state) === 'gone') pods.hasGone(journal.text(node));
  });
  const waitFor = async (isOver: () => boolean): Promise<boolean> => {
    const untilUs = experiment.nowUs + timeoutUs;
    do {
      await checkpoint();
      if (!experiment.advance(experiment.nowUs + SECOND_US)) return false;
    } while (!isOver() && experiment.nowUs < untilUs);
    return isOver();
  };
  const toChaosRow = (
    command: RunbookCommand,
    step: { readonly [key: string]: string },
  ): ChaosRow | Problem => {
    try {
      return buildManualStep(scenario, Object.keys(experiment.observe().queues), step);
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      // A tool that runs outside of `kubectl exec` may be meant for another cluster.
      if (!('kubectl' in step) || error.problems.every(({ kind }) => kind === 'unmodelled'))
        return error.problems[0]!;
      throw place(command, error);
    }
  };
  const wait = async (task: Extract<RunbookCommand['task'], { kind: 'wait' }>): Promise<PerformedEnding> => {
    const { timeoutSeconds, warnings } = task;
    const limitUs = experiment.nowUs + (timeoutSeconds ?? Infinity) * SECOND_US;
    const isMet = pods.watch(task);
    // An operator does not go on without ready pods, even when kubectl has given up.
    const persists = awaitsReadiness(task) && timeoutSeconds !== 0;
    const isOver = await waitFor(() => isMet() || (!persists && experiment.nowUs >= limitUs));
    if (isOver && !isMet())
      return { status: 'finished', outcome: 'failed', reason: ['it timed out', ...warnings].join('; ') };
    const late =
      persists && experiment.nowUs > limitUs ? [`kubectl would give up after ${timeoutSeconds} s`] : [];
    return { status: isOver ? 'finished' : 'hangs', reason: [...warnings, ...late].join('; ') || undefined };
  };
  const perform = async (command: RunbookCommand): Promise<PerformedEnding> => {
    const { task } = command;
    const atUs = experiment.nowUs;
    switch (task.kind) {
      case 'unknown':
        return { status: 'skipped', reason: task.reason };
      case 'read_only':
        return { status: 'read_only' };
      case 'pause':
        experiment.advance(atUs + task.seconds * SECOND_US);
        return { status: 'finished' };
      case 'wait': {
        // Reading a step on a pod finds out whether there is such a pod.
        const unknown = task.pods.filter((pod) => !scenario.nodes.some(({ name }) => name === pod));
        if (task.goal.kind !== 'deleted')
          for (const pod of unknown) toChaosRow(command, { kubectl: `delete pod ${pod}` });
        return wait({
          ...task,
          warnings: [...task.warnings, ...unknown.map((pod) => `${pod} is not a RabbitMQ pod`)],
        });
      }
      case 'step': {
        const row = toChaosRow(command, task.step);
        if ('message' in row) return { status: 'skipped', reason: row.message };
        experiment.chaos.step(row);
        const step = experiment.chaos.steps.at(-1)!;
        pods.begin(step);
        const isOver = await waitFor(() => command.after === '&' || step.report.outcome !== 'unfinished');
        if (command.after === '&') return { status: 'finished' };
        return {
          status: isOver ? 'finished' : 'hangs',
          outcome: step.report.outcome,
          reason: step.report.reason,
        };
      }
    }
  };
  experiment.advance(startUs);
  const performed: Performed[] = [];
  let last: Performed | undefined;
  for (const command of commands) {
    const atUs = experiment.nowUs;
    if (last?.status === 'hangs' || command.before === (last?.outcome === 'failed' ? '&&' : '||'))
      performed.push({ command, atUs, status: 'not_reached', tookUs: 0 });
    else {
      last = { command, atUs, ...(await perform(command)), tookUs: experiment.nowUs - atUs };
      performed.push(last);
    }
  }
  return performed;
}
