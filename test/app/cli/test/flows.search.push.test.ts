import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { inFolder, perform } from '../captured.ts';
import { edits, testOne, type TextEdit, writeShop } from './shop.ts';

describe('receives', () => {
  const check = (expected: string, ...changes: readonly TextEdit[]) =>
    testOne(writeShop('receives.yaml', expected, ...changes));

  test('holds with patterns, by exchange, and with several instances', async () => {
    const expected = '{ receives: { auditor: { events: "order.*" } }, receives_only: { biller: "*.paid" } }';
    expect(await check(expected, edits.moreInstances, edits.newSubscriber)).toMatchObject({ code: 0 });
  });

  test.each([
    ['a misspelt binding', edits.typo, 'No binding routes "order.paid" to queue "billing"'],
    ['a second workload on the queue', edits.theft, 'Consumer "auditor" also consumes from queue "billing"'],
    [
      'a consumer that gets nothing of what is routed to it',
      ['queue: billing, via', 'queue: billing, stop: 500ms, via'],
      'Queue "billing" got "order.paid", but delivered none',
    ],
    [
      'a consumer that gets only the first messages',
      ['queue: billing, via', 'queue: billing, stop: 5s, via'],
      'but delivered only some',
    ],
    [
      'a renamed key',
      ['order.created, order.paid]', 'order.created, order.payed]'],
      'No such message was published',
    ],
  ] as const)('fails on %s', async (_, edit, cause) => {
    const { code, findings } = await check('{ receives: { biller: order.paid }, other_damage: any }', edit);
    expect(code).toBe(1);
    expect(findings).toMatchObject([{ line: 25, message: expect.stringContaining(cause) }]);
  });

  test('lets workloads share a key that both declare', async () => {
    const { code } = await check('{ receives: { biller: order.paid, auditor: "#" } }', edits.theft);
    expect(code).toBe(0);
  });

  test('allows other keys, unlike receives_only, whose Accept line passes', async () => {
    expect((await check('{ receives: { biller: order.paid } }', edits.widenedBinding)).code).toBe(0);
    const { code, accept } = await check(
      '{ strict: true, receives_only: { biller: order.paid } }',
      edits.widenedBinding,
    );
    expect(code).toBe(1);
    expect(accept).toBe(
      'expect: { strict: true, receives_only: { biller: "order.*", auditor: { events: "#" } } }',
    );
    expect((await check(accept!.slice('expect: '.length), edits.widenedBinding)).code).toBe(0);
  });

  test('follows a message through a delay queue', async () => {
    const delay = '{ x-message-ttl: 500, x-dead-letter-exchange: "", x-dead-letter-routing-key: billing }';
    const { code } = await check(
      '{ receives_only: { biller: order.paid } }',
      ['queues:\n', `queues:\n  - { name: wait, arguments: ${delay} }\n`],
      ['destination: billing', 'destination: wait'],
    );
    expect(code).toBe(0);
  });

  test('rejects an unknown consumer, with its place', async () => {
    const { code, err } = await perform([
      'run',
      writeShop('bad.yaml', '{ receives: { biler: order.paid } }'),
    ]);
    expect(code).toBe(2);
    expect(err).toMatch(/bad\.yaml:25:23: .*"biler".*did you mean "biller"/s);
  });
});

describe('flows in a baseline', () => {
  const baseline = inFolder('flows.json');
  const compare = async (...changes: readonly TextEdit[]) => {
    await testOne(writeShop('flows.yaml', '{}'), '--baseline', baseline, '--update');
    return testOne(writeShop('flows.yaml', '{}', ...changes), '--baseline', baseline);
  };

  test.each([
    ['a deleted binding', edits.deletedBinding],
    ['a second workload on the queue', edits.theft],
    ['a key that only the publisher renames', ['order.created, order.paid]', 'order.created, order.payed]']],
  ] as const)('%s is worse', async (_, edit) => {
    const { code, comparison } = await compare(edit);
    expect(code).toBe(1);
    expect(comparison).toMatchObject({ verdict: 'worse' });
    expect(comparison!.shortfalls![0]).toMatchObject({ kind: 'flow' });
  });

  test.each([
    ['more instances', [edits.moreInstances]],
    ['a new subscriber', [edits.newSubscriber]],
    ['a key that is renamed everywhere', [['order.paid', 'order.settled']]],
    ['a renamed consumer and queue with more instances', [edits.moreInstances, ['bill', 'charg']]],
  ] as const)('%s passes', async (_, changes) => {
    expect((await compare(...changes)).code).toBe(0);
  });

  test('a baseline without flows still opens, and says what it lacks', async () => {
    await compare();
    const stored = JSON.parse(readFileSync(baseline, 'utf8'));
    delete stored.entries[0].flows;
    writeFileSync(baseline, JSON.stringify(stored));
    const { code, out } = await perform(['test', inFolder('flows.yaml'), '--baseline', baseline]);
    expect(code).toBe(0);
    expect(out).toContain('does not record who gets what');
  });
});

describe('coverage of a check without survives', () => {
  const listGaps = async (...changes: readonly TextEdit[]) => {
    const { code, coverage } = await testOne(writeShop('coverage.yaml', '{ lost: 0 }', ...changes));
    expect(code).toBe(0);
    return coverage!.gaps.map(({ kind, subject }) => `${kind} ${subject}`);
  };

  test('dead-letter and alternate routes may stay idle', async () => {
    const gaps = await listGaps(
      [
        'type: topic }',
        'type: topic, arguments: { alternate-exchange: other } }\n  - { name: other, type: fanout }',
      ],
      ['bindings:\n', 'bindings:\n  - { source: other, destination: dead }\n'],
    );
    expect(gaps).toEqual([]);
  });

  test.each([
    [edits.typo, 'idle_binding billing:order.payed'],
    [edits.noOverflow, 'ineffective_setting at_most_once_dead_lettering:billing'],
    [
      ['  - { source: dlx, destination: dead }\n', ''],
      'ineffective_setting dead_letters_lead_nowhere:billing',
    ],
    [['dead-letter-exchange: dlx, ', ''], 'ineffective_setting no_dead_letter_exchange:billing'],
    [['^billing$', '"^(billing|audti)$"'], 'ineffective_setting pattern_matches_nothing:work:audti'],
    [
      [
        'policies:\n',
        'policies:\n  - { name: cap, pattern: ^bill, priority: 5, definition: { max-length: 9 } }\n',
      ],
      'ineffective_setting policy_overridden:work',
    ],
  ] as const)('%j is a gap', async (edit, gap) => {
    expect(await listGaps(edit)).toContain(gap);
  });

  test('the report names the nodes that no fault hit, without a note', async () => {
    const { coverage, notes } = await testOne(
      writeShop(
        'spared.yaml',
        '{ strict: true, outage: any, refused: any, duplicates: any }',
        ['audit, type: quorum', 'audit, type: classic'],
        ['workloads:', 'seeds: 1\nchaos: [{ at: 3s, kill: mq1, for: 3s }]\nworkloads:'],
      ),
    );
    expect(coverage!.spared_nodes).toEqual(['mq2', 'mq3']);
    expect(notes).toEqual([]);
  });
});
