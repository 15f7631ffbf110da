/** `rolling_restart`: an operator stops each node in order and starts it again, one node after the other. */
import { perform, wait, type Task } from '../../kernel/task.ts';
import { stepNodes } from '../values/roles.ts';
import { formatDuration, joinWithCommas, were, joinNames } from './phrases.ts';
import type { ChaosAction } from './actions.ts';
import type { ChaosTarget, RunningStep } from './target.ts';
import { toHostKeys, defineVerb } from './verb.ts';
import { type StepReport, TOOK_EFFECT, toFailed, toUnfinished } from '../../world/records/step-report.ts';
import { ALREADY_RUNNING } from '../../world/network/fault-target.ts';
import { mergeReports, toBootReport } from './reports.ts';
import { PLAIN_STEP } from './traits.ts';

/** Default pause from the start of one node to the stop of the next. */
const usualPauseUs = 30_000_000;
const usualDowntimeUs = 5_000_000;
/** Default of `give_up`. */
export const usualPatienceUs = 120_000_000;
const LOOK_US = 1_000_000;

export const rollingRestart = defineVerb('rolling_restart', {
  traits: { ...PLAIN_STEP, noun: 'downtime', threat: 'node_failure', allowsGrouping: true },
  example: { value: '[NODES]', beside: 'downtime: 5s, pause: 30s' },
  schema: stepNodes.describe(
    'restarts these nodes gracefully, each once the previous one runs again; accepts `downtime`, `pause` and `give_up`',
  ),
  takes: ['downtime', 'pause', 'give_up'],
  kind: 'planned',
  notOnRealCluster: null,
  check(nodes: readonly string[], { at, beside: { downtime, pause, give_up: giveUpUs } }) {
    at.eachKnown(nodes, 'node');
    return {
      nodes,
      downtimeUs: downtime ?? usualDowntimeUs,
      pauseUs: pause ?? usualPauseUs,
      ...(giveUpUs !== undefined && { giveUpUs }),
    };
  },
  mayBreak: ({ nodes }) => toHostKeys(nodes),
  durationUs: ({ nodes, downtimeUs, pauseUs }) => nodes.length * (downtimeUs + pauseUs),
  describe: ({ nodes, downtimeUs }) => ({
    began: `rolling restart of ${joinWithCommas(nodes)}, each down for ${formatDuration(downtimeUs)}`,
    lane: nodes.length === 1 ? `restart ${nodes[0]}` : 'rolling restart',
    ended: 'the rolling restart is done',
    shown: { ended: 'the rolling restart starts its last node' },
    past: `${were(nodes)} restarted${nodes.length === 1 ? '' : ' one at a time'}`,
    attempt: `An operator began a rolling restart of ${joinNames(nodes)}`,
    subjects: nodes,
  }),
  begin(action, target, step) {
    perform(restartInTurn(action, target, step), () => step.ended());
    return { end: () => {} };
  },
});

function* restartInTurn(
  { nodes, downtimeUs, pauseUs, giveUpUs = usualPatienceUs }: ChaosAction<'rolling_restart'>,
  target: ChaosTarget,
  step: RunningStep,
): Task {
  const reports = nodes.map((node) => toUnfinished(`${node} had not restarted by the end of the run`));
  step.report(mergeReports(reports));
  for (const [index, node] of nodes.entries()) {
    const isAwaited = (): boolean => reports[index]!.outcome === 'unfinished';
    const settle = (report: StepReport): void => {
      if (isAwaited()) reports[index] = report;
      step.report(mergeReports(reports));
    };
    yield* wait((stopped) => target.node(node).shutDown(stopped));
    yield* wait((over) => target.after(downtimeUs, over));
    const host = target.host(node);
    const nodesLeft = nodes.length - 1 - index;
    host.start((error) => {
      // A kubelet or another step may have been quicker to start the node, which is then still booting.
      if (error !== ALREADY_RUNNING || nodesLeft === 0)
        settle(toBootReport(node, error === ALREADY_RUNNING ? null : error));
    });
    yield* wait((over) => target.after(nodesLeft === 0 ? 0 : pauseUs, over));
    if (nodesLeft === 0) return;
    for (let waitedUs = pauseUs; isAwaited(); waitedUs += LOOK_US) {
      if ((host.state ?? 'running') === 'running') settle(TOOK_EFFECT);
      else if (waitedUs >= giveUpUs)
        settle(
          toFailed(
            `${node} was not back after ${formatDuration(waitedUs)} ("give_up"), when the next node was stopped`,
          ),
        );
      else {
        // The other nodes will take as long as this one.
        step.prolong(nodesLeft * (downtimeUs + waitedUs + LOOK_US));
        yield* wait((over) => target.after(LOOK_US, over));
      }
    }
  }
}
