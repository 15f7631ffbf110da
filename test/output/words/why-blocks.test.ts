// "Why" has a block for each cause, which begins with the problems that it explains.
import { expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { isSystem } from '../../../sim/analysis/result/service-tree.ts';
import { shortenWhy } from '../../../sim/output/words/shorten-why.ts';
import { describeWaitParts } from '../../../sim/output/words/wait-lines.ts';
import { arrangeWhy, type WhyBlock } from '../../../sim/output/words/why-blocks.ts';
import { simulate } from '../../simulation.ts';

function run(text: string, most = 5) {
  const { result } = simulate(parse(`name: blocks\nnodes: [mq1]\n${text}`)[0]!);
  const why = arrangeWhy(result.answer, most, isSystem(result.services));
  const keys = why.blocks.map(({ problems }) => problems.map(({ key }) => key));
  return { ...result, ...why, keys };
}

/** Three pipelines that share nothing but their node. */
function runPipelines(chaos: string, most?: number) {
  const workloads = ['a', 'b', 'c'].map(
    (name) => `
  - { name: to-${name}, publish: { routing_key: ${name}, rate: 1/s, stop: 50s, confirms: true } }
  - { name: ${name}, consume: { queue: ${name} } }`,
  );
  return run(
    `queues: [{ name: a }, { name: b }, { name: c }]\nworkloads:${workloads.join('')}\nchaos:\n${chaos}`,
    most,
  );
}

test('a clean run has no block, and one cause has a block without a title', () => {
  expect(runPipelines('  - { at: 5s, reset: [a] }').blocks).toEqual([]);
  expect(runPipelines('  - { at: 5s, freeze_client: a, for: 20s }').blocks).toMatchObject([{ titles: [] }]);
});

test('services that suffer alike share a block, and others get their own with their fault', () => {
  const { keys, blocks } = runPipelines(`  - { at: 5s, freeze_client: [a, b], for: 30s }
  - { at: 20s, crash: c, for: 15s }`);
  expect(keys).toEqual([['wait:a', 'wait:b'], ['wait:c']]);
  expect(blocks.map(({ titles }) => titles)).toEqual([['"a" and "b" waited 30 s'], ['"c" waited 15 s']]);
  expect(blocks[1]!.lines).toEqual([{ moment: '0:20', text: 'Client "c" crashed.' }]);
});

test('a wait that names a minor fault also names the main one, although an earlier block has it', () => {
  const { answer } = runPipelines('  - { at: 5s, freeze_client: a, for: 40s }');
  const first = answer.problems.find(({ key }) => key === 'wait:a')!;
  const main = first.parts![0]!;
  const listMoments = (...times: readonly number[]) => {
    const minor = times.map((time) => ({
      ...main,
      from: time,
      until: time + 5,
      fault: { line: 90 + time, time, text: 'Another fault.' },
    }));
    const parts = [{ ...main, kind: 'node_started', text: 'until mq1 started' }, ...minor];
    const { in_chain: _, ...rest } = first;
    const second = { ...rest, key: 'wait:b', service: 'b', parts };
    const { blocks } = arrangeWhy({ ...answer, problems: [first, second] }, 5, true);
    return blocks[1]!.lines.map(({ moment }) => moment);
  };
  expect([listMoments(), listMoments(45)]).toEqual([[], ['0:05', '0:45']]);
  expect(listMoments(1, 2)).toContain('0:05');
});

test('a problem without room is still listed', () => {
  const chaos = '  - { at: 5s, freeze_client: a, for: 30s }\n  - { at: 20s, crash: c, for: 15s }';
  const { keys, rest } = runPipelines(chaos, 0);
  expect([keys, rest.map(({ titles }) => titles)]).toEqual([[['wait:a']], [['"c" waited 15 s']]]);
});

test('redeliveries with the cause of the chain are counted in all its queues', () => {
  const { blocks, messages } = run(`queues: [{ name: bills }, { name: mails }]
workloads:
  - { name: shop, publish: { routing_key: [bills, mails], messages: 60, confirms: true } }
  - { name: biller, consume: { queue: [bills, mails], prefetch: 13, concurrency: 5, processing_time: 2s } }
chaos: [{ at: 1s, reset: [biller] }]`);
  expect(messages.redelivered).toBe(26);
  expect(blocks).toHaveLength(1);
  expect(blocks[0]!.titles).toContainEqual('There were 26 redeliveries');
});

test('on the first screen, a wait that echoes an earlier one loses its parts, and a later one keeps them', () => {
  const { blocks } = runPipelines('  - { at: 5s, freeze_client: a, for: 20s }');
  const wait = describeWaitParts(blocks[0]!.problems);
  const copy = (service: string, shift: number): WhyBlock => {
    const { parts, ...problem } = blocks[0]!.problems[0]!;
    const moved = parts!.map((part) => ({ ...part, from: part.from + shift, until: part.until + shift }));
    return { problems: [{ ...problem, service, parts: moved }], titles: [service], lines: [], wait };
  };
  const why = shortenWhy({ blocks: [copy('a', 0), copy('b', 60), copy('c', 3)], rest: [] });
  expect(why.blocks.map((block) => [block.titles[0], block.wait !== undefined])).toEqual([
    ['a', true],
    [expect.stringMatching(/^"c" waited/), false],
    ['b', true],
  ]);
});

test('a second step with the same recorded cause is named', () => {
  const { answer, blocks } = run(`queues: [{ name: bills }]
workloads:
  - { name: shop, publish: { routing_key: bills, rate: 10/s, stop: 20s, confirms: true } }
  - { name: biller, consume: { queue: bills, ack: auto, processing_time: 500ms } }
chaos:
  - { at: 3s, crash: biller, for: 1s }
  - { at: 15s, restart_client: biller, downtime: 1s }`);
  expect(answer.problems[0]!.causes[0]!.faults).toContainEqual(expect.objectContaining({ time: 3 }));
  expect(blocks[0]!.lines.at(-1)!.text).toMatch(/0:03: Client "biller" crashed/);
});
