/** The `headline` of a result and the `effects` of its answer, which state the ranked impacts of a run. */
import { type FoundImpact, formatImpact } from '../../verdict/impacts/impact.ts';
import { measureStallS } from '../../verdict/impacts/rank-impacts.ts';
import { getRating } from '../../result/headlines.ts';
import type { Headline, MessageMetrics, Rating } from '../../result/result.ts';
import type { StatedEffect } from '../../result/stated-effect.ts';
import type { FoundStall } from '../../why/stalls/stalls.ts';
import type { JobGroup } from '../../result/work.ts';

const RATINGS: readonly Rating[] = ['bad', 'unsure', 'good'];

export function createHeadline(impacts: readonly FoundImpact[], messages: MessageMetrics): Headline {
  const [worst] = impacts;
  if (worst === undefined) return { kind: classifyCleanRun(messages), gravity: 'good', level: 'none' };
  const gravity = RATINGS.find((rating) => impacts.some(({ kind }) => getRating(kind) === rating))!;
  return { kind: worst.kind, gravity, level: worst.level };
}

function classifyCleanRun({ published, out_of_order: outOfOrder }: MessageMetrics): Headline['kind'] {
  if (published === 0) return 'nothing_published';
  return outOfOrder > 0 ? 'out_of_order' : 'nothing_lost';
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
