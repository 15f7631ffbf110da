// The verdict of an audit, and the formats that show it.
import { describe, expect, test } from 'vitest';
import { scorecardColumns } from '../../../sim/analysis/scorecard/scorecard.ts';
import { buildAuditJunit } from '../../../sim/app/cli/tools/review/audit/audit-junit.ts';
import { formatAuditSarif } from '../../../sim/app/cli/tools/review/audit/audit-sarif.ts';
import { formatJunitXml } from '../../../sim/app/cli/junit-xml.ts';
import { renderMarkdown } from '../../../sim/output/document/render-markdown.ts';
import { renderTerminal } from '../../../sim/output/document/terminal/render-terminal.ts';
import type { AuditData } from '../../../sim/tools/audit/audit-data.ts';
import type { AuditExamination, Remark } from '../../../sim/tools/audit/audit-finding.ts';
import { describeAudit } from '../../../sim/tools/audit/document.ts';
import { renderAudit } from '../pages.ts';
import { bakery, observed, proven, sampleAudit } from './sample-audit.ts';

const formatText = (data: AuditData, details = false): string =>
  renderTerminal(describeAudit(data).blocks, { details });

const hidden: Remark = {
  cluster: 'bakery',
  kind: 'vhosts',
  message: 'A vhost is hidden.',
  location: null,
  essential: true,
};

describe('the verdict', () => {
  test.each<[Partial<AuditExamination>, string, string, string]>([
    [{}, 'at_risk', 'bad', '2 risks were found, 1 of them critical. Simulations proved 1 of them.'],
    [{ findings: [observed()] }, 'needs_attention', 'unsure', '1 risk was found.'],
    [
      { findings: [observed({ severity: 'info' })] },
      'needs_attention',
      'unsure',
      'No mistake was found, but the setup is at risk when a client crashes.',
    ],
    [
      { findings: [observed({ severity: 'info' })], clusters: [{ ...bakery, tried: [] }] },
      'no_risk_found',
      'good',
      'No risk was found in 12 simulations.',
    ],
    [
      { findings: [], skipped: [hidden] },
      'incomplete',
      'unsure',
      'No risk was found in the part that was checked.',
    ],
    [
      { findings: [], cut_short: true },
      'incomplete',
      'unsure',
      'No risk was found in the part that was checked.',
    ],
    [
      { findings: [], clusters: [{ ...bakery, clients: 0, tried: [] }] },
      'no_risk_found',
      'good',
      'No risk was found in 12 simulations, but there were no clients to check.',
    ],
    [
      { findings: [], runs: 0, clusters: [{ ...bakery, tried: [] }] },
      'incomplete',
      'unsure',
      'No risk was found, but no failure could be simulated.',
    ],
    [{ findings: [], clusters: [] }, 'not_checked', 'unsure', 'No cluster could be read.'],
  ])('case %#', (fields, kind, rating, sentence) => {
    expect(sampleAudit(fields).answer).toMatchObject({ kind, gravity: rating, sentence });
  });

  test.each(scorecardColumns)('is not green if a failure did damage in the column %s', (column) => {
    const tried = [{ failure: 'a node freezes', harmful: false, damage: [column] }];
    const rate = (nodes: readonly string[]) =>
      sampleAudit({ findings: [], clusters: [{ ...bakery, nodes, tried }] }).answer.gravity;
    expect([rate(bakery.nodes), rate(['oven1'])]).toEqual([
      'unsure',
      column === 'outage' ? 'good' : 'unsure',
    ]);
  });

  test('is not green if a run showed nothing', () => {
    const skipped = [
      { cluster: 'bakery', kind: 'failed_run', message: 'No message was sent.', location: null },
    ];
    const { answer } = sampleAudit({ findings: [], clusters: [{ ...bakery, tried: [] }], skipped });
    expect(answer.kind).toBe('incomplete');
  });

  test('is not green while the baseline holds a finding', () => {
    const baseline = [{ ...proven(), queues: ['loaves'], clients: ['baker'], nodes: [] }];
    expect(sampleAudit({ findings: [proven()] }, { baseline }).answer).toMatchObject({
      kind: 'no_new_risk',
      gravity: 'unsure',
    });
  });
});

test('the terminal begins with a ranked list, and ends with the gaps', () => {
  expect(formatText(sampleAudit())).toMatchInlineSnapshot(`
    "AT RISK 2 risks were found, 1 of them critical. Simulations proved 1 of them.
    To pass Fix each risk, or list its "Accept" entry under "accepted:" in a file
            for --accept.
     1  CRITICAL  Consumer "baker" acknowledges automatically (proven)
     2  WARNING   Nobody consumes from "crumbs"

    1.  CRITICAL  Consumer "baker" acknowledges automatically
        Cost     When it crashes: 35 confirmed messages lost.
        Why      The broker forgets a message as soon as it is sent.
        Fix      Acknowledge after the work. Tested against this failure only: none
                 lost.
        Alerts   None of your alert rules fires.
        Where    deploy/my queues.yaml:12
        Change   clients: noAck: false
        Accept   - { kind: auto_ack, clients: [baker], reason: "" }

    2.  WARNING  Nobody consumes from "crumbs"
        Why      It grows by 9 messages/s.
        Accept   - { kind: growing_queue, queues: [crumbs], reason: "" }

    Examined
      - bakery: RabbitMQ 4.2.5, 3 nodes, 4 queues, 5 clients

    Assumed
      - Clients fail over.

    Not checked
      - No alert rules were given.

    Next
      --out DIR writes a scenario for each proven risk.
      Add --report report.html or --details
    "
  `);
});

test('a remark names its cluster only if it does not apply to all', () => {
  const shared = ['bakery', 'mill'].map((cluster) => ({
    cluster,
    kind: 'k',
    message: 'Both.',
    location: null,
  }));
  const data = sampleAudit({
    clusters: [bakery, { ...bakery, name: 'mill' }],
    assumed: [...shared, { cluster: 'mill', kind: 'k', message: 'One.', location: null }],
  });
  expect(formatText(data)).toContain('Assumed\n  - Both.\n  - mill: One.\n');
});

test('titles name the virtual host unless there is only the default one', () => {
  const text = formatText(sampleAudit({ findings: [observed(), observed({ vhost: 'night' })] }));
  expect(text.match(/(?<=\d  WARNING +)Nobody consumes.*/g)).toEqual([
    'Nobody consumes from "crumbs" (vhost "/")',
    'Nobody consumes from "crumbs" (vhost "night")',
  ]);
});

test('SARIF has the place, the level and the gaps', () => {
  const { runs } = JSON.parse(formatAuditSarif(sampleAudit())) as { readonly runs: readonly object[] };
  const at = (uri: string, startLine: number) => [
    { physicalLocation: { artifactLocation: { uri }, region: { startLine } } },
  ];
  expect(runs).toMatchObject([
    {
      tool: { driver: { rules: [{ id: 'auto_ack' }, { id: 'growing_queue' }] } },
      invocations: [{ toolExecutionNotifications: [{ level: 'warning' }, { level: 'note' }] }],
      results: [
        { ruleId: 'auto_ack', level: 'error', locations: at('deploy/my%20queues.yaml', 12) },
        { ruleId: 'growing_queue', level: 'error', locations: at('bakery', 1) },
      ],
    },
  ]);
});

test('JUnit fails exactly when the audit does', () => {
  expect(formatJunitXml(buildAuditJunit(sampleAudit()))).toContain('tests="5" failures="2" errors="0"');
  expect(formatJunitXml(buildAuditJunit(sampleAudit({}, { failOn: 'never' })))).toContain(
    'tests="5" failures="0" errors="0"',
  );
  const unread = { ...sampleAudit({ clusters: [], findings: [] }), passed: false };
  expect(formatJunitXml(buildAuditJunit(unread))).toContain('failures="0" errors="1"');
});

test('names stay text in every format', () => {
  const name = '<img src=x>[a](b)\u001b[2J';
  const data = sampleAudit({
    clusters: [{ ...bakery, name }],
    findings: [proven({ cluster: name, title: `Queue "${name}"`, queues: [name], evidence: [name] })],
  });
  const markups = [
    renderAudit(data, 'npx watership audit'),
    renderMarkdown(describeAudit(data)),
    formatJunitXml(buildAuditJunit(data)),
  ];
  for (const text of markups) expect(text).not.toContain('<img');
  for (const text of [...markups, formatText(data, true)]) expect(text).not.toContain('\u001b');
  expect(renderMarkdown(describeAudit(data))).not.toContain('[a](b)');
  expect(formatAuditSarif(data)).toContain(String.raw`Queue \"<img src=x>\\[a\\](b)`);
});
