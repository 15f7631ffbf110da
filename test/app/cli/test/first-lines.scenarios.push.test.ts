// Promise: a failure begins with its problem, its cause and the line that accepts it. A pass is one line.
import { describe, expect, test } from 'vitest';
import { verify } from '../../../../sim/app/api/verify.ts';
import { simulate } from '../../../simulation.ts';
import { fileWith, perform } from '../captured.ts';

const SETUP = `name: slips
rabbitmq: "4.2"
nodes: [mq1]
seeds: 1
queues: [{ name: slips, type: classic }]
`;

const lossy = fileWith(
  'lossy.yaml',
  `${SETUP}workloads:
  - { name: till, publish: { routing_key: slips, rate: 4/s, messages: 8, confirms: true, persistent: false } }
chaos: [{ at: 5s, kill: mq1, for: 2s }]
`,
);

function writeBusy(file: string, killAt: string, rest = '', publish = 'persistent: false'): string {
  return fileWith(
    file,
    `${SETUP}workloads:
  - { name: till, publish: { routing_key: slips, rate: 2/s, stop: 20s, confirms: true, ${publish} } }
  - { name: clerk, consume: { queue: slips, prefetch: 5 } }
chaos: [{ at: ${killAt}, kill: mq1, for: 3s }]
${rest}`,
  );
}

async function print(...words: readonly string[]): Promise<string> {
  return (await perform([...words, '--no-remedies'], { runner: simulate })).out;
}

describe.each(['default', 'dot', 'junit', 'tap', 'github'])('the reporter %s', (reporter) => {
  test('states the problem, its cause and the accepting line, in this order', async () => {
    const out = (await print('test', lossy, '--reporter', reporter)).replaceAll(/\s+/g, ' ');
    expect(out).toMatch(/messages were lost.*why.*mq1.*accept:? "?expect: \{ [^}]*lost: /i);
  });

  test('gives no all-clear to a run that proves too little', async () => {
    const out = await print('test', writeBusy('late.yaml', '60s'), '--reporter', reporter);
    expect(out).toMatch(/meets no traffic[^]*accept: idle_fault/);
    expect(out).not.toMatch(/nothing lost|were processed once|observed none/i);
  });
});

test('`run` and `verify` put the accepting line before the timeline', async () => {
  const { message } = await verify(lossy, { fix: false, seeds: 1 });
  for (const out of [await print('run', lossy, '--set', 'expect.lost=0'), message])
    expect(out).toMatch(/^FAILED .*observed 8.*\nAccept +expect: \{ .*lost: "< 15"[ }]+\nWarning /m);
});

describe('a pass', () => {
  const sound = writeBusy(
    'sound.yaml',
    '5250ms',
    'config: { collect_statistics: fine, vm_memory_calculation_strategy: legacy }\nexpect: { lost: 0 }\n',
    'republish_unconfirmed: true',
  );
  const ALLOWED = /longest outage [\d.]+ s, .*\d+ never sent; not modelled: .*vm_memory_calculation_strategy/;

  test.each(['default', 'junit', 'tap'])(
    'is one line in %s, with what it allowed and ignored',
    async (reporter) => {
      const out = await print('test', sound, '--allow-unmodelled', '--reporter', reporter);
      expect(out).toMatch(ALLOWED);
      expect(out).not.toMatch(/note|survives/);
    },
  );

  test('is one line in `verify` and `run`', async () => {
    const { message } = await verify(sound, { allowUnmodelled: true, seeds: 1 });
    expect(message.split('\n\n')).toHaveLength(1);
    for (const out of [message, await print('run', sound, '--allow-unmodelled')])
      expect(out.replaceAll(/\s+/g, ' ')).toMatch(ALLOWED);
  });

  test('names the damage that the scenario accepts', async () => {
    expect(await print('test', lossy, '--set', 'expect.lost=any')).toMatch(
      /^ ✓ .*accepts: 8 lost\n\n Scenarios/,
    );
  });

  test('has no note on a gap that the scenario accepts', async () => {
    const file = writeBusy('accepted.yaml', '60s', 'expect: { accept: idle_fault }\n');
    expect(await print('test', file)).toMatch(/^ ✓ .*\n\n Scenarios/);
  });
});
