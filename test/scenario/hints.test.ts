// A hint is only given if it is valid for this value, protocol and kind of workload.
import { expect, test } from 'vitest';
import { summariseNote } from '../../sim/output/notes/note-texts.ts';
import { listFileNotes } from '../../sim/analysis/setup-notes/of-file.ts';
import { collectNames } from '../../sim/scenario/build/names.ts';
import { EXAMPLES, fillNames } from '../../sim/scenario/hints/examples.ts';
import { GUESSES } from '../../sim/scenario/hints/guesses.ts';
import { listIdiomLines } from '../../sim/scenario/hints/idiom-search.ts';
import { UNMODELLED_CONCEPTS } from '../../sim/scenario/hints/unmodelled-concepts.ts';
import { IDIOMS } from '../../sim/scenario/hints/idioms.ts';
import { workloadKinds } from '../../sim/scenario/schema/workloads/workload.ts';
import { LanguageSection } from '../../sim/scenario/spelling/section.ts';
import { replacePath } from '../../sim/scenario/text/data-paths.ts';
import { type DataMap, readYaml, toMap } from '../../sim/scenario/text/document.ts';
import { loaded, problems, reported } from './a-file.ts';
import { isAction } from '../../sim/scenario/hints/step-examples.ts';

const BASE = {
  name: 't',
  rabbitmq: '4.2',
  nodes: ['a', 'b'],
  queues: [{ name: 'q' }],
  workloads: [{ name: 'w', consume: { queue: 'q', fail: '1%' } }],
};

function findHints(lines: string): string {
  return problems(JSON.stringify({ ...BASE, ...toMap(readYaml('', lines)) }))
    .flatMap(({ hint }) => hint ?? [])
    .join('\n');
}

const client = (kind: string, keys: string): string => `workloads: [{ name: w, ${kind}: { ${keys} } }]`;
const step = (keys: string): string => `chaos: [{ at: 1s, ${keys} }]`;

test.each([
  [client('publish', 'rate: 1/s, count: 500'), /^write messages: 500 .*, or move it .*number of publishers/],
  [client('publish', 'rate: 1/s, count: 500k'), /^did you mean "messages" \(the number of messages/],
  [
    client('publish', 'rate: 1/s, retry: true'),
    /^write republish_unconfirmed: true, confirms: true \(whether/,
  ],
  [
    client('publish', 'rate: 1/s, size: 1024'),
    /only examples.*\n- "body" \(the message size\), as in body: 1kB$/,
  ],
  [client('publish', 'rate: 1/s, prefetch: 5'), /consume: .*\nvalid keys: exchange, (?!.*qos)/],
  [client('consume', 'queue: q, prefech: 5'), /^did you mean "prefetch"\?$/],
  [client('consume', 'protocol: mqtt, topic: a, prefech: 5'), /^valid keys: (?!.*prefetch).*qos/],
  [client('consume', 'protocol: stomp, destination: /topic/a, auto-delete: false'), /durable: true covers/],
  [client('rpc', 'role: server, queue: q, declare: { durable: false }'), /list it under "queues"$/],
  ['expect: { queues: { q: { messages: 1 } } }', /at given times:\n.*messages_ready/],
  ['expect: { reconnects: 1 }', /event: connection_lost/],
  [step('delay: { between: [a, b], latency: 1s, loss: 2% }'), /copy this one, with "drop"/],
  [step('kill: w'), /kill_client: w\n.*the broker.*kill: \{ node_of: w \}/],
  [step('crash_consumer: w'), /^related, .*\n- "kill_client" .*reconnect: never/],
  [step('crash_consumer: w, for: 5s'), /^write restart_client: w, grace: 0s, downtime: 5s/],
  [client('publish', 'rate: 1/s, confirm_batch: 10'), /^related, .*\n.*not modelled.*sliding window/],
  [client('publish', 'rate: 1/s, password: x'), /not modelled.*\n.*delete_user/],
  [client('consume', 'queue: q, prefetch_size: 10'), /^related, .*\n.*no prefetch limit in bytes/],
  [client('consume', 'queue: q, ack_colour: red'), /^valid keys/],
  [client('consume', 'queue: q, reconnect: false'), /^write reconnect: never$/],
  [
    client('consume', 'queue: q, fail: 1%, retry: { mode: dead_letter }'),
    /where a message waits.*queue: wait/s,
  ],
  ['expect: { queues: { q: { max_backlog: 5 } } }', /cannot be asserted.*\n.*messages_ready/],
  [step('kill_client: w, for: 5s'), /^write restart_client: w, grace: 0s, downtime: 5s/],
  [step('rabbitmqctl: drain'), /^did you mean "rabbitmq-upgrade" \(runs/],
  ['expect: { blocked: "< 1m" }', /^related, .*\n- "outage" .*for any reason/],
  [step('link: [a, b]'), /delay: .*drop: .*throttle: /s],
  [step('link: { between: [a, b], loss: 5% }'), /^did you mean "drop" \(adds packet loss/],
  [step('kill: a, latency: 1s'), /^valid keys beside kill: at, after, for, repeat, every$/m],
  [step('delay: 1s'), /delay: \{ between: \[a, b\], latency: 200ms \}, for: 30s/],
  ['load_balancer: { name: lb }', /^write proxies: \[\{ name: lb \}\]$/],
  ['nodes: [{ name: a, machines: { zone: x } }]', /^give each node a zone.* StatefulSet/],
  ['config: { disk_free_limit: 2GB }', /^did you mean "disk_free_limit.absolute"/],
  ['queues: [{ name: q, arguments: { x-message-ttl: 30s } }]', /^write x-message-ttl: 30000 /],
  [step('rolling_upgrade: { to: "4.3" }'), /^.*\n.*\n +\{ at: 20s, upgrade: \[a, b\], to: "4.3", pause: 30s/],
  [step('hang_consumer: w'), /heartbeats continue.*"freeze_client" .*heartbeats stop/s],
  [step('database_outage: w'), /^.*\n- "dependency_down" makes/],
  [client('publish', 'rate: 1/s, poison: 1%'), /consume: \{ queue: q, poison/],
  [client('publish', 'rate: 1/s, reply_to: x'), /role: client.*role: server/],
  [client('publish', 'rate: 1/s, transactions: true'), /only examples.*of this many messages/s],
  [client('consume', 'queue: q, processing_time: 1s-2s'), /^there are no uniform ranges/],
  [client('consume', 'queue: q, requeue: true'), /"poison" .*"fail" /],
])('%s', (lines, hint) => {
  expect(findHints(lines)).toMatch(hint);
});

test('the mistakes inside a misnamed section are reported at once, each at its place', () => {
  expect(reported('name: t\nnodes: [alpha]\nfaults:\n  - time: 1s\n    kill: alpah\n')).toEqual([
    '3:1 unknown key "faults" | did you mean "chaos"?',
    '4:5 unknown key "time" | did you mean "at" (when the step runs, measured from the start of the run)?',
    '5:11 unknown node "alpah" | did you mean "alpha"?',
  ]);
});

function loadExample(base: DataMap, lines: string): string {
  const filled = toMap(readYaml('', fillNames(lines, collectNames(base, new Map()))));
  return loaded(JSON.stringify({ ...base, ...filled })).name;
}

const WITH_EXAMPLES = [...IDIOMS, ...UNMODELLED_CONCEPTS].filter((each) => listIdiomLines(each).length > 0);

test.each(WITH_EXAMPLES)('the idiom is valid: $meaning', (idiom) => {
  const lines = listIdiomLines(idiom).join('\n');
  const queues = [{ name: 'q', type: lines.includes('x-stream') ? 'stream' : 'quorum' }];
  expect(loadExample({ ...BASE, queues }, lines)).toBe('t');
});

test('every kind of workload has an example', () => {
  expect(workloadKinds.filter((kind) => !(`workloads.${kind}` in EXAMPLES))).toEqual([]);
});

test('a partition takes the names of clusters, unless that has two meanings', () => {
  const write = (sides: string, cluster = 'west'): string =>
    `name: t\nnodes: { a: { cluster: east }, b: { cluster: west }, c: { cluster: ${cluster} } }\n${step(`partition: ${sides}`)}`;
  for (const sides of ['[east]', '[east, west]', '[[east], [west]]'])
    expect(loaded(write(sides)).chaos[0]!.action).toEqual({ verb: 'partition', groups: [['a'], ['b', 'c']] });
  expect(reported(write('[east, west]', 'north'))[0]).toContain('two meanings');
  expect(reported(write('[[east], [a]]'))).toHaveLength(1);
});

const SECTION_EXAMPLES = Object.entries(EXAMPLES).filter(
  ([section]) => !isAction(section.replace('chaos.', '')),
);

test.each(SECTION_EXAMPLES)('the example of %s is valid', (section, example) => {
  const [top = '', ...inner] = section.split('.');
  const clients =
    inner[0] === 'publish' ? [{ name: 'w', publish: { routing_key: 'q', rate: '1/s' } }] : BASE.workloads;
  const rows: DataMap = {
    chaos: [{ kill: 'a' }],
    proxies: [{ name: 'lb' }],
    workloads: inner.length > 1 ? clients : [{ name: 'w' }],
  };
  const value = readYaml('', fillNames(example, collectNames(BASE, new Map())));
  const filled = replacePath(rows[top], top in rows && inner.length > 0 ? [0, ...inner] : inner, value);
  expect(loaded(JSON.stringify({ ...BASE, [top]: filled })).name).toBe('t');
});

test('every form of a guess is YAML, and begins with a key of a section that uses it', () => {
  for (const guesses of new Set(Object.values(GUESSES))) {
    const sections = Object.keys(GUESSES).filter((name) => GUESSES[name] === guesses);
    const keys = sections.flatMap((name) => [...LanguageSection.named(name).keys]);
    const forms = Object.values(guesses)
      .flat()
      .flatMap((guess) => guess.split(/ [#~] /)[0]!.split(' | '));
    const firstKeys = forms.map((form) => Object.keys(toMap(readYaml('', `{ ${form} }`)))[0]);
    if (sections.includes('config')) continue;
    expect(firstKeys.filter((key) => ![...keys, '../count'].includes(key!))).toEqual([]);
  }
});

test('a topic with {id} gets the advice to write {n}', () => {
  const workloads = [
    { name: 'lamps', count: 2, consume: { protocol: 'mqtt', topic: 'lamps/{id}/commands' } },
    { name: 'switch', publish: { exchange: 'amq.topic', routing_key: 'lamps.1.commands', messages: 1 } },
  ];
  const [note] = listFileNotes(loaded(JSON.stringify({ ...BASE, workloads })));
  expect(JSON.stringify(summariseNote(note!, true))).toContain('Write {n} instead of {id}');
});
