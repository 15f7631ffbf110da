// The default answer is short, but hides nothing that the advice leaves broken or makes worse.
import { describe, expect, test } from 'vitest';
import { checkShownAdvice } from '../../../bench/checker/check-shown-advice.ts';
import { measureScreen } from '../../../bench/textbook/screen.ts';
import type { Advice, RunAnswer } from '../../../sim/analysis/result/answer.ts';
import { tabulateOtherRuns } from '../../../sim/output/scorecard/other-runs-table.ts';
import { summariseOtherRuns } from '../../../sim/output/scorecard/other-runs-words.ts';
import { createRunAnswer } from '../run-answer.ts';
import type { Scorecard } from '../../../sim/analysis/result/measured-run.ts';
import { buildScorecardTable } from '../../../sim/output/scorecard/scorecard-table.ts';
import { describeTable } from '../../../sim/output/document/tried-changes.ts';
import { renderMarkdown } from '../../../sim/output/document/render-markdown.ts';
import { renderTerminal } from '../../../sim/output/document/terminal/render-terminal.ts';
import { buildRunDocument } from '../../../sim/commands/run/documents/run.ts';
import { loadText, simulate } from '../../simulation.ts';
import { createRuns } from '../../analysis/scorecard/create-runs.ts';
import { createChange, createEffect, createSteps } from './create-steps.ts';

const idle = simulate(loadText('a.yaml', 'name: a\nnodes: [mq]\n')[0]!);
const wait = (seconds: number) => ({ outage: { seconds, end: 'recovered' } }) as const;
const endless = { outage: { seconds: 90, end: 'never' } } as const;
const before = createRuns(
  { lost: 120, ...wait(60) },
  { lost: 900, unconfirmed: 28, stuck: 1, ends: ['queue_down'], ...endless },
  { refused: 4, ends: ['partitioned'] },
);

function vary(runs: readonly Scorecard[], options = ''): RunAnswer['variations'] {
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

const REMAINS = 'A partition of 80 s can leave the cluster split.';
const STEPS = ['Make "orders" a quorum queue.', 'Switch to pause_minority.'];
const STEP_RUNS = createRuns({ lost: 120, ...wait(60) }, { unconfirmed: 120, ...wait(60) }, wait(11));
const EFFECTS = [
  [createEffect([createChange('lost', 'depot', 120, 0), createChange('unconfirmed', 'till', 0, 120)])],
  [
    createEffect([createChange('unconfirmed', 'till', 120, 0), createChange('wait', 'depot', 60, 11)]),
    createEffect([createChange('lost', 'depot', 900, 0)], { fault: 'a partition of 70 s' }),
  ],
];
const TABLE = createSteps(STEPS, STEP_RUNS);
const advice: Advice = {
  step_table: {
    ...TABLE,
    rows: TABLE.rows.map((row, nth) => ({ ...row, effects: EFFECTS[nth]! })),
    remarks: ['Trade-off: more disk writes.'],
    remaining: [createChange('wait', 'depot', 60, 11), createChange('duplicates', 'depot', 0, 2)],
    overall: { gains: [], costs: [createChange('duplicates', 'depot', 0, 2)] },
  },
  sentence: 'Make "orders" a quorum queue.',
  gain: 'All figures.',
  price: 'Trade-off: more disk writes.',
  lines: [],
  set: ['queues.orders.type=quorum'],
  command: 'npx watership run a.yaml --set queues.orders.type=quorum',
  diff: { file: 'a.yaml', lines: [{ sign: '+', line: 4, text: 'type: quorum' }] },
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
};

function createRun(fields: Partial<RunAnswer> = {}) {
  const answer = createRunAnswer({
    label: 'Lost',
    sentence: '120 of 1,000 confirmed messages were lost.',
    why: 'Autoheal restarted mq1.',
    caveats: ['The rate is a guess.'],

    variations: vary(before),
    do_this: advice,
    ...fields,
  });
  return { ...idle, result: { ...idle.result, answer } };
}

const show = (fields?: Partial<RunAnswer>): string => measureScreen(createRun(fields), 'a.yaml').text;
const options = { file: 'a.yaml', rerun: 'again', setFailures: [], notJudged: [], writesFiles: false };

test('an answer with a fix', () => {
  expect(`\n${show()}`).toMatchInlineSnapshot(`
    "
    LOST    120 of 1,000 confirmed messages were lost.

                   0:00        0:05         0:10        0:15         0:20
    lost        0  ···················································
    duplicates  0  ···················································
    redelivered 0  ···················································

    Why
      Autoheal restarted mq1.

    Do this
      1. Make "orders" a quorum queue.
         + "depot" loses 120 → 0 messages
         - "till" has 0 → 120 unconfirmed messages
      2. Switch to pause_minority.
         + "till" has 120 → 0 unconfirmed messages
         + "depot" waits 60 s → 11 s
         + "depot" loses 900 → 0 messages after a partition of 70 s
      Trade-off: more disk writes.
      With the whole fix, "depot" has 0 → 2 duplicates.
      Still open: A partition of 80 s can leave the cluster split.

    Caveats
      The rate is a guess.

    Next
      npx watership run a.yaml --seed 1 --patch fix.diff --report report.html
    "
  `);
});

test('an answer without advice has its seed, and one command for a worse run', () => {
  const variations = vary(createRuns(wait(9), { stuck: 5 }, { lost: 2 }));
  const headline = { label: 'Stalled', effects: [], sentence: 'Clients waited 9 s.' };
  expect(`\n${show({ ...headline, variations, do_this: null })}`).toMatchInlineSnapshot(`
    "
    STALLED Clients waited 9 s.

                   0:00        0:05         0:10        0:15         0:20
    lost        0  ···················································
    duplicates  0  ···················································
    redelivered 0  ···················································

    Why
      Autoheal restarted mq1.

    Worse
      A partition of 80 s, seed 3: 2 messages lost.
      npx watership run a.yaml --seed 3

    Caveats
      The rate is a guess.
    "
  `);
});

test('a repair is not numbered among the steps that the table shows', () => {
  const sentence = 'Start mq1.';
  const check = { done_when: 'it runs', check_commands: [], check_outcome: 'it runs' };
  const steps = [{ move: 'start', sentence, notes: [], commands: [], ...check, is_irreversible: false }];
  const plan = { sentence, set: [], command: '', lost: 0, steps, outcome: '', timings: 1 };
  const screen = show({ do_this: { ...advice, first_step: plan } });
  expect(screen).toMatch(/Recover\n  Start mq1\.\n\nDo this\n  1\. Make/);
});

test('only --details says that no change is needed', () => {
  const sentence = 'No change is needed.';
  const fields: Partial<RunAnswer> = {
    do_this: { sentence, kind: 'no_change', gain: '', price: '', lines: [], command: '' },
  };
  expect(show(fields)).not.toContain(sentence);
  expect(renderTerminal(buildRunDocument(createRun(fields), options).blocks, { details: true })).toContain(
    sentence,
  );
});

test('--details has what the screen leaves out', () => {
  const details = renderTerminal(buildRunDocument(createRun(), options).blocks, { details: true });
  for (const part of [/for reason 1/, /key1: value/, /type=quorum/, /second proof/, /"depot" +60 s +11 s/]) {
    expect(details).toMatch(part);
    expect(show()).not.toMatch(part);
  }
});

test('Markdown has the same steps, and what remains', () => {
  const text = renderMarkdown(buildRunDocument(createRun(), options));
  expect(text).toMatch(/2\. Switch to pause_minority\.\s+- &#43; "till" has 120 → 0/);
  expect(text).toContain('0 → 2 duplicates');
  expect(text).toContain(REMAINS);
});

test('the other runs get a sentence on the worst damage, and one on what the fix adds', () => {
  const sides = [
    createRuns({ lost: 9, ...wait(20) }, { duplicates: 2, ...wait(120) }),
    createRuns({ lost: 4, ...wait(60) }, wait(11)),
    createRuns(wait(5), wait(5)),
  ];
  const runs = sides.map(([written, fixed]) => ({
    fault: 'a partition',
    fault_seconds: 60,
    before: { seed: 1, command: '', scorecard: written! },
    after: { seed: 1, command: '', scorecard: fixed! },
  }));
  const screen = show({ do_this: { ...advice, other_runs: tabulateOtherRuns(runs, false) } });
  expect(screen.replaceAll(/\s+/g, ' ')).toContain(
    'Of 3 other runs, 2 lost messages, and now none does. With the fix, 1 run makes clients wait longer (120 s) and 1 run repeats more messages.',
  );
});

test.each([
  [{ parked: 2 }, { parked: 2 }, false, '2 parked messages, with or without the fix.'],
  [
    { lost: 2 },
    { ends: ['partitioned' as const] },
    false,
    '2 lost messages, and now none does. With the fix, 2 runs end worse than before (partitioned in 2).',
  ],
  [
    { not_recovered: 1, ...endless },
    { not_recovered: 1 },
    false,
    '2 left a client stalled, with or without the fix.',
  ],
  [wait(124), wait(124), false, 'the longest outage is 124 s, with or without the fix.'],
  [
    { lost: 2 },
    wait(31),
    true,
    '2 lost messages, and now none does. With the fix, 2 runs make clients back off for longer (31 s).',
  ],
])('other runs that go from %j to %j are summed up in few words', (from, to, backsOff, sentence) => {
  const [written, fixed] = createRuns(from, to).map((scorecard) => ({ seed: 1, command: '', scorecard }));
  const run = { fault: '', fault_seconds: 60, before: written!, after: fixed! };
  const marked = { ...run, ...(backsOff && { backs_off: true as const }) };
  expect(summariseOtherRuns(tabulateOtherRuns([marked, marked], true))).toBe(`Of 2 other runs, ${sentence}`);
});

test('a value that is left to the user is the last step, with its own figures', () => {
  const choice = { sentence: 'Raise the TTL.', set: ['ttl=60'], command: '' };
  const effects = [createEffect([createChange('dropped', 'depot', 7, 0)])];
  const step = { instruction: choice.sentence, note: '', effects, set: choice.set };
  expect(show({ do_this: { ...advice, choice, choice_steps: [step] } })).toMatch(
    /3\. Raise the TTL \(.*not in the patch\)\.\n +\+ "depot" has 7 → 0 dropped/,
  );
});

test('the check of the screen notices a step that is missing from it', () => {
  const { result } = createRun({ do_this: { ...advice, set: TABLE.rows.at(-1)!.set } });
  const check = (screen: string) => checkShownAdvice(result, screen, () => result).map(({ claim }) => claim);
  expect(check(show())).toEqual([]);
  expect(check(show().replace(STEPS[1]!, ''))).toEqual(['key1=value']);
});

test('there is no table without a change', () => {
  expect(show({ do_this: { ...advice, step_table: undefined } })).not.toContain('as written');
});

function showMetric(name: string, texts: readonly string[]) {
  const fields = texts.map((text) => ({ other_metric: { name, value: null, text } }));
  const steps = createSteps(STEPS, STEP_RUNS, fields);
  return measureScreen(createRun({ do_this: { ...advice, step_table: steps } }));
}

test.each([
  ['latency', ['4 min', '3 min', '2 s']],
  ['effects', ['1 OOM kill and 2 alarms', '1 alarm', 'no alarm']],
])('each step shows how it changes %s', (name, texts) => {
  const { text, ...size } = showMetric(name, texts);
  expect(text).toMatch(new RegExp([name, ...texts].join('[^]+')));
  expect(size).toMatchObject({ wraps: false, overflows: false });
});

test('a step whose run had not settled says so', () => {
  const steps = createSteps(STEPS, STEP_RUNS, [{}, { is_unsettled: true }]);
  expect(show({ do_this: { ...advice, step_table: steps } })).toMatch(
    /quorum queue[^]*had not settled[^]*2\. Switch/,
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

test('the measurement notices a line that does not fit', () => {
  expect(showMetric('effects', ['x'.repeat(90), 'y', 'z'])).toMatchObject({ overflows: true });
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
    expect(text).toMatch(/70 s, seed 2.*\s+--details/);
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

test('a variation that had not settled is not quoted', () => {
  const [own, other] = vary(createRuns({}, { stuck: 361 }))!;
  expect(show({ variations: [own!, { ...other!, isUnsettled: true }] })).not.toContain('361');
});
