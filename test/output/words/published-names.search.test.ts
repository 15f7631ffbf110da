// Promise: the names of headlines and findings are only written out. No verdict, ranking or advice depends on them.
import { expect, test } from 'vitest';
import { compareRuns, rankRun } from '../../../sim/analysis/sweep/ranked-run.ts';
import { commands } from '../../../sim/app/api/index.ts';
import { findingKinds } from '../../../sim/output/words/finding-kinds.ts';
import { headlineKinds, nameHeadline } from '../../../sim/output/words/headline-kinds.ts';
import { fileWith } from '../../app/cli/captured.ts';
import { loadText, simulate } from '../../simulation.ts';
import { examined, scenarioSource } from '../../tools/audit/examined.ts';

const writeShop = ({ queue = '', publish = '', consume = '', more = '' }): string => `name: shop
rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
net_ticktime: 8s
queues: [{ name: orders, declare_on: mq1, ${queue} }]
workloads:
  - { name: till, publish: { routing_key: orders, via: mq2, rate: 1/s, stop: 20s, confirms: true, ${publish} } }
  - { name: clerk, consume: { queue: orders, via: mq3, ${consume} } }
${more}`;

const crash = (more = ', for: 5s'): string => `chaos: [{ at: 5s, kill: mq1${more} }]`;

const SHOPS = [
  {},
  { more: crash() },
  { more: crash('') },
  { more: crash(''), consume: 'start: 10s' },
  { more: crash(), queue: 'type: quorum' },
  { more: 'chaos: [{ at: 5s, kill: mq2, for: 12s }]' },
  { more: 'chaos: [{ at: 5s, kill: mq3, for: 1s }]', consume: 'reconnect: never' },
  { more: 'chaos: [{ at: 5s, partition: [[mq1], [mq2, mq3]], for: 20s }]' },
  { queue: 'arguments: { x-message-ttl: 100 }', consume: 'start: 10s' },
  { queue: 'arguments: { x-max-length: 2, x-overflow: reject-publish }', consume: 'start: 10s' },
].map(writeShop);

/** Gives each row the name and the words of another one, and reverses the table. Returns the undo. */
function scramble(table: readonly object[], kept: string): () => void {
  const rows = table as Record<string, unknown>[];
  const original = [...rows];
  const scrambled = original.map((row, nth) => ({ ...original.at(nth - 5)!, [kept]: row[kept] }));
  rows.splice(0, rows.length, ...scrambled.toReversed());
  return () => void rows.splice(0, rows.length, ...original);
}

interface Decided {
  readonly names: readonly unknown[];
  readonly decisions: unknown;
}

function decideRuns(): Decided {
  const results = SHOPS.map((text) => simulate(loadText('shop.yaml', text)[0]!).result);
  const ranked = results.map(rankRun);
  return {
    names: results.map(({ headline }) => nameHeadline(headline)),
    decisions: {
      runs: results.map(({ verdict, diagnosis, answer }) => [verdict, diagnosis, answer.gravity, answer.why]),
      order: ranked.toSorted(compareRuns).map((run) => ranked.indexOf(run)),
    },
  };
}

async function decideFix(): Promise<Decided> {
  const { passed, result } = await commands.run({ files: [fileWith('lossy.yaml', SHOPS[1]!)] });
  const { set } = result!.answer.do_this!;
  expect(set).not.toEqual([]);
  return { names: [result!.headline.kind], decisions: [passed, result!.headline.gravity, set] };
}

async function decideMatrix(): Promise<Decided> {
  const matrix = 'matrix: { queues.orders.type: [classic, quorum] }';
  const file = fileWith('types.yaml', writeShop({ queue: 'type: classic', more: `${crash()}\n${matrix}` }));
  const { headline, answer, configurations } = await commands.matrix({ files: [file], seeds: 2 });
  return {
    names: configurations.map((each) => each.headline?.label),
    decisions: [headline!.gravity, answer!.do_this, configurations.map((each) => each.headline?.gravity)],
  };
}

async function decideSearch(): Promise<Decided> {
  const cluster = fileWith(
    'search.yaml',
    writeShop({ consume: 'reconnect: never' }).replace(', mq3]', ']').replace('via: mq3', 'via: mq1'),
  );
  const { passed, data, findings } = await commands.find({ cluster, budget: { experiments: 2 } });
  return {
    names: data.findings.map(({ kind }) => kind),
    decisions: {
      passed,
      findings: data.findings.map((finding) => ({ ...finding, kind: undefined })),
      severities: findings.map(({ severity }) => severity),
      best: data.best_cure?.set,
    },
  };
}

async function decideAudit(): Promise<Decided> {
  const { findings } = await examined(
    scenarioSource(`rabbitmq: "3.13"
nodes: [mq]
queues: [{ name: q, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 2/s, stop: 1s, confirms: true } }
  - { name: worker, consume: { queue: q, prefetch: 10, reconnect: never } }`),
  );
  return {
    names: findings.map(({ kind }) => kind),
    decisions: findings.map(({ title, severity, proven, fix }) => [title, severity, proven, fix]),
  };
}

test.each([
  ['the verdicts, causes and order of runs', decideRuns],
  ['the fix for a run', decideFix],
  ['the choice in a matrix', decideMatrix],
  ['the findings and fixes of a search', decideSearch],
  ['the findings of an audit', decideAudit],
])('scrambling the tables of names does not change %s', async (_, decide) => {
  const before = await decide();
  const undo = [scramble(headlineKinds, 'problem'), scramble(findingKinds, 'traits')];
  try {
    const after = await decide();
    expect(after.names).not.toEqual(before.names);
    expect(after.decisions).toEqual(before.decisions);
  } finally {
    for (const each of undo) each();
  }
});
