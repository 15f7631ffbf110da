// What the core says about the versions of Bitnami's chart.

import { expect, test } from 'vitest';
import { describeChart, guessChartVersion } from '../../../sim/inputs/manifests/chart-versions.ts';

test('an older chart names the first version that reads a key', () => {
  const { supportedKeys, firstVersionWith } = describeChart('8.20.0');
  expect([supportedKeys.has('customStartupProbe'), supportedKeys.has('lifecycleHooks')]).toEqual([
    true,
    false,
  ]);
  expect(firstVersionWith.get('lifecycleHooks')).toBe('9.0.0');
  expect(firstVersionWith.get('publishNotReadyAddresses')).toBe('8.24.4');
});

test('the defaults follow the version', () => {
  expect(describeChart('12.15.0')).toMatchObject({
    series: '3.12',
    createsBudget: false,
    budgetLimit: { minAvailable: 1 },
    resourcesPreset: 'none',
    writesLeaderLocator: false,
  });
  expect(describeChart('16.0.14')).toMatchObject({
    series: '4.1',
    createsBudget: true,
    budgetLimit: { maxUnavailable: 1 },
    resourcesPreset: 'micro',
    writesLeaderLocator: true,
  });
});

test.each([
  [{ lowest: '11.2.0', below: '12' }, '11.16'],
  [{ lowest: '12.1.0', below: '12.2' }, '12.1.0'],
  [{ lowest: '11.2.0', below: null }, '16.0'],
  [{ imageTag: '3-management' }, '14.7'],
  [{ imageTag: '' }, '16.0'],
])('%j suggests chart %s', (clue, version) => {
  expect(guessChartVersion(clue)).toBe(version);
});
