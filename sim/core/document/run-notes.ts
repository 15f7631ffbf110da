/** The `Note` lines of a run: mistakes and guesses in its file, and the limits of a result that looks safe. */
import type { Answer } from '../analysis/result/answer.ts';
import type { RunResult } from '../analysis/result/result.ts';
import { isGrave } from '../analysis/verdict/index.ts';
import { formatAssumed } from '../analysis/words/assumed.ts';
import { formatShortList } from '../analysis/words/phrases.ts';
import { type Blocks, note, only } from './blocks.ts';
import { isSubstantial } from '../analysis/result/substantial.ts';

/** Two lines beside a label, less what wrapping wastes. */
const LIMITS_CHARACTERS_MAX = 128;

export function describeRunNotes({ answer, scorecard }: Pick<RunResult, 'answer' | 'scorecard'>): Blocks {
  const { caveats, assumed = [], limits = [] } = answer;
  const isOwn = (text: string): boolean => !limits.some((limit) => limit.text === text);
  const guesses = formatAssumed({ assumed: assumed.filter(isOwn) });
  const looksSafe = !isGrave(scorecard) && scorecard.dropped === 0;
  return [
    listUnstatedBlocks(answer).map(note),
    guesses !== '' && note(`Assumed: ${guesses}`),
    caveats.filter(isOwn).map(note),
    looksSafe && [
      only(['brief', 'markdown'], note(summariseLimits(answer, '--details'))),
      only('page', note(summariseLimits(answer, 'the notes below'))),
    ],
  ];
}

/** Entries of "Why" explain no wait, but the record of a block names its alarm. */
function listUnstatedBlocks({ service_effects: effects = [], chain }: Answer): readonly string[] {
  if (chain?.links.some(({ key, kind }) => key && kind === 'alarm_set')) return [];
  return effects.flatMap(({ kind, seconds = 0, sentence }) =>
    kind === 'blocked' && isSubstantial('outage', seconds) ? sentence : [],
  );
}

/** Each limit in a sentence. */
export function listLimits({ limits = [], not_covered: scope = '' }: Answer): readonly string[] {
  return [...limits.map(({ text }) => text.replace(/\.?$/, '.')), scope].filter((text) => text !== '');
}

/** The sentences if they fit, and else their topics. */
function summariseLimits(answer: Answer, place: string): string {
  const whole = listLimits(answer).join(' ');
  if (whole.length <= LIMITS_CHARACTERS_MAX) return whole;
  const topics = [
    ...new Set(answer.limits?.map(({ topic }) => topic)),
    ...(answer.not_covered ? ['other faults'] : []),
  ];
  const forms = topics.map((_, nth) => `Not checked: ${formatShortList(topics, nth + 1)}. See ${place}.`);
  return forms.findLast(({ length }) => length <= LIMITS_CHARACTERS_MAX) ?? forms[0]!;
}
