// Promise: `watership alerts` loads the files that Prometheus loads, sees the targets that it sees, and does not judge
// a rule on less history than the rule reads.
import { describe, expect, test } from 'vitest';
import { spawnSync } from '../../../../bench/shared/processes.ts';
import { fileWith, perform } from '../captured.ts';

const hasPromtool = spawnSync('promtool', ['--version']).status === 0;

const CLIENTS = `
queues: [{ name: tickets, type: quorum }]
workloads:
  - { name: kiosk, publish: { routing_key: tickets, rate: 0.1/s, confirms: true } }
  - { name: gate, consume: { queue: tickets } }
`;
const writeScenario = (name: string, nodes: string, chaos: string): string =>
  fileWith(`${name}.yaml`, `name: ${name}\nrabbitmq: "4.2"\nnodes: ${nodes}${CLIENTS}chaos: [${chaos}]\n`);
const killed = writeScenario('killed', '[solo]', '{ at: 5s, kill: solo }');
const formatGroup = (name: string, ...rules: readonly string[]): string =>
  `- name: ${name}\n  rules:\n${rules.map((rule) => `  - ${rule}\n`).join('')}`;
const DOWN = '{ alert: Down, expr: up == 0 }';

async function judge(scenario: string, text: string) {
  const { out } = await perform(['alerts', fileWith('rules.yml', text), scenario, '--json', '--jobs', '1']);
  const { incidents, not_modelled: unchecked } = JSON.parse(out) as {
    readonly incidents: readonly { readonly alerts: readonly { readonly name: string }[] }[];
    readonly not_modelled: readonly { readonly name: string }[];
  };
  return {
    fired: incidents[0]!.alerts.map(({ name }) => name),
    unchecked: unchecked.map(({ name }) => name),
  };
}

describe.skipIf(!hasPromtool)('with promtool', () => {
  test.each([
    [
      `groups:\n${formatGroup('a', DOWN)}` +
        formatGroup('b', DOWN, '{ alert: B, expr: up, annotations: { text: "{{ $val }}" } }'),
      '8:5: Prometheus rejects "B": annotation "text"',
    ],
    [
      `groups:\n${formatGroup('a', DOWN)}${formatGroup('a', DOWN)}`,
      '5:3: Prometheus rejects this file: groupname',
    ],
    [
      `groups:\n${formatGroup('a', DOWN, '{ record: r, expr: up, annotations: { a: b } }')}`,
      '5:5: Prometheus rejects "r"',
    ],
    [
      `groups:\n${formatGroup('a', DOWN, '{ alert: B, expr: up, labels: [page] }')}`,
      '5:5: Prometheus rejects "B"',
    ],
    [
      `groups: [{ name: a, interval: 60, rules: [${DOWN}] }]`,
      '1:10: Prometheus rejects this file: not a valid duration',
    ],
    [
      'data:\n  mq.yml: |\n    groups:\n    - name: a\n' +
        '      rules: [{ alert: B, expr: up, annotations: { a: "{{ end }}" } }]\n',
      '5:15: Prometheus rejects "B"',
    ],
  ])('a file that Prometheus would not load is refused: %#', async (text, error) => {
    const { code, err } = await perform(['alerts', fileWith('refused.yml', text), killed, '--quiet']);
    expect([code, err]).toEqual([2, expect.stringContaining(`refused.yml:${error}`)]);
  });

  test('groups of one name may be in different objects, and may have settings that promtool lacks', async () => {
    const object = `spec: { groups: [{ name: a, query_offset: 1s, labels: { team: mq }, rules: [${DOWN}] }] }\n`;
    expect((await judge(killed, `${object}---\n${object}`)).fired).toEqual(['Down', 'Down']);
  });

  test.each([
    ['{ at: 5s, kubectl: scale statefulset/rabbitmq --replicas=1 }', 'Fewer'],
    ['{ at: 5s, freeze: [rabbitmq-1, rabbitmq-2] }', 'Down'],
  ])('only a pod that exists has `up`: %s', async (chaos, alert) => {
    const pods = writeScenario('pods', '{ kind: StatefulSet, replicas: 3 }', chaos);
    const rules = formatGroup(
      'a',
      '{ alert: Down, expr: up == 0, for: 3m }',
      '{ alert: Fewer, expr: count(up) < 3, for: 3m }',
    );
    expect((await judge(pods, `groups:\n${rules}`)).fired).toEqual([alert]);
  });

  test('a rule is only judged if the run has all the history that it reads', async () => {
    const rules = formatGroup(
      'a',
      `{ record: 'up:8m', expr: 'avg_over_time(up[8m])' }`,
      `{ alert: Short, expr: 'up:8m + avg_over_time(up[10m]) < 1.8' }`,
      `{ alert: Range, expr: 'avg_over_time(up[6h]) < 0.9' }`,
      `{ alert: Subquery, expr: 'max_over_time(avg_over_time(up[8m])[8m:1m]) < 0.9' }`,
      `{ alert: Offset, expr: 'avg_over_time(up[8m] offset 8m) < 0.9' }`,
      `{ alert: Recorded, expr: 'avg_over_time(up:8m[8m]) < 0.9' }`,
      `{ alert: Unless, expr: 'up == 0 unless up offset 1w == 0' }`,
    );
    const long = ['Range', 'Subquery', 'Offset', 'Recorded', 'Unless'];
    expect(await judge(killed, `groups:\n${rules}`)).toEqual({ fired: ['Short'], unchecked: long });
    const late = writeScenario('late', '[solo]', '{ at: 17m, kill: solo }');
    expect((await judge(late, `groups:\n${rules}`)).unchecked).toEqual(['Range', 'Unless']);
  });
});
