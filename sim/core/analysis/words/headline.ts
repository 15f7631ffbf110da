/** The headline of a run is one sentence, with the effect on most messages and whether any was lost. */
import type { Answer } from '../result/answer.ts';
import { findLargerEffect } from '../result/stated-effect.ts';
import { joinClauses } from './phrases.ts';

/** A full stop within a quoted name ends nothing. */
const FIRST_SENTENCE = /^(?:"[^"]*"|[^"])*?\.(?= |$)/;

function splitFirstSentence(text: string): { readonly first: string; readonly rest: string } {
  const first = FIRST_SENTENCE.exec(text)?.[0] ?? text;
  return { first, rest: text.slice(first.length).trim() };
}

/** Splits `what_happened` or `in_short`, which open with the worst effect and go on with details and lesser ones. */
export function splitHeadline(
  text: string,
  answer: Pick<Answer, 'effects' | 'variations'>,
): { readonly headline: string; readonly further: string } {
  if (answer.effects === undefined || !FIRST_SENTENCE.test(text)) return { headline: text, further: '' };
  const { first, rest } = splitFirstSentence(text);
  const larger = splitFirstSentence(findLargerEffect(answer.effects)?.sentence ?? '').first;
  const clauses = [first, rest.includes(larger) ? larger : '', describeLoss(answer)].filter(Boolean);
  return {
    headline: clauses.reduce((all, clause) => joinClauses(all, ';', clause)),
    further: rest.replace(larger, '').replace('  ', ' ').trim(),
  };
}

/** Empty if the label says it, or if nobody knows. A terminal prints it before any variation has run. */
function describeLoss({ effects = [], variations = [] }: Pick<Answer, 'effects' | 'variations'>): string {
  if (effects.some(({ kind, level }) => level === 'gone' || kind === 'undecided')) return '';
  const losing = variations.filter(({ scorecard }) => scorecard.lost > 0).length;
  if (losing > 0) return `with other timings, ${losing} of ${variations.length} runs lost messages.`;
  const noun = effects.some(({ kind }) => kind === 'unconfirmed_lost') ? 'confirmed message' : 'message';
  // What is stuck, or on one side of a partition, can still be lost.
  const isOpen = effects.some(({ kind, level }) => level === 'unfinished' || kind === 'partitioned');
  return effects.length === 0 ? '' : `this run ${isOpen ? `has lost no ${noun} yet` : `lost no ${noun}`}.`;
}
