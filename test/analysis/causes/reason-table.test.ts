import { expect, test } from 'vitest';
import {
  citeStatement,
  findStatedEvent,
  identifyStatement,
  state,
} from '../../../sim/analysis/causes/evidence/reasons/reason-table.ts';

test('a statement is identified by its subjects, in whichever order a detector lists them', () => {
  const key = identifyStatement(state('outvoted', { queue: 'orders', former: 'a' }));
  expect(identifyStatement(state('outvoted', { former: 'a', queue: 'orders' }))).toBe(key);
  expect(identifyStatement(state('outvoted', { queue: 'orders', former: 'b' }))).not.toBe(key);
});

test('a row can give clients of one dialect the same reason', () => {
  const identify = (...protocols: readonly ('mqtt' | 'mqtt5' | 'stomp')[]): string =>
    identifyStatement(state('commandLost', { queue: 'orders', protocols }));
  expect(identify('mqtt', 'mqtt5')).toBe(identify('mqtt'));
  expect(identify('stomp')).not.toBe(identify('mqtt'));
});

test('a citation can be fixed, depend on the subjects, or be absent', () => {
  expect(citeStatement(state('full', { queue: 'orders' }))).toEqual({ hazard: 'HAZ-66', rule: 'BRK-41' });
  expect(citeStatement(state('noLeader', { queue: 'events', type: 'stream' })).rule).toBe('S4-18');
  expect(citeStatement(state('noNodeRan', {}))).toEqual({ hazard: '', rule: '' });
});

test('a row names the earlier event that its sentence mentions', () => {
  const reset = state('peerWasReset', { node: 'a', peer: 'b', failure: 'inconsistent_cluster' });
  expect(findStatedEvent(reset)).toEqual({ kind: 'reset', node: 'b' });
  expect(findStatedEvent(state('full', { queue: 'orders' }))).toBeUndefined();
});
