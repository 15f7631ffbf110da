/** The blocks of an `Answer`, with which nearly every document begins. */
import type { Answer } from '../../analysis/result/answer.ts';
import { type Blocks, field, paragraph } from './blocks.ts';
import type { Tone, VerdictBlock } from './document.ts';
import { describeAdvice, listAdviceCaveats } from './advice.ts';
import { formatAssumed } from '../words/assumed.ts';
import { describeCaveats } from './caveats.ts';
import { describeWhy } from './why.ts';
import { listHitLines } from '../words/hit-lines.ts';
import { getHeading } from '../words/create-answer.ts';

interface AnswerLayout {
  readonly tone?: Tone | undefined;
  /** Lines below the advice, such as those to copy. */
  readonly belowAdvice?: Blocks;
  /** Further sections, between the advice and the caveats. */
  readonly more?: Blocks;
}

/** The verdict, why it happened, what to do, and the caveats. A single run has `describeOutcome` instead. */
export function describeAnswer(answer: Answer, { tone, belowAdvice, more }: AnswerLayout = {}): Blocks {
  const { do_this: advice } = answer;
  return [
    describeAnswerHead(answer, tone),
    describeWhy({ ...answer, problems: [] }),
    describeAdvice(advice, belowAdvice),
    more,
    describeAnswerCaveats(answer, advice?.step_table === undefined ? [] : listAdviceCaveats(advice)),
  ];
}

/** The verdict, and the services that it concerns. */
export function describeAnswerHead(answer: Answer, tone?: Tone): Blocks {
  return [
    describeVerdict(answer, tone),
    answer.hit_services && field('Hit', '', listHitLines(answer.hit_services).map(paragraph)),
  ];
}

/** Lists what the answer assumed and did not cover, together with `ofAdvice`, the caveats of its fix. */
export function describeAnswerCaveats(answer: Answer, ofAdvice: readonly string[] = []): Blocks {
  const assumed = formatAssumed(answer);
  const { caveats, not_covered: scope = '' } = answer;
  return describeCaveats([assumed && `Assumed: ${assumed}`, ...caveats, ...ofAdvice, scope]);
}

export function describeVerdict(answer: Answer, tone = chooseTone(answer)): VerdictBlock {
  const { label, sentence, statements: [first] = [] } = answer;
  return {
    kind: 'verdict',
    label,
    tone,
    text: first?.text ?? sentence,
    headline: first?.text ?? getHeading(answer),
  };
}

export function chooseTone({ tone, gravity }: Pick<Answer, 'tone' | 'gravity'>): Tone {
  return tone ?? gravity;
}
