/** What a headline adds about the reach of the damage: all that its subject missed, and how many others were hit. */
import { isSystem, wasHit } from '../../analysis/result/service-tree.ts';
import {
  countUnprocessed,
  isServiceDamage,
  listSubscribers,
  type ServiceGraph,
} from '../../analysis/result/services.ts';
import { listWaitingWorkloads } from '../../analysis/result/wait-cause.ts';
import { isSubstantial } from '../../analysis/result/substantial.ts';
import type { JobGroup } from '../../analysis/result/work.ts';
import type { AffectedRow } from '../../analysis/diagnosis/affected-rows.ts';
import { formatCounted, formatNumber, formatSubject, quote } from '../../text/phrases.ts';
import type { ProblemSymptom } from '../../analysis/diagnosis/symptoms.ts';
import { countJobs } from '../../analysis/diagnosis/message-symptoms.ts';

/** A total that exceeds the headline's count by less than this share would only distract from it. */
const FURTHER_SHARE_MIN = 0.1;

export function describeReach(
  { row, sharingRows = [], count, summary, waitCause, groups }: ProblemSymptom,
  graph: ServiceGraph | undefined,
  allGroups: readonly JobGroup[],
): { readonly total?: readonly string[]; readonly others?: readonly string[] } {
  if (graph === undefined) return {};
  const poison = allGroups.filter(
    (group) => group.poison && group.state === 'parked' && !groups?.includes(group),
  );
  const isShortfall = waitCause === undefined && groups !== undefined && summary.kind !== 'duplicates';
  if (!isSystem(graph)) {
    const [node] = listSubscribers(graph);
    // No total is given for a subscriber with several queues, which counts a message in each of them.
    const isComparable =
      isShortfall &&
      groups.every(({ jobs, messages, consumers }) => jobs === messages && consumers.length > 0);
    return node && isComparable ? { total: describeTotal({ node, count: count! }, poison) } : {};
  }
  // The sentence of a wait with several clients need not name them all.
  const ofRows = row && [row, ...sharingRows].flatMap(({ node }) => node.workloads);
  const stalled = waitCause === undefined ? [] : listWaitingWorkloads(waitCause);
  const named = ofRows ?? (stalled.length === 1 ? stalled : []);
  const unnamed = graph.nodes.filter((node) => !node.workloads.some((name) => named.includes(name)));
  const others = unnamed.filter(wasHit);
  // The lanes and the graph also mark damage that is too small to count as a hit.
  const slight = unnamed.filter(
    (node) => !wasHit(node) && [...node.own, ...node.inherited].some(isServiceDamage),
  );
  const rest = slight.length === 0 ? '' : `, and ${formatNumber(slight.length)} more had minor damage`;
  const services = formatCounted(others.length, named.length > 0 ? 'other service' : 'service');
  return {
    total: row && isShortfall ? describeTotal(row, poison) : [],
    others:
      others.length > 0
        ? [
            `${services} ${others.length === 1 ? 'was' : 'were'} hit${named.length > 0 ? '' : ' in all'}${rest}.`,
          ]
        : [],
  };
}

/** For a run without any known damage, which is no all-clear for these subscribers. */
export function describeDoubts(graph: ServiceGraph | undefined): readonly string[] {
  const names = graph?.nodes.flatMap((node) => (node.may_have_missed_more ? node.workloads : [])) ?? [];
  return names.length === 0
    ? []
    : [`${formatSubject('consumer', [...new Set(names)])} may have missed messages.`];
}

/** Parked `poison` messages are where they belong, so they alone are no reason for a total. */
function describeTotal(
  { node, count }: Pick<AffectedRow, 'node' | 'count'>,
  poison: readonly JobGroup[],
): readonly string[] {
  const total = countUnprocessed(node);
  const own = poison.filter(({ consumers }) => consumers.some((name) => node.workloads.includes(name)));
  const further = total - count - countJobs(own);
  if (!isSubstantial('refused', further) || further < count * FURTHER_SHARE_MIN) return [];
  const share = `${node.may_have_missed_more ? 'at least ' : ''}${formatNumber(total)} of ${formatNumber(node.due)}`;
  return [
    node.kind === 'publisher'
      ? `In all, ${share} did not get through.`
      : `In all, ${quote(node.name)} missed ${share}.`,
  ];
}
