import { expect, test } from 'vitest';
import { createOrigin } from '../../sim/scenario/text/document.ts';
import { readForeignYaml } from '../../sim/scenario/text/foreign-yaml.ts';

const read = (text: string): unknown[] =>
  readForeignYaml(createOrigin('f.yaml', text), { uniqueKeys: true }).map((document) => document.toJS());

test('own keys win over merged keys, and earlier merged maps over later ones', () => {
  const [data] = read('a: &a { x: 1, y: 1 }\nb: &b { y: 2, z: 2 }\nc: { x: 3, <<: [*a, *b] }\n');
  expect(data).toMatchObject({ c: { x: 3, y: 1, z: 2 } });
});

test('one anchor may be used by thousands of aliases', () => {
  const [data] = read(`a: &a { x: 1 }\nb: [${'*a, '.repeat(5_000)}]\n`) as [{ b: unknown[] }];
  expect(data.b).toHaveLength(5_000);
});

test('a duplicate key is reported at its position', () => {
  expect(() => read('a: 1\nb: 2\na: 3\n')).toThrow('f.yaml:3:1: duplicate key');
});
