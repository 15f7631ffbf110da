/** Writes a structure in a form that depends neither on its names nor on the order of its sets. */
import { getOrInsert } from '../../kernel/get-or-insert.ts';

export type StructureTerm =
  | string
  | { readonly name: string }
  | { readonly parts: readonly StructureTerm[]; readonly isSet?: boolean };

/** Each round looks one reference further. A long chain would otherwise take as many rounds as it has links. */
const ROUNDS_MAX = 8;

/**
 * Numbers each name by how the facts use it (colour refinement), and names that remain alike in their given order. No
 * two names share a number, so equal forms prove equal structures. Symmetric structures can still get different forms.
 */
export function toCanonicalForm(facts: readonly StructureTerm[]): string {
  const uses = new Map<string, { fact: number; path: string }[]>();
  const collect = (term: StructureTerm, fact: number, path: string): void => {
    if (typeof term === 'string') return;
    if ('name' in term) return void getOrInsert(uses, term.name, () => []).push({ fact, path });
    term.parts.forEach((part, index) => collect(part, fact, `${path}/${term.isSet === true ? '' : index}`));
  };
  facts.forEach((fact, index) => collect(fact, index, ''));
  const indexes = new Map([...uses.keys()].map((name, index) => [name, index]));
  let colours = [...uses].map(() => 0);
  const format = (term: StructureTerm): string => {
    if (typeof term === 'string') return term;
    if ('name' in term) return `#${colours[indexes.get(term.name)!]}`;
    const parts = term.parts.map(format);
    return `(${(term.isSet === true ? parts.toSorted() : parts).join()})`;
  };
  for (let round = 0, known = 0; round < ROUNDS_MAX && new Set(colours).size > known; round++) {
    known = new Set(colours).size;
    const factRanks = rankTexts(facts.map(format));
    colours = rankTexts(
      [...uses.values()].map((own) =>
        own
          .map(({ fact, path }) => `${factRanks[fact]}${path}`)
          .toSorted()
          .join(),
      ),
    );
  }
  colours = rankTexts(colours.map((colour, index) => `${colour} ${String(index).padStart(9)}`));
  return format({ parts: facts, isSet: true });
}

function rankTexts(texts: readonly string[]): number[] {
  const ranks = new Map([...new Set(texts)].toSorted().map((text, rank) => [text, rank]));
  return texts.map((text) => ranks.get(text)!);
}
