/** Rewrites the steps of a scenario for a larger cluster, so that each fault keeps its meaning. */
import { listSides } from '../../scenario/checks/link-ends.ts';
import { findActionZone } from '../../scenario/chaos/action-nodes.ts';
import type { ChaosAction } from '../../scenario/chaos/actions.ts';
import { listWrittenRows } from '../../scenario/chaos/repeats.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import type { FieldValue, Scenario } from '../../scenario/model.ts';
import { toList, toMap } from '../../scenario/text/document.ts';
import type { Change } from '../edits/change.ts';
import { toWrittenForm } from '../edits/sites.ts';

/** Extends the faults to the nodes that `fixed` has added. The pods of a StatefulSet are not named in advance. */
export function extendFaultsTo(fixed: Scenario, scenario: Scenario): readonly Change[] {
  const present = new Set(scenario.nodes.map(({ name }) => name));
  const added = fixed.nodes.map(({ name }) => name).filter((name) => !present.has(name));
  return added.length === 0 || scenario.statefulSet !== undefined ? [] : extendFaults(scenario, added);
}

export function extendFaults(scenario: Scenario, added: readonly string[]): readonly Change[] {
  const rows = toList(toWrittenForm(scenario)['chaos']).map(toMap);
  return listWrittenRows(scenario.chaos).flatMap(({ action, index }) => {
    // `partition: [a]` isolates a from all other nodes, which include the new ones.
    const written = rows[index]?.[action.verb];
    const isolates =
      action.verb === 'partition' && [written].flat().every((each) => typeof each === 'string');
    const value = isolates ? null : extendAction(scenario, action, added);
    return value === null ? [] : { path: `chaos.${index}.${action.verb}`, value };
  });
}

/** Rewrites the action of a step to include the `added` nodes. Null if the step is about particular nodes. */
function extendAction(scenario: Scenario, action: ChaosAction, added: readonly string[]): FieldValue {
  const { nodes } = scenario;
  const isWholeCluster = (named: readonly string[]): boolean =>
    nodes.every(({ name }) => named.includes(name));
  if (action.verb === 'partition') {
    const sides = listSides(action);
    const side = chooseSide(scenario, action.groups);
    return sides.with(side, [...sides[side]!, ...added]);
  }
  // A partition between the only two nodes becomes a partition between two sides, or the new nodes would bridge it.
  if (
    action.verb === 'cut' &&
    action.sides === undefined &&
    nodes.length === 2 &&
    isWholeCluster(action.between)
  )
    return [[nodes[0]!.name], [nodes[1]!.name, ...added]];
  if (action.verb === 'heal' && nodes.length === 2 && action.pairs?.some(isWholeCluster))
    return [...action.pairs, ...nodes.flatMap(({ name }) => added.map((other) => [name, other]))];
  if (!('nodes' in action) || findActionZone(action) !== undefined || !isWholeCluster(action.nodes))
    return null;
  // A step on all nodes is extended to the new ones, but not the crash of a single-node cluster.
  const hitsAll = action.verb === 'rolling_restart' || (nodes.length > 1 && isUndoneForAll(scenario));
  return hitsAll ? [...action.nodes, ...added] : null;
}

/** True if each step that brings nodes back names all of them, and so can cover new nodes too. */
function isUndoneForAll({ chaos, nodes }: Scenario): boolean {
  return chaos.every(
    ({ action }) =>
      !getVerb(action).repairs?.(action).length ||
      !('nodes' in action) ||
      action.nodes.length >= nodes.length,
  );
}

/** Picks the side for new nodes, which would otherwise bridge the partition. In a tie, the first queue's wins. */
function chooseSide({ nodes, topology }: Scenario, groups: readonly (readonly string[])[]): number {
  const home = nodes.length > 2 ? topology.queues[0]?.declareOn : undefined;
  const ofHome = groups.findIndex((group) => 2 * group.length >= nodes.length && group.includes(home ?? ''));
  return ofHome >= 0
    ? ofHome
    : groups.findLastIndex((group) => nodes.some(({ name }) => group.includes(name)));
}
