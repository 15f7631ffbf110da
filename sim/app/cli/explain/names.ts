/** `watership explain NAME`, for the names of hazards, weaknesses and risks that other commands print. */
import { type Blocks, field, section } from '../../../output/document/blocks.ts';
import { unavoidableHazardNames } from '../../../scenario/results.ts';
import { loadRiskExplainer } from '../../shared/rules-hook.ts';
import { describeWayOut, unavoidableHazardWords } from '../../../output/words/unavoidable-hazards.ts';
import { findingKinds } from '../../../output/words/finding-kinds.ts';

interface NameEntry {
  readonly name: string;
  readonly summary: string;
  readonly kind: string;
  readonly fix: string;
  /** Within `docs/`. */
  readonly page: string;
}

export async function findNameEntries(name: string): Promise<readonly NameEntry[]> {
  const explainRisk = await loadRiskExplainer();
  return [
    ...explainRisk(name),
    ...unavoidableHazardNames
      .filter((each) => each === name)
      .map((each) => ({
        name,
        summary: unavoidableHazardWords[each].description,
        kind: `a hazard that RabbitMQ cannot avoid. To allow it, add "accept: [${name}]" beside "survives"`,
        fix: describeWayOut(each, undefined),
        page: 'reference/scenario-expectations.md#accept-a-hazard',
      })),
    ...findingKinds
      .filter((each) => each.name === name)
      .map(({ clause }) => ({
        name,
        summary: clause,
        kind: 'damage that find or audit saw in a simulated failure',
        fix: 'It depends on the cause. "watership find" names the failure, and tests fixes.',
        page: 'guides/find-failures.md',
      })),
  ];
}

export function describeNameEntry({ name, summary, kind, fix, page }: NameEntry): Blocks {
  return section(
    name,
    field('What', summary),
    field('Kind', kind),
    field('Fix', fix),
    field('Manual', `docs/${page}`),
  );
}
