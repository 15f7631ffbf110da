// Writes secrets in every style of YAML, at every place that can hold one. Redaction must remove them and nothing else.
import process from 'node:process';
import { isDeepStrictEqual } from 'node:util';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Document, isCollection, isScalar, type Node, Scalar, visit } from 'yaml';
import { redactScenarioText } from '../../sim/scenario/redaction/scenario-text.ts';
import { type Data, readYaml, tryReadYaml } from '../../sim/scenario/text/document.ts';
import { loadText, simulate } from '../simulation.ts';
import { BROKERS, LOST_QUORUM, PODS } from '../app/cli/planted-secrets.ts';

const SEED = Number(process.env['WATERSHIP_SEED'] ?? 1);

const choice = fc.record({
  style: fc.constantFrom(
    Scalar.PLAIN,
    Scalar.QUOTE_SINGLE,
    Scalar.QUOTE_DOUBLE,
    Scalar.BLOCK_LITERAL,
    Scalar.BLOCK_FOLDED,
  ),
  isFlow: fc.constantFrom(true, false, false),
  isAlias: fc.boolean(),
  extra: fc.constantFrom('', '', 'anchor', 'tag', 'comment', 'blank line'),
});

/** What follows a secret that is a whole value. */
const tail = fc.constantFrom(
  '',
  '\n',
  '\n\n',
  '\nPLANTED\n',
  ' PLANTED and PLANTED',
  `: '"#, PLANTED}]\\`,
  '|',
);

const layout = fc.record({
  choices: fc.array(choice, { minLength: 7, maxLength: 40 }),
  tail,
  lineWidth: fc.constantFrom(0, 30, 60),
  indent: fc.constantFrom(2, 4),
  indentSeq: fc.boolean(),
  lineEnd: fc.constantFrom('\n', '\r\n'),
});

type Layout = typeof layout extends fc.Arbitrary<infer Drawn> ? Drawn : never;

function restyle(text: string, { choices, tail: ending, lineEnd, ...options }: Layout): string {
  const document = new Document(readYaml('', text));
  // Its anchor has been expanded.
  document.delete('x-traced');
  const anchored = new Map<string, Scalar>();
  let count = 0;
  visit(document, (key, node): Node | undefined => {
    const { style, isFlow, isAlias, extra } = choices[count++ % choices.length]!;
    if (isCollection(node) && node !== document.contents) node.flow = isFlow;
    if (key === 'key' || !isScalar(node) || !String(node.value).includes('PLANTED')) return undefined;
    const value = String(node.value).replace(/^PLANTED[\w-]*$/, (secret) => secret + ending);
    const first = anchored.get(value);
    if (first && isAlias) return document.createAlias(first);
    anchored.set(value, Object.assign(node, { value, type: style }));
    if (extra === 'anchor') node.anchor = `own${count}`;
    if (extra === 'tag') node.tag = 'tag:yaml.org,2002:str';
    if (extra === 'comment') node.comment = ' password: PLANTED-before';
    if (extra === 'blank line') node.spaceBefore = true;
    return undefined;
  });
  const restyled = document.toString(options).replaceAll('\n', lineEnd);
  // The library writes some narrow lines wrongly.
  fc.pre(isDeepStrictEqual(tryReadYaml(restyled), document.toJS()));
  return restyled;
}

/** The data with one mark in place of each value that has a secret or a placeholder. */
function markSecrets(data: Data): unknown {
  return JSON.parse(JSON.stringify(data), (key, value: unknown) =>
    // A header by which an exchange hashes is replaced by its hash.
    key === 'x-api-key' || (typeof value === 'string' && /PLANTED|REDACTED/.test(value)) ? 'secret' : value,
  );
}

function observe(text: string): unknown {
  const { result } = simulate(loadText('t.yaml', text, { allowUnmodelled: true })[0]!);
  expect(JSON.stringify(result)).not.toContain('PLANTED');
  const { verdict, messages, by_queue: byQueue, expectations, timeline } = result;
  return { verdict, messages, byQueue, expectations, timeline };
}

const SCENARIOS = Object.entries({ BROKERS, PODS, LOST_QUORUM });

test.each(SCENARIOS)('%s keeps its structure and its lines', (_, scenario) => {
  fc.assert(
    fc.property(layout, (drawn) => {
      const text = restyle(scenario, drawn);
      const redacted = redactScenarioText(text);
      expect(redacted).not.toContain('PLANTED');
      expect(markSecrets(readYaml('', redacted))).toEqual(markSecrets(readYaml('', text)));
      expect(redacted.split('\n').length).toBe(text.split('\n').length);
    }),
    { seed: SEED, numRuns: 60, endOnFailure: true },
  );
});

test.each(SCENARIOS)('%s gives the same run', (_, scenario) => {
  fc.assert(
    fc.property(layout, (drawn) => {
      const text = restyle(scenario, drawn);
      expect(observe(redactScenarioText(text))).toEqual(observe(text));
    }),
    { seed: SEED, numRuns: 8, endOnFailure: true },
  );
});
