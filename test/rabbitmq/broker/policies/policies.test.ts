/**
 * Promise: a queue has the policy with the highest priority among those whose pattern matches, and leaders hear of
 * changes (CLU-26).
 */
import { describe, expect, test } from 'vitest';
import {
  clearPolicy,
  listPolicies,
  setPolicy,
  type PolicyRecord,
} from '../../../../sim/rabbitmq/broker/policies/policies.ts';
import { mergeDefinitions } from '../../../../sim/rabbitmq/broker/policies/operator-policies.ts';
import { rabbitDurableQueue, rabbitQueue } from '../../../../sim/rabbitmq/broker/queue-record.ts';
import { BrokerWorld } from '../world.ts';

function policy(name: string, pattern: string, priority = 0, more: Partial<PolicyRecord> = {}): PolicyRecord {
  return {
    name,
    vhost: '/',
    pattern,
    priority,
    definition: { 'ha-mode': 'all' },
    applyTo: 'queues',
    ...more,
  };
}

function set(world: BrokerWorld, record: PolicyRecord): void {
  let done = false;
  setPolicy(world.context, world.caller(), record, () => (done = true));
  world.run(10_000);
  expect(done).toBe(true);
}

function notifications(world: BrokerWorld): string[] {
  return world.queues.seen.flatMap((seen) => (seen.what === 'policy' ? [seen.queue] : []));
}

describe('policies', () => {
  test('a policy applies to existing queues whose names match anywhere, and their leaders are notified', () => {
    const world = new BrokerWorld();
    const client = world.connect();
    client.declare('orders.eu', { durable: true });
    client.declare('other');
    set(world, policy('ha', 'ders'));
    expect(notifications(world)).toEqual(['orders.eu']);
    const live = world.database.read(rabbitQueue, 'orders.eu')!;
    expect(live).toMatchObject({
      policy: { name: 'ha', definition: { 'ha-mode': 'all' } },
      policyVersion: 1,
    });
    expect(world.database.read(rabbitDurableQueue, 'orders.eu')).toMatchObject({ policy: { name: 'ha' } });
    expect(world.database.read(rabbitQueue, 'other')!.policy).toBeNull();
  });

  test('a policy applies to queues that are declared later', () => {
    const world = new BrokerWorld();
    set(world, policy('ha', '^q'));
    world.connect().declare('q');
    expect(world.database.read(rabbitQueue, 'q')!.policy).toMatchObject({ name: 'ha' });
  });

  test('the policy with the highest priority wins, and the next one applies after it is cleared', () => {
    const world = new BrokerWorld();
    world.connect().declare('q');
    set(world, policy('low', 'q', 1));
    set(world, policy('high', 'q', 2, { definition: { 'ha-mode': 'exactly', 'ha-params': 2 } }));
    set(world, policy('lower', 'q', 0));
    expect(world.database.read(rabbitQueue, 'q')!.policy!.name).toBe('high');
    expect(notifications(world)).toEqual(['q', 'q']);
    const answers: boolean[] = [];
    clearPolicy(world.context, world.caller(), { vhost: '/', name: 'high' }, (found) => answers.push(found));
    world.run(10_000);
    clearPolicy(world.context, world.caller(), { vhost: '/', name: 'high' }, (found) => answers.push(found));
    world.run(10_000);
    expect(answers).toEqual([true, false]);
    expect(world.database.read(rabbitQueue, 'q')).toMatchObject({
      policy: { name: 'low' },
      policyVersion: 3,
    });
    expect(listPolicies(world.database).map(({ name }) => name)).toEqual(['low', 'lower']);
  });

  test('a policy for exchanges does not apply to queues', () => {
    const world = new BrokerWorld();
    world.connect().declare('q');
    set(world, policy('x', '.*', 0, { applyTo: 'exchanges' }));
    expect(world.database.read(rabbitQueue, 'q')!.policy).toBeNull();
  });

  test('a policy can apply to queues of one type only', () => {
    const world = new BrokerWorld();
    const client = world.connect();
    client.declare('q');
    set(world, policy('new', '.*', 1, { applyTo: 'quorum_queues', definition: { 'max-length': 1 } }));
    expect(world.database.read(rabbitQueue, 'q')!.policy).toBeNull();
    set(world, policy('old', '.*', 0, { applyTo: 'classic_queues', definition: { 'max-length': 1 } }));
    expect(world.database.read(rabbitQueue, 'q')!.policy).toMatchObject({ name: 'old' });
  });
});

describe('an operator policy', () => {
  const cap = (definition: PolicyRecord['definition'], more: Partial<PolicyRecord> = {}): PolicyRecord =>
    policy('cap', '.*', 0, { operator: true, definition, ...more });

  test('an operator policy lowers the limits of a user policy, raises none and adds missing keys', () => {
    const world = new BrokerWorld();
    world.connect().declare('q');
    const asked = {
      'max-length': 20,
      'message-ttl': 5,
      overflow: 'drop-head',
      'dead-letter-exchange': 'dead',
    };
    set(world, policy('user', '.*', 0, { definition: asked }));
    set(world, cap({ 'max-length': 5, 'message-ttl': 9, expires: 7, overflow: 'reject-publish' }));
    expect(world.database.read(rabbitQueue, 'q')!.policy).toEqual({
      name: 'user',
      operator: 'cap',
      definition: {
        'max-length': 5,
        'message-ttl': 5,
        expires: 7,
        overflow: 'reject-publish',
        'dead-letter-exchange': 'dead',
      },
    });
  });

  test.each([
    [-1, 3, 3],
    [3, -1, 3],
    [-1, 0, 0],
    [-1, -1, -1],
    [5, 3, 3],
  ])("a user's delivery limit of %i and an operator's of %i give %i", (user, operator, merged) => {
    expect(mergeDefinitions({ 'delivery-limit': user }, { 'delivery-limit': operator })).toEqual({
      'delivery-limit': merged,
    });
  });

  test('an operator policy applies alone, and is cleared without the user policy of the same name', () => {
    const world = new BrokerWorld();
    world.connect().declare('q');
    set(world, cap({ 'max-length': 5 }));
    expect(world.database.read(rabbitQueue, 'q')!.policy).toMatchObject({ name: null, operator: 'cap' });
    set(world, policy('cap', '.*', 0, { definition: { 'max-length': 3 } }));
    const names = (operator: boolean): string[] =>
      listPolicies(world.database, operator).map(({ name }) => name);
    expect([names(false), names(true)]).toEqual([['cap'], ['cap']]);
    clearPolicy(world.context, world.caller(), { vhost: '/', name: 'cap', operator: true }, () => {});
    world.run(10_000);
    expect([names(false), names(true)]).toEqual([['cap'], []]);
    expect(world.database.read(rabbitQueue, 'q')!.policy).toEqual({
      name: 'cap',
      definition: { 'max-length': 3 },
    });
  });
});
