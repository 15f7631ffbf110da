// Promise: users learn the size of a long run before it starts, see the time left, and can stop it at any moment.
import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import type { Simulate } from '../../../sim/runner/engine-types.ts';
import { importEngine } from '../../../sim/runner/engine.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';
import { watership } from '../../../sim/app/cli/watership.ts';
import type { Terminal } from '../../../sim/app/cli/terminal.ts';
import { engine, fileWith, perform, terminalTo } from './captured.ts';
import { createPaceEstimator } from '../../../sim/runner/progress.ts';
import { loadFile } from '../../simulation.ts';

const publishing = (publish: string, more = ''): string =>
  fileWith(
    'long.yaml',
    `name: long
nodes: [rabbit1]
queues: [{ name: orders }]
workloads:
  - { name: shop, count: 2, publish: { routing_key: orders, confirms: true, ${publish} } }
${more}`,
  );
const instant = engine(() => ({}));

test.each([
  ['rate: 250/s, stop: 24h', '', 'about 43,200,000 messages but limits.messages is 20,000,000'],
  [
    'rate: 10/s',
    'settle: 1m\nlimits: { messages: 1000 }',
    'about 1,200 messages but limits.messages is 1,000',
  ],
  ['rate: 1/s, stop: 50h', '', 'limits.virtual_time is 48 h'],
])('`check` warns that a run with %s will hit a limit', async (publish, more, warning) => {
  const { code, err } = await perform(['check', publishing(publish, more)]);
  expect(err).toContain(warning);
  expect(code).toBe(0);
});

test.each(['messages: 10', 'virtual_time: 10s'])(
  '`run` first gives the warning of `check` about %s',
  async (limit) => {
    const file = publishing('rate: 1/s, stop: 1m', `limits: { ${limit} }`);
    const { err } = await perform(['run', file], { runner: instant });
    expect(err).toContain(`limits.${limit.split(':')[0]}`);
    expect((await perform(['check', file])).err).toContain(err);
  },
);

test('`check` counts only the messages that a publisher is allowed to send', async () => {
  const { code, err } = await perform(['check', publishing('rate: 250/s, stop: 24h, messages: 1000')]);
  expect([code, err]).toEqual([0, '']);
});

test('`run` announces the size of a long run, and of no other', async () => {
  const captureStderr = async (stop: string, ...more: string[]) =>
    (await perform(['run', publishing(`rate: 250/s, stop: ${stop}`), ...more], { runner: instant })).err;
  expect(await captureStderr('1h')).toMatch(
    /^This run simulates about 1,800,000 messages\..* --fast-forward/,
  );
  expect(await captureStderr('24h', '--fast-forward')).toBe('');
  expect(await captureStderr('24h')).toContain('limits.messages allows 20,000,000');
  expect(await captureStderr('1m')).toBe('');
  expect(await captureStderr('1h', '--quiet')).toBe('');
});

test.each([
  ['is refused', '', [], 0],
  ['starts if an alarm may hold its publishers back', 'chaos: [{ at: 1s, fill_memory: rabbit1 }]', [], 1],
  [
    'starts if a command may raise an alarm',
    'chaos: [{ at: 1s, rabbitmqctl: set_vm_memory_high_watermark 0, on: rabbit1 }]',
    [],
    1,
  ],
  ['starts if the user has set the limit', '', ['--set', 'limits.messages=20000000'], 1],
])('a run beyond the limit of messages %s', async (_, more, options, runs) => {
  let started = 0;
  const runner = engine(() => {
    started += 1;
    return {};
  });
  const file = publishing('rate: 250/s, stop: 24h', more);
  const { code } = await perform(['run', file, '--no-remedies', '--seeds', '1', ...options], { runner });
  expect([code, started]).toEqual([runs === 0 ? 2 : 0, runs]);
});

test.each([
  ['is refused at once', 'rate: 1/min, stop: 72h', '', 0],
  ['is refused for its number of messages', 'rate: 1/min, messages: 5000', '', 0],
  ['is refused for its last step', 'messages: 1', 'chaos: [{ at: 50h, kill_client: shop }]', 0],
  ['starts if the file has its own limits', 'rate: 1/min, stop: 72h', 'limits: { events: 1M }', 1],
  ['starts if one cell of its matrix can end', 'messages: 1', 'matrix: { settle: [1m, 50h] }', 2],
])('a run beyond the limit of virtual time %s', async (_, publish, more, runs) => {
  let started = 0;
  const runner = engine(() => {
    started += 1;
    return {};
  });
  const { code } = await perform(['run', publishing(publish, more), '--no-remedies', '--seeds', '1'], {
    runner,
  });
  expect([code, started]).toEqual([runs === 0 ? 2 : 0, runs]);
});

test.each([
  ['and suggests --fast-forward', [], '40 s left; try --fast-forward'],
  ['and suggests nothing to a fast-forwarded run', ['--fast-forward'], '40 s left'],
  [
    'and suggests nothing if the scenario rules that out',
    ['--set', 'workloads.shop.publish.countdown=1s'],
    '40 s left',
  ],
])('the progress line estimates the time left from the pace of the run, %s', async (_, flags, end) => {
  let nowMs = 0;
  const runner: Simulate = (scenario, options) => {
    for (const minutes of [1, 2]) {
      nowMs += 5_000;
      options.onProgress?.(minutes * 60_000_000);
    }
    return instant(scenario, options);
  };
  const file = publishing('rate: 1/s, stop: 9m', 'settle: 1m');
  const { err } = await perform(['run', file, ...flags], { runner, errIsTerminal: true, nowMs: () => nowMs });
  expect(err.split('\r\u001b[2K')).toContain(`long, seed 1, 120 s of 10 min simulated, ${end}`);
});

test('a slow start, in which all clients connect, does not set the pace', () => {
  const estimate = createPaceEstimator();
  expect([estimate(0, 1_000, 0), estimate(1, 1_000, 20_000)]).toEqual([null, null]);
  expect(estimate(101, 1_000, 21_000)).toBe(8_990);
});

test('Ctrl-C in the middle of a trial abandons it, and the answer of the run is still printed', async () => {
  const file = publishing(
    'rate: 5/s, stop: 5s',
    'chaos: [{ at: 3s, power_off: rabbit1 }, { at: 4s, start: rabbit1 }]',
  );
  let interrupt: (signal: 'SIGINT') => void = () => undefined;
  let out = '';
  const terminal: Terminal = {
    ...terminalTo({ out: (text) => void (out += text), err: () => undefined }),
    onInterrupt: (listener) => {
      interrupt = listener;
      return () => undefined;
    },
    interruptibly: (work) => {
      if (out === '') return work();
      interrupt('SIGINT');
      throw new Error('Script execution was interrupted');
    },
  };
  expect(await watership(['run', file], terminal)).toBe(130);
  expect(out).toMatch(/^UNCONFIRMED .*^Why$/ms);
  expect(out).not.toContain('Do this');
});

test.each([
  ['run', []],
  ['find', ['--budget', '1', '--set', 'queues.orders.durable=false']],
])('SIGTERM ends a trial of `%s` between two of its slices', async (command, options) => {
  const file = publishing('rate: 5/s, stop: 5s', 'chaos: [{ at: 3s, power_off: rabbit1, for: 1s }]');
  const real = await importEngine();
  let terminate = (): void => undefined;
  let isPending = false;
  const trials = { begun: 0, ended: 0 };
  // The search limits the events of its trials. Unlike Ctrl-C, SIGTERM only arrives when the event loop turns.
  const noteTrial = ({ limits }: Scenario): boolean => {
    const isTrial = limits.events < loadFile(file)[0]!.limits.events;
    isPending ||= isTrial;
    trials.begun += Number(isTrial);
    return isTrial;
  };
  const whole: Simulate = (scenario, given) => {
    trials.ended += Number(noteTrial(scenario));
    return real(scenario, given);
  };
  const inSlices: Simulate['inSlices'] = async (scenario, ...given) => {
    const isTrial = noteTrial(scenario);
    const run = await real.inSlices!(scenario, ...given);
    trials.ended += Number(isTrial);
    return run;
  };
  const terminal: Terminal = {
    ...terminalTo({ out: () => undefined, err: () => undefined }),
    onInterrupt: (listener) => {
      terminate = () => listener('SIGTERM');
      return () => undefined;
    },
    breathe: () => Promise.resolve(isPending ? terminate() : undefined),
  };
  const load = () => Promise.resolve(Object.assign(whole, { inSlices }));
  expect(await watership([command, file, ...options], terminal, { load, workers: null })).toBe(143);
  expect(trials).toEqual({ begun: 1, ended: 0 });
});

test('the search after a sweep makes no run in one piece, which SIGTERM would have to wait for', async () => {
  const file = publishing('rate: 5/s, stop: 5s', 'chaos: [{ at: 3s, power_off: rabbit1, for: 1s }]');
  const real = await importEngine();
  const whole = vi.fn<Simulate>(real);
  const runner = Object.assign(whole, { inSlices: real.inSlices! });
  const { out } = await perform(['run', file, '--seeds', '2', '--set', 'queues.orders.durable=false'], {
    runner,
  });
  expect(out).toContain('Do this');
  expect(whole).not.toHaveBeenCalled();
});

test('the progress line estimates the time left while queues are declared and drained', async () => {
  const queues = Array.from({ length: 250 }, (_, nth) => `{ name: q${nth} }`).join(', ');
  const file = fileWith(
    'wide.yaml',
    `name: wide\nnodes: [rabbit1]\nsettle: 1s\nqueues: [${queues}, { name: full, backlog: 25000 }]\n`,
  );
  let nowMs = 0;
  const { err } = await perform(['run', file], { errIsTerminal: true, nowMs: () => (nowMs += 1_000) });
  expect(err).toMatch(/wide, declaring the queues, \d+ s left/);
  expect(err).toMatch(/wide, draining the queues, \d+ s left/);
});

test('the progress line counts the trials of a search, and does not guess its end', async () => {
  const chaos = 'chaos: [{ at: 3s, power_off: rabbit1 }, { at: 4s, start: rabbit1 }]';
  let nowMs = 0;
  const { err } = await perform(['run', publishing('rate: 5/s, stop: 5s', chaos)], {
    errIsTerminal: true,
    nowMs: () => (nowMs += 1_000),
  });
  expect(err).toMatch(/Testing fixes, trial \d+/);
  expect(err).not.toContain('gives up');
});

/** Runs a command on a terminal whose parts can press Ctrl-C. Returns the exit code and all output in order. */
async function runWithCtrlC(words: readonly string[], parts: (press: () => void) => Partial<Terminal>) {
  let interrupt: (signal: 'SIGINT') => void = () => undefined;
  let shown = '';
  const show = (text: string): void => void (shown += text);
  const code = await watership(words, {
    ...terminalTo({ out: show, err: show }),
    onInterrupt: (listener) => {
      interrupt = listener;
      return () => undefined;
    },
    ...parts(() => interrupt('SIGINT')),
  });
  return { code, shown };
}

test('Ctrl-C prints the counts so far at once, and the answer after the analysis', async () => {
  const { code, shown } = await runWithCtrlC(['run', publishing('rate: 5/s, stop: 5s')], (press) => ({
    breathe: () => Promise.resolve(press()),
  }));
  expect(code).toBe(130);
  expect(shown).toMatch(/^Stopping after 5 s of virtual time: \d\d messages published, [^]*\nINCONCLUSIVE /);
});

test('a signal abandons the formation of a large cluster', async () => {
  const queues = Array.from({ length: 250 }, (_, nth) => `{ name: q${nth} }`).join(', ');
  const file = fileWith('wide.yaml', `name: wide\nnodes: [rabbit1]\nqueues: [${queues}]\n`);
  const ended = await runWithCtrlC(['run', file, '--no-remedies'], (press) => ({
    breathe: () => Promise.resolve(press()),
  }));
  expect(ended).toEqual({ code: 130, shown: 'watership: interrupted\n' });
});

test('Ctrl-C abandons a run of thousands of clients, whose analysis would take seconds', async () => {
  const workload = '{ name: worker, count: 3000, consume: { queue: jobs } }';
  const file = fileWith(
    'crowd.yaml',
    `name: crowd\nnodes: [mq1]\nqueues: [{ name: jobs }]\nworkloads: [${workload}]\n`,
  );
  let steps = 0;
  const ended = await runWithCtrlC(['run', file, '--no-remedies'], (press) => ({
    interruptibly: (work) => {
      if (steps++ === 0) return work();
      press();
      throw new Error('Script execution was interrupted');
    },
  }));
  expect(ended).toEqual({ code: 130, shown: 'watership: interrupted\n' });
});

test('a report that was written before the search for a fix ended says so', async () => {
  const file = publishing('rate: 5/s, stop: 5s', 'chaos: [{ at: 3s, power_off: rabbit1, for: 1s }]');
  const report = fileWith('early.html', '');
  const { code } = await runWithCtrlC(['run', file, '--report', report], (press) => ({
    breathe: () => Promise.resolve(readFileSync(report).length > 0 ? press() : undefined),
  }));
  expect(code).toBe(130);
  expect(readFileSync(report, 'utf8')).toContain('before the search for a fix ended');
});
