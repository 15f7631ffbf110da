import { expect, test } from 'vitest';
import { parseDocument, type YAMLMap } from 'yaml';
import { applySplices, YamlWriter } from '../../../sim/fixes/patch-file/yaml-writer.ts';

test.each([
  ['for:', 'for: 9s'],
  ['for :\nat: 1s', 'for: 9s\nat: 1s'],
  ['for:  # how long\r\nat: 1s', 'for: 9s  # how long\r\nat: 1s'],
  ['for:\n# how long\nat: 1s', 'for: 9s\n# how long\nat: 1s'],
  ['for:\n  - 1s # how long', 'for: 9s # how long'],
  ['{ for: }', '{ for: 9s }'],
  ['{for:,at: 1s}', '{for: 9s,at: 1s}'],
  ['{for}', '{for: 9s}'],
])('a value assigned in %j keeps what follows it', (text, expected) => {
  const [pair] = (parseDocument(text).contents as YAMLMap).items;
  expect(applySplices(text, [new YamlWriter(text).assign(pair!, '9s')])).toBe(expected);
});
