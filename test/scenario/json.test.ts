// The JSON reader, which keeps places, accepts exactly valid JSON and returns the same data as JSON.parse.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { createOrigin, readDocument, toData, type SourceDocument } from '../../sim/scenario/text/document.ts';
import { readJson } from '../../sim/scenario/text/json.ts';
import { ScenarioError } from '../../sim/scenario/problem.ts';

function read(text: string): unknown {
  const document = readDocument('x', '{}');
  const node = readJson(createOrigin('x.json', text), text);
  document.yaml.contents = node as typeof document.yaml.contents;
  return toData(document satisfies SourceDocument);
}

/** The data of a text, or `refused`. A document is stricter than JSON: no map may have a key twice. */
function outcome(action: () => unknown): unknown {
  try {
    return JSON.stringify(action());
  } catch (error) {
    if (error instanceof SyntaxError || error instanceof ScenarioError) return 'refused';
    throw error;
  }
}

test('the JSON reader returns the same data as JSON.parse', () => {
  fc.assert(
    fc.property(
      fc.json({ maxDepth: 5, noUnicodeString: false }).filter((text) => !text.includes('__proto__')),
      fc.constantFrom('', ' ', '\n', '\t\r\n'),
      (text, blanks) => {
        expect(read(blanks + text + blanks)).toEqual(JSON.parse(text));
      },
    ),
  );
});

test('the JSON reader refuses every text that JSON.parse refuses', () => {
  const piece = fc.constantFrom(
    '{',
    '}',
    '[',
    ']',
    ',',
    ':',
    '"',
    '\\',
    '1',
    '-',
    '.',
    'e',
    '0',
    'true',
    'null',
    ' ',
    'x',
    '\\u00',
    '"a"',
    '"b":',
    '\n',
    '\u0000',
  );
  fc.assert(
    fc.property(fc.array(piece, { maxLength: 12 }), (pieces) => {
      const text = pieces.join('');
      const theirs = outcome(() => JSON.parse(text) as unknown);
      const ours = outcome(() => read(text));
      // A text with a repeated key is valid JSON, but is refused here.
      const twice = /"([ab]?)":.*"\1":/s.test(text);
      expect([text, ours]).toEqual([text, twice && ours === 'refused' ? ours : theirs]);
    }),
    { numRuns: 3_000 },
  );
});
