/** How the searches of `explain` compare words. */

/** Older tutorials and `rabbitmqctl list_queues` still use these words. */
const FORMER_TERMS: Readonly<Record<string, string>> = { master: 'leader', slave: 'mirror' };
const FORMER_TERM = new RegExp(Object.keys(FORMER_TERMS).join('|'), 'g');

/** Returns the text in lower case, and in today's terms. Apply it to both the query and the searched text. */
export function normalizeTerms(text: string): string {
  return text.toLowerCase().replaceAll(FORMER_TERM, (term) => FORMER_TERMS[term]!);
}

/** Hyphens and underscores separate words, so `pause-minority` finds `pause_minority`. */
export function splitWords(text: string): readonly string[] {
  return normalizeTerms(text).match(/[\p{L}\d]+(?:\.\d+)*/gu) ?? [];
}
