// The checker can fail: it refutes false answers that an earlier release gave, and accepts their true counterparts.
import { describe, expect, test } from 'vitest';
import type { Advice, RunAnswer } from '../../sim/analysis/result/answer.ts';
import { createRunAnswer } from '../output/run-answer.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { checkAdvice } from '../../bench/checker/check-advice.ts';
import { checkBlame } from '../../bench/checker/check-blame.ts';
import { checkImpact } from '../../bench/checker/check-problem.ts';
import { checkJobEffects, checkWork } from '../../bench/checker/check-work.ts';
import { checkAnswer, checkRun } from '../../bench/checker/check.ts';
import { RunRecording } from '../../bench/checker/recording.ts';
import { splitSentences } from '../../bench/checker/sentences.ts';
import type { Violation } from '../../bench/checker/violation.ts';
import { checkChain } from '../../bench/checker/check-chain.ts';
import { loadText } from '../simulation.ts';
import { fillInText } from '../../sim/output/single-run/fill-in-texts.ts';

/** Runs the scenario when a test first asks for it. */
function lazily(text: string): () => RunRecording {
  let recording: RunRecording | undefined;
  return () => (recording ??= new RunRecording(loadText('checked.yaml', `name: checked${text}`)[0]!));
}

const kinds = (violations: readonly Violation[]): readonly string[] => violations.map(({ kind }) => kind);

const listViolationKinds = (recording: RunRecording, fields: Partial<RunAnswer>): readonly string[] =>
  kinds(
    checkAnswer(createRunAnswer({ label: '', sentence: '', gravity: 'unsure', ...fields }), recording),
  ).filter(
    // These answers are sentences without effects.
    (kind) => !/^(?:omitted|not the headline)/.test(kind),
  );

const splitBrain = lazily(`
rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
net_ticktime: 10s
cluster_partition_handling: autoheal
policies: [{ name: ha, pattern: "^orders$", definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: orders, declare_on: mq1 }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: [mq1, mq2], rate: 10/s, stop: 70s, confirms: true } }
  - { name: warehouse, count: 2, consume: { queue: orders, via: [mq2, mq3], prefetch: 10, processing_time: 50ms } }
chaos:
  - { at: 10s, partition: [[mq1], [mq2, mq3]], for: 40s }
`);

const diskAlarm = lazily(`
rabbitmq: "4.1"
nodes: [mq1, mq2, mq3]
queues: [{ name: emails, type: quorum, declare_on: mq1 }]
workloads:
  - { name: signup, publish: { routing_key: emails, via: [mq1, mq2], rate: 30/s, stop: 120s, confirms: true } }
  - { name: mailer, consume: { queue: emails, via: [mq2, mq1], prefetch: 20, processing_time: 10ms } }
chaos:
  - { at: 30s, fill_disk: mq3 }
`);

describe('fast-forwarded runs', () => {
  const computed = (queue: string, consume: string, chaos: string) =>
    lazily(`
rabbitmq: "4.2"
fast_forward: true
nodes: [mq1, mq2, mq3]
queues: [{ name: orders, declare_on: mq1, ${queue} }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: mq2, rate: 20/s, stop: 100s, confirms: true } }
  - { name: worker, consume: { queue: orders, via: [mq1, mq2], prefetch: 10, ${consume} } }
chaos: [${chaos}]
`);
  const lostBacklog = computed('backlog: 500', 'stop: 20s', '{ at: 110s, wipe_disk: mq1 }');

  test.each([
    ['a lost backlog', lostBacklog],
    ['a failover', computed('type: quorum', 'processing_time: 30ms', '{ at: 50.02s, power_off: mq1 }')],
    ['a backlog that is left at the end', computed('type: quorum, backlog: 500', 'stop: 20s', '')],
  ])('the answer about %s matches the bulk records', (_, recorded) => {
    const { run, messages } = recorded();
    expect(run.result.fast_forward!.periods).not.toEqual([]);
    expect(messages).toHaveLength(run.result.messages.published);
    expect(checkRun(recorded(), { blame: true })).toEqual([]);
  });

  test('a count that misses computed messages is refuted', () => {
    const { work } = lostBacklog().run.result;
    const fewer = { ...work, gone: work.gone - 20, processed_once: work.processed_once + 20 };
    expect(kinds(checkWork(fewer, lostBacklog()))).toEqual(
      expect.arrayContaining(['wrong work: gone', 'wrong work: processed_once']),
    );
  });
});

describe('reading sentences', () => {
  test.each([
    ['10,403 messages', [10_403]],
    ['for 41 s, then for 10 min', [41, 600]],
    ['after 6 h 40 min or 650 ms', [24_000, 0.65]],
    ['from 0:30 to 1:02:03', [30, 3723]],
    ['mq1 had 3 messages of "orders" for warehouse.2', [3]],
  ])('%s', (text, values) => {
    const [sentence] = splitSentences(text, splitBrain());
    expect(sentence?.quantities.map(({ value }) => value)).toEqual(values);
  });
});

describe('numbers, times and names', () => {
  // The counts depend on when this seed notices the partition.
  const { confirmed_lost: lost, confirmed } = splitBrain().run.result.messages;
  const loss = `${lost} of ${confirmed} confirmed messages were lost.`;
  const wait =
    'Publisher "shop" got no confirms for 10 s and consumer "warehouse" received no new messages for 42 s.';
  const stalled = (clients: string): string => `Queue "orders" was unavailable, which stalled ${clients}.`;
  const why = 'A network partition isolated mq1 for 40 s. Autoheal restarted mq1.';
  const answer = {
    label: 'Lost',
    gravity: 'bad',
    sentence: `${loss} ${wait}`,
    why,
  } as const;

  test.each<Partial<RunAnswer>>([
    {},
    { sentence: stalled('publisher "shop" for 10 s and consumer "warehouse" for 42 s') },
    { sentence: 'Publisher "shop" and consumer "warehouse" waited up to 42 s.' },
    { sentence: `${lost} of ${confirmed} confirmed messages.` },
    { sentence: `The cluster lost ${lost} of the ${confirmed} confirmed messages.` },
    { why: 'A 40 s network partition caused a split-brain in "orders".' },
  ])('a true answer passes: %j', (fields) => {
    expect(listViolationKinds(splitBrain(), { ...answer, ...fields })).toEqual([]);
  });

  test.each<[string, Partial<RunAnswer>]>([
    ['wrong count: lost', { sentence: loss.replace(`${lost}`, `${lost - 1}`) }],
    ['wrong count: lost', { sentence: `${confirmed - lost} of ${confirmed} confirmed messages.` }],
    ['wrong count: total', { sentence: loss.replace(`of ${confirmed}`, `of 1,${confirmed}`) }],
    ['wrong count: duplicated', { sentence: `${loss} ${lost} messages were delivered more than once.` }],
    ['wrong duration: confirm', { sentence: wait.replace('10 s', '42 s') }],
    ['wrong duration: delivery', { sentence: wait.replace('42 s', '2 min') }],
    ['wrong duration: confirm', { sentence: stalled('publisher "shop" and consumer "warehouse" for 42 s') }],
    [
      'wrong duration: delivery',
      { sentence: stalled('publisher "shop" for 10 s and consumer "warehouse" for 2 min') },
    ],
    ['wrong duration: confirm', { sentence: stalled('consumer "warehouse" and publisher "shop" for 42 s') }],
    [
      'wrong duration: delivery',
      { sentence: 'Publisher "shop" and consumer "warehouse" waited up to 2 min.' },
    ],
    ['wrong duration: fault', { why: why.replace('40 s', '90 s') }],
    ['unknown name', { why: why.replace('mq1', 'mq4') }],
    ['unknown name', { why: 'Queue "invoices" had two leaders.' }],
    ['no record of a restart by autoheal', { why: 'Autoheal restarted mq2.' }],
    ['no record of a kill', { why: 'mq1 was killed.' }],
    ['green headline: jobs gone', { gravity: 'good', sentence: 'Nothing was lost.' }],
  ])('%s: %j', (kind, fields) => {
    expect(listViolationKinds(splitBrain(), { ...answer, ...fields })).toEqual([kind]);
  });
});

describe('messages that are not lost', () => {
  test('messages of a blocked publisher', () => {
    const blocked = 'Publisher "signup" was blocked from 0:30 to the end of the run.';
    const checkOtherEffect = (text: string): readonly string[] =>
      listViolationKinds(diskAlarm(), {
        sentence: `${blocked} ${text}`,
        why: 'mq3 raised a disk alarm.',
      });
    expect(checkOtherEffect('2686 of 3599 messages were lost.')).toEqual(['called lost: blocked']);
    expect(checkOtherEffect('2,686 of 3,599 messages were blocked.')).toEqual([]);
  });

  test('the moment and the node of an alarm', () => {
    const fields = {
      sentence: 'Publisher "signup" got no confirms from 0:45 to the end of the run.',
      why: 'mq2 raised a disk alarm.',
    };
    expect(listViolationKinds(diskAlarm(), fields)).toEqual([
      'wrong moment: confirm',
      'no record of a disk alarm',
    ]);
  });

  const fullQueue = lazily(`
nodes: [mq1]
queues: [{ name: jobs, arguments: { x-max-length: 5, x-overflow: reject-publish } }]
workloads: [{ name: site, publish: { routing_key: jobs, rate: 10/s, messages: 20, confirms: true } }]
`);

  test('nacked messages', () => {
    expect(listViolationKinds(fullQueue(), { sentence: '15 of 20 messages were lost.' })).toContain(
      'called lost: nacked',
    );
    expect(listViolationKinds(fullQueue(), { sentence: '15 of 20 messages were nacked.' })).toEqual([]);
  });
});

describe('starved consumers', () => {
  const green = { label: 'Nothing lost', gravity: 'good', sentence: 'Nothing was lost.' } as const;

  const noLocalReplica = lazily(`
rabbitmq: "4.1"
nodes: [mq1, mq2, mq3]
queues: [{ name: events, type: stream, declare_on: mq1, arguments: { x-initial-cluster-size: 1 } }]
workloads:
  - { name: source, publish: { routing_key: events, via: mq1, rate: 2/s, start: 5s, stop: 30s, confirms: true } }
  - { name: near, consume: { queue: events, via: mq1, prefetch: 10 } }
  - { name: far, consume: { queue: events, via: mq3, prefetch: 10 } }
`);

  test('one consumer of a stream is refused while another reads everything', () => {
    const { problems, statements } = noLocalReplica().run.result.answer;
    expect(listViolationKinds(noLocalReplica(), { ...green, problems })).toEqual([
      'green headline: consumer starved',
    ]);
    expect(
      listViolationKinds(noLocalReplica(), {
        sentence: 'Consumer "far" gets nothing from "events".',
        problems,
        statements,
      }),
    ).toEqual([]);
  });

  const deletedQueue = lazily(`
nodes: [mq1]
exchanges: [{ name: news, type: fanout }]
queues: [{ name: feed }]
bindings: [{ source: news, destination: feed }]
workloads:
  - { name: desk, publish: { exchange: news, rate: 2/s, stop: 30s } }
  - { name: screen, consume: { queue: feed, resubscribe: false } }
chaos: [{ at: 10s, rabbitmqctl: delete_queue feed }]
`);

  test('the queue of a consumer is gone, so no messages wait for it', () => {
    expect(listViolationKinds(deletedQueue(), green)).toEqual(['green headline: consumer starved']);
  });

  const homeNodeDown = lazily(`
nodes: [mq1, mq2]
queues: [{ name: jobs, declare_on: mq1 }]
workloads:
  - { name: shop, publish: { routing_key: jobs, via: mq2, rate: 1/s, stop: 60s, confirms: true } }
  - { name: listener, consume: { client: java, queue: jobs, via: [mq1, mq2], declare: { durable: true } } }
chaos: [{ at: 10.5s, kill: mq1 }, { at: 20s, start: mq1 }]
`);

  test('a loss and a consumer that never recovers both belong in the headline', () => {
    const { answer } = homeNodeDown().run.result;
    const loss = answer.problems.filter(({ kind }) => kind === 'lost');
    const check = (fields: Partial<RunAnswer>) =>
      kinds(checkImpact({ ...answer, ...fields }, homeNodeDown()));
    expect(check({})).toEqual([]);
    expect(
      check({
        statements: answer.statements.slice(0, 1),
      }),
    ).toEqual(['below the headline: consumer starved']);
    expect(check({ problems: loss })).toContain('omitted: consumer starved');
    expect(check({ problems: answer.problems.filter(({ kind }) => kind !== 'lost') })).toContain(
      'not the headline: jobs gone',
    );
  });

  test('a headline cannot count more messages than its jobs have', () => {
    const { answer } = homeNodeDown().run.result;
    const lead = { ...answer.lead!, count: answer.lead!.count! + 1 };
    expect(kinds(checkJobEffects({ ...answer, lead }, homeNodeDown()))).toEqual(['wrong count: gone']);
  });
});

describe('blame', () => {
  /** The result with its worst cause, and nothing else, blamed on this line. */
  function blaming({ run: { result } }: RunRecording, line: number): RunResult {
    const causes = [{ ...result.causes[0]!, fault: { line, time: 0 } }];
    return {
      ...result,
      causes,
      disruptions: [],
      wait_causes: [],
      answer: createRunAnswer({ label: '', sentence: '' }),
    };
  }

  const alarmAndKill = lazily(`
nodes: [mq1, mq2, mq3]
queues: [{ name: orders, declare_on: mq1 }]
workloads: [{ name: shop, publish: { routing_key: orders, via: mq1, rate: 5/s, stop: 40s } }]
chaos:
  - { at: 10s, fill_disk: mq1 }
  - { at: 11s, kill: mq3 }
`);

  test('a kill just after a full disk is not the cause of the alarm', () => {
    expect(kinds(checkBlame(blaming(alarmAndKill(), 7), alarmAndKill()))).toEqual([
      expect.stringMatching(/^wrong step blamed/),
    ]);
    expect(checkBlame(blaming(alarmAndKill(), 6), alarmAndKill())).toEqual([]);
  });

  test('every fault that "Why" names must be a cause', () => {
    const { result } = alarmAndKill().run;
    const { faults, narration } = alarmAndKill().run;
    const kill = fillInText(narration.texts, faults!.at(-1)!);
    const chain = { ...result.answer.chain!, links: [...result.answer.chain!.links, kill] };
    expect(checkBlame(result, alarmAndKill())).toEqual([]);
    expect(kinds(checkBlame({ ...result, answer: { ...result.answer, chain } }, alarmAndKill()))).toEqual([
      expect.stringMatching(/^wrong step blamed/),
    ]);
  });

  test.each([
    ['time', { time: 3 }],
    ['actor', { actor: 'mq2' }],
    [
      'line of a setting',
      { settings: [{ key: 'disk_free_limit', path: null, value: '', file: '', line: 3 }] },
    ],
  ])('a link with a wrong %s is false', (_, change) => {
    const chain = alarmAndKill().run.result.answer.chain!;
    const links = chain.links.map((link) => (link.kind === 'alarm_set' ? { ...link, ...change } : link));
    expect(checkChain(chain, alarmAndKill())).toEqual([]);
    expect(kinds(checkChain({ ...chain, links }, alarmAndKill()))).toEqual(['false link: alarm_set']);
  });

  const twoAlarms = lazily(`
nodes: [mq1, mq2]
queues: [{ name: orders, declare_on: mq1 }]
workloads: [{ name: shop, publish: { routing_key: orders, via: mq1, rate: 5/s, stop: 40s } }]
chaos:
  - { at: 10s, fill_memory: mq1 }
  - { at: 10s, fill_memory: mq2 }
`);

  test('of two steps that each suffice, either may be blamed', () => {
    for (const line of [6, 7]) expect(checkBlame(blaming(twoAlarms(), line), twoAlarms())).toEqual([]);
  });
});

describe('advice', () => {
  const checkChange = ({ scenario }: RunRecording, fields: Partial<Advice>): readonly string[] =>
    kinds(
      checkAdvice(
        { sentence: 'Change this.', gain: '', price: '', lines: [], command: '', ...fields },
        scenario,
      ),
    );

  test.each([
    ['cluster_partition_handling=pause_minority', []],
    ['drain=true', ['advice: already set']],
    ['net_ticktime=never', ['advice cannot be applied']],
  ])('%s', (change, violations) => {
    expect(checkChange(splitBrain(), { set: [change] })).toEqual(violations);
  });

  const singleNode = (version: string): RunRecording => lazily(`\nrabbitmq: "${version}"\nnodes: [mq1]\n`)();

  test.each([
    ['3.13', 1],
    ['4.1', 2],
  ])('mirrors cannot help a single node of %s', (version, problems) => {
    const recording = singleNode(version);
    const lines = [{ place: 'policy', text: 'ha-mode: all' }] as const;
    expect(checkChange(recording, { sentence: 'Add mirrors.', lines })).toEqual(
      Array.from({ length: problems }, () => 'advice cannot be applied'),
    );
  });
});
