// A hint is only given if it is valid for this value, protocol and kind of workload.
import { expect, test } from 'vitest';
import { summariseNote } from '../../../sim/core/analysis/notes/note-texts.ts';
import { listFileNotes } from '../../../sim/core/analysis/notes/of-file.ts';
import { collectNames } from '../../../sim/core/scenario/build/names.ts';
import { EXAMPLES, fillNames } from '../../../sim/core/scenario/hints/examples.ts';
import { GUESSES } from '../../../sim/core/scenario/hints/guesses.ts';
import { LanguageSection } from '../../../sim/core/scenario/spelling/section.ts';
import { replacePath } from '../../../sim/core/scenario/text/data-paths.ts';
import { type DataMap, readYaml, toMap } from '../../../sim/core/scenario/text/document.ts';
import { loaded, problems, reported } from './a-file.ts';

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
  [client('publish', 'rate: 1/s, count: 500k'), /^did you mean "messages"\?$/],
  [client('publish', 'rate: 1/s, retry: true'), /^write republish_unconfirmed: true, confirms: true$/],
  [client('publish', 'rate: 1/s, size: 1024'), /^write something like body: 1kB$/],
  [client('publish', 'rate: 1/s, prefetch: 5'), /^valid keys: exchange, (?!.*qos)/],
  [client('consume', 'queue: q, prefech: 5'), /^did you mean "prefetch"\?$/],
  [client('consume', 'protocol: mqtt, topic: a, prefech: 5'), /^valid keys: (?!.*prefetch).*qos/],
  [client('consume', 'protocol: stomp, destination: /topic/a, auto-delete: false'), /durable: true covers/],
  [client('rpc', 'role: server, queue: q, declare: { durable: false }'), /list it under "queues"$/],
  [step('kill: w'), /^write kill_client: w .*, or kill: \{ node_of: w \} \(the broker/],
  [step('crash: w'), /^did you mean "kill_client"/],
  [step('kill_client: w, for: 5s'), /^write restart_client: w, grace: 0s, downtime: 5s/],
  [step('rabbitmqctl: drain'), /^did you mean "rabbitmq-upgrade"\?$/],
  ['expect: { blocked: "< 1m" }', /^did you mean "outage"/],
  [step('link: [a, b]'), /delay: .*drop: .*throttle: /],
  [step('link: { between: [a, b], loss: 5% }'), /^did you mean "drop"\?$/],
  [step('kill: a, latency: 1s'), /^valid keys beside kill: at, after, for, repeat, every$/],
  [step('delay: 1s'), /^for example, delay: \{ between: \[a, b\], latency: 200ms \}$/],
  ['load_balancer: { name: lb }', /^write proxies: \[\{ name: lb \}\]$/],
  ['nodes: [{ name: a, machines: { zone: x } }]', /^zones exist only for .* a StatefulSet/],
  ['config: { disk_free_limit: 2GB }', /^did you mean "disk_free_limit.absolute"/],
  ['queues: [{ name: q, arguments: { x-message-ttl: 30s } }]', /^write x-message-ttl: 30000 /],
])('%s', (lines, hint) => {
  expect(findHints(lines)).toMatch(hint);
});

test('the mistakes inside a misnamed section are reported at once, each at its place', () => {
  expect(reported('name: t\nnodes: [alpha]\nfaults:\n  - time: 1s\n    kill: alpah\n')).toEqual([
    '3:1 unknown key "faults" | did you mean "chaos"?',
    '4:5 unknown key "time" | did you mean "at"?',
    '5:11 unknown node "alpah" | did you mean "alpha"?',
  ]);
});

test.each(Object.entries(EXAMPLES))('the example of %s is valid', (section, example) => {
  const [top = '', ...inner] = section.split('.');
  const rows: DataMap = {
    chaos: [inner[0] === 'after' ? { kill: 'a' } : { at: '2s' }, { at: '1s', cut: ['a', 'b'] }],
    proxies: [{ name: 'lb' }],
    workloads: inner.length > 1 ? BASE.workloads : [{ name: 'w' }],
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
      .flatMap((guess) => guess.split(' # ')[0]!.split(' | '));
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
