// What `run` shows before its answer is complete.
import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { watership } from '../../../sim/app/cli/watership.ts';
import type { Simulate } from '../../../sim/runner/engine-types.ts';
import { simulate } from '../../simulation.ts';
import { fileWith, inFolder, terminalTo } from './captured.ts';

const file = fileWith(
  'tickets.yaml',
  `name: tickets
rabbitmq: "4.2"
nodes: [n1]
queues: [{ name: tickets }]
workloads:
  - { name: kiosk, publish: { routing_key: tickets, rate: 5/s, stop: 20s } }
  - { name: usher, consume: { queue: tickets, prefetch: 5 } }
chaos: [{ at: 5s, power_off: n1, for: 5s }]
`,
);

/** Runs the command, and presses Ctrl-C once `stopsAt` is true of a run's scenario. */
async function watch(args: readonly string[], stopsAt: (scenario: Parameters<Simulate>[0]) => boolean) {
  const shown = { out: '', err: '' };
  const printedBefore: string[] = [];
  let interrupt: (signal: 'SIGINT') => void = () => undefined;
  let nowMs = 0;
  const terminal = {
    ...terminalTo(
      { out: (text) => void (shown.out += text), err: (text) => void (shown.err += text) },
      { errIsTerminal: true, nowMs: () => (nowMs += 200) },
    ),
    onInterrupt: (listener: typeof interrupt) => {
      interrupt = listener;
      return () => undefined;
    },
  };
  const watched: Simulate = (scenario, options) => {
    printedBefore.push(shown.out);
    if (stopsAt(scenario)) interrupt('SIGINT');
    return simulate(scenario, options);
  };
  const engine = { load: () => Promise.resolve(watched), workers: null };
  return { code: await watership(['run', file, ...args], terminal, engine), printedBefore, ...shown };
}

test('the headline and the lanes come before the first rerun, and "Why" is printed once after it', async () => {
  const { out, printedBefore } = await watch([], ({ chaos }) => chaos.length === 0);
  expect(printedBefore[1]).toMatch(/^LOST [^]*^lost +[1-9][^]*\n$/m);
  expect(printedBefore[1]).not.toContain('Why');
  expect(out.slice(printedBefore[1]!.length)).toMatch(/^\nWhy\n(?![^]*(?:LOST|Why))/);
});

test('an interrupted search prints its steps as not verified, and writes no patch', async () => {
  const patch = inFolder('interrupted.diff');
  // Once a step is chosen, it is tried with other seeds.
  const { code, out, err } = await watch(
    ['--patch', patch],
    ({ seed, source }) => seed !== 1 && JSON.stringify(source.overrides ?? []).includes('confirm'),
  );
  expect(err).toMatch(/Testing fixes, trial \d+, about \d+ more/);
  expect(out).toMatch(/^Do this \(not verified\)\n[^]*^ {2}1\. .*"kiosk"/m);
  expect([code, existsSync(patch)]).toEqual([130, false]);
});
