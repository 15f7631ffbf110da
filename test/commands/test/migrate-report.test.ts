// A shard of an earlier release gains on loading the fields that it only has in sentences.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type CaseReport, testReport } from '../../../sim/commands/test/report.ts';
import { listRemarks } from '../../../sim/commands/test/wording.ts';
import { fileWith, perform } from '../../app/cli/captured.ts';

const released = JSON.parse(readFileSync('test/app/cli/released/test-report.json', 'utf8')) as {
  files: { cases: { runs: { seed: number; figures: object }[] }[] }[];
};
const file = released.files[0]!;

async function load(fields: object): Promise<CaseReport> {
  const stored = {
    ...released,
    files: [{ ...file, cases: file.cases.map((each) => ({ ...each, ...fields })) }],
  };
  const { out } = await perform([
    'merge',
    fileWith('shard.json', JSON.stringify(stored)),
    '--reporter',
    'json',
  ]);
  return testReport.parse(JSON.parse(out)).files[0]!.cases[0]!;
}

test('every run keeps its figures', async () => {
  const runs = file.cases[0]!.runs.map(({ seed, figures }) => ({ seed, figures }));
  expect(await load({})).toMatchObject({ runs });
});

test('a case that checked nothing says so, and suggestions stay among the notes', async () => {
  const headline = { seed: 1, label: 'Lost', in_short: '3 messages were lost.', gravity: 'bad' };
  const notes = ['To check who gets what, also expect "receives_only".'];
  const loaded = await load({ expects: true, headline, notes, suggestion: notes[0], flows_note: 0 });
  expect(loaded).toMatchObject({ expects: false, notes });
});

test.each([
  ['No queue is bound.', ['The TTL is short.']],
  ['The TTL is short.', ['line 12: No queue is bound.']],
  ['', ['The TTL is short.', 'line 12: No queue is bound.']],
])('the reason "%s" is not repeated as a remark', async (why, shown) => {
  const answer = { verdict: 'Lost', in_short: '', lost: 1, twice: 0, why, do_this: '' };
  const remarks = ['The TTL is short.', 'line 12: No queue is bound.'];
  const loaded = await load({ story: { seed: 1, answer, sentence: '', causes: [], remarks, lines: [] } });
  expect(listRemarks(loaded.story!)).toEqual(shown);
});

test.each([
  [{ refused: 375 }, 'nacked'],
  [{ stuck: 3 }, 'queue_down'],
  [{ lost: 3, refused: 375 }, 'lost'],
])(
  'a run with %o that was stored as a loss of unconfirmed messages is read as %s',
  async (messages, kind) => {
    const scorecard = { messages, outage: { seconds: 0, end: 'recovered' }, ends: [] };
    const runs = [{ ...file.cases[0]!.runs[0], headline: 'unconfirmed_lost', scorecard }];
    expect((await load({ runs })).runs[0]!.problem.kind).toBe(kind);
  },
);
