// The advice for a run with real clients.
import { expect, test } from 'vitest';
import { findServedAdvice } from '../../../../sim/tools/adapters/broker/served-advice.ts';
import { parse } from '../../../../sim/inputs/load.ts';
import { simulate } from '../../../simulation.ts';
import { restart } from '../../../fixes/advice/advised-runs.ts';

test('a served run that its scenario reproduces gets the same advice', () => {
  const [scenario] = parse(`name: advice\n${restart('reconnect: 40s')}`);
  expect(findServedAdvice(scenario!, simulate(scenario!))?.set).toEqual([
    'workloads.depot.consume.reconnect=1s',
  ]);
});

test('a served run that its scenario does not reproduce gets advice that is marked as not tested', () => {
  const text = `name: advice\n${restart('reconnect: 40s')}`;
  const [scenario] = parse(text);
  const [faultFree] = parse(text.replace(/chaos: .*/, ''));
  expect(findServedAdvice(faultFree!, simulate(scenario!))).toMatchObject({
    coverage: expect.stringContaining('not tested') as string,
  });
});
