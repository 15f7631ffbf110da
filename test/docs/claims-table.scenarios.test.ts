// The table of the claims on high availability says what the simulator and the recordings show.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { CLAIMS_PAGE, fillClaimsTable } from '../../bench/ha-semantics/release-table.ts';

test(`${CLAIMS_PAGE} is current (npm run docs:update -- ha-semantics)`, () => {
  const text = readFileSync(CLAIMS_PAGE, 'utf8');
  expect(text).toContain('| Claim | Holds in | Recorded on |');
  expect(fillClaimsTable(text)).toBe(text);
});
