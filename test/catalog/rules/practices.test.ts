import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { practiceNames, practices, standardPractices } from '../../../sim/catalog/rules/practices.ts';

test('the companions of a practice, and those that it precedes, are rows of the table', () => {
  const named = Object.values(practices).flatMap(({ comesWith = [], precedes = [] }) => [
    ...comesWith,
    ...precedes,
  ]);
  expect(practiceNames).toEqual(expect.arrayContaining(named));
});

test('each practice of the standard setup has a sign, or comes with another', () => {
  const companions = new Set(Object.values(practices).flatMap(({ comesWith = [] }) => comesWith));
  expect(standardPractices.filter((name) => !practices[name].signs && !companions.has(name))).toEqual([]);
});

test('the search for a fix compares no name of a practice', () => {
  const folder = 'sim/fixes/search';
  const comparison = new RegExp(`\\b(?:practice|name)!? [!=]== '(?:${practiceNames.join('|')})'`, 'g');
  const found = readdirSync(folder).flatMap(
    (file) => readFileSync(`${folder}/${file}`, 'utf8').match(comparison) ?? [],
  );
  expect(found).toEqual([]);
});
