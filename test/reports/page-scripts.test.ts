import { expect, test } from 'vitest';
import { loadPageScript } from '../../reports/page/script.ts';
import { getHazard } from '../../sim/catalog/rules/registry.ts';

// One import of the catalog triples a report's script, and makes it fail in an old browser before it can say so.
test.each(['page', 'play', 'gallery', 'several-runs', 'live'] as const)(
  'the script "%s" does not carry the rule catalog',
  (name) => {
    const { text } = loadPageScript(name).element;
    expect(text).toMatch(/^<script>/);
    expect(text.includes(getHazard('HAZ-1').title)).toBe(false);
  },
);
