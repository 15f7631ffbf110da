/** Joins and takes apart finished sentences. */

/** Joins two sentences with "and". The second must not begin with the name of a node. */
export function joinClauses(first: string, second: string): string {
  return `${first.slice(0, -1)}, and ${toClause(second)}`;
}

/** A sentence for a place that has its own punctuation, such as a title. */
export function omitFullStop(sentence: string): string {
  return sentence.endsWith('.') ? sentence.slice(0, -1) : sentence;
}

/** A sentence as the second part of another. It must not begin with the name of a node. */
export function toClause(sentence: string): string {
  return sentence.replace(/^[A-Z](?=[a-z ])/, (letter) => letter.toLowerCase());
}

export interface ProsePart {
  readonly text: string;
  /** The part was in quotes, which `text` omits. */
  readonly isName: boolean;
}

/** Splits prose at its quoted names, so that a page can set them in code type. */
export function splitAtNames(prose: string): readonly ProsePart[] {
  return prose
    .split(/(?<![^\s([])"([^"\n]+)"(?![\p{L}\p{N}])/u)
    .map((text, index) => ({ text, isName: index % 2 === 1 }))
    .filter(({ text }) => text !== '');
}

export function extractFirstSentence(text: string): string {
  return /^.*?[.!?](?=\s|$)/s.exec(text)?.[0] ?? text;
}

/** Joins the sentences that are there. */
export function joinPresent(...sentences: readonly (string | false | undefined)[]): string {
  return sentences.filter(Boolean).join(' ');
}
