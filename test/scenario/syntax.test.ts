// RabbitMQ's values and pasted text can break YAML. The error explains the mistake where it stands, not where YAML
// notices it.
import { expect, test } from 'vitest';
import { readYaml } from '../../sim/scenario/text/document.ts';
import { loadFile } from '../simulation.ts';
import { base, loaded, reported } from './a-file.ts';

const cases: readonly (readonly [what: string, addition: string, reported: RegExp])[] = [
  [
    'a routing key # in brackets',
    'bindings: [{ source: amq.topic, destination: q, routing_key: # }]\n',
    /^5:62 this starts a comment, .* \| quote strings that start with #$/,
  ],
  [
    'a routing key # on a line of its own',
    'bindings:\n  - source: amq.topic\n    destination: q\n    routing_key: #\n',
    /^8:5 expected a string, not nothing \| quote strings that start with #$/,
  ],
  ['a routing key *', 'bindings: [{ routing_key: *.error }]\n', /^5:27 .* \| quote strings .*: "\*\.error"$/],
  [
    'a pattern in double quotes',
    'policies: [{ pattern: "^ha\\." }]\n',
    /^5:27 .*\\\. .*\| use single quotes/,
  ],
  ['a pattern with brackets', 'policies:\n  - pattern: [ab]+\n', /^6:18 .* \| .* wrap it in single quotes/],
  [
    'a command line with JSON',
    'chaos:\n  - rabbitmqctl: set_policy ha "^ha" \'{"ha-mode": "all"}\'\n',
    /^6:18 .* \| .* wrap it in single quotes/,
  ],
  ['a bracket that stays open', 'workloads: [{ name: p }\nsettle: 1s\n', /^5:12 unclosed bracket \(\[\)/],
  ['a bracket too many', 'chaos:\n  - { at: 1s, cut: [a, b]] }\n', /^6:26 unmatched bracket \(\]\)$/],
  ['a bracket closed by another', 'chaos: [{ at: 1s, cut: [a, b }]\n', /^5:24 unclosed bracket \(\[\)/],
  ['a quote that stays open', 'description: "x\nsettle: 1s\n', /^5:14 unclosed quote \("\)$/],
  ['half a key', 'sett\nseed: 1\n', /^5:1 expected a colon and a value after this key$/],
  [
    'a key too far to the right',
    ' seed: 1\n',
    /^5:2 this key is not aligned with its siblings \| "queues" on line 3 starts in column 1, but this/,
  ],
  [
    'a key too far to the left',
    'workloads:\n  - name: p\n   publish: {}\n',
    /^7:4 this key .* \| "name" on line 6 starts in column 5, but this one starts in column 4$/,
  ],
  [
    'keys too far to the right',
    'workloads:\n  - name: p\n    publish:\n     rate: 1/s\n      stop: 1s\n',
    /^9:7 this key .* \| "rate" on line 8 starts in column 6/,
  ],
  [
    'a hyphen too far to the left',
    'workloads:\n  - name: p\n- name: c\n',
    /^7:1 this list item .* \| the item on line 6 starts in column 3, but this one starts in column 1$/,
  ],
  [
    'a hyphen without a space',
    'workloads:\n  - name: p\n  -name: c\n',
    /^7:3 expected a space .* write - name: /,
  ],
  ['a colon in a text', 'description: Two nodes: a test\n', /^5:14 this string contains a colon/],
  ['a missing comma', 'links: [{ between: [a, b] loss: 5% }]\n', /^5:27 missing comma$/],
  ['a bracket too many at the end', 'links: [{ loss: 5% }]]\n', /^5:22 unmatched bracket \(\]\)$/],
  ['an equals sign', 'settle = 1s\n', /^5:1 .* \| YAML uses a colon after the key: "settle: \.\.\."$/],
  [
    'a conflict of git',
    '<<<<<<< HEAD\nsettle: 1s\n=======\n>>>>>>> x\n',
    /^5:1 this line is a Git merge conflict marker/,
  ],
  ['no space behind a colon', 'settle:1s\n', /\| add a space after the colon: "settle: \.\.\."$/],
  ['no space behind a colon in brackets', 'links: [{ loss:5% }]\n', /"loss:5%" \| add a space after/],
  [
    'a no-break space',
    'links:\n  - loss:\u00a05%\n    jitter: 1ms\n',
    /^6:10 .*U\+00A0.* looks like a space/,
  ],
  ['a no-break space in brackets', 'links: [{ loss:\u00a05% }]\n', /^5:11 .*U\+00A0.* looks like a space/],
  ['a dash of a word processor', 'links:\n  \u2013 loss: 5%\n', /^6:3 .*U\+2013.* looks like a hyphen/],
  [
    'the quotes of a word processor',
    'policies: [{ pattern: \u201c^ha\u201d }]\n',
    /^5:23 YAML does not recognise typographic quotes \(U\+201C\)/,
  ],
];

test.each(cases)(
  'the error for pasted or misquoted text names the real mistake: %s',
  (_, addition, expected) => {
    expect(reported(base + addition)[0]).toMatch(expected);
  },
);

test.each([
  ['a tab', 'workloads:\n\t- name: p\n  - name: c\n'],
  ['a missing colon', 'workloads\n  - name: p\n    consume: {}\n'],
  ['a wrong indentation', 'workloads:\n  - name: p\n   publish:\n      rate: 1/s\n     stop: 1s\n'],
])('errors that follow from %s are not told', (_, addition) => {
  expect(reported(base + addition)).toHaveLength(1);
});

test('texts of several lines have no indentation of their own', () => {
  const texts = 'description: |\n  a: b\n    c: d\nworkloads: []\nlinks: [\n a, b ]\nsettle 1s\n';
  expect(reported(base + texts)).toMatchInlineSnapshot(`
    [
      "11:1 expected a colon and a value after this key",
    ]
  `);
  expect(reported(`${base}description: >\n    Two: nodes\n      one: queue\nsettle 1s\n`))
    .toMatchInlineSnapshot(`
    [
      "8:1 expected a colon and a value after this key",
    ]
  `);
});

test('one wrong quote is one error', () => {
  expect(reported(`${base}chaos: [{ rabbitmqctl: "set_policy "a" '{"b": 1}'", on: a }]\n`)).toHaveLength(1);
});

test.each([
  ['exchanges: [{ name: a, arguments: { x-message-ttl: 60,000 } }]', '60000'],
  ['limits: { events: 1,000,000, time: 1h }', '1000000'],
  ['workloads: [{ name: p, publish: { headers: { x-delay: 15, 000 } } }]', '15000'],
  ['workloads: [{ name: p, publish: { rate: 1,500/s } }]', '1500/s'],
  ['config: { vm_memory_high_watermark.relative: 0,4 }', '0.4'],
  [
    'workloads:\n  - name: p\n    publish:\n      headers:\n        x-delay: 15,000',
    '15000, or put it in quotes if it is text',
  ],
  ['expect: { outage: < 1,500ms }', '< 1500ms'],
])('a comma in a number is refused in %s', (line, meant) => {
  expect(reported(`${base}${line}\n`).map((each) => each.split(' | ')[1])).toEqual([`write ${meant}`]);
});

test('commas between numbers are valid in a list, and before a key that has a value', () => {
  expect(readYaml('', '{ a: [15,100], b: 15,404: x }')).toEqual({ a: [15, 100], b: 15, 404: 'x' });
});

test('typographic marks inside a text are part of the text', () => {
  const text = 'Says \u201cyes\u201d, then [none]: a\u00a0#1 \u2013 truly';
  expect(loaded(`${base}description: "${text}"\n`).description).toBe(text);
  expect(loaded(`${base}description: \u201cYes\u201d or \u201cno\u201d\n`).description).toContain('or');
});

test.each([
  ['around the scenario', (text: string) => `\`\`\`yaml\n${text}\`\`\`\n`, 1],
  ['with the text before it', (text: string) => `Try this\n\`\`\`\n${text}\`\`\`\nThanks\n`, 2],
  ['of tildes', (text: string) => `~~~\n${text}~~~\n`, 1],
  ['only at the end', (text: string) => `${text}\`\`\`\n`, base.split('\n').length],
] as const)('a code fence of Markdown %s is one error, at its first line', (_, fenced, line) => {
  const found = reported(fenced(base));
  expect(found).toHaveLength(1);
  expect(found[0]).toMatch(new RegExp(`^${line}:1 .*Markdown`));
});

test('a code fence inside a text is part of the text', () => {
  const text = 'As in\n```\nx\n```\n';
  expect(loaded(`${base}description: |\n  As in\n  \`\`\`\n  x\n  \`\`\`\n`).description).toBe(text);
});

test('no-break spaces after colons are one error, although YAML reads one text', () => {
  expect(reported('name:\u00A0t\nnodes:\u00A0[a]\n')).toMatchInlineSnapshot(`
    [
      "1:6 this character (U+00A0) looks like a space, but is not one",
    ]
  `);
});

test('the errors for a folder, an empty file and a file of comments say what the file is', () => {
  expect(() => loadFile(import.meta.dirname)).toThrow('it is a directory');
  expect(reported('')[0]).toMatchInlineSnapshot(
    `"1:1 the file is empty: expected a YAML map with at least "name" and "nodes""`,
  );
  expect(reported('# to do\n')[0]).toContain('the file is empty');
});
