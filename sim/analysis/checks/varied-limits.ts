/** What a scenario still expects when its faults are varied. */
import type { ExpectBlock, Expectations } from '../../scenario/expect-model.ts';
import { toHazardBlock } from './expectations.ts';
import { keepRule } from './passing-rule.ts';
import { allowsNone, omitBans, openExactLimits, selectUpperLimits } from './upper-limits.ts';

/** The columns and counters that count messages which nobody processed or knows to be missing. */
const LOSSES: ReadonlySet<string> = new Set([
  'lost',
  'unconfirmed',
  'unprocessed',
  'gone',
  'confirmed_lost',
  'unconfirmed_lost',
]);

/** Null if no expectation holds for other faults. */
export function keepUpperLimits(expect: Expectations): Expectations | null {
  const { line, guarantee } = expect;
  const hasLimits = Object.values(selectUpperLimits(expect)).some(({ length }) => length > 0);
  if (!hasLimits && guarantee === undefined && expect.otherDamage === 'any') return null;
  return {
    ...openExactLimits(expect),
    line,
    ...(guarantee && { guarantee }),
    ...keepRule(expect),
    at: [],
    timeline: [],
    anyOf: expect.anyOf.map(keepLimitsOfAlternative),
    namingBlocks: listNamingBlocks(expect).map(omitBans),
    allReached: false,
    sometimes: null,
  };
}

/** An alternative still limits its damage from above. Its other conditions describe the run as written. */
function keepLimitsOfAlternative(block: ExpectBlock): ExpectBlock {
  const { line, guarantee } = block;
  return { ...selectUpperLimits(block), line, ...(guarantee && { guarantee }), at: [], timeline: [] };
}

/** Damage that the scenario names stays named, however much of it there is, and whichever block a run matches. */
function listNamingBlocks(expect: Expectations): readonly ExpectBlock[] {
  const { anyOf, sometimes, otherSometimes = [], hazard } = expect;
  return [
    expect,
    ...anyOf,
    ...(sometimes === null ? [] : [sometimes]),
    ...otherSometimes,
    ...(hazard?.here === true ? [toHazardBlock(hazard)] : []),
  ];
}

/** What a check expects at the worst instants of its faults. Null if it does not try them. */
export function selectInstantLimits(written: Expectations): Expectations | null {
  const expect = keepUpperLimits(written);
  return expect === null || (expect.otherDamage === 'any' && !forbidsLoss(expect)) ? null : expect;
}

/** True if it has a guarantee, or a limit of 0 on a loss. */
function forbidsLoss(expect: Expectations): boolean {
  const { scorecard, services, messages, workloads, queues, outcomes } = selectUpperLimits(expect);
  const limits = [
    ...scorecard.flatMap((each) => ('bounds' in each ? { ...each, figure: each.column } : [])),
    ...services.map((each) => ({ ...each, figure: each.measure })),
    ...[...workloads, ...queues].flatMap(({ figures }) => figures),
    ...messages,
    ...outcomes,
  ];
  return (
    expect.guarantee !== undefined ||
    limits.some(({ figure, bounds }) => LOSSES.has(figure) && allowsNone(bounds))
  );
}
