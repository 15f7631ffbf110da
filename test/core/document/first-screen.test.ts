// The default answer is short, but hides nothing that the advice leaves broken or makes worse.
import { describe, expect, test } from 'vitest';
import { measureScreen } from '../../../bench/textbook/screen.ts';
import { renderHtml } from '../../../reports/page/render-html.ts';
import type { Advice, Answer, AnswerRow } from '../../../sim/core/analysis/result/answer.ts';
import { createAnswer } from '../../../sim/core/analysis/result/create-answer.ts';
import type { Scorecard } from '../../../sim/core/analysis/result/measured-run.ts';
import { buildScorecardTable } from '../../../sim/core/analysis/verdict/scorecard/scorecard-table.ts';
import { describeTable } from '../../../sim/core/document/tried-changes.ts';
import { describeChange, describeChangeInFull } from '../../../sim/core/document/advice.ts';
import { flatten } from '../../../sim/core/document/blocks.ts';
import { formatSteps } from '../../../sim/core/document/advice-steps.ts';
import { renderMarkdown } from '../../../sim/core/document/render-markdown.ts';
import { renderTerminal } from '../../../sim/core/document/terminal/render-terminal.ts';
import { simulate } from '../../../sim/core/engine/simulate.ts';
import { describeRun } from '../../../sim/core/features/run/documents/run.ts';
import { loadText } from '../../../sim/core/scenario/load.ts';
import { createRuns } from '../analysis/verdict/scorecard/create-runs.ts';
import { formatComparison } from '../../../sim/core/document/comparison.ts';

const idle = simulate(loadText('a.yaml', 'name: a\nnodes: [mq]\n')[0]!);
const wait = (seconds: number) => ({ outage: { seconds, end: 'recovered' } }) as const;
const endless = { outage: { seconds: 90, end: 'never' } } as const;
const before = createRuns(
  { lost: 120, ...wait(60) },
  { lost: 900, unconfirmed: 28, stuck: 1, ends: ['queue_down'], ...endless },
  { refused: 4, ends: ['partitioned'] },
);
const after = createRuns(wait(11), { duplicates: 3 }, { refused: 4, ends: ['partitioned'] });

function vary(runs: readonly Scorecard[], options = ''): Answer['variations'] {
  return runs.map((scorecard, nth) => ({
    configuration: '',
    fault: 'partition',
    faultSeconds: 60 + 10 * nth,
    isResized: nth > 0,
    seed: nth + 1,
    scorecard,
    command: `npx watership run a.yaml --seed ${nth + 1}${options}`,
  }));
}

function compare(
  from: readonly Scorecard[],
  to: readonly Scorecard[],
  metrics: readonly AnswerRow['other_metric'][] = [],
) {
  return buildScorecardTable([
    { name: 'as written', role: 'as_it_is', runs: from, other_metric: metrics[0] },
    { name: 'fixed', role: 'advice', runs: to, other_metric: metrics[1] },
  ]);
}

const REMAINS = 'A partition of 80 s can leave the cluster split.';
const advice: Advice = {
  sentence: 'Make "orders" a quorum queue.',
  gain: 'All figures.',
  price: 'Trade-off: more disk writes.',
  lines: [],
  set: ['queues.orders.type=quorum'],
  command: 'npx watership run a.yaml --set queues.orders.type=quorum',
  diff: { file: 'a.yaml', lines: [{ sign: '+', line: 4, text: 'type: quorum' }] },
  comparison: compare(before, after),
  one_run: { ...compare(before.slice(0, 1), after.slice(0, 1)), title: 'This run' },
  instructions: ['Make "orders" a quorum queue.', 'Switch to pause_minority.'],
  claims: [
    {
      kind: 'checked',
      text: '2 other runs lost no message.',
      measure: 'lost',
      value: 0,
      runs: [{ seed: 2, command: 'first proof' }],
    },
    {
      kind: 'remains',
      text: REMAINS,
      measure: 'ends',
      value: 1,
      runs: [{ seed: 3, command: 'second proof' }],
    },
  ],
  remains: [REMAINS],
  second_choice: { sentence: 'Upgrade to RabbitMQ 4.2.', set: ['rabbitmq="4.2"'] },
  worse_in: buildScorecardTable([
    { name: 'a freeze, as written', role: 'as_it_is', runs: createRuns({ lost: 9, ...wait(10) }) },
    { name: 'a freeze, changed', runs: createRuns(wait(40)) },
    { name: 'a lost disk, changed', runs: createRuns({ stuck: 7 }) },
  ]),
};

function createRun(fields: Partial<Answer> = {}) {
  const answer = createAnswer({
    verdict: 'Lost',
    in_short: '120 of 1,000 confirmed messages were lost.',
    why: 'Autoheal restarted mq1.',
    caveats: ['The rate is a guess.'],
    effects: [{ kind: 'confirmed_lost', level: 'gone', sentence: '120 messages were lost.' }],
    variations: vary(before),
    do_this: advice,
    ...fields,
  });
  return { ...idle, result: { ...idle.result, answer } };
}

const show = (fields?: Partial<Answer>): string => measureScreen(createRun(fields), 'a.yaml').text;
const options = { file: 'a.yaml', rerun: 'again', setFailures: [], notJudged: [], writesFiles: false };

test('an answer with a fix', () => {
  expect(`\n${show()}`).toMatchInlineSnapshot(`
    "
    LOST    120 of 1,000 confirmed messages were lost.
    Caveat  The rate is a guess.
    Why     Autoheal restarted mq1.
    Do this 1. Make "orders" a quorum queue.
            2. Switch to pause_minority.
            Trade-off: more disk writes.

            This run        as written  fixed
            messages lost          120      0
            longest outage        60 s   11 s

    Checked 2 other runs lost no message.
    Remains A partition of 80 s can leave the cluster split.
    Next    --patch fix.diff writes the fix. More: --report FILE, --details
    "
  `);
});

test('an answer without advice has its seed, and one command for a worse run', () => {
  const variations = vary(createRuns(wait(9), { stuck: 5 }, { lost: 2 }));
  const headline = { verdict: 'Stalled', effects: [], in_short: 'Clients waited 9 s.' };
  expect(`\n${show({ ...headline, variations, do_this: null })}`).toMatchInlineSnapshot(`
    "
    STALLED Clients waited 9 s; with other timings, 1 of 3 runs lost messages.
    Caveat  The rate is a guess.
    Why     Autoheal restarted mq1.
    Worse   A partition of 80 s, seed 3: 2 messages lost.
            npx watership run a.yaml --seed 3
    Rerun   npx watership run a.yaml --seed 1
    More    --report FILE, or --details
    "
  `);
});

test('a repair is not numbered among the steps that the table shows', () => {
  const screen = show({ do_this: { ...advice, first_step: { sentence: 'Start mq1.', set: [] } } });
  expect(screen).toMatch(/Recover Start mq1\.\nDo this 1\. Make/);
});

test('only --details says that no change is needed', () => {
  const sentence = 'No change is needed.';
  const fields: Partial<Answer> = {
    do_this: { sentence, kind: 'no_change', gain: '', price: '', lines: [], command: '' },
  };
  expect(show(fields)).not.toContain(sentence);
  expect(renderTerminal(describeRun(createRun(fields), options).blocks, { details: true })).toContain(
    sentence,
  );
});

test('--details has what the screen leaves out', () => {
  const details = renderTerminal(describeRun(createRun(), options).blocks, { details: true });
  for (const part of [
    /unconfirmed +28 +0/,
    /\+ type: quorum/,
    /type=quorum/,
    /rabbitmq="4.2"/,
    /--seed 2/,
    /first proof/,
    /second proof/,
  ]) {
    expect(details).toMatch(part);
    expect(show()).not.toMatch(part);
  }
});

test('Markdown has the same table, and what remains', () => {
  const text = renderMarkdown(describeRun(createRun(), options));
  expect(text).toContain('| longest outage | 60 s | 11 s |');
  expect(text).toContain(advice.remains![0]);
});

test('a stored result with steps alone keeps its table, and what remains', () => {
  const steps = buildScorecardTable([before, before.slice(1), after].map((runs) => ({ name: 'step', runs })));
  const text = show({
    do_this: { ...advice, comparison: undefined, one_run: undefined, claims: undefined, steps },
  });
  expect(text).toMatch(/Worst of 3 runs.*\n.*lost +900 +0\n/);
  expect(text).toContain(REMAINS);
});

test('there is no table without a change', () => {
  const comparison = buildScorecardTable([{ name: 'as written', runs: before }]);
  expect(show({ do_this: { ...advice, comparison, one_run: undefined } })).not.toContain('as written');
});

test.each([
  ['latency', ['4 min', '2 s'], /latency +4 min +2 s/],
  ['other effects', ['2 alarms', 'no alarm'], /2 alarms +no alarm/],
])('%s is a row, and a qualifier stays in the title', (name, texts, row) => {
  const metrics = texts.map((text) => ({ name, value: null, text }));
  const comparison = { ...compare(before, after, metrics), title: 'This run, with fast-forward' };
  const { text, ...size } = measureScreen(createRun({ do_this: { ...advice, one_run: comparison } }));
  expect(text).toMatch(row);
  expect(text).toContain('with fast-forward');
  expect(size).toMatchObject({ wraps: false, overflows: false });
});

test('the comparison does not depend on the wording of titles, headings or endings', () => {
  const table = compare(before, after);
  const rows = table.rows.map((row) => ({
    ...row,
    cells: row.cells.with(row.cells.length - 1, { ...row.cells.at(-1)!, text: '?' }),
  }));
  const reworded = { ...table, title: 'All', columns: table.columns.map(() => '?'), rows };
  expect(formatComparison({ ...advice, one_run: reworded })).toMatch(
    /^All: messages lost 900 → 0;.* queue down at the end in 1 of 3 runs → no; partitioned at the end still in 1 of 3 runs\.$/,
  );
});

test('lines to copy keep the full names of nodes', () => {
  const text = 'addresses=a.example.com,b.example.com';
  const run = createRun({
    do_this: { ...advice, lines: [{ place: 'clients', file: 'app.properties', text }] },
  });
  const node = idle.result.nodes['mq']!;
  const result = { ...run.result, nodes: { 'a.example.com': node, 'b.example.com': node } };
  expect(measureScreen({ ...run, result }).text).toContain(text);
});

test('the page of a matrix keeps the table of other failures', () => {
  expect(renderHtml(flatten(describeChangeInFull(advice))).text).toContain('a freeze, changed');
});

test('the measurement notices a row that does not fit', () => {
  const metrics = ['x'.repeat(70), 'y'].map((text) => ({ name: 'other effects', value: null, text }));
  const comparison = compare(before, after, metrics);
  expect(measureScreen(createRun({ do_this: { ...advice, one_run: comparison } }))).toMatchObject({
    wraps: true,
  });
});

describe('a variation', () => {
  test.each<[Partial<Scorecard>, Partial<Scorecard>, boolean]>([
    [{ lost: 1 }, { lost: 900 }, false],
    [{ lost: 1 }, { stuck: 900 }, false],
    [{ stuck: 900 }, { lost: 1 }, true],
    [wait(10), wait(80), false],
    [wait(10), endless, true],
    [{ ends: ['partitioned'] }, { ends: ['cluster_down'] }, true],
    [{ ends: ['cluster_down'] }, { ends: ['partitioned'] }, false],
  ])('of a run with %j that has %j gets a command: %s', (own, other, isShown) => {
    expect(show({ variations: vary(createRuns(own, other)) }).includes('--seed 2')).toBe(isShown);
  });

  test('with a very long command is named by its seed and length', () => {
    const text = show({ variations: vary(createRuns({}, { lost: 1 }), ' --set a=b'.repeat(40)) });
    expect(text).toMatch(/70 s, seed 2.*--details/);
    expect(text).not.toContain('a=b');
  });
});

test.each([
  [3, 8],
  [3, 90],
  [24, 20],
  [24, 90],
])('a wide scorecard of %i rows with names of %i characters loses no figure', (length, characters) => {
  const rows = Array.from({ length }, (_, nth) => ({
    name: `r${nth}:`.padEnd(characters, ' ab'),
    runs: [...before, ...createRuns({ duplicates: 700 + nth })],
    remark: `note${nth}.`,
  }));
  const text = renderTerminal(describeTable(buildScorecardTable(rows)), { columns: 80 });
  expect(text.split('\n').filter((line) => line.length > 80)).toEqual([]);
  expect(text.match(/\b7\d\d\b/g)).toEqual(rows.map((_, nth) => String(700 + nth)));
  expect(text.match(/note\d+\./g)).toEqual(rows.map(({ remark }) => remark));
});

describe('reasons', () => {
  const reasons = advice.instructions!.map((instruction, nth) => ({
    instruction,
    reason: `for reason ${nth}`,
    is_hardening: nth > 0,
  }));

  test('follow their steps, and hardening continues the numbers under its own label', () => {
    const run = createRun({ do_this: { ...advice, reasons } });
    expect(measureScreen(run).text).toContain(
      'Do this 1. Make "orders" a quorum queue, for reason 0.\nHarden  2. Switch to pause_minority, for reason 1.\n',
    );
    expect(renderMarkdown(describeRun(run, options))).toMatch(/Harden[^]*\n2\. Switch.*reason 1/);
    expect(renderHtml(flatten(describeChange(run.result.answer))).text).toMatch(/Harden[^]*start="2"/);
  });

  test('follow a single step too', () => {
    const single = { ...advice, instructions: [advice.sentence], reasons: reasons.slice(0, 1) };
    expect(show({ do_this: single })).toContain('Do this Make "orders" a quorum queue, for reason 0.');
  });

  test('are part of the advice as one paragraph', () => {
    expect(formatSteps({ ...advice, reasons })).toBe(
      'Make "orders" a quorum queue, for reason 0. To harden the setup: Switch to pause_minority, for reason 1.',
    );
  });
});
