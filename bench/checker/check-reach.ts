/**
 * What a headline adds about the reach of its damage. No record counts an output that never existed, so these sentences
 * are compared with the service graph, which `bench systems` compares with runs without faults.
 */
import { wasHit } from '../../sim/core/analysis/result/service-tree.ts';
import { countUnprocessed, type ServiceGraph } from '../../sim/core/analysis/result/services.ts';
import type { Violation } from './violation.ts';

const TOTAL = / In all, (?:"(.+?)" missed )?(?:at least )?([\d,]+) of ([\d,]*\d)(?: did not get through)?\./;
const OTHERS = / ([\d,]+) (other )?services? w(?:as|ere) hit(?: in all)?\./;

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
  const [others, count, excludesSubject] = OTHERS.exec(text) ?? [];
  const hit = nodes.filter(wasHit).length;
  if (others && toNumber(count) !== hit && !(excludesSubject && toNumber(count) === hit - 1))
    violations.push({ kind: 'wrong count: services', claim: others, problem: `${hit} were hit in all` });
  return violations;
}
