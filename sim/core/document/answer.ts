/** The blocks of an `Answer`, with which nearly every document begins. */
import type { Answer } from '../analysis/result/answer.ts';
import type { Chain } from '../analysis/result/chain.ts';
import { abridgeOtherEffects } from '../analysis/words/brief.ts';
import { joinStatements, splitHeadline } from '../analysis/words/headline.ts';
import { listColumnLines, listWhyLines } from '../analysis/words/why-lines.ts';
import type { BrokerVersion } from '../../model/catalog/versions/versions.ts';
import { type Blocks, caveat, details, field, IN_FULL, only } from './blocks.ts';
import type { Block, FieldBlock, Tone, VerdictBlock } from './document.ts';
import { describeAdvice } from './advice.ts';
import { describeAssumed } from './assumed.ts';

export interface AnswerBlockOptions {
  /** By default it follows from the lost and duplicated messages, and from the rating. */
  readonly tone?: Tone;
  /** The version whose rules a page explains. */
  readonly version?: BrokerVersion;
  /** The user's release, if it is older than that. */
  readonly release?: string;
  /** The stages of a chain of services. */
  readonly stages?: Blocks;
}

/** The verdict, its caveats, why it happened, and what to do. */
export function describeAnswer(answer: Answer, options: AnswerBlockOptions = {}): Blocks {
  return [
    describeVerdict(answer, options.tone),
    describeAssumed(answer),
    describeOtherEffects(answer),
    options.stages,
    answer.caveats.map(caveat),
    describeLimits(answer),
    describeWhy(answer, options.version, options.release),
    describeAdvice(answer.do_this),
  ];
}

export function describeVerdict(answer: Answer, tone = chooseTone(answer)): VerdictBlock {
  const { verdict, label = verdict, statements } = answer;
  const { headline: text, further } = splitHeadline(answer);
  // A page has no label beside its heading.
  const headline = statements === undefined ? answer.what_happened : text;
  return { kind: 'verdict', label, tone, text, headline, further: joinStatements(further) };
}

/** What a clean result does not prove. */
export function describeLimits({ not_covered: text = '' }: Pick<Answer, 'not_covered'>): Block {
  return { ...field('Scope', text), isCaveat: true };
}

/** A page has the rest of the headline below it already. */
function describeOtherEffects(answer: Answer): Blocks {
  const ofService = (answer.service_effects ?? []).map(({ sentence }) => sentence);
  const further = joinStatements(splitHeadline(answer).further);
  return [
    only('brief', field('Also', abridgeOtherEffects(answer))),
    only(['full', 'markdown'], field('Also', [further, ...ofService].join(' ').trim())),
    only('page', field('Also', ofService.join(' '))),
  ];
}

export function chooseTone({
  lost,
  twice,
  gravity: rating,
}: Pick<Answer, 'lost' | 'twice' | 'gravity'>): Tone {
  if (lost > 0) return 'lost';
  return twice > 0 ? 'duplicated' : rating;
}

export function describeWhy(
  answer: Pick<Answer, 'why' | 'chain'> & Partial<Answer>,
  version?: BrokerVersion,
  release?: string,
): Blocks {
  const { why, chain, hazard = '', rule = '' } = answer;
  const cites = { hazard, rule, version, ...(release !== undefined && { release }) };
  const describe = (brief: boolean): FieldBlock => {
    const items = listColumnLines(answer, { brief, whole: !brief });
    const others: Blocks = items.length > 0 && { kind: 'list', items };
    return { ...field('Why', chain ? '' : why, chain ? describeChain(chain, others, brief) : others), cites };
  };
  return [
    only('markdown', { ...field('Why', [why, ...listColumnLines(answer)].join(' ').trim()), cites }),
    only('brief', describe(true)),
    only(IN_FULL, describe(false)),
  ];
}

/** The key links and the other causes, and on a page the whole chain if it has more to say. */
function describeChain(chain: Chain, others: Blocks, brief: boolean): Blocks {
  const listEvents = (whole: boolean) =>
    listWhyLines(chain, { whole, brief }).map(({ moment, text }) => ({ time: moment, text }));
  const key = listEvents(false);
  const all = listEvents(true);
  return [
    { kind: 'timeline', events: key },
    others,
    all.length > key.length &&
      only('page', details({ title: 'The whole chain' }, { kind: 'timeline', events: all })),
  ];
}
