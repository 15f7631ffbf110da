/** Merges the findings of a project's deployments as `audit` does. */
import type { FindingLocation } from '../../analysis/result/finding.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import {
  identifyMistake,
  isPartOfMistake,
  listFixedKeys,
  mergeLocations,
  rankByDamage,
} from '../rules/index.ts';
import type { StaticFinding } from './static-findings.ts';

export interface SharedFinding extends StaticFinding {
  /** Every deployment with this mistake. */
  readonly clusters: readonly string[];
  readonly locations: readonly FindingLocation[];
}

/** Each mistake once, ranked by its damage. A critical one is never merged into one that is not. */
export function mergeFindings(
  clusters: readonly { readonly name: string; readonly findings: readonly StaticFinding[] }[],
): readonly SharedFinding[] {
  const all = clusters.flatMap(({ name, findings }) =>
    findings
      .filter(({ status }) => status === 'failed')
      .map((each): SharedFinding => ({
        ...each,
        clusters: [name],
        locations: each.locations ?? [each.location ?? []].flat(),
      })),
  );
  const mistakes = groupBy(rankByDamage(all), (each) =>
    each.location === null
      ? each
      : JSON.stringify([identifyMistake(each), each.in_code ?? listFixedKeys(each)]),
  );
  const merged = [...mistakes.values()].map((same) => ({
    ...same[0]!,
    clusters: same.flatMap((each) => each.clusters),
    locations: mergeLocations(same),
  }));
  const covers = (whole: SharedFinding, part: SharedFinding): boolean =>
    (part.severity !== 'critical' || whole.severity === 'critical') && isPartOfMistake(part, whole);
  return merged
    .filter((part) => !merged.some((whole) => covers(whole, part)))
    .map((whole) => ({
      ...whole,
      clusters: [
        ...new Set([whole, ...merged.filter((part) => covers(whole, part))].flatMap((each) => each.clusters)),
      ],
    }));
}
