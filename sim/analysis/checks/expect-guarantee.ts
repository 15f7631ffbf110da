/** Checks `expect.guarantee` against how often each subscriber processed each message. */
import type { ExpectBlock } from '../../scenario/model.ts';
import { guarantees } from '../../scenario/results.ts';
import type { CountColumn } from '../scorecard/scorecard.ts';
import type { RunEvidence } from './evidence.ts';
import { type JudgedCheck, makeDemand, makeCheckRemark, makeSighting } from './judged-check.ts';

/** A broken guarantee is reported in the words of the scorecard. */
const COLUMNS: Readonly<Record<string, readonly CountColumn[]>> = {
  gone: ['lost', 'dropped'],
  unfinished: ['stuck'],
  processed_repeatedly: ['duplicates'],
};
/** These metrics count only a part of their column, so they are reported under their own names. */
const PARTS: Readonly<Record<string, CountColumn>> = { parked_healthy: 'parked', blocked: 'refused' };

/** The columns that each guarantee limits to 0. Of `parked`, it allows poison messages. */
export const GUARANTEED_COLUMNS: Readonly<Record<keyof typeof guarantees, readonly CountColumn[]>> = {
  at_least_once: ['lost', 'dropped', 'stuck', 'parked'],
  exactly_once: ['lost', 'dropped', 'stuck', 'parked', 'duplicates'],
};

export function checkGuarantee(
  { guarantee }: ExpectBlock,
  { work, scorecard, messages }: Pick<RunEvidence, 'work' | 'scorecard' | 'messages'>,
): JudgedCheck[] {
  if (guarantee === undefined) return [];
  // An alarm holds messages without refusing them, so their publisher may take them for sent.
  const blocked = work.groups.reduce((sum, { reason, jobs }) => sum + (reason === 'blocked' ? jobs : 0), 0);
  // The run does not show that a consumer would skip the copy of a message that still waits twice.
  const waitingTwice = guarantee.name === 'exactly_once' ? (messages['waiting_twice'] ?? 0) : 0;
  const broken = [
    ...guarantees[guarantee.name].map((metric) => [metric, work[metric]] as const),
    ['blocked', blocked] as const,
    ['waiting_twice', waitingTwice] as const,
  ].filter(([, jobs]) => jobs > 0);
  const figures = broken.flatMap(([metric, jobs]): readonly (readonly [string, number])[] => {
    const whole = (COLUMNS[metric] ?? []).filter((column) => scorecard[column] > 0);
    return whole.length === 0 ? [[metric, jobs]] : whole.map((each) => [each, scorecard[each]]);
  });
  const columns = broken
    .flatMap(([metric]) => COLUMNS[metric] ?? PARTS[metric] ?? [])
    .filter((column) => scorecard[column] > 0);
  return [
    {
      line: guarantee.line,
      path: ['guarantee'],
      expected: makeDemand('guarantee', guarantee.name),
      observed: broken.length === 0 ? guarantee.name : makeSighting('broken', figures),
      held: broken.length === 0,
      ...(broken.length > 0 && { brokenMetrics: broken.map(([metric]) => metric), brokenColumns: columns }),
      ...(waitingTwice > 0 && { remarks: [makeCheckRemark('waitingTwice')] }),
      problems: [
        { outcomes: ['lost', 'stuck', 'dropped'], confirmed: null, hazard: null, queue: null, wanted: false },
      ],
    },
  ];
}
