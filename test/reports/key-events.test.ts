/** Promise: the Mermaid text of the key events stays valid with any names in it. */
import { describe, expect, test } from 'vitest';
import { formatMermaidTimeline } from '../../reports/sections/mermaid-timeline.ts';
import { type PageLocation, formatMomentFragment, parsePlace } from '../../reports/trace/place.ts';
import { HOSTILE } from './variants.ts';

describe('the story as a Mermaid diagram', () => {
  test('the Mermaid diagram has a box for each line of the story, in order of time', () => {
    const because = { hazard: 'HAZ-8', rule: 'PAR-26', sentence: '', message: 'shop-1' };
    expect(
      formatMermaidTimeline([
        { timeUs: 1_000_000, sentence: 'kill: rabbit1' },
        { timeUs: 2_000_000, sentence: 'lost', because },
      ]),
    ).toBe('flowchart TD\n  s1["0:01.000: kill: rabbit1"]\n  s2(["0:02.000: lost (PAR-26)"])\n  s1 --- s2');
  });

  test('hostile text cannot leave its box of the Mermaid diagram', () => {
    const [, box] = formatMermaidTimeline([{ timeUs: 0, sentence: `${HOSTILE}\n"]; click s1` }]).split('\n');
    expect(box).toMatch(/^ {2}s1\["[^"<>`]*"\]$/);
  });

  test('the Mermaid diagram escapes all characters with a meaning in Mermaid', () => {
    const sentence = 'x; y %%{init:{}}%% fa:fa-car -->|z| & $$a$$ @{b}';
    const [, box = ''] = formatMermaidTimeline([{ timeUs: 0, sentence }]).split('\n');
    expect(box.replaceAll(/#\d+;/g, '').slice('  s1["0:00.000: '.length, -2)).not.toMatch(/[;%{}:>|&$@#]/);
  });
});

describe('addresses within a report', () => {
  const nowhere: PageLocation = {
    view: null,
    timeUs: null,
    message: null,
    line: null,
    anchor: null,
    more: new Map(),
  };

  test.each<[string, Partial<PageLocation>]>([
    ['', {}],
    ['story', { anchor: 'story' }],
    ['L23', { anchor: 'L23' }],
    ['t=55.048', { timeUs: 55_048_000 }],
    ['line=23', { line: 23 }],
    ['msg=a%20b%3D%26-7', { message: 'a b=&-7' }],
    [
      'view=explorer&t=1&node=rabbit1',
      { view: 'explorer', timeUs: 1_000_000, more: new Map([['node', 'rabbit1']]) },
    ],
    ['t=-1', {}],
    ['t=NaN&line=1e9', {}],
    ['view=nowhere', {}],
    ['%E0%A4%A', { anchor: '%E0%A4%A' }],
  ])('the address "#%s" leads to its place in the report', (fragment, place) => {
    expect(parsePlace(fragment)).toEqual({ ...nowhere, ...place });
  });

  test('the address of a moment keeps every microsecond', () => {
    for (const us of [0, 1, 55_048_123, 36_000_000_001])
      expect(parsePlace(formatMomentFragment(us).slice(1)).timeUs).toBe(us);
  });
});
