// Clusters with one kind of queue each, under load, for trials of their upgrades.
import { buildAnswer, type UpgradeAnswer } from '../../../sim/tools/upgrade/answer.ts';
import { describeScenario } from '../../../sim/tools/rules/cluster/from-scenario.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';
import { needsControlRun } from '../../../sim/tools/upgrade/affected-jobs.ts';
import { planUpgrade } from '../../../sim/tools/upgrade/plan.ts';
import { measureRehearsal, prepareRehearsal } from '../../../sim/tools/upgrade/rehearsal.ts';
import { listNodeUptimes } from '../../../sim/tools/adapters/measurements/node-uptimes.ts';
import { loadText, simulate } from '../../simulation.ts';

const via = 'via: [rabbit1, rabbit2, rabbit3]';
const publisher = `{ name: shop, publish: { routing_key: orders, ${via}, rate: 5/s, confirms: true, republish_unconfirmed: true } }`;
const consumer = `{ name: work, consume: { queue: orders, ${via}, prefetch: 10 } }`;
const clients = `workloads: [${publisher}, ${consumer}]\n`;
const queue = (options: string): string =>
  `queues: [{ name: orders, declare_on: rabbit1${options} }]\n${clients}`;

/** Lines of a scenario for each kind of queue. */
export const kinds = {
  classic: queue(''),
  transient: queue(', durable: false'),
  mirrored: `policies: [{ name: ha, pattern: "^o", definition: { ha-mode: all, ha-sync-mode: automatic } }]\n${queue('')}`,
  quorum: queue(', arguments: { x-queue-type: quorum }'),
  stream: queue(', arguments: { x-queue-type: stream }'),
  exclusive: `workloads: [${publisher}, { name: work, consume: { queue: orders, ${via}, declare: { exclusive: true } } }]\n`,
} as const;

/** A consumer that resubscribes at `next` skips what was published meanwhile, however the cluster is upgraded. */
export const setups = {
  ...kinds,
  stream: kinds.stream.replace('prefetch: 10', 'prefetch: 10, track_offset: true'),
};

export type Kind = keyof typeof kinds;

/** Plans the upgrade, and rehearses only the default strategy, or those with these names. */
export function upgraded(
  lines: string,
  from: string,
  to: string,
  name?: string | readonly string[],
  nodes = '[rabbit1, rabbit2, rabbit3]',
): UpgradeAnswer {
  const text = `name: shop\nrabbitmq: "${from}"\nnodes: ${nodes}\n${lines}`;
  const [scenario] = loadText('shop.yaml', text, { allowUnmodelled: true });
  return rehearse(scenario!, from, to, name);
}

/** Rehearses only the named strategies, or else the default one. */
export function rehearse(
  scenario: Scenario,
  from: string,
  to: string,
  name?: string | readonly string[],
): UpgradeAnswer {
  const plan = planUpgrade(describeScenario(scenario.name, scenario), from, to)!;
  const names = [name ?? plan.strategies[0]!.name].flat();
  const trials = plan.strategies
    .filter((strategy) => names.includes(strategy.name))
    .map((strategy) => prepareRehearsal(plan.baseline, strategy))
    .map((trial) => {
      const run = simulate(trial.scenario);
      const control = needsControlRun(run.result) ? simulate(trial.control).result : null;
      return measureRehearsal(trial, run, listNodeUptimes(run), control);
    });
  return buildAnswer(plan, trials);
}
