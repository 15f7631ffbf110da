/** "Why", and the block of a run that is worse than the user's. */
import type { WorseRun } from '../../analysis/result/other-runs.ts';
import { groupBySentence } from '../words/problem-words.ts';
import { shortenWhy } from '../words/shorten-why.ts';
import { readVocabulary, type Vocabulary } from '../words/vocabulary.ts';
import {
  arrangeWhy,
  explainProblems,
  type WhyAnswer,
  type WhyBlock,
  type WhyBlocks,
} from '../words/why-blocks.ts';
import { describeSplitBrains, describeUnrelatedSteps } from '../words/why-remarks.ts';
import { formatBlock } from '../fix-text/worded-advice.ts';
import { type Blocks, flatten, item, only, prose, topic } from './blocks.ts';
import type { Block, Medium, TimelineBlockEvent } from './document.ts';

/** The most blocks that "Why" shows in addition to the one that explains the headline. */
const BLOCKS_MAX = { brief: 5, full: 40 };
const LINE_CHARACTERS = 78;
const TITLES_MAX = 6;

export interface WhyOptions {
  readonly words?: Vocabulary;
  readonly isSystem?: boolean;
  /** Gets the blocks that are shown, and returns what follows them. */
  readonly append?: (blocks: readonly WhyBlock[]) => Blocks;
}

export function describeWhy(answer: WhyAnswer, options: WhyOptions = {}): Block {
  const arrange = (most: number) => arrangeWhy(answer, most, options.isSystem ?? false, options.words);
  const remarks = [...describeSplitBrains(answer), ...describeUnrelatedSteps(answer)].map((text) =>
    item(text),
  );
  const describe = (media: readonly Medium[], why: WhyBlocks, describeOne = describeBriefly): Block =>
    only(media, why.blocks.map(describeOne), describeRest(why), remarks, options.append?.(why.blocks));
  const whole = arrange(BLOCKS_MAX.full);
  return topic(
    'Why',
    describe(['brief', 'markdown'], shortenWhy(arrange(BLOCKS_MAX.brief), options.words)),
    describe(['full'], whole),
    describe(['page'], whole, describeBlock),
  );
}

/** Describes a block for a terminal or Markdown. A short cause goes on the same line as its problem. */
function describeBriefly(block: WhyBlock): Blocks {
  const { titles, lines, wait, problems } = block;
  if (titles.length === 0) return describeCause(block);
  const isShort =
    titles.length === 1 &&
    lines.every(({ moment }) => moment === '') &&
    lines.length + (wait?.parts.length ?? 0) <= 1 &&
    formatBlock(block).length <= LINE_CHARACTERS;
  if (!isShort) return { ...item(titles.join('. '), describeCause(block)), problems: listKeys(problems) };
  return { ...item(formatBlock(block), prose(wait?.recurrence ?? '')), problems: listKeys(problems) };
}

/** An item for each title, with the cause below the last. If the headline is the title, the item has no text. */
function describeBlock(block: WhyBlock): Blocks {
  const stated = groupBySentence(block.problems);
  const titles = block.titles.length === 0 ? [''] : block.titles;
  return titles.map((title, nth) => ({
    ...item(title, nth === titles.length - 1 && describeCause(block)),
    problems: listKeys(stated[nth] ?? []),
  }));
}

function describeCause({ lines, wait, isLead }: WhyBlock): Blocks {
  const parts = wait?.parts ?? [];
  return [
    { ...describeEvents(lines.map(({ moment, text }) => ({ time: moment, text }))), isPinned: isLead },
    parts.length === 1 && prose(lines.length > 0 ? stateOnlyPart(wait!) : parts[0]!.text),
    parts.length > 1 && lines.length > 0 && prose('The wait lasted:'),
    parts.length > 1 && {
      ...describeEvents(parts.map(({ length, seconds, text }) => ({ time: length, seconds, text }))),
      isLengths: true,
    },
    prose(wait?.recurrence ?? ''),
  ];
}

function stateOnlyPart({
  parts: [part],
  isUnexplained,
  beginsWithCause,
}: NonNullable<WhyBlock['wait']>): string {
  if (isUnexplained) return 'No record shows why the wait lasted that long.';
  return `${beginsWithCause ? 'The wait was' : 'The wait lasted'} ${part!.text}.`;
}

function describeEvents(events: readonly TimelineBlockEvent[]) {
  return { kind: 'timeline', events } as const;
}

function listKeys(problems: WhyBlock['problems']): readonly string[] {
  return problems.map(({ key }) => key);
}

function describeRest({ rest }: WhyBlocks): Blocks {
  const titles = rest.flatMap((block) => block.titles);
  const more = titles.length > TITLES_MAX ? [`and ${titles.length - TITLES_MAX} more`] : [];
  return (
    titles.length > 0 && {
      ...item(`Also, with causes in --details: ${[...titles.slice(0, TITLES_MAX), ...more].join('; ')}.`),
      problems: listKeys(rest.flatMap(({ problems }) => problems)),
    }
  );
}

/** The "Worse after …" topic, with the problems of that run. `rerun` is the block with its command, if any. */
export function describeWorseProblems(
  { fault, problems, is_light: isLight, vocabulary }: WorseRun,
  rerun: Blocks,
): Block {
  const format = { counts: isLight ? 'light' : 'ratio', words: readVocabulary([{ vocabulary }]) } as const;
  // Lines with a time are left out, because the heading names the fault already.
  const blocks = problems.map((problem) => {
    const block = explainProblems([problem], format);
    return { ...block, lines: block.lines.filter(({ moment }) => moment === '') };
  });
  const items = flatten(blocks.map(describeBriefly)).map((block) =>
    block.kind === 'item' ? { ...block, problems: [] } : block,
  );
  return {
    ...topic(`Worse after ${fault}${isLight ? ', in light traffic' : ''}`, items, rerun),
    tone: 'unsure',
  };
}
