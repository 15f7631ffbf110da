/** Shortens a name so that it cannot be taken for another. */
import { measureWidth } from './width.ts';

const CUT = '…';

/** What is kept of a name: its two ends, or a piece from its middle. */
type NameParts = readonly [head: string, tail: string] | readonly [head: '', middle: string, tail: ''];

/** `names` has all the names that it must differ from, and the name itself. */
export function shortenName(name: string, columns: number, names: readonly string[]): string {
  if (measureWidth(name) <= columns) return name;
  const others = names.filter((other) => other !== name);
  const characters = [...name];
  for (const parts of listCuts(characters, columns))
    if (!others.some((other) => matches(other, parts))) return parts.join(CUT);
  const number = `${CUT}#${names.indexOf(name) + 1}`;
  return takeColumns(characters, columns - number.length).join('') + number;
}

/** The most readable come first. Similar names mostly differ at their ends. */
function* listCuts(characters: readonly string[], columns: number): Generator<NameParts> {
  const keepEnds = (tailColumns: number): NameParts => [
    takeColumns(characters, columns - 1 - tailColumns).join(''),
    takeColumns(characters.toReversed(), tailColumns).toReversed().join(''),
  ];
  const keepFrom = (start: number): NameParts => {
    const rest = characters.slice(start);
    return measureWidth(rest.join('')) < columns
      ? ['', rest.join('')]
      : ['', takeColumns(rest, columns - 2).join(''), ''];
  };
  yield keepEnds(Math.ceil((columns - 1) / 3));
  yield keepEnds(0);
  for (const [nth, character] of characters.entries())
    if (/[^\p{L}\p{N}]/u.test(character)) yield keepFrom(nth + 1);
  for (let tailColumns = 1; tailColumns < columns; tailColumns += 1) yield keepEnds(tailColumns);
  for (let start = 1; start < characters.length; start += 1) yield keepFrom(start);
}

function matches(name: string, parts: NameParts): boolean {
  return parts.length === 3 ? name.includes(parts[1]) : name.startsWith(parts[0]) && name.endsWith(parts[1]);
}

function takeColumns(characters: readonly string[], columns: number): readonly string[] {
  const taken = characters.slice(0, Math.max(0, columns));
  while (taken.length > 0 && measureWidth(taken.join('')) > columns) taken.pop();
  return taken;
}
