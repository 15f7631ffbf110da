// Which findings fail an audit: the threshold, accepted risks and the baseline.
import { describe, expect, test } from 'vitest';
import type { AuditFinding } from '../../../sim/tools/audit/audit-finding.ts';
import { readAcceptedRisks } from '../../../sim/tools/audit/gate/accepted-risks.ts';
import { formatAuditBaseline, readAuditBaseline } from '../../../sim/tools/audit/gate/baseline.ts';
import { type Gate, judge, findUnusedRisks } from '../../../sim/tools/audit/gate/gate.ts';
import { fileWith } from '../../app/cli/captured.ts';
import { observed, openGate, proven } from './sample-audit.ts';

const accepted = (text: string) => readAcceptedRisks(fileWith('accepted.yaml', text));
const judgeState = (finding: AuditFinding, gate: Partial<Gate>) =>
  judge([finding], { ...openGate, ...gate })[0]!.state;

test('findings are ranked by state, severity, proof and cost', () => {
  const ranked = judge(
    [
      proven({ kind: 'tolerated' }, 900),
      observed({ kind: 'note', severity: 'info' }),
      observed({ kind: 'alarm', severity: 'critical' }),
      proven({ kind: 'minor', severity: 'warning' }, 800),
      proven({ kind: 'small' }, 2),
      proven({ kind: 'large' }, 500),
    ],
    { ...openGate, accepted: accepted('accepted: [{ kind: tolerated, reason: Known. }]') },
  );
  expect(ranked.map(({ kind }) => kind)).toEqual(['large', 'small', 'alarm', 'minor', 'note', 'tolerated']);
});

test.each<[Partial<Gate>, readonly boolean[]]>([
  [{}, [true, true, true, false]],
  [{ failOn: 'critical' }, [true, false, false, false]],
  [{ exempt: new Set(['bakery']) }, [false, false, false, false]],
  [{ failOn: 'never' }, [false, false, false, false]],
  [{ isUpdate: true }, [false, false, false, false]],
])('the threshold %j', (gate, expected) => {
  const findings = [proven(), proven({ severity: 'warning' }), observed(), observed({ severity: 'info' })];
  expect(judge(findings, { ...openGate, ...gate }).map(({ fails }) => fails)).toEqual(expected);
});

test('a mistake in code fails the gate even if an exempt deployment reports more of its lines', () => {
  const locations = [3, 9].map((line) => ({ file: 'baker.py', line, column: 1 }));
  const inCode = { in_code: true, location: locations[0]! } as const;
  const findings = [
    observed({ ...inCode, cluster: 'staging', locations }),
    observed({ ...inCode, cluster: 'bakery', locations: locations.slice(0, 1) }),
  ];
  const judged = judge(findings, { ...openGate, exempt: new Set(['staging']) });
  expect(judged.filter(({ fails }) => fails).map(({ cluster }) => cluster)).toEqual(['bakery']);
});

describe('accepted risks', () => {
  const risks = accepted(`accepted:
  - { kind: auto_ack, clients: baker, reason: Orders are resent. }
  - { kind: auto_ack, clients: [till-*], reason: Receipts may be lost. }
  - { kind: auto_akc, reason: A typo. }`);

  test('cover a finding only if they cover all of its names', () => {
    const [both] = judge([proven({ clients: ['baker', 'till-2'] })], { ...openGate, accepted: risks });
    expect(both).toMatchObject({
      fails: false,
      accepted_because: 'Orders are resent. Receipts may be lost.',
    });
    expect(judgeState(proven({ clients: ['baker', 'baker-2'] }), { accepted: risks })).toBe('open');
    expect(judgeState(proven({ clients: [] }), { accepted: risks })).toBe('open');
  });

  test('can be limited to a cluster or a virtual host', () => {
    const limited = accepted('accepted: [{ kind: auto_ack, cluster: bakery, vhost: /, reason: Staging. }]');
    const states = [proven(), proven({ cluster: 'mill' }), proven({ vhost: 'night' })].map((finding) =>
      judgeState(finding, { accepted: limited }),
    );
    expect(states).toEqual(['accepted', 'open', 'open']);
  });

  test('that match nothing are reported', () => {
    expect(findUnusedRisks([proven()], risks).map(({ place }) => place.line)).toEqual([3, 4]);
  });

  test.each([
    [
      'accepted:\n  - kind: x\n    reason: y\n    queue: z',
      ':4:5: unknown key "queue": did you mean "queues"?',
    ],
    ['accepted:\n  - kind: x', ':2:5: an accepted risk needs a "reason"'],
    ['accepted: [{ kind: x, reason: y, queues: [] }]', '"queues" must be a name or a list of names'],
    ['accepted: [{ kind: x, reason: y, queues: a, clients: b }]', 'has both "queues" and "clients"'],
    ['- kind: x', ':1:1: expected a list under the key "accepted"'],
    ['accepted: auto_ack', '"accepted" must be a list'],
  ])('refuse %j', (text, message) => {
    expect(() => accepted(text)).toThrow(message);
  });

  test('may be empty', () => {
    expect(accepted('# Nothing yet.\n')).toEqual([]);
    expect(accepted('accepted:\n')).toEqual([]);
  });
});

describe('a baseline', () => {
  const earlier = [
    proven({ severity: 'warning', queues: ['loaves', 'rolls'], nodes: ['oven1'] }),
    observed(),
  ];
  const baseline = readAuditBaseline(fileWith('baseline.json', formatAuditBaseline(earlier))).findings;

  test.each<[string, AuditFinding, string]>([
    ['fewer queues, another cost and node', proven({ severity: 'warning', nodes: ['oven2'] }, 7), 'known'],
    ['another queue', proven({ severity: 'warning', queues: ['loaves', 'cakes'] }), 'open'],
    ['a higher severity', proven(), 'open'],
    [
      'a proof',
      proven({ kind: 'growing_queue', severity: 'warning', queues: ['crumbs'], clients: [] }),
      'known',
    ],
    [
      'the next pod of the same client',
      proven({ severity: 'warning', clients: ['baker-7d9f8b6c5-x2x4z'] }),
      'known',
    ],
    ['another cluster', observed({ cluster: 'mill' }), 'open'],
  ])('with %s', (_, finding, state) => {
    expect(judgeState(finding, { baseline })).toBe(state);
  });

  test('hides only the setting that it names', () => {
    const typo = (key: string): AuditFinding => observed({ kind: 'lint', key, queues: [] });
    const judgeTypos = (known: Gate['baseline'], ...keys: readonly string[]) =>
      judge(keys.map(typo), { ...openGate, baseline: known }).map(({ key, state }) => `${key} ${state}`);
    expect(judgeTypos([typo('a')], 'a', 'b')).toEqual(['b open', 'a known']);
    const ofVersion1 = { ...typo('a'), key: undefined };
    expect(judgeTypos([ofVersion1], 'a')).toEqual(['a known']);
    expect(judgeTypos([ofVersion1], 'a', 'b')).toEqual(['a open', 'b open']);
  });

  test('does not depend on the order of findings', () => {
    expect(formatAuditBaseline(earlier.toReversed())).toBe(formatAuditBaseline(earlier));
  });

  test('of a sound cluster can be read back', () => {
    expect(readAuditBaseline(fileWith('empty.json', formatAuditBaseline([]))).findings).toEqual([]);
  });
});

test('a simulated finding is ranked by its problem, which programs do not get', () => {
  const wait = { ...observed({ kind: 'first' }), traits: { kind: 'wait' } } as const;
  const stranded = { ...observed({ kind: 'second' }), traits: { kind: 'stuck', confirmed: true } } as const;
  const ranked = judge([wait, stranded], { failOn: 'warning', accepted: [], baseline: null });
  expect(ranked.map(({ kind }) => kind)).toEqual(['second', 'first']);
  expect(ranked[0]).not.toHaveProperty('traits');
});
