/** Describes a step from its typed action, so that the steps of a nemesis read the same as written ones. */
import type { ChaosAction } from './actions.ts';
import { formatDuration } from './phrases.ts';
import type { StepText } from './verb.ts';
import { getVerb } from './verbs.ts';

/** Maximum number of characters in a description. Longer texts are cut and end with an ellipsis. */
const CHARACTERS_MAX = 120;

/**
 * Describes an action: `freeze rabbit1 for 16 s`, or `rabbit1 was frozen for 16 s`. `ended` is empty for steps that are
 * over at once.
 */
export function describeStep(
  action: ChaosAction,
  forUs: number | null,
): Required<StepText> & { readonly shown: { readonly began: string } } {
  const text = getVerb(action).describe(action);
  const {
    began,
    ended = '',
    shown = { began, ended },
    lane = shown.began ?? began,
    past,
    attempt = past,
    now = past,
    subjects = [],
    outage = null,
  } = text;
  const limit = forUs === null || ended === '' ? '' : ` for ${formatDuration(forUs)}`;
  return {
    began: truncateLine(began, limit),
    ended: truncateLine(ended, ''),
    shown: { began: truncateLine(shown.began ?? began, limit), ended: truncateLine(shown.ended, '') },
    lane: truncateLine(lane, ''),
    past: truncateLine(past, limit),
    attempt: truncateLine(attempt, ''),
    now: truncateLine(now, ''),
    subjects,
    outage,
  };
}

/** Puts the text on one line and truncates it if it is too long. `tail` is always kept. */
function truncateLine(text: string, tail: string): string {
  const line = text.replaceAll(/\s+/gu, ' ');
  const characters = [...line];
  const room = CHARACTERS_MAX - tail.length;
  const kept = characters.length <= room ? line : `${characters.slice(0, room - 1).join('')}…`;
  return kept + tail;
}
