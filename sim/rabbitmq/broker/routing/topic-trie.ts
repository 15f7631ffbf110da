/**
 * Topic patterns as a tree of words (BRK-3). Matching a routing key only visits patterns that begin like the key.
 *
 * Keys and patterns consist of words between dots. `*` matches one word, and `#` matches any number of words, also
 * none. Two dots in a row make an empty word. Wildcards inside a word are ordinary characters.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';

class TrieNode<T> {
  readonly words = new Map<string, TrieNode<T>>();
  readonly values: T[] = [];
}

export class TopicTrie<T> {
  private readonly root = new TrieNode<T>();

  add(pattern: string, value: T): void {
    let node = this.root;
    for (const word of splitWords(pattern)) node = getOrInsert(node.words, word, () => new TrieNode<T>());
    node.values.push(value);
  }

  /** The values of all matching patterns, some more than once. The work is at most words times nodes. */
  match(routingKey: string): T[] {
    const found: T[] = [];
    collect(this.root, splitWords(routingKey), 0, found, new Map());
    return found;
  }
}

/**
 * Collects the values of matching patterns from `node` on. `tried` contains, for each `#`, the first word from which
 * the rest of the pattern has been tried. All later words have been tried, too.
 */
function collect<T>(
  node: TrieNode<T>,
  words: readonly string[],
  from: number,
  found: T[],
  tried: Map<TrieNode<T>, number>,
): void {
  if (from === words.length) found.push(...node.values);
  else {
    const literal = node.words.get(words[from]!);
    if (literal !== undefined) collect(literal, words, from + 1, found, tried);
    const star = node.words.get('*');
    if (star !== undefined) collect(star, words, from + 1, found, tried);
  }
  const hash = node.words.get('#');
  if (hash === undefined) return;
  const end = tried.get(hash) ?? words.length + 1;
  if (from >= end) return;
  tried.set(hash, from);
  for (let next = from; next < end; next++) collect(hash, words, next, found, tried);
}

/** Splits a text into words. An empty text has no words. */
function splitWords(text: string): string[] {
  return text === '' ? [] : text.split('.');
}
