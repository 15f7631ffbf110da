/** The `headline` of a result and the `effects` of its answer, which state the ranked impacts of a run. */
import { type FoundImpact, formatImpact } from '../../verdict/impacts/impact.ts';
import { measureStallS } from '../../verdict/impacts/rank-impacts.ts';
import { getRating } from '../../result/headlines.ts';
import type { Headline, Rating, RunOutcome } from '../../result/result.ts';
import type { StatedEffect } from '../../result/stated-effect.ts';
import type { FoundStall } from '../../why/stalls/stalls.ts';
import type { JobGroup } from '../../result/work.ts';

const STALLS_IN_HEADLINE = 2;
const RATINGS: readonly Rating[] = ['bad', 'unsure', 'good'];

/** `remark` says what the scenario expects of the fate that `outcome` names, such as `, as expected`. */
export function createHeadline(impacts: readonly FoundImpact[], outcome: RunOutcome, remark = ''): Headline {
  const [worst] = impacts;
  if (worst === undefined) {
    const kind = getRating(outcome.kind) === 'good' ? outcome.kind : 'nothing_lost';
    return { kind, gravity: 'good', level: 'none', sentence: outcome.sentence };
  }
  const ofMessages = impacts.find(({ stall }) => stall === undefined);
  const stalls = impacts.filter(({ stall }) => stall !== undefined).slice(0, STALLS_IN_HEADLINE);
  const sentences = impacts
    .filter((impact) => impact === ofMessages || stalls.includes(impact))
    .map((impact) =>
      formatImpact(
        impact.kind === outcome.kind
          ? { ...impact, sentence: `${impact.sentence.slice(0, -1)}${remark}.` }
          : impact,
      ),
    );
  return {
    kind: worst.kind,
    gravity: RATINGS.find((rating) => impacts.some(({ kind }) => getRating(kind) === rating))!,
    level: worst.level,
    sentence: [...sentences, ...(ofMessages === undefined ? [outcome.sentence] : [])].join(' '),
  };
}

export function stateEffects(
  impacts: readonly FoundImpact[],
  stalls: readonly FoundStall[],
): readonly StatedEffect[] {
  return impacts.map((impact) => {
    const { kind, level, count, of, column, groups, stall } = impact;
    return {
      kind,
      level,
      sentence: formatImpact(impact),
      ...(count !== undefined && { count }),
      ...(of !== undefined && { of }),
      ...(column && { column }),
      ...(groups && { state: groups[0]!.state, reasons: [...new Set(groups.map(({ reason }) => reason))] }),
      ...(groups && impact.failsWorkload && { scope: findScope(groups) }),
      ...(stall && { stall: stalls.indexOf(stall) }),
      ...(stall && stall.until !== null && { seconds: stall.longest_wait ?? measureStallS(stall) }),
    };
  });
}

function findScope(groups: readonly JobGroup[]): NonNullable<StatedEffect['scope']> {
  return {
    queues: [...new Set(groups.map(({ queue }) => queue))],
    publishers: [...new Set(groups.flatMap(({ publishers }) => publishers))],
  };
}
