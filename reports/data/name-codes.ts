/**
 * Replaces the names in a minified ASCII program by their distance from the latest declaration. The minifier numbers
 * the names of each length in the order of their declarations, and most are used nearby. So the distances repeat and
 * compress well, while the names do not. Any other text also comes back unchanged.
 */
/** The minifier's digits. The first character of a name is the lowest digit, and is never a numeral. */
const DIGITS = 'etnriaoscludfpmhg_vybxSCwTEDOkAjMNPFILRzBVHUWGKqJYXZQ$1024368579';
const FIRST_DIGITS = 54;

/** The codes are the control characters. The text's own control characters follow `ESCAPE`. */
const ESCAPE = '\x7f';
const SERIES = [
  { nameLength: 2, middleCode: 4, distanceMax: 4 },
  { nameLength: 3, middleCode: 21, distanceMax: 10 },
] as const;

const NAME = String.raw`(?<![\w$])[A-Za-z_$][\w$]{1,2}(?![\w$])`;
const CONTROL = String.raw`[\0-\x08\x0b-\x1f\x7f]`;

export function encodeNames(program: string): string {
  const latest = new LatestNames();
  return program.replaceAll(new RegExp(`${NAME}|${CONTROL}`, 'g'), (token, at: number) => {
    const series = SERIES.find(({ nameLength }) => nameLength === token.length);
    if (series === undefined) return ESCAPE + token;
    const distance = latest.measureDistance(token);
    latest.follow(token, program, at);
    return Math.abs(distance) > series.distanceMax
      ? token
      : String.fromCharCode(series.middleCode + distance);
  });
}

export function decodeNames(encoded: string): string {
  const latest = new LatestNames();
  return encoded.replaceAll(new RegExp(`${NAME}|${ESCAPE}?${CONTROL}`, 'g'), (token, at: number) => {
    if (token.startsWith(ESCAPE)) return token.slice(1);
    const code = token.charCodeAt(0);
    const series = SERIES.find(({ middleCode, distanceMax }) => Math.abs(code - middleCode) <= distanceMax);
    const name = series === undefined ? token : latest.findName(series.nameLength, code - series.middleCode);
    latest.follow(name, encoded, at);
    return name;
  });
}

/** The name of each length that was declared last. */
class LatestNames {
  private readonly numbersByLength = [0, 0, 0, 0];

  measureDistance(name: string): number {
    return parseName(name) - this.numbersByLength[name.length]!;
  }

  findName(length: number, distance: number): string {
    return formatName(this.numbersByLength[length]! + distance, length);
  }

  /** The name at `at` counts as declared if it is a function's, or the next in its series. */
  follow(name: string, text: string, at: number): void {
    if (this.measureDistance(name) === 1 || text.endsWith('function ', at))
      this.numbersByLength[name.length] = parseName(name);
  }
}

function parseName(name: string): number {
  let higher = 0;
  for (let at = name.length - 1; at > 0; at -= 1) higher = higher * DIGITS.length + DIGITS.indexOf(name[at]!);
  return higher * FIRST_DIGITS + DIGITS.indexOf(name[0]!);
}

function formatName(number: number, length: number): string {
  let name = DIGITS[number % FIRST_DIGITS]!;
  let higher = Math.floor(number / FIRST_DIGITS);
  while (name.length < length) {
    name += DIGITS[higher % DIGITS.length]!;
    higher = Math.floor(higher / DIGITS.length);
  }
  return name;
}
