// Promise: for every command and page that a probe can use, `check` predicts what a run does.
import { describe, expect, test } from 'vitest';
import { listCliCommands, onlyLooks } from '../../sim/scenario/commands.ts';
import { listProbeCaveats, predictProbe } from '../../sim/scenario/predictions/probes.ts';
import { CLI_COMMANDS, type CliTool } from '../../sim/catalog/versions/cli-commands.ts';
import { PROBE_PAGES } from '../../sim/catalog/versions/probe-effects.ts';
import { loadText } from '../simulation.ts';
import { selectEvents, simulateResult } from '../language/one-run.ts';

const ALARM = '{ at: 1s, fill_memory: rabbitmq-0, for: 1h }';
const STOPPED = '{ at: 1s, rabbitmqctl: stop_app, on: rabbitmq-0 }';
const DRAINED = '{ at: 1s, rabbitmq-upgrade: drain, on: rabbitmq-0 }';

const ARGUMENTS: Readonly<Record<string, string>> = {
  await_online_nodes: ' 1',
  check_port_listener: ' 5672',
  check_protocol_listener: ' amqp',
  list_user_permissions: ' guest',
  list_user_limits: ' --global',
  quorum_status: ' orders',
  stream_status: ' events',
  '/api/health/checks/port-listener': '/5672',
  '/api/health/checks/protocol-listener': '/amqp',
};

const curl = (path: string): string => `curl -f http://localhost:15672${path}`;
const tools = Object.keys(CLI_COMMANDS) as CliTool[];
const checks = [
  ...new Set(tools.flatMap((tool) => listCliCommands(tool).filter((name) => onlyLooks(tool, name)))),
];
/** Each check with each tool that has it, and with the two usual tools even if they do not. */
const LINES = [
  ...tools.flatMap((tool) =>
    checks
      .filter((name) => ['rabbitmqctl', 'rabbitmq-diagnostics'].includes(tool) || onlyLooks(tool, name))
      .map((name) => `${tool} ${name}${ARGUMENTS[name] ?? ''}`),
  ),
  // The releases of this page are the subject of KB-HAZ-6.
  ...PROBE_PAGES.filter((path) => !path.endsWith('cluster-size')).map((path) =>
    curl(path + (ARGUMENTS[path] ?? '')),
  ),
  'rabbitmq-diagnostics check_port_listener 15672',
  'rabbitmq-diagnostics check_protocol_listener http',
  'exec rabbitmq-diagnostics -q check_alarms',
  'nc -z localhost 5672',
  'nc -z localhost 4369',
  '/opt/healthcheck.sh',
  curl('/metrics'),
];

function write(release: string, script: string, chaos = '', replicas = 1): string {
  return `rabbitmq: "${release}"
net_ticktime: 8s
nodes:
  kind: StatefulSet
  replicas: ${replicas}
  livenessProbe: { exec: ${JSON.stringify(script)}, periodSeconds: 20, timeoutSeconds: 3000, failureThreshold: 1 }
queues: [{ name: orders, type: quorum }, { name: events, type: stream }]
chaos: [${chaos}]
settle: 15m`;
}

const load = (text: string) => loadText('test.yaml', `name: test\n${text}`)[0]!;
const fails = (text: string): boolean => selectEvents(simulateResult(text), 'probe_failed').length > 0;

describe.each(['3.10', '3.13', '4.2', '4.3'])('on %s', (release) => {
  const predictions = LINES.map((line) => {
    const scenario = load(write(release, line));
    const isMissing = listProbeCaveats(scenario).some((caveat) => caveat.endsWith('always fails.'));
    return { line, isMissing, ...predictProbe(scenario.statefulSet!.template.livenessProbe!, release) };
  });
  type Prediction = (typeof predictions)[number];

  test.each<[string, string, (prediction: Prediction) => boolean]>([
    ['a healthy node', '', ({ isMissing }) => isMissing],
    ['an alarm', ALARM, ({ isMissing, failsWithAlarm }) => isMissing || failsWithAlarm],
    ['a stopped application', STOPPED, ({ passesEarly }) => passesEarly === false],
  ])('with %s, exactly the predicted checks fail', (_, chaos, mustFail) => {
    for (const isFailing of [false, true]) {
      const lines = predictions.filter((each) => mustFail(each) === isFailing).map(({ line }) => line);
      const agrees = (script: string): boolean => fails(write(release, script, chaos)) === isFailing;
      // Each of these two waits for five minutes.
      const [slow, quick] = [true, false].map((waits) =>
        lines.filter((line) => / (?:wait|await_startup)$/.test(line) === waits),
      );
      const suspects = agrees(quick!.join(isFailing ? ' || ' : ' && ')) ? slow! : lines;
      expect(suspects.filter((line) => !agrees(line))).toEqual([]);
    }
  });
});

const OLD_PAGE = 'wget -O - -q http://localhost:15672/api/healthchecks/node | grep -qF ok';

test.each([
  ['3.10', 'rabbitmqctl node_health_check', ALARM, true],
  ['3.13', 'rabbitmqctl node_health_check', ALARM, false],
  ['3.10', OLD_PAGE, ALARM, true],
  ['4.2', 'rabbitmq-api-check "http://user:secret@127.0.0.1:15672/api/healthchecks/node" ok', ALARM, true],
  ['4.2', 'rabbitmq-diagnostics check_local_alarms', ALARM, true],
  ['4.3', 'rabbitmq-diagnostics check_local_alarms', ALARM, false],
  ['4.3', curl('/api/health/checks/local-alarms'), ALARM, true],
  ['4.2', curl('/api/health/checks/is-in-service'), DRAINED, true],
  ['4.2', 'rabbitmq-diagnostics check_running', DRAINED, false],
  ['4.2', 'rabbitmqctl check_running', '', true],
  ['4.2', curl('/metrics'), '{ at: 1s, freeze: rabbitmq-0, for: 2m }', true],
])('on %s, %s with %s restarts the pod: %s', (release, script, chaos, restarts) => {
  expect(fails(write(release, script, chaos))).toBe(restarts);
});

test.each(['rabbitmqctl node_health_check', OLD_PAGE])(
  '%s fails after a partition, but not for a dead peer',
  (script) => {
    const partition = '{ at: 1s, partition: [[rabbitmq-0], [rabbitmq-1, rabbitmq-2]], for: 30s }';
    expect(fails(write('3.10', script, partition, 3))).toBe(true);
    const frozen = write('3.10', script, '{ at: 1s, freeze: rabbitmq-2 }', 3).replace('3000', '5');
    expect(new Set(selectEvents(simulateResult(frozen), 'probe_failed').map(({ node }) => node))).toEqual(
      new Set(['rabbitmq-2']),
    );
  },
);

test('a postStart hook with await_startup waits for the boot', () => {
  const { failures } =
    simulateResult(`nodes: { kind: StatefulSet, replicas: 1, postStart: rabbitmqctl await_startup }
chaos: [{ at: 1s, kubectl: delete pod rabbitmq-0 }]
settle: 2m
expect: { at: [{ time: end, nodes: { rabbitmq-0: running } }] }`);
  expect(failures).toEqual([]);
});

test.each([
  ['rabbitmq-diagnostics check_running && sleep 1', null],
  [OLD_PAGE, null],
  ['rabbitmq-diagnostics check_certificate_expiration', 'certificates that expire'],
  ['rabbitmqctl eval "secret."', 'its expression'],
  ['rabbitmqctl rotate_logs', 'what "rabbitmqctl rotate_logs"'],
  ['rabbitmq-diagnostics alarms | grep -v memory', 'the pipe'],
  ['rabbitmqctl check_running', 'has no "rabbitmqctl check_running"'],
  [curl('/api/health/checks/alarm?secret'), 'has no "/api/health/checks/alarm"'],
  ['/opt/healthcheck.sh secret', 'counts as'],
  ['rabbitmqadmin -p secret list queues', 'does not recognise'],
])('the note for %s says %s', (script, words) => {
  const caveats = listProbeCaveats(load(write('4.2', script)));
  expect(caveats).toEqual(words === null ? [] : [expect.stringContaining(words)]);
  expect(caveats.join()).not.toContain('secret');
});
