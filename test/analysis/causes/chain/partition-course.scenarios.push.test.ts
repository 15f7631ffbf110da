import { describe, expect, test } from 'vitest';
import { drawTextbookCase } from '../../../../bench/textbook/draw.ts';
import { checkWhy } from '../../../../bench/textbook/score.ts';
import { checkSettled } from '../../../../bench/laws/settled.ts';
import { AnswerTrial } from '../../../../bench/laws/trial.ts';
import { loadText, simulate } from '../../../simulation.ts';
import { listHeadlines } from '../../problem-causes.ts';
import { findMainCause } from '../../../../sim/analysis/diagnosis/main-cause.ts';
import { nameHeadline } from '../../../../sim/output/words/headline-kinds.ts';

const run = (text: string) => simulate(loadText('orders.yaml', `name: orders\n${text}`)[0]!).result;

const partition = (strategy: string, lasts: string, more = '') =>
  run(`rabbitmq: "3.13"
nodes: [oak, ash, elm]
cluster_partition_handling: ${strategy}
net_ticktime: 20s
queues: [{ name: orders, declare_on: oak }]
policies: [{ name: ha, pattern: orders, definition: { ha-mode: all, ha-sync-mode: automatic } }]
workloads:
  - { name: till, publish: { routing_key: orders, via: oak, rate: 2/s, stop: 70s, confirms: true } }
  - { name: packer, consume: { queue: orders, via: ash } }
chaos: [{ at: 5s, partition: [[oak], [ash, elm]], for: ${lasts} }]
${more}`);

const listRoles = ({ answer }: ReturnType<typeof run>) =>
  answer.chain!.links.filter(({ key }) => key).map(({ role = 'fault' }) => role);

describe('the course of a partition', () => {
  test('has the promotion and the pause, at the time of the pause', () => {
    const result = partition('pause_minority', '60s');
    expect(listRoles(result)).toEqual(expect.arrayContaining(['fault', 'failover', 'strategy', 'impact']));
    const pause = result.answer.chain!.links.find(({ role }) => role === 'strategy')!;
    expect(pause.time).toBe(result.timeline.find(({ event }) => event === 'node_paused')!.time);
    expect(result.answer.service_effects).toMatchObject([{ kind: 'paused', count: 1 }]);
  });

  test('says that nobody noticed one that ends before net_ticktime', () => {
    const { answer } = partition('autoheal', '11s');
    expect(answer.chain!.links.at(-1)).toMatchObject({ kind: 'found_undetected', role: 'detection' });
  });
});

describe('with pause_minority', () => {
  const SEEDS = [1, 2, 3];
  const pause = (nodes: string, chaos: string, seed = 1) =>
    run(`rabbitmq: "3.13"
seed: ${seed}
nodes: [${nodes}]
cluster_partition_handling: pause_minority
net_ticktime: 4s
queues: [{ name: orders, declare_on: oak }]
policies: [{ name: ha, pattern: orders, definition: { ha-mode: all, ha-sync-mode: automatic } }]
workloads: [{ name: till, publish: { routing_key: orders, via: oak, rate: 1/s, stop: 30s, confirms: true } }]
settle: 5s
chaos: [${chaos}]`);
  const findLink = ({ answer }: ReturnType<typeof run>, role: string) =>
    answer.chain!.links.find((link) => link.role === role);

  test('a kill ends a pause', () => {
    const { answer } = pause('oak, ash, elm', '{ at: 2s, partition: [elm] }, { at: 20s, kill: elm }');
    const { sentence } = answer.service_effects!.find(({ kind }) => kind === 'paused')!;
    expect(Number(/for ([\d.]+) s/.exec(sentence)?.[1])).toBeLessThan(18);
  });

  test('a partition that leaves a node connected to both sides isolates nobody', () => {
    const [step] = pause('oak, ash, elm', '{ at: 2s, partition: [[oak], [ash]] }').answer.chain!.links;
    expect(step!.text).toBe('A partial partition separated oak from ash.');
  });

  test.each(SEEDS)('the node that pauses is the one that declared a peer down (seed %i)', (seed) => {
    const result = pause('oak, ash, elm, fir', '{ at: 2s, partition: [oak, ash], for: 25s }', seed);
    const pauser = findLink(result, 'strategy')!.actor;
    expect(findLink(result, 'detection')?.actor ?? pauser).toBe(pauser);
  });

  test.each(SEEDS)('a death that another mirror reported leads back to its step (seed %i)', (seed) => {
    const { answer, causes } = pause('oak, ash, elm', '{ at: 2s, cut_one_way: [oak, ash], for: 20s }', seed);
    expect(causes.filter(({ fault }) => fault === undefined)).toEqual([]);
    const { links } = answer.chain!;
    expect(links.filter(({ kind, because }) => kind === 'leader_lost' && because.length === 0)).toEqual([]);
  });
});

test('an election that does not wait for net_ticktime does not cite it', () => {
  const { answer } = run(`rabbitmq: "4.2"
nodes: [oak, ash, elm]
queues: [{ name: orders, type: quorum, declare_on: oak }]
workloads: [{ name: till, publish: { routing_key: orders, via: ash, rate: 2/s, stop: 25s, confirms: true } }]
chaos: [{ at: 5s, power_off: oak }]`);
  const cause = findMainCause(answer, 'outage');
  expect(cause).toMatchObject({ kind: 'wait_silence', settings: [] });
});

describe('packet loss', () => {
  const runQuorum = (faults: string) =>
    run(`rabbitmq: "3.13"
nodes: [oak, ash, elm]
${faults}
cluster_partition_handling: pause_minority
net_ticktime: 8s
queues: [{ name: orders, type: quorum, declare_on: oak }]
workloads:
  - { name: till, publish: { routing_key: orders, via: oak, rate: 2/s, stop: 50s, confirms: true } }
  - { name: packer, consume: { queue: orders, via: elm } }
settle: 20s`);
  const drop = (loss: string) =>
    `chaos: [${['ash', 'elm'].map((peer) => `{ at: 4s, drop: { between: [oak, ${peer}], loss: ${loss} }, for: 40s }`).join(', ')}]`;

  test('takes a node down if it is heavy, and the chain begins with its step', () => {
    const result = runQuorum(drop('95%'));
    expect(result.answer.service_effects).toMatchObject([{ kind: 'paused' }]);
    expect(listRoles(result)[0]).toBe('fault');
  });

  test('takes no node down if it is light', () => {
    const { answer, messages } = runQuorum(drop('5%'));
    expect(answer.service_effects ?? []).toEqual([]);
    expect(messages.confirmed).toBe(messages.published);
  });

  test('under links, begins once the cluster has formed, and is cited when it takes a node down', () => {
    const { answer } = runQuorum(
      'links: [{ between: [oak, ash], loss: 99% }, { between: [oak, elm], loss: 99% }]',
    );
    expect(answer.chain!.links[0]).toMatchObject({ settings: [{ key: 'loss', line: 4 }] });
  });

  test('under links, explains messages that are still in flight at the end', () => {
    const { answer } = run(`nodes: [oak, ash]
links: [{ between: [oak, ash], latency: 25ms, loss: 5% }]
queues: [{ name: orders, declare_on: oak }]
workloads: [{ name: till, publish: { routing_key: orders, via: ash, rate: 20/s, stop: 5s, body: 64kB, confirms: true } }]
settle: 5s`);
    expect(answer.chain!.links[0]).toMatchObject({ settings: [{ key: 'loss', line: 3 }] });
  });
});

test('a stop that waited for an unresponsive node is not taken for a boot that hangs', () => {
  const result = run(`rabbitmq: "3.13"
nodes: [oak, elm]
net_ticktime: 8s
queues: [{ name: orders, declare_on: oak }]
workloads: [{ name: till, publish: { routing_key: orders, via: oak, rate: 2/s, stop: 30s, confirms: true } }]
chaos: [{ at: 4s, power_off: elm }, { at: 4s, rabbitmqctl: stop_app, on: oak }]
settle: 20s`);
  expect(result.timeline.map(({ event }) => event)).toContain('waiting_for_global');
  expect(JSON.stringify(result)).toContain('cluster_down');
  expect(JSON.stringify(result)).not.toContain('HAZ-73');
});

test('a saturated link explains a stall', () => {
  const { answer } = run(`rabbitmq: "4.2"
nodes: [oak, ash]
links: [{ between: [oak, ash], bandwidth: 64kbit }]
queues: [{ name: orders, declare_on: oak }]
workloads: [{ name: till, publish: { routing_key: orders, via: ash, messages: 3, body: 200kB, confirms: true } }]`);
  expect(answer.chain!.links.at(-1)).toMatchObject({
    kind: 'found_saturated_link',
    settings: [{ key: 'bandwidth', line: 4 }],
  });
});

test.each([
  { via: 'ash', line: 5, path: 'links.0.bandwidth', of: 'its own direction' },
  { via: 'oak', line: 7, path: 'links.2.clients.bandwidth', of: 'the clients' },
])('a saturated link cites the bandwidth of $of', ({ via, line, path }) => {
  const { answer } = run(`rabbitmq: "4.2"
nodes: [oak, ash]
links:
  - { from: ash, to: oak, bandwidth: 64kbit }
  - { from: oak, to: ash, bandwidth: 1Gbit }
  - { to: oak, clients: { bandwidth: 64kbit } }
queues: [{ name: orders, declare_on: oak }]
workloads: [{ name: till, publish: { routing_key: orders, via: ${via}, messages: 3, body: 200kB, confirms: true } }]`);
  expect(answer.chain!.links.at(-1)).toMatchObject({ settings: [{ line, path }] });
});

const restart = (consume: string, more = '') =>
  run(`rabbitmq: "4.2"
nodes: [oak, ash, elm]
queues: [{ name: orders, type: quorum, declare_on: elm }]
workloads:
  - { name: till, publish: { routing_key: orders, via: [oak, elm], rate: 5/s, stop: 20s, confirms: true } }
  - { name: packer, consume: { queue: orders, ${consume} } }
chaos: [{ at: 5100ms, kill: oak }, { at: 44100ms, start: oak }]
${more}`).answer;

test('a long stall outranks a short reconnect', () => {
  expect(listHeadlines(restart('via: oak')).map(nameHeadline)).toEqual(['long_wait', 'refused']);
});

test('a failed expectation decides what "Why" explains', () => {
  const { lead } = restart('via: oak', 'expect: { work: { refused: 0 } }');
  expect(lead).toMatchObject({ column: 'refused' });
});

test.each([0, 1, 2, 3])('textbook scenario %i has a lasting answer and a complete "Why"', (number) => {
  const trial = new AnswerTrial(drawTextbookCase(1, number).text);
  expect(checkWhy(trial.recording.run.result)).toEqual([]);
  expect(checkSettled(trial)).toEqual([]);
});
