/** Edits a YAML or JSON text at the positions of its nodes, so that comments and layout stay as they are. */
import { isMap, isNode, isPair, isSeq, type Node, type Pair, type YAMLMap, type YAMLSeq } from 'yaml';

/** Replaces the characters from `start` up to `end`. */
export interface TextSplice {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** Insertions at one place keep their order. */
export function applySplices(text: string, splices: readonly TextSplice[]): string {
  let done = 0;
  let result = '';
  for (const splice of splices.toSorted((a, b) => a.start - b.start || a.end - b.end)) {
    result += text.slice(done, splice.start) + splice.text;
    done = Math.max(done, splice.end);
  }
  return result + text.slice(done);
}

export class YamlWriter {
  private readonly newline: string;

  constructor(private readonly text: string) {
    this.newline = text.includes('\r\n') ? '\r\n' : '\n';
  }

  replace(node: Node, value: string): TextSplice {
    return this.splice(findStart(node), this.findEnd(node), value);
  }

  assign(pair: Pair, value: string): TextSplice {
    const old = pair.value;
    const isInline = isNode(old) && findStart(old) < this.findEnd(old) && !isBlock(old);
    if (isInline) return this.replace(old, value);
    // The replacement stops before trailing blanks, because a comment after an empty value needs them.
    const end = this.text.slice(0, this.findEnd(pair)).trimEnd().length;
    return this.splice(this.findEnd(pair.key), end, `: ${value}`);
  }

  append(collection: YAMLMap | YAMLSeq, item: string, removed?: ReadonlySet<unknown>): TextSplice {
    const last: unknown = collection.items.findLast((each) => !removed?.has(each));
    if (last === undefined) return this.replace(collection, isMap(collection) ? `{ ${item} }` : `[${item}]`);
    const end = this.findEnd(last);
    if (collection.flow === true) return this.splice(end, end, `, ${item}`);
    return this.insertLines(collection, item, last);
  }

  /** Adds an item to a block, below the item `after`. Without that, it comes first. */
  insertLines(block: YAMLMap | YAMLSeq, item: string, after: unknown): TextSplice {
    const start = findStart(block);
    const lineBreak = this.newline + ' '.repeat(start - this.findLineStart(start));
    const lines = isSeq(block)
      ? `- ${item.replaceAll('\n', `${lineBreak}  `)}`
      : item.replaceAll('\n', lineBreak);
    if (after === undefined) return this.splice(start, start, lines + lineBreak);
    const end = this.findEnd(after);
    const lineEnd = end + this.text.slice(end).search(/\r?\n|$/);
    return this.splice(lineEnd, lineEnd, lineBreak + lines);
  }

  remove({ items, flow }: YAMLMap | YAMLSeq, removed: ReadonlySet<unknown>): readonly TextSplice[] {
    if (removed.size === 0) return [];
    const starts = items.map((item) => findStart(isPair(item) ? item.key : item));
    const firstKept = items.findIndex((item) => !removed.has(item));
    const lastKept = items.findLastIndex((item) => !removed.has(item));
    // The first key of a list entry shares its line with the dash, which has to stay.
    const followsDash =
      isPair(items[0]) && this.text.slice(this.findLineStart(starts[0]!), starts[0]).trim() !== '';
    return items.flatMap((item, index) => {
      if (!removed.has(item)) return [];
      const start = starts[index]!;
      const end = this.findEnd(item);
      if (flow === true ? index < lastKept : followsDash && index < firstKept)
        return this.splice(start, starts[index + 1]!, '');
      if (flow === true) return this.splice(index === 0 ? start : this.findEnd(items[index - 1]), end, '');
      if (followsDash && index === 0) return this.splice(start, end, '{}');
      const lineStart = this.findLineStart(isPair(item) ? start : this.text.lastIndexOf('-', start - 1));
      return this.splice(lineStart, this.text.indexOf('\n', end) + 1 || this.text.length, '');
    });
  }

  /** The end of the last value, before any comment or line break that the parser counts to a block. */
  private findEnd(node: unknown): number {
    if (isPair(node)) return Math.max(this.findEnd(node.key), this.findEnd(node.value));
    if (!isNode(node)) return 0;
    if (isBlock(node)) return this.findEnd(node.items.at(-1));
    const start = findStart(node);
    return start + this.text.slice(start, node.range![1]).trimEnd().length;
  }

  private findLineStart(offset: number): number {
    return offset === 0 ? 0 : this.text.lastIndexOf('\n', offset - 1) + 1;
  }

  private splice(start: number, end: number, text: string): TextSplice {
    return { start, end, text };
  }
}

function findStart(node: unknown): number {
  return (node as Node).range![0];
}

function isBlock(node: Node): node is YAMLMap | YAMLSeq {
  return (isMap(node) || isSeq(node)) && node.flow !== true;
}
