/** Promise: the commands that rank or check runs judge them by the work that got done, and open released files. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { SetAnswer, AnswerTable } from '../../../sim/analysis/result/answer.ts';
import type { Published } from '../../../sim/output/document/json/write-answer.ts';
import type { Comparison } from '../../../sim/commands/compare/differences.ts';
import type { TestReport } from '../../../sim/commands/test/report.ts';
import { fileWith, inFolder, perform } from './captured.ts';

/** A length limit drops 19 of 29 confirmed messages. Version 1.0.0 wrote the JSON files beside it. */
const limit = 'test/app/cli/released/limit.yaml';
const released = (what: string): string => `test/app/cli/released/limit-${what}.json`;
const LENGTH = 'queues.orders.arguments.x-max-length';

async function compare(...args: readonly string[]): Promise<Published<Comparison>> {
  return JSON.parse((await perform(['compare', ...args, '--json'])).out) as Published<Comparison>;
}

function listDropped({ column_keys: columns, rows }: AnswerTable): readonly (number | null)[] {
  return rows.map(({ cells }) => cells[columns!.indexOf('dropped')]!.value);
}

describe('test', () => {
  const version = ['--set', 'rabbitmq="3.13"'];

  test.each(['default', 'junit', 'tap', 'json', 'github'])(
    'the %s reporter fails on a loss behind confirmed_lost: 0',
    async (reporter) => {
      const { code, out } = await perform([
        'test',
        limit,
        ...version,
        '--no-remedies',
        '--reporter',
        reporter,
      ]);
      expect(code).toBe(1);
      expect(out).toMatch(/dropped = 0 .*observed 19/);
    },
  );

  test('so does the Markdown summary', async () => {
    const summary = fileWith('note-summary.md', '');
    await perform(['test', limit, ...version, '--reporter', 'github'], {
      environment: { GITHUB_STEP_SUMMARY: summary },
    });
    expect(readFileSync(summary, 'utf8')).toMatch(/dropped = 0 .*observed 19/);
  });

  test.each([`${LENGTH}=100`, 'expect.work.gone=19'])('it passes with %s', async (change) => {
    const { out } = await perform(['test', limit, ...version, '--set', change, '--reporter', 'json']);
    expect((JSON.parse(out) as TestReport).files[0]!.cases).toMatchObject([{ status: 'passed' }]);
  });

  test('a baseline notices a change in the jobs', async () => {
    const accepted = [...version, '--set', 'expect.dropped=any'];
    const options = [...accepted, '--baseline', inFolder('work-baseline.json'), '--reporter', 'json'];
    expect((await perform(['test', limit, ...options, '--update'])).code).toBe(0);
    const { code, out } = await perform(['test', limit, ...options, '--set', `${LENGTH}=5`]);
    expect(code).toBe(1);
    expect((JSON.parse(out) as TestReport).files[0]!.cases[0]!.moved).toContainEqual(
      expect.objectContaining({ figure: 'work.gone', was: 19, is: 24 }),
    );
  });

  test('a shard of 1.0.0 still passes', async () => {
    expect((await perform(['merge', released('shard')])).code).toBe(0);
  });
});

describe('compare', () => {
  test('the run that drops fewer messages is better', async () => {
    const { better, headline, answer } = await compare(limit, limit, '--set-b', `${LENGTH}=20`);
    expect([better, headline!.label]).toEqual(['b', 'B is better']);
    expect(listDropped(answer!.table!)).toEqual([19, 9]);
  });

  test('a run is not better because its publisher stops early', async () => {
    const { better, headline } = await compare(limit, limit, '--set-b', 'workloads.shop.publish.stop=1s');
    expect(better).toBeNull();
    expect(headline!.sentence).toMatchInlineSnapshot(
      `"B only looks better than A because it does less work: 9 messages instead of 29."`,
    );
  });

  test('a result of 1.0.0 differs from the same run of today only in its verdict', async () => {
    const { better, figures: differences, answer } = await compare(released('result'), limit);
    expect(better).toBeNull();
    expect(differences.map(({ path }) => path)).toEqual([
      'verdict',
      'failed: a release of RabbitMQ (by default)',
      'failed: dropped = 0 (by default)',
    ]);
    expect(answer!.caveats).toMatchInlineSnapshot(`
      [
        "A saved result does not say what was processed, so only the broker's counters were compared.",
      ]
    `);
  });
});

describe('many runs', () => {
  test('matrix prefers the configuration that drops less, and draws the drops', async () => {
    const page = inFolder('limit-matrix.html');
    const options = ['--seeds', '2', '--report', page, '--answer', 'json'];
    const { out } = await perform(['matrix', limit, '--set', `matrix.${LENGTH}=[10, 25]`, ...options]);
    const { answer } = JSON.parse(out) as { answer: SetAnswer };
    expect(listDropped(answer.table!)).toEqual([19, 4]);
    expect(answer.do_this!.command).toContain('=[25]');
    expect(readFileSync(page, 'utf8')).toContain('row-dropped');
  });

  test('seeds does not call rejected and discarded messages "nothing lost"', async () => {
    const changes = ['--set', `${LENGTH}=100`, '--set', 'workloads.packer.consume.fail=50%'];
    const { out } = await perform(['seeds', limit, '--seeds', '2', ...changes, '--no-remedies']);
    expect(out).toMatch(/^DROPPED +2 of 2 runs dropped/m);
  });
});
