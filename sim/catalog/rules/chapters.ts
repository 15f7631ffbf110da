/**
 * The format of the registry's chapters. A chapter is a string in which each entry starts with its ID, followed by
 * indented lines. Double quotes represent the backticks around code.
 */
import { type Prevention, type PracticeName, practices } from './practices.ts';
import { type HazardId, isHazardId } from './hazard-id.ts';

/**
 * Chapters of 3.10, then of 4.3, of 4.0, and of upgrades. Rules of 3.10 hold later, too, unless a later rule replaces
 * them.
 */
export type Chapter =
  | 'OVR'
  | 'NET'
  | 'CLU'
  | 'PAR'
  | 'MIR'
  | 'BRK'
  | 'QQ'
  | 'CLI'
  | 'K'
  | 'C4'
  | 'Q4'
  | 'S4'
  | 'B4'
  | 'V40'
  | 'V44'
  | 'U'
  | 'KB'
  | 'MEM'
  | 'DSK'
  | 'MQ'
  | 'MJ'
  | 'SP'
  | 'A1'
  | 'DM';

/** Source of a statement: RabbitMQ's source, its documentation, reasoning, or a run of the real broker. */
export type Confidence = 'read' | 'documented' | 'inferred' | 'observed';

/** The impact of a hazard. `loss-by-design`: no publisher confirm guaranteed that the message was safe. */
export type HazardKind = 'loss' | 'loss-by-design' | 'duplicate' | 'reorder' | 'stall';

export interface Rule {
  readonly id: string;
  /** Position among all rules, for tables and bit sets. */
  readonly index: number;
  readonly chapter: Chapter;
  readonly title: string;
  readonly statement: string;
  /**
   * Places where RabbitMQ or Erlang decides by the rule, as `module:function/arity`, or the rules from which it
   * follows.
   */
  readonly source: string;
  readonly confidence: Confidence;
  /** True if the rule, or a number in it, has yet to be confirmed on a real broker. */
  readonly questioned: boolean;
  /** Ids of rules of 3.10 that this rule replaces in its version. */
  readonly replaces: readonly string[];
}

export interface Hazard {
  readonly id: HazardId;
  readonly index: number;
  readonly kind: HazardKind;
  readonly title: string;
  readonly conditions: string;
  readonly outcome: string;
  readonly preventedBy: string;
  /** The same ways one by one, the best first. */
  readonly ways: readonly Prevention[];
  /** What those ways need and an old release may lack, by the names in `additions.ts`. */
  readonly needs: readonly string[];
  /** Ids of the rules from which the outcome follows. */
  readonly rules: readonly string[];
  /** The equivalent hazard of an older version, which causes cite in every version; null if there is none. */
  readonly toldAs: string | null;
}

/** Texts about a hazard that can differ between versions. */
export type HazardWords = Pick<Hazard, 'conditions' | 'outcome' | 'preventedBy' | 'ways'>;

/** The lines of each entry of a text. */
export function splitEntries(text: string): readonly (readonly string[])[] {
  const entries = text
    .trim()
    .replaceAll('"', '`')
    .split(/\n(?! )/);
  return entries.map((entry) => entry.split(/\n +/));
}

/**
 * Parses the rules of a chapter. Each has three lines: title, statement and source. The source is followed by the
 * confidence, unless the rule was read in source code, and by the rules that it replaces.
 */
export function parseRules(chapter: string): readonly Omit<Rule, 'index'>[] {
  return splitEntries(chapter).map(([head = '', statement = '', origin = '']) => {
    const [, id = '', title = ''] = /^(\S+) (.*)$/.exec(head) ?? [];
    const [source = '', known = 'read', replaced = ''] = origin.split(' | ');
    return {
      id,
      chapter: id.replace(/-.*/, '') as Chapter,
      title,
      statement,
      source,
      confidence: known.replace('?', '') as Confidence,
      questioned: known.endsWith('?'),
      replaces: replaced.split(' ').slice(1),
    };
  });
}

/** The hazards of a chapter. The lines of a hazard have labels. */
export function parseHazards(chapter: string): readonly Omit<Hazard, 'index'>[] {
  return splitEntries(chapter).map(([head = '', ...lines]) => {
    const [, id = '', kind = '', title = ''] = /^(\S+) (\S+): (.*)$/.exec(head) ?? [];
    if (!isHazardId(id)) throw new Error(`hazard ${id} is missing from hazard-id.ts`);
    const { rules, needs, ...words } = parseLabelledLines(lines) as HazardWords & {
      readonly rules: string;
      readonly needs?: string;
    };
    return {
      id,
      kind: kind as HazardKind,
      title,
      toldAs: null,
      ...words,
      needs: needs?.split('; ') ?? [],
      rules: rules.split(' '),
    };
  });
}

/** Other texts of hazards, by the id of the hazard. */
export function parseHazardVariants(text: string): ReadonlyMap<string, Partial<HazardWords>> {
  return new Map(splitEntries(text).map(([id = '', ...lines]) => [id, parseLabelledLines(lines)]));
}

const fields: Readonly<Record<string, Exclude<keyof Hazard, 'ways'>>> = {
  When: 'conditions',
  What: 'outcome',
  'Prevented by': 'preventedBy',
  Needs: 'needs',
  'Follows from': 'rules',
  'Told as': 'toldAs',
};

function parseLabelledLines(lines: readonly string[]): Partial<HazardWords> {
  const texts: Partial<Record<keyof Hazard, string>> = Object.fromEntries(
    lines.map((line) => {
      const end = line.indexOf(': ');
      return [fields[line.slice(0, end)], line.slice(end + 2)];
    }),
  );
  if (texts.preventedBy === undefined) return texts as Partial<HazardWords>;
  const found = texts.preventedBy.split('; ').map(parsePrevention);
  const preventedBy = found.map(({ text }) => text).join('; ');
  return { ...(texts as Partial<HazardWords>), preventedBy, ways: found };
}

/** A way to prevent a hazard. A way that the program knows begins with its name in braces. */
function parsePrevention(written: string): Prevention {
  const [, name, own, rest = ''] = /^\{(\w+)(?:: ([^}]+))?\}(.*)$/.exec(written) ?? [];
  if (name === undefined) return { kind: null, text: written };
  if (!Object.hasOwn(practices, name)) throw new Error(`no way to prevent a hazard is called ${name}`);
  const kind = name as PracticeName;
  return { kind, text: `${own ?? practices[kind].text}${rest}` };
}
