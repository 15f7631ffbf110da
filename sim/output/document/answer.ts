/** The blocks of an `Answer`, with which nearly every document begins. */
import type { Answer, RunAnswer, SetAnswer, ToolAnswer } from '../../analysis/result/answer.ts';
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

/** A tool's verdict, why it happened, what to do, and the caveats. A single run has `describeOutcome` instead. */
export function describeAnswer(answer: ToolAnswer, { tone, belowAdvice, more }: AnswerLayout = {}): Blocks {
  const { why, do_this: advice } = answer;
  return [
    describeVerdict(answer, tone),
    describeWhy({ why }),
    describeAdvice(advice, belowAdvice),
    more,
    describeAnswerCaveats(answer, advice?.step_table === undefined ? [] : listAdviceCaveats(advice)),
  ];
}

/** The services that were hit in the runs of a set. */
export function describeHitServices({ hit_services: hits }: SetAnswer): Blocks {
  return hits && field('Hit', '', listHitLines(hits).map(paragraph));
}

/** Lists what the answer assumed and did not cover. `ofAdvice` are the caveats of its fix, and `ofPage` come first. */
export function describeAnswerCaveats(
  answer: Answer & Pick<SetAnswer, 'not_covered'>,
  ofAdvice: readonly string[] = [],
  ofPage: readonly string[] = [],
): Blocks {
  const assumed = formatAssumed(answer);
  const { caveats, not_covered: scope = '' } = answer;
  return describeCaveats([assumed && `Assumed: ${assumed}`, ...ofPage, ...caveats, ...ofAdvice, scope]);
}

/** What a verdict shows of an answer of any type. */
type StatedOutcome = Pick<ToolAnswer, 'label' | 'sentence' | 'heading' | 'tone' | 'gravity'> &
  Partial<Pick<RunAnswer, 'statements'>>;

export function describeVerdict(answer: StatedOutcome, tone = chooseTone(answer)): VerdictBlock {
  const { label, sentence, statements: [first] = [] } = answer;
  return {
    kind: 'verdict',
    label,
    tone,
    text: first?.text ?? sentence,
    headline: first?.text ?? getHeading(answer),
  };
}

function chooseTone({ tone, gravity }: Pick<StatedOutcome, 'tone' | 'gravity'>): Tone {
  return tone ?? gravity;
}
