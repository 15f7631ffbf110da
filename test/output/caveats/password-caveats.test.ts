import { expect, test } from 'vitest';
import { listPasswordCaveats } from '../../../sim/output/caveats/password-caveats.ts';
import { loaded } from '../../scenario/a-file.ts';

test.each([
  [['-q change_password guest other'], 1],
  [['delete_user guest', 'add_user guest other'], 1],
  [['delete_user guest'], 0],
  [['add_user app other'], 0],
])('%j has %i caveats about passwords', (commands, count) => {
  const chaos = commands.map((rabbitmqctl) => ({ at: '1s', rabbitmqctl }));
  expect(listPasswordCaveats(loaded(JSON.stringify({ name: 't', nodes: ['a'], chaos })))).toHaveLength(count);
});
