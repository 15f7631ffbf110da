// What a check says about its proxies, with and without a baseline.
import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { writeZonedSetup } from '../../../commands/survival/zoned-setup.ts';
import { fileWith, perform } from '../captured.ts';

const write = (proxy: string, scopes = 'any_zone', via = '[p, q]'): string =>
  writeZonedSetup({
    via,
    more: `proxies: [{ name: p, ${proxy} }, { name: q }]`,
    expected: `survives: [${scopes}]`,
  });

async function print(...words: readonly string[]): Promise<string> {
  const { out } = await perform([...words, '--no-remedies', '--jobs', '1']);
  return out.replaceAll(/\s+/g, ' ');
}

test('a baseline fails on a new mistake of a proxy, and on a dropped scope', async () => {
  const file = fileWith('zoned.yaml', write('', 'any_zone, any_proxy'));
  const words = ['test', file, '--baseline', `${file}.json`];
  await print(...words, '--update');
  writeFileSync(file, write('options: [timeout client 20s]'));
  const output = await print(...words);
  expect(output).toContain('no longer expects "survives: any_proxy"');
  expect(output.split(' note ')[0]).toContain('drops idle clients');
});

test('a failed check names the risk of its proxy', async () => {
  const file = fileWith('zoned.yaml', write('servers: [a1]', 'any_zone', 'p'));
  expect(await print('test', file)).toMatch(/RISK .*:\d+ +Proxy "p" has only a1/);
});

test('a check without a failed cell is not said not to survive', async () => {
  const file = fileWith('zoned.yaml', write('check: none', 'any_proxy'));
  expect(await print('run', file, '--report', 'none')).toContain('CHECK FAILED');
});
