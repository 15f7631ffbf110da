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

/** Practices that share their name with a setting, a strategy, a verb or a kind of edit, which the search does name. */
const HOMONYMS = new Set([
  'autoheal',
  'binding',
  'confirm_timeout',
  'confirms',
  'connection_timeout',
  'consumer',
  'mirrors',
  'pause_minority',
  'reconnect',
  'republish_nacked',
  'retry',
  'supervisor',
  'upgrade',
]);

test('the search for a fix names no practice', () => {
  const any = `(?:${practiceNames.join('|')})`;
  const mention = new RegExp(
    [
      `'(?:${practiceNames.filter((name) => !HOMONYMS.has(name)).join('|')})'`,
      `\\b(?:practice|name|part)!? [!=]== '${any}'`,
      `(?:[pP]ractices|comesWith|precedes)\\??\\.(?:includes|indexOf)\\('${any}'`,
      `\\b(?:practices|parts)\\.${any}\\b`,
    ].join('|'),
    'g',
  );
  const found = readdirSync('sim/fixes', { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) => readFileSync(`sim/fixes/${file}`, 'utf8').match(mention) ?? []);
  expect(found).toEqual([]);
});
