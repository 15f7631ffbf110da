/** Promise: after a signal, `drill` and `serve` leave no process, container or temporary file behind. */
import { once } from 'node:events';
import { chmodSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import path from 'node:path';
import process from 'node:process';
import { expect, test } from 'vitest';
import { listen } from '../../../sim/tools/serve/ports.ts';
import { inFolder } from '../../file-folder.ts';
import { program } from '../../build.ts';
import { DEADLINE_MS, WatchedProcess } from '../../../bench/shared/processes.ts';

/** Starts Watership with a stand-in for `docker`. Its application holds a connection to the test while it lives. */
async function started(name: string, words: (docker: string) => readonly string[]) {
  const folder = inFolder(name);
  const temporary = path.join(folder, 'tmp');
  mkdirSync(temporary, { recursive: true });
  const server = createServer();
  const port = await listen(server, '127.0.0.1', 0);
  const docker = path.join(folder, 'docker');
  writeFileSync(
    docker,
    `#!/bin/sh
echo "$*" >> '${docker}.calls'
case " $* " in
  *" up "*) exec '${process.execPath}' -e "process.on('SIGTERM', () => process.exit(0)); net.connect(${port}, '127.0.0.1')";;
  " ps "*) echo c1;;
esac
`,
  );
  chmodSync(docker, 0o755);
  const watched = new WatchedProcess([process.execPath, program, ...words(docker)], {
    env: { ...process.env, TMPDIR: temporary },
  });
  const [application] = (await watched.waitFor('the application', once(server, 'connection'))) as [Socket];
  server.close();
  return async (signal: NodeJS.Signals) => {
    const closed = once(application.resume(), 'close', { signal: AbortSignal.timeout(DEADLINE_MS) }).catch(
      (cause: unknown) => {
        throw new Error(`the application did not disconnect\n${watched.describe()}`, { cause });
      },
    );
    watched.child.kill(signal);
    const [code] = await Promise.all([watched.waitForExit(), closed]);
    const files = readdirSync(temporary, { recursive: true, encoding: 'utf8' });
    return { code, err: watched.stderr, calls: readFileSync(`${docker}.calls`, 'utf8'), files };
  };
}

test.concurrent.each([
  ['SIGINT', 130],
  ['SIGTERM', 143],
  ['SIGHUP', 143],
] as const)('a drill cleans up its own project after %s', async (signal, wanted) => {
  const end = await started(signal, (docker) => ['drill', '--', docker, 'compose', '-p', 'shop', 'up']);
  const { code, err, calls, files } = await end(signal);
  expect([code, err]).toEqual([wanted, expect.stringContaining('nothing was tested')]);
  expect(calls).toMatch(
    /-p (watership-drill-\w+) up\nps .*=\1\nrm --force --volumes c1\ncompose -p \1 down /,
  );
  expect(calls).not.toContain('shop');
  expect(files.filter((file) => /\.(?:pem|run)$/.test(file))).toEqual([]);
});

test.concurrent('`serve` starts no further seed after a signal, even if its command exits with 0', async () => {
  const end = await started('serve', (docker) => [
    'serve',
    '--port',
    '0',
    '--seeds',
    '3',
    '--',
    docker,
    'up',
  ]);
  const { code, calls, files } = await end('SIGHUP');
  expect([code, calls]).toEqual([143, 'up\n']);
  expect(files.filter((file) => /\.(?:pem|json)$/.test(file))).toEqual([]);
});
