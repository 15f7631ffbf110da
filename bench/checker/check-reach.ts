/**
 * What a headline adds about the reach of its damage. No record counts an output that never existed, so these sentences
 * are compared with the service graph, which `bench systems` compares with runs without faults.
 */
import { wasHit } from '../../sim/analysis/result/service-tree.ts';
import { countUnprocessed, type ServiceGraph } from '../../sim/analysis/result/services.ts';
import type { Violation } from './violation.ts';

const TOTAL = / In all, (?:"(.+?)" missed )?(?:at least )?([\d,]+) of ([\d,]*\d)(?: did not get through)?\./;
const OTHERS =
  / ([\d,]+) (other )?services? w(?:as|ere) hit(?: in all)?(?:, and [\d,]+ more had minor damage)?\./;
const PLACE = /\d of [\d,]+ at "(.+?)"/g;
const UNNAMED_PLACES = /more at ([\d,]+) other services?/;

const toNumber = (digits = ''): number => Number(digits.replaceAll(',', ''));

export function omitReach(text: string): string {
  return text.replace(TOTAL, '').replace(OTHERS, '');
}

export function checkReach(text: string, graph: ServiceGraph | undefined): readonly Violation[] {
  const { nodes = [] } = graph ?? {};
  const violations: Violation[] = [];
  const [total, name, missed, due] = TOTAL.exec(text) ?? [];
  const subjects = nodes.filter((node) =>
    name === undefined ? node.kind === 'publisher' : node.name === name,
  );
  if (
    total &&
    !subjects.some((node) => node.due === toNumber(due) && countUnprocessed(node) === toNumber(missed))
  )
    violations.push({
      kind: 'wrong count: unprocessed',
      claim: total,
      problem: 'no row of the graph has that',
    });
  const others = OTHERS.exec(text);
  if (others === null) return violations;
  const [claim, count, excludesSubjects] = others;
  const hit = nodes.filter(wasHit).map((node) => node.name);
  const { named, unnamed } = readSubjects(excludesSubjects ? text.slice(0, others.index) : null);
  const most = hit.filter((each) => !named.includes(each)).length;
  if (toNumber(count) > most || toNumber(count) < most - unnamed)
    violations.push({ kind: 'wrong count: services', claim, problem: `${hit.length} were hit in all` });
  return violations;
}

/**
 * The services that "other" leaves out: the places that the headline lists, or else its one subject. Those that are
 * only counted may have too little damage to count as hit. `headline` is null if the count leaves nobody out.
 */
function readSubjects(headline: string | null): { named: readonly string[]; unnamed: number } {
  if (headline === null) return { named: [], unnamed: 0 };
  const named = [...headline.matchAll(PLACE)].map(([, name]) => name!);
  return { named, unnamed: named.length === 0 ? 1 : toNumber(UNNAMED_PLACES.exec(headline)?.[1]) };
}
