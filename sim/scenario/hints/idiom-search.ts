/** Recognises the idioms that a key or a value refers to. */
import type { LanguageSection } from '../spelling/section.ts';
import { splitWords } from '../text/suggest.ts';
import { type Idiom, IDIOMS } from './idioms.ts';
import { UNMODELLED_CONCEPTS } from './unmodelled-concepts.ts';

const CHARACTERS_MAX = 300;

/** The words of a text, without their endings. */
export function listStems(text: string): readonly string[] {
  return splitWords(text.slice(0, CHARACTERS_MAX).replaceAll(/\W/g, ' ')).map((word) =>
    word.replace(/(?<=...)(?:ing|ed|es|e|s)$/, ''),
  );
}

export function listIdioms({
  section,
  key,
}: {
  readonly section: LanguageSection;
  readonly key: string;
}): readonly string[] {
  const written = listStems(key);
  const isWritten = (term: string): boolean => listStems(term).every((word) => written.includes(word));
  return [...IDIOMS, ...UNMODELLED_CONCEPTS]
    .filter((idiom) => listSections(idiom).some((name) => `${section.name}.`.startsWith(`${name}.`)))
    .filter(({ words }) => words.split(' ').some(isWritten))
    .map(describeIdiom);
}

function listSections({ within, workloads }: Idiom): readonly string[] {
  return within ?? (workloads === undefined ? ['chaos'] : ['chaos', 'workloads']);
}

export function listIdiomLines({ topLevel = [], workloads, step }: Idiom): readonly string[] {
  return [
    ...topLevel,
    ...(workloads ? [`workloads: [${workloads}]`] : []),
    ...(step ? [`chaos: [${step}]`] : []),
  ];
}

function describeIdiom(idiom: Idiom): string {
  const lines = listIdiomLines(idiom);
  return lines.length === 0 ? idiom.meaning : [`${idiom.meaning}:`, ...lines].join('\n    ');
}
