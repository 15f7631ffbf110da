/** The conditions and notes of the known gaps in quorum queues and streams. */
import { describeRole, isSubscriber } from '../../../scenario/workload-roles.ts';
import { formatNounWithNames } from '../../words/phrases.ts';
import type { GapFacts } from './known-gaps.ts';

/** The model sends a snapshot as one call, and Ra sends it in chunks. */
export function describeSlowCatchUp({
  scenario,
  explainer: { history },
  rules,
}: GapFacts): readonly string[] {
  if (!rules.includes('QQ-27')) return [];
  const isNode = (host: string): boolean => scenario.nodes.some(({ name }) => name === host);
  const link = history.saturations.find(({ from, to }) => isNode(from) && isNode(to));
  if (link === undefined) return [];
  return [
    `Not modelled: Raft's snapshot chunks on the saturated link from ${link.from} to ${link.to}. A real member of a quorum queue may take longer to catch up.`,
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
