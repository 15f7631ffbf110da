/** Turns the result of a search on representatives into the result for the whole cluster. */
import type { ClusterRemedy } from './cluster-remedies.ts';
import { addQueues } from './problem-judge.ts';
import type { SearchResult } from './search.ts';
import type { Weakness } from './weaknesses.ts';
import {
  expandChanges,
  expandLines,
  expandQueues,
  type Representatives,
} from '../../fixes/edits/representatives.ts';

export function expandResult(representatives: Representatives, found: SearchResult): SearchResult {
  const weakness = <Found extends Weakness>(each: Found): Found => expandWeakness(representatives, each);
  const remedy = <Remedy extends ClusterRemedy>(each: Remedy): Remedy => ({
    ...each,
    changes: expandChanges(representatives, each.changes),
    lines: expandLines(representatives, each.changes, each.lines),
  });
  return {
    ...found,
    findings: found.findings.map(weakness),
    remedies: found.remedies.map(remedy),
    best: found.best && { ...remedy(found.best), left: found.best.left.map(weakness) },
  };
}

export function expandWeakness<Found extends Weakness>(
  representatives: Representatives,
  found: Found,
): Found {
  const { impact: problem } = found;
  const queues = expandQueues(representatives, problem.queues);
  return { ...found, impact: addQueues(problem, queues, 'identical queue') };
}
