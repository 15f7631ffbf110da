/** Separates the steps that build a setup from the faults. Two faults at once would break any cluster. */
import { SECOND_US } from '../../time.ts';
import { disturbs } from '../../analysis/setup-notes/of-file.ts';
import { formatSeconds, isMap, readRows } from '../../fixes/edits/draft.ts';
import { replaceSteps, toScenarioData } from '../../fixes/edits/reread.ts';
import { addsNewNode, hasJoiningCommand, listJoiners } from '../../scenario/chaos/joining.ts';
import { listWrittenRows } from '../../scenario/chaos/repeats.ts';
import type { CommandLine } from '../../scenario/chaos/target.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import { onlyLooks } from '../../scenario/commands.ts';
import type { ChaosRow, NodeSpec, Scenario } from '../../scenario/model.ts';

/** Commands that give the same setup whether or not a fault came before them. */
const CONFIGURING_COMMAND = /^(?:(?:set|clear)_|add_(?:user|vhost)$|import_def|enable_feature)/;
const CONFIGURING_METHOD = /\.(?:declare|bind|unbind)$/;
/** Commands that disturb messages or clients once, and leave the setup as it is. */
const PASSING_COMMAND = /^(?:purge_|close_)/;
/** A step that waited for an event runs this long after the one before it. */
const STEP_GAP_US = 2 * SECOND_US;
/** Enough for a node to boot, or to join a cluster. */
const JOIN_US = 30 * SECOND_US;

export interface BareSetup {
  /** Without faults and expectations. Each of its steps has a time. */
  readonly scenario: Scenario;
  /** The lines of the steps that may change the setup, but cannot be told from the faults around them. */
  readonly omittedLines: readonly number[];
}

export function removeFaults(scenario: Scenario): BareSetup {
  const written = listWrittenRows(scenario.chaos);
  const isSetup = createSetupTest(scenario);
  const kept = written.filter(isSetup);
  const rows = kept.length === 0 ? [] : readRows(toScenarioData(scenario), 'chaos');
  // The event of a step may come from a fault.
  let lastUs = Math.max(0, ...kept.map(getStartUs));
  const steps = kept.map((step) => {
    const row = rows[written.indexOf(step)]!;
    if (step.when.kind === 'at' || !isMap(row)) return row;
    const { after: _event, ...rest } = row;
    lastUs += STEP_GAP_US;
    return { at: formatSeconds(lastUs), ...rest };
  });
  return {
    scenario: replaceSteps(scenario, steps),
    omittedLines: written.filter((row) => !isSetup(row) && mayChangeSetup(row)).map(({ line }) => line),
  };
}

function createSetupTest({ chaos, nodes }: Scenario): (row: ChaosRow) => boolean {
  const joiners = listJoiners(chaos);
  const buildsCluster = (row: ChaosRow): boolean => {
    if (addsNewNode(row, joiners, nodes)) return true;
    const started = listStarted(row);
    const isFirstStart = (name: string): boolean =>
      nodes.some((node) => node.name === name && !node.running) &&
      chaos.find((each) => listStarted(each).includes(name)) === row;
    return started.length > 0 && started.every(isFirstStart);
  };
  const faults = chaos.filter((row) => disturbs(row) && !buildsCluster(row));
  return (row) => {
    const { action, when } = row;
    if (buildsCluster(row)) return true;
    if (action.verb === 'amqp' && CONFIGURING_METHOD.test(action.call.method)) return true;
    const command = getCommand(row);
    if (command !== null && CONFIGURING_COMMAND.test(command.words[0] ?? '')) return true;
    // After a fault, a command such as `forget_cluster_node` is a repair. A step with `after` has no known order.
    const isBeforeFaults = faults.every(
      (fault) => when.kind === 'at' && fault.when.kind === 'at' && when.atUs < fault.when.atUs,
    );
    return isBeforeFaults && !disturbs(row) && (action.verb === 'amqp' || mayChangeSetup(row));
  };
}

function mayChangeSetup(row: ChaosRow): boolean {
  const { action } = row;
  if (action.verb === 'start') return action.to !== undefined;
  if (action.verb === 'amqp') return action.call.method.endsWith('.delete');
  if (action.verb === 'kubectl') return action.task.kind === 'scale';
  const command = getCommand(row);
  if (command === null) return getVerb(action).changesSetup;
  if (PASSING_COMMAND.test(command.words[0] ?? '')) return false;
  const isRepair = (getVerb(action).repairs?.(action).length ?? 0) > 0;
  return !disturbs(row) && !isRepair && !onlyLooks(command.verb, command.words[0] ?? '');
}

/** The nodes as they are once the steps of a bare setup have run. */
export function listFinalNodes({ nodes, chaos }: Scenario): readonly NodeSpec[] {
  const [started, joiners] = [new Set(chaos.flatMap(listStarted)), listJoiners(chaos)];
  return nodes.map((node) => ({
    ...node,
    running: node.running || started.has(node.name),
    clustered: node.clustered || joiners.has(node.name),
  }));
}

/** When the last step of a bare setup has taken effect. */
export function computeReadyUs({ chaos }: Scenario): number {
  const takesLong = (row: ChaosRow): boolean => row.action.verb === 'start' || hasJoiningCommand(row);
  return Math.max(0, ...chaos.map((row) => getStartUs(row) + (takesLong(row) ? JOIN_US : 0)));
}

function getStartUs({ when }: ChaosRow): number {
  return when.kind === 'at' ? when.atUs : 0;
}

function getCommand({ action }: ChaosRow): CommandLine | null {
  return 'words' in action ? action : null;
}

function listStarted({ action }: ChaosRow): readonly string[] {
  return action.verb === 'start' ? action.nodes : [];
}
