// A cached "yes" is kept until the tables change. A "no" is checked again each time.
import { expect, test } from 'vitest';
import { CachedCheck } from '../../../sim/rabbitmq/metadata/cached-check.ts';
import { Simulation } from '../../../sim/kernel/virtual-clock.ts';
import { FakeDatabase } from '../broker/fake-database.ts';
import { facts, invariants } from './mnesia/world.ts';

test('a true fact is checked again only after the tables have changed', () => {
  const database = new FakeDatabase(new Simulation({ seed: 'facts' }), ['a']);
  let asked = 0;
  const isTrue = new CachedCheck(database, () => {
    asked += 1;
    return database.read(facts, 'it') === 'true';
  });
  expect([isTrue.holds(), isTrue.holds(), asked]).toEqual([false, false, 2]);
  database.put(facts, 'it', 'true');
  expect([isTrue.holds(), isTrue.holds(), asked]).toEqual([true, true, 3]);
  database.put(invariants, 'another', 'table');
  expect([isTrue.holds(), isTrue.holds(), asked]).toEqual([true, true, 4]);
  database.put(facts, 'it', undefined);
  expect([isTrue.holds(), asked]).toEqual([false, 5]);
});
