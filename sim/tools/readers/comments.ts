/** Blanks the comments of a file, so that no search for a word finds one. Offsets and line numbers stay. */

/** Strings are matched first, because they may contain the sign of a comment. */
const STRING = String.raw`"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'`;
const HASH = String.raw`(?<!\S)#.*`;
/** After another character, the slashes belong to a URL, a glob or a regular expression. */
const SLASHES = String.raw`(?<![^\s;{}(),])(?://.*|/\*[^]*?\*/)`;
const DOCSTRING = String.raw`(?<=^\s{0,40})(?:"""[^]*?"""|'''[^]*?''')`;

function matchComments(comment: string, kept = STRING): RegExp {
  return new RegExp(`(${comment})|${kept}`, 'gm');
}

/** By file name. Prose and JSON have no comments. */
const SYNTAXES: readonly (readonly [name: RegExp, tokens: RegExp | null])[] = [
  [/\.(?:md|txt|json)$/, null],
  [
    /\.(?:[cm]?[jt]s|[jt]sx|java|kts?|scala|groovy|gradle|cs|go|rs)$/,
    matchComments(SLASHES, `${STRING}|\`[^\`]*\``),
  ],
  [/\.(?:php|tf|hcl|jsonnet)$/, matchComments(String.raw`${SLASHES}|(?<!\S)#(?!\[).*`)],
  [/\.py$/, matchComments(`#.*|${DOCSTRING}`, `"""[^]*?"""|'''[^]*?'''|${STRING}`)],
  [/\.xml$/, /(<!--[^]*?-->)/g],
  [/\.config$/, matchComments('%.*')],
  [/\.(?:conf|properties)$|Dockerfile$/, /^[ \t]*(#.*)/gm],
  [/./, matchComments(HASH)],
];

/** Removes the strings of source code that have several words. */
export function dropSentences(code: string): string {
  return code.replaceAll(new RegExp(STRING, 'g'), (text) => (/\w \w/.test(text) ? '""' : text));
}

export function blankComments(file: string, text: string): string {
  const [, tokens] = SYNTAXES.find(([name]) => name.test(file))!;
  if (tokens === null) return text;
  return text.replaceAll(tokens, (token, comment?: string) =>
    comment === undefined ? token : token.replaceAll(/\S/g, ' '),
  );
}
