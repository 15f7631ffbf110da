// A pasted command line does what the real tool does, or says that it does not.
import { describe, expect, test } from 'vitest';
import { listScenarioWarnings } from '../../sim/runner/scenario-warnings.ts';
import { findCommandPurpose, listCliCommands, simulatedCommands } from '../../sim/scenario/commands.ts';
import { parseKubectlLine } from '../../sim/scenario/kubernetes/kubectl-line.ts';
import {
  GLOBAL_OPTIONS,
  KUBECTL_COMMANDS,
  KUBECTL_RESOURCES,
  ROLLOUT_RESOURCES,
  TARGET_OPTIONS,
} from '../../sim/scenario/kubernetes/kubectl-table.ts';
import { readKubectl } from '../../sim/scenario/kubernetes/task.ts';
import { POD_CONDITIONS } from '../../sim/scenario/kubernetes/wait-conditions.ts';
import { CONTAINER_OPTIONS } from '../../sim/scenario/text/container-exec.ts';
import { readProgramCall } from '../../sim/scenario/text/invocation.ts';
import { tryRunbook } from '../../sim/commands/run/runbook/try-runbook.ts';
import { listTableOptions } from '../../sim/scenario/text/option-table.ts';
import { CLI_COMMANDS } from '../../sim/catalog/versions/cli-commands.ts';
import { fileWith, perform } from '../app/cli/captured.ts';
import { complaintsAbout, simulateResult } from './one-run.ts';
import { buildManualStep } from '../../sim/scenario/reading/manual-step.ts';
import { verify } from '../../sim/app/api/verify.ts';
import { loadText } from '../simulation.ts';

const HOSTS =
  'rabbitmq: "3.13"\nnodes: [a, b]\nqueues: [{ name: q }, { name: r, type: quorum }]\nsettle: 5s\n';
const writePods = (more = ''): string =>
  `rabbitmq: "4.2"\nsettle: 1m\nnodes: { kind: StatefulSet, name: mq, replicas: 2, machines: [m, n, spare], ${more} }\n`;
const writeStep = (line: string, verb = 'rabbitmqctl'): string =>
  `chaos: [{ at: 1s, ${verb}: ${JSON.stringify(line)} }]`;

function load(text: string) {
  const scenarios = loadText('pasted.yaml', `name: pasted\n${text}`);
  const [scenario] = scenarios;
  const warnings = listScenarioWarnings(scenarios).map(({ message }) => message);
  return { action: scenario!.chaos[0]!.action, nodes: scenario!.nodes, warnings };
}

describe("RabbitMQ's tools", () => {
  test.each(Object.keys(CLI_COMMANDS))('each command of %s is modelled, or says that it is not', (tool) => {
    const [, modelled = []] = Object.entries(simulatedCommands).find(([name]) => name === tool) ?? [];
    expect(modelled.filter((name) => findCommandPurpose(tool, name) === undefined)).toEqual([]);
    for (const name of listCliCommands(tool).filter(
      (each) => !modelled.includes(each) && each !== 'shutdown',
    ))
      expect(complaintsAbout(HOSTS + writeStep(`${tool} ${name}`))).toEqual([
        expect.stringContaining('not modelled'),
      ]);
  });

  test.each([
    ['$ sudo -u rabbitmq /usr/sbin/rabbitmqctl stop_app # first', 'a'],
    ['./sbin/rabbitmqctl -n rabbit@b stop_app >/dev/null 2>&1', 'b'],
    ['stop_app \\\n  --node=rabbit@b.example.com\n', 'b'],
    ['stop_app \\ -n b', 'b'],
    ['stop_app\n-n b', 'b'],
    ['docker exec -itu root -eA=1 --env=B=2 b rabbitmqctl stop_app', 'b'],
    ['docker-compose -f x.yml exec -T b rabbitmqctl stop_app', 'b'],
    ['docker exec -it b sh -c "rabbitmqctl stop_app"', 'b'],
  ])('%j stops %s', (line, node) => {
    const { nodes, notes } = simulateResult(HOSTS + writeStep(line));
    expect(nodes[node]!.state).toBe('stopped');
    expect(notes.filter(({ kind }) => kind.startsWith('step_'))).toEqual([]);
  });

  test.each([
    'sudo rabbitmqctl shutdown --no-wait',
    'rabbitmq-queues delete_member r rabbit@b.nodes.shop.svc',
    'sudo rabbitmq-diagnostics -q ping',
    'add_vhost shop --description "the shop" --tags=a,b',
    'set_policy p ^(q|r)$ {"max-length":1} --apply-to classic_queues',
  ])('%s succeeds without a warning', (line) => {
    expect(load(HOSTS + writeStep(line)).warnings).toEqual([]);
    expect(simulateResult(HOSTS + writeStep(line)).steps).toMatchObject([{ outcome: 'took_effect' }]);
  });

  test.each([
    ['stop_app && rabbitmqctl reset', 'only the first command'],
    ['stop_app\nsudo rabbitmqctl reset', 'only the first command'],
    ['list_queues | grep q', 'after "|"'],
    ['list_queues| sort', 'after "|"'],
    ['list_queues name|grep q', 'after "|"'],
    ['purge_queue "$QUEUE"', 'not expanded'],
    ['RABBITMQ_NODENAME=b rabbitmqctl status', 'RABBITMQ_NODENAME'],
    ['add_vhost shop --default-queue-type quorum', '--default-queue-type is not modelled'],
    ['docker exec -e RABBITMQ_NODENAME=b a rabbitmqctl status', 'RABBITMQ_NODENAME'],
    ['stop_app --quickly', 'the option --quickly'],
    ['list_vhosts colour', 'no column'],
    ['purge_queue “q”', 'typographic'],
    ['set_policy p q "{max-length: 1}"', 'not a JSON object'],
    ['set_policy p q {"max-lenght":1}', 'unknown policy key'],
    ['set_policy p ^other {"ha-mode":"all"}', 'matches nothing'],
    ['set_policy p q {"ha-mode":"nodes","ha-params":["rabbit@x"]}', 'no member'],
    ['set_policy p q {"ha-mode":"nodes","ha-params":["rabbit@a","rabbit@x"]}', 'unknown node'],
    ['set_operator_policy p q {"dead-letter-exchange":"x"}', 'do not support'],
  ])('validation and the answer warn of %j', (line, text) => {
    expect(load(HOSTS + writeStep(line)).warnings.join()).toContain(text);
    const { answer, steps } = simulateResult(HOSTS + writeStep(line));
    expect(answer.caveats.join()).toContain(steps![0]!.outcome === 'failed' ? 'failed' : text);
  });
});

describe('kubectl', () => {
  test.each(Object.entries(KUBECTL_COMMANDS))('%s drops no option without a word', (command, table) => {
    for (const { name, spellings, takesValue, support } of listTableOptions(GLOBAL_OPTIONS, table))
      for (const spelling of spellings) {
        const words = [command, spelling, ...(takesValue ? ['1'] : []), 'target'];
        const { operands, options, warnings } = parseKubectlLine(words);
        expect([operands, [...options.keys()]]).toEqual([['target'], [name]]);
        if (TARGET_OPTIONS.includes(name))
          expect(readKubectl(words.join(' '), 'mq').request.kind).toBe('none');
        else expect(warnings).toHaveLength(Number(support === 'not_modelled'));
      }
    expect(parseKubectlLine([command, '--other']).warnings).toHaveLength(1);
  });

  test.each([
    'scale deploy shop --replicas=9',
    'scale sts/redis --replicas 0',
    'rollout restart deployment',
    'rollout undo ds/mq',
    'set image deploy/shop shop=shop:4.2',
    'set image sts/mq exporter=exporter:4.1',
    'delete po -lapp=shop',
    'delete pods -l app!=rabbitmq',
    'delete pod --all --field-selector status.phase=Failed',
    'drain m --dry-run=server',
  ])('%s leaves RabbitMQ alone, and says so', (line) => {
    expect(load(writePods() + writeStep(line, 'kubectl'))).toMatchObject({
      action: { task: { kind: 'none' } },
      nodes: { length: 2 },
      warnings: { length: 1 },
    });
  });

  test.each([
    [
      'sudo kubectl --context prod -n shop scale statefulset.apps mq --replicas 1',
      { kind: 'scale', replicas: 1 },
    ],
    ['delete pod -l app.kubernetes.io/name=rabbitmq --dry-run=none', { pods: 'all' }],
    ['delete pod -l statefulset.kubernetes.io/pod-name=mq-1', { pods: ['mq-1'] }],
    ['delete pod mq-0 --force', { isForced: true }],
    ['delete pod mq-0 --force --grace-period 5', { isForced: false, graceSeconds: 5 }],
    ['delete pod/mq-0 --grace-period=0', { isForced: false, graceSeconds: 1 }],
    ['taint node m node.kubernetes.io/out-of-service-', { kind: 'in_service', machine: 'm' }],
    ['exec -it sts/mq -c rabbitmq -- rabbitmq-upgrade drain', { call: { host: 'mq-0', words: ['drain'] } }],
  ])('reads %s', (line, request) => {
    expect(readKubectl(line, 'mq')).toMatchObject({ request, warnings: [] });
  });

  const BUDGET = 'podDisruptionBudget: { maxUnavailable: 0 }';
  test.each([
    ['drain m', BUDGET, 'unfinished', 0],
    ['drain m --timeout=10s', BUDGET, 'failed', 0],
    ['drain m --disable-eviction', BUDGET, 'took_effect', 1],
    ['drain m', 'volumes: emptyDir', 'failed', 0],
    ['drain m --delete-local-data', 'volumes: emptyDir', 'took_effect', 1],
    ['drain m n', '', 'took_effect', 2],
    ['drain spare', '', 'no_effect', 0],
    ['exec mq-1 -- rabbitmqctl stop_app', '', 'took_effect', 1],
  ])('%s with %j: %s', (line, keys, outcome, stopped) => {
    const { steps, timeline, proof } = simulateResult(writePods(keys) + writeStep(line, 'kubectl'));
    expect(steps).toMatchObject([{ outcome }]);
    expect(timeline.filter(({ event }) => event === 'node_stopped')).toHaveLength(stopped);
    expect(proof.gaps.some(({ kind }) => kind === 'idle_fault')).toBe(stopped === 0);
  });

  test('a runbook keeps quotes, waits for each command, and follows && and ||', async () => {
    const runbook = fileWith(
      'pasted.sh',
      `kubectl scale deploy/shop --replicas=0
kubectl exec mq-0 -- rabbitmqctl set_policy p "a; b" '{
  "max-length": 1 }'
sudo rabbitmqctl purge_queue other && kubectl delete pod --all || kubectl cordon m
kubectl exec mq-0 -- rabbitmq-plugins list
`,
    );
    const file = fileWith('pasted.yaml', `name: pasted\n${writePods()}`);
    const { err } = await perform(['run', file, '--runbook', runbook, '--no-remedies', '--quiet']);
    const ends = [...err.matchAll(/pasted\.sh:\d .* {2}(?:\d s, )?([^:\n]+)/g)].map(([, end]) =>
      end!.replace(/\d s/, 'ok'),
    );
    expect(ends).toEqual(['skipped', 'ok', 'failed', 'not reached', 'ok', 'skipped']);
  });
});

test('a runbook can add pods, and waits for those that the StatefulSet should have', async () => {
  const scale = (replicas: number) =>
    `kubectl scale sts mq --replicas ${replicas}\nkubectl rollout status sts/mq\n`;
  const runbook = fileWith(
    'scale.sh',
    `${scale(3)}sleep 20\nkubectl exec mq-2 -- rabbitmqctl list_queues\n${scale(2)}`,
  );
  const file = fileWith('scale.yaml', `name: scale\n${writePods()}`);
  const { err } = await perform(['run', file, '--runbook', runbook, '--no-remedies', '--quiet']);
  expect(err.match(/scale\.sh:\d .* \d+ s$/gm)).toHaveLength(6);
});

test('a step by hand cannot add a pod that the run does not have', () => {
  const [scenario] = loadText('pods.yaml', `name: pods\n${writePods()}`);
  expect(() => buildManualStep(scenario!, [], { kubectl: 'scale sts/mq --replicas=3' })).toThrow('3 pods');
  expect(() => buildManualStep(scenario!, [], { apply: { replicas: 3 } })).toThrow('3 pods');
});

test('a scenario still loads if it names a pod that scaling another workload used to add', () => {
  const text = `${writePods()}${writeStep('scale sts/other --replicas=3', 'kubectl')}
expect: { at: [{ time: end, nodes: { mq-2: running } }] }`;
  expect(load(text).warnings).toEqual([expect.stringContaining('no effect')]);
});

test('a check mentions a step without effect once', async () => {
  const text = `name: once\n${writePods()}${writeStep('scale deploy/shop --replicas=0', 'kubectl')}
expect: { ends: healthy }`;
  const { warnings } = await verify(fileWith('once.yaml', text), { seeds: 1 });
  expect(warnings.join().match(/is simulated, not deploy/g)).toHaveLength(1);
});

test.each(Object.entries(CONTAINER_OPTIONS))('no option after "%s" hides the container', (word, options) => {
  for (const { spellings, takesValue, support } of options)
    for (const spelling of spellings)
      for (const value of takesValue ? [' x', '=x'] : ['']) {
        const line = 'docker compose exec b rabbitmqctl status'.replace(word, `${word} ${spelling}${value}`);
        expect(readProgramCall(line)).toMatchObject({
          host: 'b',
          program: 'rabbitmqctl',
          warnings: { length: Number(support !== 'harmless') },
        });
      }
});

test.each(['restart', 'undo', 'status', 'history'])(
  'rollout %s fails on any resource but a workload',
  (what) => {
    for (const type of [...Object.values(KUBECTL_RESOURCES).flat(), ...ROLLOUT_RESOURCES])
      expect('fails' in readKubectl(`rollout ${what} ${type}/mq`, 'mq').request).toBe(
        !ROLLOUT_RESOURCES.includes(type),
      );
  },
);

describe('kubectl wait', () => {
  /** How each command ends. */
  async function tryCommands(...commands: readonly string[]): Promise<readonly string[]> {
    const { steps } = await tryRunbook(
      fileWith('wait.sh', commands.map((command) => `kubectl ${command}`).join('\n')),
      [fileWith('wait.yaml', `name: wait\n${writePods('chart: "16.0"')}`)],
      { overrides: [], allowUnmodelled: false, realClients: false },
      { seed: 1, checkpoint: async () => {} },
    );
    return steps.map(({ status, outcome, reason }) => outcome ?? reason ?? status);
  }

  test('healthy pods meet each condition, and not its opposite', async () => {
    const pairs = [
      ...[...POD_CONDITIONS.keys()].map((name) => [
        `condition=${name} pod/mq-0`,
        `condition=${name}=False pod/mq-0`,
      ]),
      ['create pod/mq-0', 'delete pod/mq-0'],
      ['create sts/mq', 'delete sts/mq'],
      ["jsonpath='{.status.phase}'=Running pod --all", "jsonpath='{.status.phase}'=Pending pod --all"],
      ['jsonpath=.status.readyReplicas=2 sts/mq', 'jsonpath=.status.readyReplicas=1 sts/mq'],
      ['condition=ClusterAvailable rmq/mq', 'condition=ClusterAvailable=false rmq/mq'],
      ['condition=AllReplicasReady rmq/mq', 'condition=Ready sts/mq'],
      ['Create pod/mq-0', 'create=true pod/mq-0'],
      ['condition=READY=TRUE pod/mq-0', 'Condition=Ready pod/mq-0'],
      ['jsonpath=.status.phase pod/mq-0', 'jsonpath=.status.phase=running pod/mq-0'],
      ['jsonpath=.status.readyReplicas sts/mq', 'jsonpath=.status.readyreplicas=2 sts/mq'],
      ['condition=allreplicasready rmq/mq', 'condition=Ready rmq/mq'],
      ['condition=Ready pod/mq-0', 'Ready pod/mq-0'],
    ];
    expect(await tryCommands(...pairs.flat().map((text) => `wait --timeout=0 --for=${text}`))).toEqual(
      pairs.flatMap(() => ['finished', 'failed']),
    );
  });

  test.each([
    [
      ['scale sts/mq --replicas=0', 'wait --for=delete pod --all --timeout=-1s', 'delete pod --all'],
      ['took_effect', 'finished', 'no_effect'],
    ],
    [
      [
        'delete pod mq-1 --wait=false',
        'wait --for=condition=Ready pod/mq-1 --timeout=0',
        'wait --for=condition=Ready pod/mq-1 --timeout=-1s',
      ],
      ['took_effect', 'failed', 'finished'],
    ],
    [
      ['rollout restart rabbitmqcluster/mq', 'wait --for=condition=DisruptionTarget pod/mq-1'],
      ['failed', expect.stringContaining('not modelled')],
    ],
    [
      [
        'wait --for=condition=NoWarnings rmq/mq',
        'wait --for=condition=ReconcileSuccess rmq/mq',
        'wait --for=delete --for=create pod/mq-0',
      ],
      ['not modelled', 'not modelled', 'only the last'].map((text) => expect.stringContaining(text)),
    ],
  ])('%j', async (commands, ends) => {
    expect(await tryCommands(...commands)).toEqual(ends);
  });
});
