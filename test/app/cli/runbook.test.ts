// `watership run --runbook` tries the commands of a runbook as they are written, one after the other.
import { expect, test } from 'vitest';
import type { RunResult } from '../../../sim/analysis/result/result.ts';
import { readRunbook } from '../../../sim/commands/run/runbook/read-runbook.ts';
import { fileWith, perform } from './captured.ts';

const cluster = `name: shop
rabbitmq: "4.2"
nodes:
  kind: StatefulSet
  name: mq
  replicas: 3
  operator: "2.21"
  podAntiAffinity: required
  machines: { worker-1: {}, worker-2: {}, worker-3: {} }
settle: 30s
`;

test('readRunbook finds the commands in the code blocks of a Markdown page', () => {
  const page = `Drain the machine:
\`\`\`sh
# first
$ kubectl drain worker-1 \\
    --ignore-daemonsets
kubectl -n shop get pods && sleep 2m
\`\`\`
kubectl is a tool.
~~~
kubectl exec -it mq-1 -n shop -- rabbitmqctl list_queues name # all
kubectl rollout status statefulset/mq; helm upgrade mq .
~~~
`;
  expect(readRunbook(page, 'mq').map(({ line, task }) => [line, task])).toEqual([
    [4, { kind: 'step', step: { kubectl: 'drain worker-1 --ignore-daemonsets' } }],
    [6, { kind: 'read_only' }],
    [6, { kind: 'pause', seconds: 120 }],
    [10, { kind: 'step', step: { kubectl: 'exec -it mq-1 -n shop -- rabbitmqctl list_queues name' } }],
    [11, { kind: 'wait', goal: { kind: 'rolled_out' }, pods: [], timeoutSeconds: null, warnings: [] }],
    [11, { kind: 'unknown', reason: 'helm is not simulated' }],
  ]);
});

test('`run --runbook` names a command that does not end, and the commands after it', async () => {
  const runbook = fileWith(
    'drain.sh',
    'kubectl drain worker-2\nkubectl wait --for=condition=Ready pod --all\nkubectl drain worker-1\n',
  );
  const file = fileWith('shop.yaml', cluster);
  const { code, err } = await perform(['run', file, '--runbook', runbook, '--no-remedies', '--quiet']);
  expect(code).toBe(1);
  const ends = err.split('\n').flatMap((line) => /drain\.sh:(\d) .* {2}(\S.*)$/.exec(line)?.slice(1) ?? []);
  expect(ends).toEqual([
    '1',
    expect.stringMatching(/^[\d.]+ s$/),
    '2',
    'never finishes: kubectl would give up after 30 s',
    '3',
    'not reached',
  ]);
});

test('`run --runbook` ends a drain at its --timeout, and runs the next command', async () => {
  const runbook = fileWith('limit.sh', 'kubectl drain worker-2 --timeout=60s\nkubectl uncordon worker-2\n');
  const strict = cluster.replace('settle:', '  podDisruptionBudget: { minAvailable: 3 }\nsettle:');
  const file = fileWith('strict.yaml', strict);
  const { err } = await perform(['run', file, '--runbook', runbook, '--no-remedies', '--quiet']);
  expect(err).toMatch(
    /limit\.sh:1 .* {2}6\d s, failed: it timed out, .*Budget.*\n.*limit\.sh:2 .* {2}\d s\n/,
  );
});

test.each([
  ['drain worker-9', 'worker node'],
  ['wait --for=condition=Ready pod/mq-9 --timeout=5m', 'node'],
])('`run --runbook` reports an unknown name at its place in the runbook: %s', async (command, what) => {
  const runbook = fileWith('typo.sh', `#!/bin/sh\nkubectl ${command}\n`);
  const { code, err } = await perform(['run', fileWith('shop.yaml', cluster), '--runbook', runbook]);
  expect([code, err]).toEqual([2, expect.stringContaining(`typo.sh:2:1: unknown ${what}`)]);
});

test.each([
  ['kubectl rollout status statefulset/mq', undefined],
  ['sleep 10m', undefined],
  ['kubectl get pods', [{ kind: 'rollout', subject: 'mq-2' }]],
])('a rolling update that is followed by `%s` ends, or is reported as pending', async (command, pending) => {
  const runbook = fileWith('roll.sh', `kubectl rollout restart statefulset/mq\n${command}\n`);
  const file = fileWith('shop.yaml', cluster);
  const { out } = await perform(['run', file, '--runbook', runbook, '--no-remedies', '--json']);
  const { unsettled } = JSON.parse(out) as RunResult;
  expect(unsettled?.pending.filter(({ kind }) => kind === 'rollout')).toEqual(pending);
});
