// Memory and disk agree with a few measurements of real brokers. `npm run bench -- resources` compares all of them.
import { expect, test } from 'vitest';
import { compare, computeRelativeError, type MeasuredPair } from '../../bench/resources/compare.ts';
import { measurementNames, readMeasurement, SETS } from '../../bench/resources/measurement.ts';
import { scenarioText, removeFirstAlarm } from '../../bench/resources/scenario.ts';
import { loadText } from '../simulation.ts';

const distance = (pair: MeasuredPair): number => Math.abs(computeRelativeError(pair));

test.each([
  ['3.10.8-alarm-quorum-steady', 'memory'],
  ['3.10.8-disk-alarm-wal', 'disk'],
  ['4.2.5-three-nodes-alarm', 'memory'],
  ['4.3.6-quorum-restart', 'none'],
])('the model agrees with the measurement %s', (name, alarm) => {
  const comparison = compare(readMeasurement('fitted', name));
  expect(comparison.alarm).toEqual({ real: alarm, model: alarm });
  expect(comparison.isBlockedAtEnd.model).toBe(comparison.isBlockedAtEnd.real);
  expect(distance(comparison.diskAtRest)).toBeLessThan(0.1);
  expect(distance(comparison.peakMemory)).toBeLessThan(0.4);
  if (alarm !== 'none') expect(distance(comparison.messagesUntilAlarm!)).toBeLessThan(0.25);
});

test('the model can raise its alarm later than the real broker did', () => {
  const measurement = readMeasurement('fitted', '4.2.5-disk-alarm-classic');
  const { messagesUntilAlarm } = compare({ ...measurement, volume_bytes: 600e6 });
  expect(computeRelativeError(messagesUntilAlarm!)).toBeGreaterThan(0.5);
});

test.each(SETS)('every measurement of the set "%s" makes a valid scenario', (set) => {
  for (const name of measurementNames(set)) {
    const measurement = readMeasurement(set, name);
    for (const each of new Set([measurement, removeFirstAlarm(measurement)]))
      expect(loadText(name, scenarioText(each))[0]!.nodes).toHaveLength(measurement.nodes);
  }
});
