import { expect, test } from 'vitest';
import { state } from '../../sim/analysis/causes/evidence/reason-statement.ts';
import { describeStatement } from '../../sim/output/clauses/reason-texts.ts';

test.for([
  { queue: 'mails', ending: /register with queue "bills", which also held up its messages for "mails"$/ },
  { queue: '', ending: /register with queue "bills"$/ },
])('a blocked registration names another queue only if it is known ($queue)', ({ queue, ending }) => {
  expect(describeStatement(state('registersElsewhere', 'shop', [], 'bills', queue))).toMatch(ending);
});
