// What a baseline notices in the failure routes and the pods of a setup, without any run.
import { expect, test } from 'vitest';
import { SurvivalCheck } from '../../../../sim/commands/survival/index.ts';
import { GridTally } from '../../../../sim/commands/test/grid-tally.ts';
import { listResilienceShortfalls } from '../../../../sim/commands/test/resilience-changes.ts';
import { reportSurvival } from '../../../../sim/commands/test/survival-report.ts';
import { findSetupRisks } from '../../../../sim/tools/rules/setup-risks.ts';
import { listLostSafeguards } from '../../../../sim/commands/test/lost-safeguards.ts';
import { listSafeguards } from '../../../../sim/commands/survival/safeguards.ts';
import { loadText } from '../../../simulation.ts';

const PRINT_SHOP = `name: print-shop
rabbitmq: "4.2"
nodes: { kind: StatefulSet, operator: "2.21", replicas: 1, podAntiAffinity: required }
queues:
  - { name: pages, type: quorum, arguments: { x-message-ttl: 3600000, x-dead-letter-exchange: "", x-dead-letter-routing-key: spoiled } }
  - { name: later, type: quorum, arguments: { x-message-ttl: 4000, x-dead-letter-exchange: "", x-dead-letter-routing-key: pages } }
  - { name: spoiled, type: quorum }
  - { name: archive, type: quorum }
workloads:
  - { name: desk, publish: { routing_key: pages, rate: 1/s, stop: 5s, confirms: true } }
  - { name: press, consume: { queue: pages, prefetch: 5, confirm_copies: true, retry: { attempts: 6, queue: later } } }
expect: { survives: any_node }
`;

function survey(text: string) {
  const scenario = loadText('print-shop.yaml', text, { allowUnmodelled: true })[0]!;
  const check = new SurvivalCheck({ file: 'print-shop.yaml', scenario, firstSeed: 1, seeds: 1 });
  const setup = findSetupRisks(scenario);
  const failing = setup.risks.filter(({ failsSurvives }) => failsSurvives);
  check.coverage = {
    setup,
    channelErrors: [],
    gaps: failing.flatMap(({ gaps }) => gaps.map((gap) => ({ ...gap, allowed: false }))),
    proofGaps: [],
    sparedNodes: [],
  };
  return {
    ...reportSurvival(check, new GridTally(), { latencies: {}, flows: undefined }, () => ''),
    safeguards: listSafeguards(scenario),
    caveats: check.caveats.join(' '),
    failures: check.leadingRisks.map(({ text }) => text).join(' '),
  };
}

const sound = survey(PRINT_SHOP);
const {
  routes: _routes,
  pods: _pods,
  latent_risks: _latent,
  rule_set: _ruleSet,
  ...released
} = sound.resilience;
const compare = (before: typeof released, after: typeof sound) =>
  listResilienceShortfalls(before, after, (name) => name, ['desk']).map(({ text }) => text);

test.each([
  ['key: spoiled', 'key: archive', 'now dead-letters to queue "archive" (was queue "spoiled")'],
  ['key: pages } }', 'key: archive } }', 'Queue "later" now dead-letters to'],
  ['queue: later', 'queue: archive', 'now sends failed messages to queue "archive"'],
  ['4000', '4', 'now has a message TTL of'],
  ['attempts: 6', 'attempts: 2', 'gives up after 2 attempts'],
  ['confirm_copies: true, ', '', 'without confirms'],
  [
    'replicas: 1',
    'replicas: 1, updateStrategy: { rollingUpdate: { maxUnavailable: 2 } }',
    'no longer updates one pod at a time',
  ],
  ['required', 'preferred', 'no longer requires a worker node for each pod'],
  ['replicas: 1', 'replicas: 1, terminationGracePeriodSeconds: 5', 'New risk for the pods'],
])('"%s" to "%s" is a regression, but not against a baseline of an earlier version', (from, to, text) => {
  const edited = survey(PRINT_SHOP.replace(from, to));
  expect(compare(sound.resilience, edited)).toContainEqual(expect.stringContaining(text));
  expect(compare(released, edited)).toEqual([]);
});

test.each([
  ['spoiled', 'waste'],
  ['later', 'again'],
  ['4000', '20000'],
  ['attempts: 6', 'attempts: 4'],
])('"%s" to "%s" is harmless', (from, to) => {
  expect(compare(sound.resilience, survey(PRINT_SHOP.replaceAll(from, to)))).toEqual([]);
});

test('a retry copy without a confirm fails as a risk', () => {
  expect(sound.failures).not.toContain('unconfirmed_copies');
  expect(survey(PRINT_SHOP.replace('confirm_copies: true, ', '')).failures).toContain('unconfirmed_copies');
});

test.each([
  { was: 10, is: 20, proxies: [], fails: true },
  { was: 45, is: 75, proxies: [], fails: false },
  { was: 0, is: 6, proxies: [], fails: false },
  { was: 22, is: 87, proxies: ['lb'], fails: false },
  { was: 22, is: 87, proxies: ['other'], fails: true },
  { was: 22, is: 172, proxies: ['lb'], fails: true },
])('an outage from $was s to $is s via $proxies fails: $fails', ({ was, is, proxies, fails }) => {
  const wait = (freeze: number) => ({
    ...sound.resilience,
    outages: { desk: { proxies, seconds: { freeze } }, press: { proxies: ['lb'], seconds: { freeze: 86 } } },
  });
  expect(compare(wait(was), { ...sound, resilience: wait(is) })).toHaveLength(Number(fails));
});

const compareSafeguards = (before: typeof sound, after: typeof sound) =>
  listLostSafeguards(before.safeguards, after.safeguards, () => false).map(({ text }) => text);

test('it is a regression if a client keeps its messages less safely', () => {
  const early = survey(PRINT_SHOP.replace('prefetch: 5', '$&, ack: early'));
  expect(compareSafeguards(sound, early)).toContain(
    'Consumer "press" no longer acknowledges only after processing',
  );
  const durable = survey(PRINT_SHOP.replace('stop: 5s', '$&, buffer: outbox'));
  expect(compareSafeguards(durable, sound)).toContain(
    'Publisher "desk" no longer keeps its messages in an outbox',
  );
  const buffered = survey(PRINT_SHOP.replace('stop: 5s', '$&, buffer: 100'));
  expect(compareSafeguards(buffered, sound)).toEqual([expect.stringContaining('no longer buffers')]);
  expect(compare(sound.resilience, durable)).toEqual([]);
});

const addProbe = (probe: string) => PRINT_SHOP.replace('replicas: 1', `replicas: 1, ${probe}`);
const addArguments = (text: string) =>
  PRINT_SHOP.replace('spoiled, type: quorum', `$&, arguments: { ${text} }`);
const tlsProbe = addProbe('readinessProbe: { tcpSocket: { port: 5671 } }');

function expectStoredRisk(edited: typeof sound, text: string): void {
  expect(compare(sound.resilience, edited).join()).toContain(text);
  expect(compare(released, edited).join()).not.toContain(text);
  expect(compare(edited.resilience, edited)).toEqual([]);
}

test.each([
  ['"later" has no consumer, so it is deleted', PRINT_SHOP.replace('4000', '4000, x-expires: 1800000')],
  ['"spoiled" rejects messages', addArguments('x-max-length: 5000, x-overflow: reject-publish')],
  ['"pages" dead-letters messages once', PRINT_SHOP.replace('3600000', '3600000, x-max-length: 5000')],
  ['"pages" dead-letters messages that wait', PRINT_SHOP.replace('3600000', '360000')],
  ['publisher "desk" expire', PRINT_SHOP.replace('stop: 5s', 'stop: 5s, expiration: 600s')],
])(
  'a latent risk is a note, and a regression only if the baseline stores such risks: %s',
  (text, scenario) => {
    const edited = survey(scenario);
    expect(edited.caveats).toContain(text);
    expectStoredRisk(edited, text);
  },
);

test.each([
  ['"spoiled" discards messages', addArguments('x-message-ttl: 86400000')],
  [
    'depends on other nodes',
    addProbe('livenessProbe: { exec: rabbitmq-queues check_if_node_is_quorum_critical }').replace(
      'replicas: 1',
      'replicas: 3',
    ),
  ],
  ['disk alarm', addProbe('livenessProbe: { httpGet: { path: /api/health/checks/alarms, port: 15672 } }')],
  ['unresponsive for only', addProbe('livenessProbe: { tcpSocket: { port: 5672 }, failureThreshold: 1 }')],
  ['s to boot', addProbe('startupProbe: { tcpSocket: { port: 5672 }, failureThreshold: 6 }')],
  ['recommends at least 300000', `${PRINT_SHOP}config: { consumer_timeout: 900 }`],
  ['recommends at most 0.7', `${PRINT_SHOP}config: { vm_memory_high_watermark.relative: 0.9 }`],
  ['not below the memory limit', `${PRINT_SHOP}config: { vm_memory_high_watermark.absolute: 90GB }`],
  ['uses port 5671', tlsProbe],
  ['uses port 5672', `${PRINT_SHOP}config: { listeners.tcp.default: 5673 }`],
])('a latent risk above a note fails the check, and is stored like a note: %s', (text, scenario) => {
  const edited = survey(scenario);
  expect(edited.failures).toContain(text);
  expectStoredRisk(edited, text);
});

test.each([
  ['a recommended value', `${PRINT_SHOP}config: { consumer_timeout: 300000 }`],
  ['a probe of a configured listener', `${tlsProbe}config: { listeners.ssl.default: 5671 }`],
  [
    'back pressure',
    PRINT_SHOP.replace('3600000', '3600000, x-max-length: 500000, x-overflow: reject-publish'),
  ],
])('%s is no latent risk', (_, scenario) => {
  expect(survey(scenario).resilience.latent_risks).toEqual(sound.resilience.latent_risks);
});

test('a later rule fails only a baseline whose release knew it', () => {
  const shovel =
    'src-uri: "amqp://", src-queue: spoiled, dest-uri: "amqp://", dest-queue: archive, ack-mode: no-ack';
  const edited = survey(`${PRINT_SHOP}parameters: [{ component: shovel, name: move, value: { ${shovel} } }]`);
  const { rule_set: _known, ...older } = sound.resilience;
  expect(compare(sound.resilience, edited)).toEqual([expect.stringContaining('Shovel "move"')]);
  expect(compare(older, edited)).toEqual([]);
});
