// The tables of causes are private to their files, so this test reads their rows from the source.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { UNWITNESSED, WITNESSES } from '../../../../bench/checker/witness-table.ts';

const FOLDER = 'sim/analysis/causes/messages';
const source = readdirSync(FOLDER)
  .map((file) => readFileSync(`${FOLDER}/${file}`, 'utf8'))
  .join('');
const rows = [...source.matchAll(/(\w+)(?:',|: \{)\s+identity: (\[.*?\])/g)];
const identities = new Map(rows.map(([, kind, identity]) => [kind!, identity]));

test('each row states its identity right after its kind, and rows of one kind agree in it', () => {
  expect(source.match(/identity: \[/g)).toHaveLength(rows.length);
  expect(
    [...source.matchAll(/(?<!return \{ )\bkind: '(\w+)',(?!\s+identity)/g)].map(([, kind]) => kind),
  ).toEqual([]);
  expect(rows.filter(([, kind, identity]) => identities.get(kind!) !== identity).map(([row]) => row)).toEqual(
    [],
  );
});

test('each kind has a witness, apart from a list that may only shrink', () => {
  expect([...Object.keys(WITNESSES), ...UNWITNESSED].toSorted()).toEqual([...identities.keys()].toSorted());
  expect(UNWITNESSED.length).toBe(28);
});
