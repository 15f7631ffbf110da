// Promise: `upgrade` names all the damage of its rehearsal, and its plan keeps the policies of migrated queues.
import { expect, test } from 'vitest';
import { parseScenario } from '../../../sim/inputs/load.ts';
import { simulate } from '../../simulation.ts';
import { upgraded } from './every-kind.ts';

const describeShop = (definition: string, more = ''): string => `
exchanges: [{ name: dlx, type: fanout }]
queues: [{ name: orders }, { name: dead, type: quorum }]
bindings: [{ source: dlx, destination: dead }]
policies: [{ name: ha, pattern: "^o", definition: { ${definition} } }, ${more}]
workloads:
  - { name: shop, publish: { routing_key: orders, via: [rabbit1, rabbit2, rabbit3], rate: 2/s, confirms: true, republish_unconfirmed: true } }
  - { name: desk, consume: { queue: orders, via: [rabbit2, rabbit3, rabbit1], prefetch: 10, poison: 30% } }
`;

test.each(['ha-mode: all', 'ha-mode: all, queue-mode: lazy'])(
  'dead-lettering beside %s stays in force',
  (keys) => {
    const { trial, steps } = upgraded(describeShop(`${keys}, dead-letter-exchange: dlx`), '3.13', '4.2');
    expect(steps[0]!.commands).toContainEqual(
      expect.stringMatching(/set_policy.*\{"dead-letter-exchange":"dlx"\}/),
    );
    const { scorecard } = simulate(parseScenario(trial!.scenario)).result;
    expect(scorecard).toMatchObject({ lost: trial!.lost, dropped: 0 });
    expect(scorecard.parked).toBeGreaterThan(0);
  },
);

test('what the cluster drops anyway is named, and does not fail the upgrade', () => {
  const { trial, answer } = upgraded(describeShop('ha-mode: all'), '3.13', '4.2');
  const { dropped, refused } = trial!.scorecard;
  expect(trial).toMatchObject({
    works: true,
    usual_damage: { dropped },
    other_damage: { 'never sent': refused },
  });
  expect(answer.sentence).toContain(`${dropped} messages were dropped`);
  expect(answer.sentence).not.toContain('Nothing was lost');
});

test('what only the migrated queues drop fails the upgrade', () => {
  const ofQuorum = '{ name: limit, pattern: "^o", priority: 5, definition: { delivery-limit: 9 } }';
  const { trial } = upgraded(
    describeShop('ha-mode: all, dead-letter-exchange: dlx', ofQuorum),
    '3.13',
    '4.2',
  );
  expect(trial).toMatchObject({ works: false, lost: trial!.scorecard.dropped });
});
