// Promise: no command contradicts `run` about who was hit in a bundled system.
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { rulesHook } from '../../sim/app/shared/rules-hook.ts';
import { compare } from '../../sim/commands/compare/compare.ts';
import { loadScenario, parseScenario } from '../../sim/inputs/load.ts';
import { exportRun } from '../../sim/tools/conform/export/export-run.ts';
import { capacity } from '../../sim/tools/capacity/capacity.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { wasHit } from '../../sim/analysis/result/service-tree.ts';
import {
  countDuplicates,
  isServiceDamage,
  listSubscribers,
  type ServiceNode,
} from '../../sim/analysis/result/services.ts';
import { separateOwnFaults } from '../../sim/commands/find/own-faults.ts';
import { explore } from '../../sim/commands/find/search.ts';
import { observe } from '../../sim/tools/alerts/observed-run.ts';
import { check } from '../../sim/tools/check/check.ts';
import { isRisk } from '../../sim/tools/check/static-findings.ts';
import { simulate } from '../simulation.ts';
import { perform } from '../app/cli/captured.ts';
import { runAll } from '../commands/find/find-in.ts';
import { rehearse } from '../tools/upgrade/every-kind.ts';

const FOLDER = path.join(import.meta.dirname, '../../scenarios/systems');
const IN_PROCESS = { ...rulesHook, jobs: 1 };

const listQueues = ({ sources }: ServiceNode): readonly string[] => sources.flatMap(({ queues }) => queues);

describe.each(readdirSync(FOLDER).filter((name) => name.endsWith('.yaml')))('%s', (name) => {
  const file = path.join(FOLDER, name);
  const scenario = loadScenario(file);
  let result: RunResult;
  /** The queues of the subscribers without any damage, and those in which messages were lost or dropped. */
  let spared: readonly string[];
  let losing: readonly string[];
  beforeAll(() => {
    result = simulate(scenario).result;
    const { nodes } = result.services!;
    const hit = nodes
      .filter(({ own, inherited }) => [...own, ...inherited].some(isServiceDamage))
      .flatMap(listQueues);
    spared = nodes.flatMap(listQueues).filter((queue) => !hit.includes(queue));
    losing = nodes
      .flatMap(({ own }) => own)
      .flatMap(({ outcome, queue }) => (outcome === 'lost' || outcome === 'dropped' ? queue : []));
  });

  test.each([
    ['test', '--seeds', '1', '--set', 'expect={ outage: 0, lost: 0, dropped: 0 }'],
    ['run', '--seeds', '2'],
  ])('`%s %s` names every service that was hit', async (command, ...options) => {
    const { out } = await perform([command, file, ...options, '--no-remedies']);
    const line = /^Hit .*(\n {2,}\S.*)?/m.exec(out)?.[0] ?? '';
    const named = result.services!.nodes.filter((node) => line.includes(`"${node.name}"`));
    const hit = result.services!.nodes.filter(wasHit);
    // Another seed may hit further services.
    expect(command === 'run' ? named.filter(wasHit) : named).toEqual(hit);
  });

  test('`check` finds a risk only in the systems in which a service was hit', async () => {
    const { findings } = await check({ files: [file] });
    expect(findings.some(isRisk)).toBe(result.services!.nodes.some(wasHit));
  });

  test('`find` sees the losses of its faults, and blames no other queue', () => {
    const { scenario: cluster, written: ownFaults } = separateOwnFaults(scenario);
    const { findings } = runAll(
      explore(cluster, {
        experiments: 0,
        maxOutage: null,
        duplicates: true,
        ownFaults,
        listen: (quiet, onJournal) => simulate(quiet, { onJournal }),
      }),
    );
    const blamed = findings.flatMap(({ problem }) => (problem.messages > 0 ? problem.queues : []));
    expect(blamed).toEqual(expect.arrayContaining([...losing]));
    expect(blamed.filter((queue) => spared.includes(queue))).toEqual([]);
  });

  test('`alerts` asks for an alert where messages are gone', () => {
    const { impacts } = observe(scenario, { requests: [], labels: {}, names: null, seed: null });
    const blamed = impacts.flatMap(({ queues }) => queues);
    expect(blamed.some((queue) => losing.includes(queue))).toBe(losing.length > 0);
    expect(blamed.filter((queue) => spared.includes(queue))).toEqual([]);
  });

  test('`capacity` reaches every subscriber of a service', async () => {
    const { internal, data } = await capacity({ cluster: file, consumersAway: '1m' }, IN_PROCESS);
    const { measured = [], estimated = [], untimed = [] } = internal.outage?.pools ?? {};
    const followed = [...measured, ...estimated].flatMap(({ inflows }) => inflows.map(({ queue }) => queue));
    const { nodes } = result.services!;
    const services = new Set(
      scenario.workloads.filter(({ kind }) => kind === 'service').map((each) => each.name),
    );
    const fed = nodes
      .flatMap(({ sources }) => sources)
      .flatMap((source) => (services.has(source.name) && !source.is_diverted ? source.queues : []));
    const missed = fed.filter((queue) => !followed.includes(queue) && !untimed.includes(queue));
    expect(fed).not.toEqual([]);
    expect(internal.verdict).not.toBe('not_checked');
    expect(missed).toEqual([]);
    expect(data.catch_up.filter(({ seconds }) => seconds === null)).toEqual([]);
  });

  test('`compare` prefers the system without its faults', async () => {
    const { comparisons } = await compare({ a: file, b: file, setB: { chaos: [] } }, IN_PROCESS);
    const { better, answer } = comparisons[0]!;
    // The sound pipeline waits for about 1 s, which is within the noise of timing.
    const isSound = name === 'sound-order-pipeline.yaml';
    expect([better, answer!.label]).toEqual(isSound ? [null, 'Neither is better'] : ['b', 'B is better']);
    expect(JSON.stringify(answer)).not.toContain('less work');
  });

  test('`export` has the work that each subscriber processed, and repeated', async () => {
    const { files } = await exportRun({ scenario, format: 'messages' }, IN_PROCESS);
    const [header, ...lines] = files[0]!.text
      .trimEnd()
      .split('\n')
      .map((line) => line.split(','));
    const rows = lines.map((cells) =>
      Object.fromEntries(header!.map((column, nth) => [column, cells[nth]!])),
    );
    const subscribers = listSubscribers(result.services!);
    const exported = subscribers.map((node) => {
      // Each repeated output of a service has its own row, so inherited duplicates only show in the root.
      const completions = rows
        .filter((row) => row['consumers'] === node.name)
        .flatMap((row) => Array.from({ length: Number(row['processed']) }, () => row['root']));
      const repeated = completions.filter((root, nth) => completions.indexOf(root) < nth);
      return [node.name, new Set(completions).size, new Set(repeated).size];
    });
    expect(exported).toEqual(subscribers.map((node) => [node.name, node.processed, countDuplicates(node)]));
    const gone = rows
      .filter((row) => ['lost', 'dropped'].includes(row['outcome']!))
      .map((row) => row['queue']!);
    expect(gone).toEqual(expect.arrayContaining([...losing]));
    expect(gone.filter((queue) => spared.includes(queue))).toEqual([]);
  });

  test('`upgrade` reports the damage that a run of its saved rehearsal has', () => {
    const from = scenario.rabbitmq!;
    const trial = rehearse(scenario, from, from === '4.2' ? '4.3' : '4.2').trial!;
    const { lost, dropped, refused, unconfirmed, duplicates } = simulate(parseScenario(trial.scenario)).result
      .scorecard;
    const others = Object.keys({ ...trial.other_damage, ...trial.usual_damage });
    expect(trial.scorecard).toMatchObject({ lost, dropped, refused, unconfirmed, duplicates });
    expect(trial.lost + others.length > 0).toBe(lost + dropped + refused + unconfirmed > 0);
    expect(trial.duplicated > 0).toBe(duplicates > 0);
  });
});
