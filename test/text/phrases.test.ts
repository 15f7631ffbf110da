import { describe, expect, it } from 'vitest';
import {
  chooseLengthFormat,
  formatCounted,
  formatInSeconds,
  formatMoment,
  formatNounWithNames,
  formatNumber,
  formatSeconds,
  formatSubject,
} from '../../sim/text/phrases.ts';

describe('formatters for prose', () => {
  it('groups thousands, but not decimals', () => {
    expect([999, 1_000, -10_403, 1_234_567.8912].map(formatNumber)).toEqual([
      '999',
      '1,000',
      '-10,403',
      '1,234,567.8912',
    ]);
    expect([
      formatCounted(1, 'message'),
      formatCounted(1_199, 'message'),
      formatCounted(2, 'policy', 'policies'),
    ]).toEqual(['1 message', '1,199 messages', '2 policies']);
  });

  it.each([
    [0, '0 s'],
    [0.012, '12 ms'],
    [0.0999, '0.1 s'],
    [9.96, '10 s'],
    [119.4, '119 s'],
    [119.6, '120 s'],
    [599.6, '10 min'],
    [601, '10 min'],
    [3_590, '1 h'],
    [24_000, '6 h 40 min'],
  ])('writes a duration of %d seconds as %s', (seconds, text) => {
    expect(formatSeconds(seconds)).toBe(text);
  });

  it('writes moments as on a clock', () => {
    expect([0, 30.4, 59.6, 600, 3_725].map(formatMoment)).toEqual([
      '0:00',
      '0:30',
      '1:00',
      '10:00',
      '1:02:05',
    ]);
  });

  it('quotes up to three names, and counts more', () => {
    expect(formatSubject('publisher', ['shop'])).toBe('Publisher "shop"');
    expect(formatNounWithNames('policy', ['a', 'b'], 'policies')).toBe('policies "a" and "b"');
    expect(formatSubject('queue', ['a', 'b', 'c', 'd'])).toBe('4 queues');
  });
});

describe('one unit of time', () => {
  it('is seconds in a table', () => {
    expect([0.012, 0.34, 41, 150, 24_000].map(formatInSeconds)).toEqual([
      '0.012 s',
      '0.3 s',
      '41 s',
      '150 s',
      '24,000 s',
    ]);
  });

  it('is seconds in the lanes of a run that has a short wait', () => {
    expect(chooseLengthFormat([103, 139])(139)).toBe('139 s');
    expect(chooseLengthFormat([600, 900])(600)).toBe('10 min');
  });
});
