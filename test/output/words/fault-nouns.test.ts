import { expect, test } from 'vitest';
import { describeFaultLengths } from '../../../sim/output/scorecard/scorecard-words.ts';
import { STOPS_HOSTS } from '../../../sim/scenario/chaos/traits.ts';

test('the length of a fault is no outage, although released JSON has that kind', () => {
  expect(STOPS_HOSTS.noun).toBe('outage');
  expect(describeFaultLengths(STOPS_HOSTS.noun, [36])).toBe('a downtime of 36 s');
  expect(describeFaultLengths(STOPS_HOSTS.noun, [15, 120])).toBe('downtimes of 15 to 120 s');
});
