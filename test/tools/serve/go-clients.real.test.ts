/** Promise: the integration tests of Go's AMQP libraries, as packaged by Debian, pass with a served cluster. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { describe, expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { rehearse } from '../../../sim/tools/serve/rehearse.ts';
import { WatchedProcess } from '../../../bench/shared/processes.ts';

const sources = '/usr/share/gocode';
const libraries = ['github.com/rabbitmq/amqp091-go', 'github.com/streadway/amqp'];
const folders = libraries.map((library) => path.join(sources, 'src', library));
const isThere = existsSync('/usr/bin/go') && folders.every((folder) => existsSync(folder));
// The packages are installed in CI, so a missing package is a failure there.
const isSkipped = !isThere && process.env['CI'] === undefined;
const why = isSkipped ? " (skipped: Go or Debian's packages of its AMQP libraries are missing)" : '';

/** The names of the tests that need a broker. The other tests only test the library, with short time-outs. */
function integrationTests(folder: string): string {
  const sources = readdirSync(folder)
    .filter((file) => file.endsWith('_test.go'))
    .map((file) => readFileSync(path.join(folder, file), 'utf8'))
    .filter((text) => /^\/\/go:build integration|^\/\/ \+build integration/m.test(text));
  const names = sources.flatMap((text) => [...text.matchAll(/^func (Test\w+)/gm)].map(([, name]) => name));
  return `^(${names.join('|')})$`;
}

const [scenario] = parse(`
name: integration
nodes: [rabbit1]
`);

describe.skipIf(isSkipped)(`the tests of Go's AMQP libraries${why}`, () => {
  test.each(folders)('the integration tests of %s pass', async (folder) => {
    let output = '';
    await rehearse(scenario!, async ({ url }) => {
      const words = ['test', '-tags', 'integration', '-count=1', '-run', integrationTests(folder), '.'];
      const env = { ...process.env, GO111MODULE: 'off', GOPATH: sources, AMQP_URL: url };
      const go = new WatchedProcess(['/usr/bin/go', ...words], { cwd: folder, env });
      await go.waitForExit();
      output = go.stdout + go.stderr;
    });
    expect(output).toMatch(/^ok\s/m);
  });
});
