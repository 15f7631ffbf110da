// Each row of the table of broker settings works from the scenario to the file of a real broker.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, expectTypeOf, test } from 'vitest';
import { parse } from '../../sim/inputs/load.ts';
import { notModelledYet } from '../../sim/scenario/checks/not-modelled.ts';
import type { SettingFields } from '../../sim/catalog/versions/settings/row.ts';
import { type RowField, settingRows } from '../../sim/catalog/versions/settings/rows.ts';
import { getVersion } from '../../sim/catalog/versions/versions.ts';

const modelled = settingRows.filter(([key]) => !notModelledYet.has(`config ${key}`));

// The type check fails unless every field has a row.
type NoKey = 'queueOptions' | 'ignoresPartitions' | 'queuesTimeConsumers' | 'frameMinBytes';
type SharedByRows = 'wal' | 'mqtt' | 'deniedFeatures' | 'permits';
type WithOwnReader =
  | 'discovery'
  | 'cleanupBackend'
  | 'classicQueueVersion'
  | 'membershipReconciliation'
  | 'nodeTags'
  | 'memberPlacementTag'
  | 'defaultQueueType';
type WithoutRow = Exclude<keyof SettingFields, RowField | NoKey | SharedByRows | WithOwnReader>;
expectTypeOf<never>().toEqualTypeOf<WithoutRow>();

test('a run reads the field of every row', () => {
  const code = [
    'sim/world',
    'sim/rabbitmq',
    'sim/clients',
    'sim/kubernetes',
    'sim/engine',
    'sim/scenario/build',
    'sim/scenario/predictions',
  ]
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) => `${folder}/${file}`),
    )
    .filter((file) => file.endsWith('.ts'))
    .map((file) => readFileSync(file, 'utf8'))
    .join('');
  const unread = modelled.filter(([, { field }]) => field !== undefined && !code.includes(field));
  expect(unread.map(([key]) => key)).toEqual([]);
});

test.each(modelled)('%s is written as it was read', (key, { read, write, file, since = '4.2' }) => {
  const rabbitmq = since.startsWith('4') ? since : '4.2';
  const { defaults } = getVersion(rabbitmq);
  const expected = read('', defaults);
  if (typeof expected !== 'string') throw new Error('an empty value is accepted');
  // The error for a choice ends in one of its values.
  const samples = [0.5, 700, 7, 70_000, true, expected.split(' ').at(-1)!, write(defaults) ?? ''];
  const value = samples.find((each) => typeof read(each, defaults) !== 'string');
  const section = file === undefined ? 'config' : 'advanced_config';
  const [scenario] = parse(JSON.stringify({ name: 'a', rabbitmq, nodes: 1, [section]: { [key]: value } }));
  expect(String(write(scenario!.nodes[0]!.config))).toBe(String(value));
});
