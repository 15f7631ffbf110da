// Promise: rules are read from every common format, a mistake is reported at its position, and an alert that lacks a
// metric is reported with the reason.
import { describe, expect, test } from 'vitest';
import { type Missing, MetricNeeds } from '../../../sim/tools/alerts/needs.ts';
import { parseExpression, listSelectors } from '../../../sim/tools/alerts/promql.ts';
import { readRuleGroups } from '../../../sim/tools/alerts/rule-file.ts';
import { planRequests, chooseTargetLabels, findUnmetLabel } from '../../../sim/tools/alerts/targets.ts';
import { findThreshold } from '../../../sim/tools/alerts/thresholds.ts';
import { ScenarioError } from '../../../sim/scenario/problem.ts';

const rulesIn = (text: string) => readRuleGroups('rules.yml', text).flatMap(({ rules }) => rules);
const formatRuleFile = (...rules: readonly string[]): string =>
  `groups:\n  - name: g\n    rules:\n${rules.map((rule) => `      - ${rule}\n`).join('')}`;

/** Problems as `line:column: message`. */
function problemsIn(text: string): readonly string[] {
  try {
    readRuleGroups('rules.yml', text);
    return [];
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return error.problems.map(
      ({ line, column, message, hint = '' }) => `${line}:${column}: ${message}${hint && ` (${hint})`}`,
    );
  }
}

describe('files with rules', () => {
  test.each([
    ['a plain rule file', formatRuleFile('{ alert: A, expr: up == 0 }')],
    [
      'a PrometheusRule',
      'kind: PrometheusRule\nspec:\n  groups: [{ name: g, rules: [{ alert: A, expr: up == 0 }] }]',
    ],
    [
      'a list of kubectl',
      'kind: List\nitems:\n  - spec:\n      groups: [{ name: g, rules: [{ alert: A, expr: up == 0 }] }]',
    ],
    ['several documents', `---\nkind: Namespace\n---\n${formatRuleFile('{ alert: A, expr: up == 0 }')}`],
    ['the values of a chart, without a group', 'metrics:\n  rules:\n    - { alert: A, expr: up == 0 }'],
    [
      'what the API of Prometheus lists',
      '{"data":{"groups":[{"name":"g","file":"r.yml","rules":[{"name":"A","query":"up == 0","duration":60,"type":"alerting"}]}]}}',
    ],
    [
      'a ConfigMap',
      'kind: ConfigMap\ndata:\n  mq.yml: |\n    groups: [{ name: g, rules: [{ alert: A, expr: up == 0 }] }]',
    ],
    [
      'a ConfigMap that kubectl prints as JSON, with its second copy',
      JSON.stringify({
        metadata: {
          annotations: {
            'kubectl.kubernetes.io/last-applied-configuration': formatRuleFile('{ alert: Old, expr: up }'),
          },
        },
        data: { 'mq.yml': formatRuleFile('{ alert: A, expr: up == 0 }') },
      }),
    ],
    [
      'a stream with other kinds of groups',
      `groups: [admins]\n---\ngroups: [{ name: ops, rules: [{ verbs: [get] }] }]\n---\n${formatRuleFile('{ alert: A, expr: up == 0 }')}`,
    ],
    ['JSON', '{"groups": [{"name": "g", "rules": [{"alert": "A", "expr": "up == 0"}]}]}'],
  ])('rules may be in %s', (_, text) => {
    expect(rulesIn(text).map(({ kind, name, expr }) => [kind, name, expr])).toEqual([
      ['alert', 'A', 'up == 0'],
    ]);
  });

  const range = { refId: 'A', relativeTimeRange: { from: 300, to: 0 }, model: { expr: 'up' } };
  const threshold = {
    type: 'threshold',
    expression: 'B',
    conditions: [{ evaluator: { type: 'lt', params: [1] } }],
  };
  test.each([
    [
      'a reduced range and a threshold',
      [
        range,
        { refId: 'B', model: { type: 'reduce', expression: 'A', reducer: 'max' } },
        { refId: 'C', model: threshold },
      ],
      '(max_over_time((up)[300s:15s]) < 1)',
    ],
    [
      'mathematics',
      [range, { refId: 'C', model: { type: 'math', expression: '$A < 1 || ${A} > 2' } }],
      '((up) < 1 or (up) > 2)',
    ],
    [
      'conditions of old alerts',
      [
        range,
        {
          refId: 'C',
          model: {
            type: 'classic_conditions',
            conditions: [
              {
                query: { params: ['A'] },
                reducer: { type: 'last' },
                evaluator: { type: 'within_range', params: [1, 5] },
              },
            ],
          },
        },
      ],
      '((up) > 1 < 5)',
    ],
  ])('alerts of Grafana become rules of Prometheus: %s', (_, data, expr) => {
    const exported = {
      orgId: 1,
      name: 'g',
      folder: 'Ops',
      rules: [{ uid: 'x', title: 'Low', condition: 'C', data, for: '5m' }],
    };
    expect(rulesIn(JSON.stringify({ apiVersion: 1, groups: [exported] }))).toMatchObject([
      { name: 'Low', expr, for: '5m' },
    ]);
  });

  test('rules may repeat parts by aliases and merge keys', () => {
    const [rule] = rulesIn(
      `x: &x { for: 5m, labels: { team: shop } }\n${formatRuleFile('{ <<: *x, alert: A, expr: up == 0 }')}`,
    );
    expect([rule?.for, rule?.labels]).toEqual(['5m', { team: 'shop' }]);
  });

  test('a rule gets the labels and settings of its group, and its own labels win', () => {
    const [rule] = rulesIn(
      'groups: [{ name: g, interval: 60, query_offset: 2m, limit: 5, labels: { team: mq, tier: a }, rules: [{ alert: A, expr: up, labels: { tier: b } }] }]',
    );
    expect(rule).toMatchObject({
      labels: { team: 'mq', tier: 'b' },
      group: { interval: '60s', queryOffset: '2m', limit: 5 },
    });
  });

  test('a mistake inside a ConfigMap is reported at its place in the outer file', () => {
    const text =
      'data:\n  mq.yml: |\n    groups:\n    - name: g\n      rules: [{ alert: A, expr: up, fro: 5m }]\n';
    expect(problemsIn(text)).toEqual(['5:37: unknown key "fro" (did you mean "for"?)']);
  });

  const merges = Array.from(
    { length: 12 },
    (_, n) => `m${n + 1}: &m${n + 1} { <<: [${`*m${n},`.repeat(9)}] }\n`,
  );
  test.each([
    [
      'aliases that multiply',
      `m0: &m0 { a: b }\n${merges.join('')}`,
      'the file is too large once its aliases are expanded',
    ],
    ['deeply nested YAML', `groups: ${'['.repeat(5_000)}${']'.repeat(5_000)}`, 'the nesting is too deep'],
    [
      'a deeply nested expression',
      formatRuleFile(`{ alert: A, expr: "${'('.repeat(600)}up${')'.repeat(600)}" }`),
      'is nested too deeply',
    ],
  ])('a file with %s is refused', (_, text, message) => {
    expect(problemsIn(text).join()).toContain(message);
  });

  test('each mistake in a rule file gets an error at its place', () => {
    expect(
      problemsIn(formatRuleFile('{ alert: A, expr: up == 0, fro: 5m }', '{ alert: B, expr: up, for: 5 }')),
    ).toMatchInlineSnapshot(`
      [
        "4:36: unknown key "fro" (did you mean "for"?)",
        "5:36: 5 is not a valid Prometheus duration (add a unit: 5s or 5m)",
      ]
    `);
    expect(
      problemsIn(
        'groups:\n- name: g\n  rules:\n  - alert: A\n    expr: |\n      sum(up)\n        > rate(x[5m\n',
      ),
    ).toEqual(['7:19: a closing bracket is missing']);
    expect(problemsIn(formatRuleFile('{ alert: A, expr: up => 1 }'))).toEqual([
      '4:30: write >= instead of =>',
    ]);
    expect(problemsIn('hello: world')[0]).toContain('this file contains no Prometheus rules');
  });
});

test.each([
  ['alert: {{ include "name" . | title }}Down', 'Helm template'],
  ['{ alert: A, expr: "up > {{ .Values.nodes }}" }', 'Helm template'],
  ['{ alert: A, expr: "up > {% nodes %}" }', 'Jinja template'],
])('a rule with a template gets a hint to render it first: %s', (rule, hint) => {
  expect(problemsIn(formatRuleFile(rule)).join()).toContain(hint);
});

test('selectorsIn finds the metrics of an expression', () => {
  const text = `sum by (queue) (rate(a_total{queue!~"x.*"}[5m] offset 1h)) > bool 0.5e3 and on (queue) {__name__="b"} # why`;
  expect(listSelectors(parseExpression(text)).map(({ name }) => name)).toEqual(['a_total', 'b']);
});

describe('metrics and labels of an alert', () => {
  const gone: Missing = { name: 'gone', why: 'gone', replacedBy: 'here' };
  const lookup = (name: string): Missing | null => {
    if (name === 'gone') return gone;
    return name === 'other' ? { name, why: 'unknown', replacedBy: null } : null;
  };
  const missingFor = (expr: string): readonly string[] => {
    const rules = rulesIn(
      formatRuleFile('{ record: "a:gone", expr: sum(gone) }', `{ alert: A, expr: '${expr}' }`),
    );
    const needs = new MetricNeeds(rules, lookup);
    return [...needs.missingFor(rules[1]!), ...needs.doubtsAbout(rules[1]!)].map(({ name }) => name);
  };

  test.each([
    ['gone / here > 1', ['gone']],
    ['a:gone > 1', ['gone']],
    ['here > 1 or gone > 1', []],
    ['here unless gone', []],
    ['absent(gone)', []],
    ['absent(other)', ['other']],
    ['here unless other', ['other']],
    ['count(other) or vector(0)', ['other']],
  ])('an alert with %s lacks the metrics %j', (expr, names) => {
    expect(missingFor(expr)).toEqual(names);
  });
});

test.each([
  ['sum(a) > 1000 and b > 5', 1000],
  ['1e3 < a', 1000],
  ['a / b <= 0.2', 0.2],
  ['(a > 0) * 5 and c < -2', -2],
  ['up == 0', undefined],
])('the threshold of %s is %s', (expr, threshold) => {
  expect(findThreshold(expr)?.value).toBe(threshold);
});

test('labels of targets come from the rules or from the command line, and other values are unmet', () => {
  const rules = rulesIn(
    formatRuleFile(
      `{ alert: A, expr: 'up{job=~"rmq|other", namespace="shop"} == 0' }`,
      `{ alert: B, expr: 'up{namespace="shop"} == 0' }`,
      `{ alert: C, expr: 'up{namespace="mail"} == 0' }`,
    ),
  );
  const labels = chooseTargetLabels(rules, { zone: 'a' });
  expect(labels).toEqual({ job: 'rmq', namespace: 'shop', zone: 'a' });
  expect(rules.map((rule) => findUnmetLabel(rule, labels))).toEqual([null, null, 'namespace="mail"']);
});

test.each([
  [
    ['up{job="dns",ns="system"}', 'up{job="dns",ns="system"}', 'up{job="rabbitmq",ns="shop"}'],
    { job: 'rabbitmq', ns: 'shop' },
  ],
  [['up{job="dns",ns="system"}'], { job: 'rabbitmq' }],
  [['up{job="dns"}', 'up{job="dns"}', 'rabbitmq_connections{job="hive"}'], { job: 'hive' }],
  [['up{job="hive"}', 'rabbitmq_connections'], { job: 'hive' }],
  [['up{job="rabbitmq-exporter"}'], { job: 'rabbitmq' }],
  [['up{job="dns"}', 'up{ns="system"}'], { job: 'rabbitmq' }],
  [['up{ns="shop"}'], { job: 'rabbitmq', ns: 'shop' }],
  [['sum by (pod) (rabbitmq_connections)'], { job: 'rabbitmq', pod: '{node}' }],
])('only selectors about RabbitMQ decide the labels of its targets: %j', (expressions, labels) => {
  const rules = rulesIn(formatRuleFile(...expressions.map((expr) => `{ alert: A, expr: '${expr}' }`)));
  expect(chooseTargetLabels(rules, {})).toEqual(labels);
});

test('rules that select by queue read the metrics of each queue', () => {
  const endpointFor = (expr: string): string =>
    planRequests(rulesIn(formatRuleFile(`{ alert: A, expr: '${expr}' }`)), null).requests[0]!.endpoint;
  expect(endpointFor('sum(rabbitmq_queue_messages) > 1')).toBe('aggregated');
  expect(endpointFor('sum by (queue) (rabbitmq_queue_messages) > 1')).toBe('per-object');
  expect(endpointFor('rabbitmq_detailed_queue_messages{queue="a"} > 1')).toBe('aggregated');
  const joined =
    'sum by (queue) (rabbitmq_detailed_queue_consumers * on (instance) group_left rabbitmq_build_info)';
  expect(endpointFor(joined)).toBe('aggregated');
});
