// The messages that the troubleshooting guide quotes for mistakes in a scenario are those that the program prints.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fileWith, perform } from '../app/cli/captured.ts';

const page = readFileSync('docs/guides/troubleshooting.md', 'utf8');
const section = /^## Errors in a scenario\n[\s\S]*?\n## /m.exec(page)![0];
const quoted = [...section.matchAll(/^\| `([^`]+)`/gm)].map(([, message = '']) => message);

/** In the order of the guide's table. */
const mistakes = [
  'settle: 20',
  'workloads: [{ name: shop, rate: 5/s, publish: { messages: 1 } }]',
  'chaos: [{ at: 1s, wipe_disk: rabbit1, for: 5s }]',
  'description: *.error',
  'rabbitmq: 4.5',
  'config: { hearbeat: 10 }',
  'config: { cluster_keepalive_interval: 10000 }',
];

test.each(quoted.map((message, nth) => [message, mistakes[nth]]))(
  'check prints: %s',
  async (message, line) => {
    const file = fileWith('mistake.yaml', `name: mistake\nnodes: [rabbit1]\n${line}\n`);
    const { code, out, err } = await perform(['check', file]);
    expect([code, out + err]).toEqual([2, expect.stringContaining(message)]);
  },
);
