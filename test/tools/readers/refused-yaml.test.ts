// The readers of cluster files refuse YAML that would exhaust their memory or stack.
import { expect, test } from 'vitest';
import { readSettingsFile } from '../../../sim/tools/readers/project/settings-file.ts';

function levels(count: number, wrap: (alias: string) => string): string {
  const rows = Array.from({ length: count }, (_, at) => `x${at + 1}: &x${at + 1} ${wrap(`*x${at}`)}`);
  return ['x0: &x0 { a: b }', ...rows, ''].join('\n');
}

const nine = (alias: string): string => `[${Array<string>(9).fill(alias).join(', ')}]`;

const tooLarge = 'the file is too large once its aliases are expanded';

const refused = [
  ['aliases that multiply', levels(12, nine), tooLarge],
  ['merge keys that multiply', levels(12, (alias) => `{ <<: ${nine(alias)} }`), tooLarge],
  ['many documents that are each small enough', `${levels(4, nine)}---\n`.repeat(20), tooLarge],
  ['deep brackets', `a: ${'['.repeat(50_000)}`, 'the nesting is too deep'],
  ['deep block lists', `a:\n${'- '.repeat(50_000)}`, 'the nesting is too deep'],
  ['depth that only aliases create', levels(120, (alias) => `[${alias}]`), 'the nesting is too deep'],
  ['an alias inside its own anchor', 'a: &a [*a]\n', 'inside the node that it refers to'],
  ['an alias without an anchor', 'a: *b\n', 'unknown anchor'],
] as const;

test.each(refused)('manifests and Compose files with %s are refused', (_, text, message) => {
  for (const head of ['kind: RabbitmqCluster', 'services: { a: { image: rabbitmq } }'])
    expect(() => readSettingsFile({ file: 'f.yaml', text: `${head}\n${text}` })).toThrow(message);
});
