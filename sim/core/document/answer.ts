/** The blocks of an `Answer`, with which nearly every document begins. */
import type { Answer } from '../analysis/result/answer.ts';
import type { ChainSetting } from '../analysis/result/chain.ts';
import { listWhyLines } from '../analysis/words/why-lines.ts';
import { type Blocks, caveat, field, paragraph } from './blocks.ts';
import type { Block, Tone, VerdictBlock } from './document.ts';
import { describeAdvice } from './advice.ts';
import { describeAssumed } from './assumed.ts';
import { listHitLines } from '../analysis/words/hit-lines.ts';

/** The verdict, its caveats, why it happened, and what to do. A single run has `describeOutcome` instead. */
export function describeAnswer(answer: Answer, { tone }: { readonly tone?: Tone } = {}): Blocks {
  return [
    describeVerdict(answer, tone),
    answer.hit_services && field('Hit', '', listHitLines(answer.hit_services).map(paragraph)),
    describeAssumed(answer),
    answer.caveats.map(caveat),
    describeLimits(answer),
    describeWhy(answer),
    describeAdvice(answer.do_this),
  ];
}

export function describeVerdict(answer: Answer, tone = chooseTone(answer)): VerdictBlock {
  const { verdict, label = verdict, statements: [first] = [] } = answer;
  // A page has no label beside its heading.
  const headline = first?.text ?? answer.what_happened;
  return { kind: 'verdict', label, tone, text: first?.text ?? answer.in_short, headline };
}

/** What a clean result does not prove. */
export function describeLimits({ not_covered: text = '' }: Pick<Answer, 'not_covered'>): Block {
  return field('Note', text);
}

export function chooseTone({
  lost,
  twice,
  gravity: rating,
}: Pick<Answer, 'lost' | 'twice' | 'gravity'>): Tone {
  if (lost > 0) return 'lost';
  return twice > 0 ? 'duplicated' : rating;
}

/** `further` explains other damage and waits below the chain, and cites these `timers`. */
export function describeWhy(
  answer: Pick<Answer, 'why' | 'chain' | 'is_uneventful' | 'delays'>,
  further: readonly Block[] = [],
  timers: readonly ChainSetting[] = [],
): Blocks {
  const { why, chain } = answer;
  if (answer.is_uneventful) return further.length > 0 && field('Why', '', further);
  if (chain === undefined) return field('Why', why, further);
  const events = listWhyLines(chain, answer.delays, timers).map(({ moment, text }) => ({
    time: moment,
    text,
  }));
  return field('Why', '', { kind: 'timeline', events }, further);
}
