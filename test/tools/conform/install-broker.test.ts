// docs/install-broker.sh makes a complete folder or none. A test program stands for Debian's tool and writes the same
// files.
import type { SpawnSyncReturns } from 'node:child_process';
import { chmodSync, existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { spawnSync } from '../../../bench/shared/processes.ts';
import { needPosix } from '../../posix.ts';

const script = path.resolve(import.meta.dirname, '../../../docs/install-broker.sh');
const place = mkdtempSync(path.join(tmpdir(), 'watership-install-'));
const folder = path.join(place, 'broker');
afterAll(() => rmSync(place, { recursive: true }));

/** Makes the test program. Its last three arguments are the release, the folder and the mirror. */
function debianWith(version: string): void {
  const program = path.join(place, 'mmdebstrap');
  const text = `#!/bin/sh
while [ $# -gt 3 ]; do shift; done
mkdir -p "$2/usr/lib/rabbitmq/lib/rabbitmq_server-${version}"
echo "$1 $3"
`;
  writeFileSync(program, text);
  chmodSync(program, 0o755);
}

function install(...words: string[]): SpawnSyncReturns<string> {
  needPosix('a POSIX shell');
  return spawnSync('sh', [script, ...words], {
    encoding: 'utf8',
    env: { PATH: `${place}:/usr/bin:/bin` },
  });
}

test('install-broker.sh installs the requested version into the folder, and refuses an existing folder', () => {
  debianWith('4.3.6');
  const { status, stdout } = install('4.3', '--folder', folder, '--mirror', 'http://mirror.test/debian');
  expect(stdout).toBe(`forky http://mirror.test/debian\nRabbitMQ 4.3.6 is in ${folder}\n`);
  expect(status).toBe(0);
  expect(readdirSync(path.join(folder, 'usr/lib/rabbitmq/lib'))).toEqual(['rabbitmq_server-4.3.6']);
  expect(install('4.3', '--folder', folder)).toMatchObject({
    status: 2,
    stderr: `${folder} is there already: remove it to install anew\n`,
  });
});

test('install-broker.sh leaves no folder behind if the release has another version', () => {
  debianWith('4.4.0');
  const other = path.join(place, 'other');
  const { status, stderr } = install('4.3', '--folder', other);
  expect(status).toBe(2);
  expect(stderr).toContain('forky has RabbitMQ 4.4.0, not 4.3');
  expect(readdirSync(place).filter((name) => name.startsWith('other'))).toEqual([]);
});

test.each([
  [['4.1'], 'say with --suite which Debian release has 4.1'],
  [['--folder', '/x'], 'which version?'],
  [['4.3', '--foldr', '/x'], 'not understood: --foldr'],
  [['4.3', '--mirror'], '--mirror needs a value'],
])('install-broker.sh refuses the arguments %s', (words, message) => {
  const { status, stderr } = install(...words);
  expect(status).toBe(2);
  expect(stderr).toContain(message);
  expect(existsSync('/x')).toBe(false);
});
