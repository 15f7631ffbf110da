/**
 * Finds by brute force which ordinary setting cures an incident: with each of three seeds, it removes four fifths of a
 * column of five or more, and adds no other damage. The advice misses a cure if the patched scenario still has one, or
 * if it migrates queues or adds nodes without naming one.
 */
import type { Scorecard } from '../../sim/analysis/result/measured-run.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { type Change, tryIfValid } from '../../sim/fixes/edits/change.ts';
import { reread } from '../../sim/fixes/edits/reread.ts';
import { fingerprint } from '../../sim/fixes/trials/trials.ts';
import type { FieldValue, Scenario, Workload } from '../../sim/scenario/model.ts';
import { getOrInsert } from '../../sim/kernel/get-or-insert.ts';
import { askForCure, type CureScore } from './ask.ts';

interface OrdinarySetting {
  /** How an answer names it. */
  readonly words: RegExp;
  readonly listChanges: (scenario: Scenario) => readonly Change[];
}

const SEEDS = [1, 2, 3];
const MESSAGES_MIN = 5;
const CURABLE = ['lost', 'unconfirmed', 'stuck', 'duplicates'] as const;
/** The messages by which each column may grow, beyond a tenth. */
const SLACK = {
  lost: 0,
  unconfirmed: 0,
  stuck: 0,
  dropped: 0,
  parked: 0,
  not_recovered: 0,
  refused: 2,
  duplicates: 2,
};

function setInClients(
  words: RegExp,
  kind: Workload['kind'],
  write: (client: Workload) => Readonly<Record<string, FieldValue>>,
): OrdinarySetting {
  return {
    words,
    listChanges: ({ workloads }) =>
      workloads
        .filter((client) => client.kind === kind)
        .flatMap((client) =>
          Object.entries(write(client)).map(([key, value]) => ({
            path: `workloads.${client.name}.${kind}.${key}`,
            value,
          })),
        ),
  };
}

const SETTINGS: readonly OrdinarySetting[] = [
  ...[true, 'shared'].map((dedupe) => setInClients(/dedup|idempot/i, 'consume', () => ({ dedupe }))),
  setInClients(/acknowledg/i, 'consume', () => ({ ack: 'manual' })),
  setInClients(/prefetch/i, 'consume', (client) => ({
    prefetch: 1 + ('concurrency' in client ? (client.concurrency ?? 1) : 1),
  })),
  setInClients(/finish|graceful|SIGTERM/i, 'consume', () => ({ shutdown: 'finish_prefetched' })),
  setInClients(/republish|outbox/i, 'publish', () => ({ confirms: true, republish_unconfirmed: true })),
  setInClients(/persistent/i, 'publish', () => ({ persistent: true })),
  setInClients(/confirm.timeout/i, 'publish', () => ({ confirm_timeout: 'never' })),
  {
    words: /synchronis|ha-sync/i,
    listChanges: ({ topology }) =>
      topology.policies
        .filter(({ definition }) => 'ha-mode' in definition)
        .map(({ name }) => ({ path: `policies.${name}.definition.ha-sync-mode`, value: 'automatic' })),
  },
  {
    words: /pause_minority/,
    listChanges: () => [{ path: 'cluster_partition_handling', value: 'pause_minority' }],
  },
];

export function scoreMissedCures(scenario: Scenario): CureScore {
  const cures = listSingleCures(scenario);
  if (cures.length === 0) return { problems: null };
  const { patched, text, cpuSeconds } = askForCure(scenario);
  const isRebuilt =
    patched.nodes.length > scenario.nodes.length || countQuorumQueues(patched) > countQuorumQueues(scenario);
  const named = cures.filter(({ words }) => words.test(text)).map(({ column }) => column);
  const problems = [
    ...listSingleCures(patched).map(({ column, words }) => `left: ${column}, which ${words} cures`),
    ...cures
      .filter(({ column }) => isRebuilt && !named.includes(column))
      .map(({ column, words }) => `skipped: ${words} for ${column}`),
  ];
  return { problems, text, cpuSeconds };
}

function countQuorumQueues({ topology }: Scenario): number {
  return topology.queues.filter((queue) => queue.arguments['x-queue-type'] === 'quorum').length;
}

function listSingleCures(scenario: Scenario) {
  const known = new Map<string, Scorecard>();
  const score = (setup: Scenario, seed: number): Scorecard =>
    getOrInsert(known, fingerprint({ ...setup, seed }), () => simulate(setup, { seed }).result.scorecard);
  return CURABLE.filter((column) => score(scenario, SEEDS[0]!)[column] >= MESSAGES_MIN).flatMap((column) =>
    SETTINGS.filter(({ listChanges }) => {
      const changed = tryIfValid(() => reread(scenario, listChanges(scenario)));
      return (
        changed !== null &&
        SEEDS.every((seed) => {
          const [before, after] = [score(scenario, seed), score(changed, seed)];
          return 5 * after[column] <= before[column] && !addsDamage(before, after);
        })
      );
    }).map(({ words }) => ({ column, words })),
  );
}

function addsDamage(before: Scorecard, after: Scorecard): boolean {
  const columns = Object.keys(SLACK) as (keyof typeof SLACK)[];
  return (
    after.isIncomplete ||
    after.ends.length > before.ends.length ||
    columns.some((column) => after[column] > 1.1 * before[column] + SLACK[column])
  );
}
