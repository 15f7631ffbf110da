/** `upgrade`: an operator restarts node after node in another version. A failed start ends the upgrade. */
import { perform, wait, type Task } from '../../kernel/task.ts';
import { stepNodes } from '../values/roles.ts';
import { parseCommandLine } from './command-line.ts';
import { joinWithCommas, were, formatDuration, joinNames } from './phrases.ts';
import type { ChaosTarget, CommandLine, RunningStep } from './target.ts';
import type { ChaosAction } from './actions.ts';
import { toHostKeys, defineVerb } from './verb.ts';
import { type StepReport, TOOK_EFFECT, toFailed, toUnfinished } from '../../world/records/step-report.ts';
import { mergeReports, toCommandReport } from './reports.ts';
import { usualPatienceUs } from './rolling-restart.ts';
import type { CommandResult } from '../../rabbitmq/node/operator/results.ts';
import { PLAIN_STEP } from './traits.ts';

type Upgrade = ChaosAction<'upgrade'>;

const usualPauseUs = 30_000_000;
/** Time until the process of a stopped node has ended: 0.9 to 1.2 s on real clusters. */
const LINGERING_US = 1_050_000;
/** Estimated time for which a node is away, including the command line tools. */
const AWAY_US = 7_000_000;
const DRAINING_US = 4_000_000;

const DRAIN_COMMANDS = [
  ['rabbitmq-upgrade', 'await_online_quorum_plus_one'],
  ['rabbitmq-upgrade', 'drain'],
] as const;
const STOP_COMMAND = ['rabbitmqctl', 'stop'] as const;

export const upgrade = defineVerb('upgrade', {
  traits: { ...PLAIN_STEP, changesSetup: true, allowsGrouping: true },
  example: { value: '[NODES]', beside: 'to: "4.3", pause: 30s', words: 'rolling version update downgrade' },
  schema: stepNodes.describe(
    'performs a rolling upgrade of these nodes to version `to`; also accepts `pause`, `drain`, `then`, `in` and `give_up`',
  ),
  takes: ['to', 'pause', 'drain', 'then', 'in', 'give_up'],
  kind: 'planned',
  notOnRealCluster: 'the real cluster has only one RabbitMQ version installed',
  check(nodes: readonly string[], place) {
    const { at, row, beside } = place;
    const { to, pause, drain, then, in: delay, give_up: patience } = beside;
    at.eachKnown(nodes, 'node');
    if (to === undefined) {
      if (!row.in('to').isIncomplete)
        at.key.problem('upgrade needs a target version', 'for example, to: "4.2"');
      return undefined;
    }
    const command =
      then === undefined
        ? undefined
        : parseCommandLine('rabbitmqctl', then, { ...place, at: row.in('then'), firstNode: nodes[0]! });
    return {
      nodes,
      to,
      pauseUs: pause ?? usualPauseUs,
      drain: drain === true,
      ...(command !== undefined && { followUp: { command, inUs: delay ?? 0 } }),
      giveUpUs: patience ?? usualPatienceUs,
    };
  },
  mayBreak: ({ nodes }) => toHostKeys(nodes),
  durationUs({ nodes, pauseUs, drain, followUp }) {
    const each = AWAY_US + (drain ? DRAINING_US : 0);
    const afterwardsUs = followUp === undefined ? 0 : followUp.inUs + DRAINING_US;
    return nodes.length * each + (nodes.length - 1) * pauseUs + afterwardsUs;
  },
  describe: ({ nodes, to, isDowngrade }: Upgrade) => {
    const verb = isDowngrade ? 'downgrade' : 'upgrade';
    const describeAs = (word: string) => ({
      began: `${word} ${joinWithCommas(nodes)} to ${to}`,
      lane: `${word} to ${to}`,
      ended: `the ${word} to ${to} is over`,
    });
    return {
      ...describeAs('upgrade'),
      shown: describeAs(verb),
      past: `${were(nodes)} ${verb}d to ${to}`,
      attempt: `An operator began to ${verb} ${joinNames(nodes)} to ${to}`,
      subjects: nodes,
    };
  },
  begin(action, target, step) {
    perform(upgradeInTurn(action, target, step), () => step.ended());
    return { end: () => {} };
  },
});

function* upgradeInTurn(action: Upgrade, target: ChaosTarget, step: RunningStep): Task {
  const { nodes, pauseUs, drain, followUp } = action;
  const failures: StepReport[] = [];
  const report = (latest: StepReport): void => step.report(mergeReports([latest, ...failures]));
  const run = (line: CommandLine): Task => runCommand(line, target, failures);
  for (const [index, node] of nodes.entries()) {
    report(toUnfinished(`the run ended before the upgrade got past ${node}`));
    if (!target.node(node).isDown) {
      for (const [verb, command] of [...(drain ? DRAIN_COMMANDS : []), STOP_COMMAND])
        yield* run({ verb, command, words: [command], on: node });
      yield* wait((over) => target.after(LINGERING_US, over));
    }
    const boot = yield* wait<StepReport>((started) => start(action, node, target, started));
    if (boot.outcome !== 'took_effect') return report({ ...boot, outcome: 'failed' });
    const isLast = index === nodes.length - 1;
    yield* wait((over) => target.after(isLast ? 0 : pauseUs, over));
  }
  if (followUp === undefined) return report(TOOK_EFFECT);
  report(toUnfinished(`${followUp.command.words[0]} had not returned by the end of the run`));
  target.after(followUp.inUs, () => perform(run(followUp.command), () => report(TOOK_EFFECT)));
}

/** The upgrade goes on after a command that fails. */
function* runCommand(line: CommandLine, target: ChaosTarget, failures: StepReport[]): Task {
  const answer = toCommandReport(line, yield* wait<CommandResult>((done) => target.runCommand(line, done)));
  if (answer.outcome !== 'failed') return;
  failures.push({ ...answer, reason: `${line.words[0]} on ${line.on}: ${answer.reason}` });
}

/** Starts a node in the new version. `done` is called once, also when the start fails or takes too long. */
function start(action: Upgrade, node: string, target: ChaosTarget, done: (boot: StepReport) => void): void {
  let isOver = false;
  const end = (boot: StepReport): void => {
    if (isOver) return;
    isOver = true;
    done(boot);
  };
  target.simulatedNode(node).startAs(action.to, end);
  target.after(action.giveUpUs, () =>
    end(toFailed(`${node} was not back after ${formatDuration(action.giveUpUs)} ("give_up")`)),
  );
}
