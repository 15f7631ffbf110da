/** The conditions and notes of the known gaps in mirrored queues, quorum queues and streams. */
import { QUORUM_TICK_US } from '../../catalog/versions/defaults.ts';
import { describeRole, isSubscriber } from '../../scenario/workload-roles.ts';
import type { History } from '../../analysis/facts/cluster/history.ts';
import { formatNounWithNames } from '../words/phrases.ts';
import type { GapFacts } from './known-gaps.ts';

function listSaturatedNodeLinks({ nodes }: GapFacts['scenario'], { saturations }: History) {
  const isNode = (host: string): boolean => nodes.some(({ name }) => name === host);
  return saturations.filter(({ from, to }) => isNode(from) && isNode(to));
}

/** Warns that a real member may catch up later: Ra sends a snapshot in chunks, and the model in one call. */
export function describeSlowCatchUp({
  scenario,
  explainer: { history },
  rules,
}: GapFacts): readonly string[] {
  if (!rules.includes('QQ-27')) return [];
  const [link] = listSaturatedNodeLinks(scenario, history);
  if (link === undefined) return [];
  return [
    `Not modelled: Raft's snapshot chunks on the saturated link from ${link.from} to ${link.to}. A real member of a quorum queue may take longer to catch up.`,
  ];
}

export function describeRaftResends({ scenario, explainer: { history } }: GapFacts): readonly string[] {
  if (!history.queues.all.some(({ type }) => type === 'quorum')) return [];
  const link = listSaturatedNodeLinks(scenario, history).find(
    ({ fromUs, untilUs }) => untilUs - fromUs > QUORUM_TICK_US,
  );
  if (link === undefined) return [];
  return [
    `Real quorum queues can resend more on the saturated link from ${link.from} to ${link.to}, which delays confirms further.`,
  ];
}

/** A real `gm` process that finds itself removed waits for its pending broadcasts. The model's ends at once. */
export function describeLingeringMembers({ rules, explainer: { history } }: GapFacts): readonly string[] {
  if (!rules.includes('MIR-26') || [...history.nodes.all].every(({ partition }) => partition === null))
    return [];
  return ['A real replica that its mirrored queue has dropped can keep running, and hold up confirms.'];
}

/** A real leader stores its own copy of the queue's record when it crashes, with an outdated list of mirrors. */
export function describeCrashedLeaders({ explainer: { history } }: GapFacts): readonly string[] {
  const names = history.queues.all.flatMap(({ name, mirrored, hasLeaderCrashed }) =>
    mirrored && hasLeaderCrashed ? name : [],
  );
  if (names.length === 0) return [];
  return [
    `A real leader that crashes can overwrite its list of mirrors, so ${formatNounWithNames('queue', names)} may restart from disk instead of failing over.`,
  ];
}

export function describeStalledStreamReaders({
  scenario,
  explainer: { history },
}: GapFacts): readonly string[] {
  const restarts = scenario.nodes.flatMap(({ name: node }) =>
    history.nodes
      .get(node)
      .outages.all.filter(({ how, untilUs }) => how !== 'frozen' && untilUs < Infinity)
      .map(({ fromUs }) => ({ node, fromUs })),
  );
  const names = scenario.workloads
    .filter(isSubscriber)
    .filter(
      (each) =>
        each.protocol === undefined &&
        describeRole(each).consumes.some((queue) => history.queues.find(queue)?.type === 'stream'),
    )
    .map(({ name }) => name)
    .filter((name) =>
      restarts.some(({ node, fromUs }) => (history.client(name).nodeAt(fromUs) ?? node) !== node),
    );
  if (names.length === 0) return [];
  return [
    `Not modelled: when another node restarts, ${formatNounWithNames('consumer', names)} can stop receiving from a real stream, without an error (U-HAZ-30).`,
  ];
}
