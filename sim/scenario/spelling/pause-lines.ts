/**
 * `pause_if_all_down` as `rabbitmq.conf` spells it: one line for the strategy, one for each node, one for `recover`.
 */
import { isMap, isScalar, isSeq, type Node, type Pair, YAMLMap, YAMLSeq } from 'yaml';
import { copyPosition, readKeyText, type SourceDocument } from '../text/document.ts';
import { PAUSE_LINE } from '../values/spellings.ts';

const KEY = 'cluster_partition_handling';

/** Keeps the lines, because `--set` or a matrix may choose the strategy later. Other strategies ignore them. */
export class PauseLines {
  private readonly values = new Map<string, unknown>();
  private folded: YAMLMap | undefined;

  constructor(private readonly document: SourceDocument) {}

  /** Replaces the lines by the map of the manual. Returns true if the document had any. */
  fold(root: YAMLMap): boolean {
    const strategy = root.items.find((pair) => readKeyText(pair) === KEY);
    if (strategy === undefined) return false;
    for (const map of [root, root.get('config')]) if (isMap(map)) this.takeLines(map);
    if (this.values.size === 0) return false;
    const { value } = strategy;
    if (value === this.folded || (isScalar(value) && value.value === 'pause_if_all_down'))
      this.replace(strategy);
    return true;
  }

  private takeLines(map: YAMLMap): void {
    const lines = map.items.filter((pair) => PAUSE_LINE.test(readKeyText(pair) ?? ''));
    for (const pair of lines) this.values.set(readKeyText(pair)!, pair.value);
    map.items = map.items.filter((pair) => !lines.includes(pair));
  }

  private replace(strategy: Pair): void {
    const place = <Created extends Node>(node: Created): Created => {
      copyPosition(this.document, strategy.value as Node, node);
      return node;
    };
    const createKey = (text: string): Node => place(this.document.yaml.createNode(text));
    const nodes = place(new YAMLSeq());
    const settings = place(new YAMLMap());
    settings.set(createKey('nodes'), nodes);
    for (const [key, value] of this.values) {
      if (key.endsWith('.recover')) settings.set(createKey('recover'), value);
      else nodes.items.push(...(isSeq(value) ? value.items : [value]));
    }
    this.folded = place(new YAMLMap());
    this.folded.set(createKey('pause_if_all_down'), settings);
    strategy.value = this.folded;
  }
}
