/** Turns the result of a search on representatives into the result for the whole cluster. */
import type { ClusterRemedy } from './cluster-remedies.ts';
import { mentionQueues } from './describe-problem.ts';
import type { SearchResult } from './search.ts';
import type { SearchFinding } from './search-findings.ts';
import { expandChanges, expandQueues, type Representatives } from '../../fixes/edits/representatives.ts';
import { expandLines } from '../../output/fix-text/grouped-queues.ts';

export function expandResult(representatives: Representatives, found: SearchResult): SearchResult {
  const finding = <Found extends SearchFinding>(each: Found): Found => expandFinding(representatives, each);
  const remedy = <Remedy extends ClusterRemedy>(each: Remedy): Remedy => ({
    ...each,
    changes: expandChanges(representatives, each.changes),
    lines: expandLines(representatives, each.changes, each.lines),
  });
  return {
    ...found,
    findings: found.findings.map(finding),
    remedies: found.remedies.map(remedy),
    best: found.best && { ...remedy(found.best), left: found.best.left.map(finding) },
  };
}

export function expandFinding<Found extends SearchFinding>(
  representatives: Representatives,
  found: Found,
): Found {
  const { problem } = found;
  const queues = expandQueues(representatives, problem.queues);
  const added = queues.length - problem.queues.length;
  return added > 0
    ? { ...found, problem: mentionQueues({ ...problem, queues }, added, 'identical queue') }
    : found;
}
