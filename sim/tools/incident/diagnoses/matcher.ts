/** Matches hundreds of formats at given places in a text. It tries only those that begin with the letters there. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';

export interface Match<Owner> {
  readonly owner: Owner;
  /** The position of the format among those of its owner. */
  readonly nth: number;
  readonly at: number;
  readonly groups: Readonly<Record<string, string | undefined>>;
}

interface PatternCandidate<Owner> {
  readonly owner: Owner;
  readonly nth: number;
  readonly sticky: RegExp;
  /** Text that every match contains. */
  readonly required: string;
}

const keyCharacters = 3;
/** Characters without a special meaning, up to the first one that is optional or repeated. */
const literalStart = /^(?:(?:[^\\^$.*+?()[\]{}|]|\\[^\w])(?![?*{]))+/;

export class SignatureMatcher<Owner> {
  private readonly byStart = new Map<string, PatternCandidate<Owner>[]>();
  private readonly withoutFixedStart: PatternCandidate<Owner>[] = [];

  constructor(table: readonly (readonly [Owner, readonly RegExp[]])[]) {
    for (const [owner, formats] of table)
      for (const [nth, { source }] of formats.entries()) {
        const key = (literalStart.exec(source)?.[0] ?? '').replaceAll(/\\(.)/g, '$1').slice(0, keyCharacters);
        const candidates =
          key.length < keyCharacters ? this.withoutFixedStart : getOrInsert(this.byStart, key, () => []);
        candidates.push({ owner, nth, sticky: new RegExp(source, 'y'), required: findRequiredText(source) });
      }
  }

  /** The first match of each format. */
  match(text: string, starts: readonly number[]): readonly Match<Owner>[] {
    const found = new Map<PatternCandidate<Owner>, Match<Owner>>();
    // A crash report has hundreds of starts, and these formats would be tried at each.
    const floating = this.withoutFixedStart.filter(({ required }) => text.includes(required));
    for (const at of starts)
      for (const candidates of [this.byStart.get(text.slice(at, at + keyCharacters)) ?? [], floating])
        for (const candidate of candidates) {
          const { owner, nth, sticky } = candidate;
          sticky.lastIndex = at;
          const match = found.has(candidate) ? null : sticky.exec(text);
          if (match !== null) found.set(candidate, { owner, nth, at, groups: match.groups ?? {} });
        }
    return [...found.values()];
  }
}

/** The longest literal run of a pattern outside its groups; empty if the pattern has alternatives at the top. */
function findRequiredText(source: string): string {
  let flat = source.replaceAll(/\\./g, '.').replaceAll(/\[[^\]]*\]/g, '.');
  while (flat.includes('(')) flat = flat.replaceAll(/\([^()]*\)/g, '.');
  if (flat.includes('|')) return '';
  const runs = flat.split(/.(?:[?*]|\{[\d,]+\})\??|[.+^$?]/);
  return runs.reduce((longest, run) => (run.length > longest.length ? run : longest));
}
