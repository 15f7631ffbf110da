// The table of tools in docs/reference/clients-and-tools.md has exactly the commands that exist.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { simulatedCommands } from '../../sim/scenario/commands.ts';

const page = readFileSync('docs/reference/clients-and-tools.md', 'utf8');

test.each(['rabbitmq-queues', 'rabbitmq-streams', 'rabbitmq-upgrade', 'rabbitmq-diagnostics'] as const)(
  'docs/reference/clients-and-tools.md lists exactly the commands of %s',
  (tool) => {
    const row = page.split('\n').find((line) => line.startsWith(`| \`${tool}\` |`)) ?? '';
    const named = [...row.matchAll(/`(\w+)`/g)].map(([, name = '']) => name);
    const shown =
      tool === 'rabbitmq-diagnostics' ? (name: string) => !name.startsWith('check_if_node_is') : () => true;
    expect(named.toSorted()).toEqual([...simulatedCommands[tool]].filter(shown).toSorted());
  },
);
