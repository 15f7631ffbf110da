import { expect, test } from 'vitest';
import { describeStatement } from '../../sim/output/clauses/reason-texts.ts';
import { state } from '../../sim/analysis/causes/evidence/reasons/reason-table.ts';

test.for([
  { queue: 'mails', ending: /register with queue "bills", which also held up its messages for "mails"$/ },
  { queue: '', ending: /register with queue "bills"$/ },
])('a blocked registration names another queue only if it is known ($queue)', ({ queue, ending }) => {
  expect(
    describeStatement(
      state('registersElsewhere', { publisher: 'shop', protocols: [], awaited: 'bills', queue }),
    ),
  ).toMatch(ending);
});
