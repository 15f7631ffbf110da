/** The caveats of a run: mistakes and guesses in its file, and the limits of a result that looks safe. */
import type { RunAnswer } from '../../analysis/result/answer.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import { isGrave } from '../../analysis/scorecard/scorecard.ts';
import { formatAssumed } from '../words/assumed.ts';
import { formatShortList } from '../../text/phrases.ts';
import { describeCaveats } from './caveats.ts';
import { type Blocks, item, only } from './blocks.ts';
import { isSubstantial } from '../../analysis/result/substantial.ts';

/** About two lines of a terminal, after the room that word wrapping leaves unused. */
const LIMITS_CHARACTERS_MAX = 140;

interface NotesView {
  /** The caveats of the run's fix. */
  readonly ofAdvice?: readonly string[];
  /** Leaves out what a clean result does not prove, for a list of runs that would each repeat it. */
  readonly omitsScope?: boolean;
}

/** The "Caveats" topic of a run. */
export function describeRunNotes(
  { answer, scorecard }: Pick<RunResult, 'answer' | 'scorecard'>,
  { ofAdvice = [], omitsScope = false }: NotesView = {},
): Blocks {
  const { caveats, assumed = [], limits = [] } = answer;
  const isOwn = (text: string): boolean => !limits.some((limit) => limit.text === text);
  const guesses = formatAssumed({ assumed: assumed.filter(isOwn) });
  const scope: RunLimits = omitsScope ? { limits } : answer;
  const looksSafe = !isGrave(scorecard) && scorecard.dropped === 0;
  return describeCaveats(
    [...listUnstatedBlocks(answer), guesses && `Assumed: ${guesses}`, ...caveats.filter(isOwn), ...ofAdvice],
    looksSafe && [
      only(['brief', 'markdown'], item(summariseLimits(scope, '--details'))),
      only('page', item(summariseLimits(scope, 'the notes below'))),
    ],
  );
}

/**
 * The sentences about services that an alarm blocked for long, unless "Why" names an alarm. It may not, because a
 * blocked publisher does not always count as waiting.
 */
function listUnstatedBlocks({
  service_effects: effects = [],
  chain,
  problems,
}: RunAnswer): readonly string[] {
  const isStated =
    chain?.links.some(({ key, kind }) => key && kind === 'alarm_set') === true ||
    problems.some(({ parts = [] }) =>
      parts.some(({ kind }) => kind === 'alarm_cleared' || kind === 'alarm_ended_with_node'),
    );
  return effects.flatMap(({ kind, seconds = 0, sentence }) =>
    kind === 'blocked' && !isStated && isSubstantial('outage', seconds) ? sentence : [],
  );
}

type RunLimits = Pick<RunAnswer, 'limits' | 'not_covered'>;

/** Each limit in a sentence. */
export function listLimits({ limits = [], not_covered: scope = '' }: RunLimits): readonly string[] {
  return [...limits.map(({ text }) => text.replace(/\.?$/, '.')), scope].filter((text) => text !== '');
}

/** The sentences if they fit, and else their topics. */
function summariseLimits(answer: RunLimits, place: string): string {
  const whole = listLimits(answer).join(' ');
  if (whole.length <= LIMITS_CHARACTERS_MAX) return whole;
  const topics = [
    ...new Set(answer.limits?.map(({ topic }) => topic)),
    ...(answer.not_covered ? ['other faults'] : []),
  ];
  const forms = topics.map((_, nth) => `Not checked: ${formatShortList(topics, nth + 1)}. See ${place}.`);
  return forms.findLast(({ length }) => length <= LIMITS_CHARACTERS_MAX) ?? forms[0]!;
}
