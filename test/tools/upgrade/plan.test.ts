// The plan of an upgrade: settings that later versions reject or treat differently, and the steps.
import { describe, expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { describeScenario } from '../../../sim/tools/rules/cluster/from-scenario.ts';
import { planUpgrade, type UpgradePlan } from '../../../sim/tools/upgrade/plan.ts';
import { toProcedure } from '../../../sim/tools/upgrade/steps.ts';
import { findUpgradePath } from '../../../sim/catalog/versions/upgrade-path.ts';
import { stageProcedure } from '../../../sim/tools/adapters/procedures/stage-procedure.ts';

const cluster = 'name: shop\nnodes: [rabbit1, rabbit2, rabbit3]\n';

function planned(text: string, from: string, to: string): UpgradePlan {
  const scenario = parse(`${cluster}rabbitmq: "${from}"\n${text}`)[0]!;
  return planUpgrade(describeScenario('shop', scenario), from, to)!;
}

test('upgradePath includes the series that cannot be skipped', () => {
  expect(findUpgradePath('3.10', '4.3')).toEqual(['3.11', '3.12', '3.13', '4.2', '4.3']);
  expect(findUpgradePath('3.13', '4.1')).toEqual(['4.1']);
  expect(findUpgradePath('4.3', '4.2')).toBeNull();
});

describe('the steps of an upgrade plan', () => {
  const mirrored = 'policies: [{ name: ha, pattern: "^q", definition: { ha-mode: all } }]\n';

  test('an upgrade plan removes mirrors from policies before any node stops', () => {
    const commands = planned(mirrored, '3.13', '4.2').strategies[0]!.steps.flatMap((step) => step.commands);
    const removal = commands.indexOf('rabbitmqctl remove_classic_queue_mirroring_from_policies');
    expect(removal).toBeGreaterThan(0);
    expect(removal).toBeLessThan(commands.indexOf('rabbitmqctl stop'));
  });

  test('an upgrade plan has the strategies with more nodes for clients that name no node', () => {
    const client = 'workloads: [{ name: shop, publish: { routing_key: orders, rate: 1/s } }]\n';
    const names = planned(`queues: [{ name: orders }]\n${client}`, '4.2', '4.3').strategies.map(
      ({ name }) => name,
    );
    expect(names).toContain('new nodes in, old ones out');
    expect(names).toContain('a second cluster with shovels');
  });

  test('an upgrade plan has shovels for queues on many nodes, whose commands are long', () => {
    const names = ['a', 'b', 'c', 'd', 'e'].map((letter) => `rabbitmq-production-${letter}`);
    const text = `name: shop\nrabbitmq: "4.2"\nnodes: [${names.join(', ')}]\nqueues: [{ name: orders }]\n`;
    const scenario = parse(text)[0]!;
    const { strategies } = planUpgrade(describeScenario('shop', scenario), '4.2', '4.3')!;
    const moving = strategies.find(({ name }) => name === 'a second cluster with shovels')!;
    expect(() => stageProcedure(moving.cluster!, toProcedure(moving.steps), 0)).not.toThrow();
  });

  test.each([
    ['3.13', '4.2'],
    ['4.2', '4.3'],
  ])('from %s to %s, the first upgraded node rules out a rollback', (from, to) => {
    const { steps, rollback } = planned('', from, to).strategies[0]!;
    const final = steps.find(({ no_way_back: end }) => end !== undefined)!;
    expect(final.trial[0]!.row).toMatchObject({ upgrade: expect.anything(), to });
    expect(rollback).toContain('first node');
  });

  test('an upgrade plan upgrades the node with the most leaders last', () => {
    const queues =
      'queues: [{ name: a, declare_on: rabbit1 }, { name: b, declare_on: rabbit2 }, { name: c, declare_on: rabbit1 }]\n';
    expect(planned(queues, '4.2', '4.3').order).toEqual(['rabbit3', 'rabbit2', 'rabbit1']);
  });
});
