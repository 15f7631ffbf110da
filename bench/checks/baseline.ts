/**
 * Checks that unrelated clients cannot hide a regression: an edit that fails a setup's baseline must also fail it when
 * the setup is joined with another.
 */
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { describeVerdict } from '../../sim/commands/test/baseline-verdict.ts';
import { runCase, saveBaseline } from '../edits/trial.ts';
import { SetupDice } from '../planted/dice.ts';
import {
  drawIndependentSetup,
  type IndependentClient,
  type IndependentSetup,
  joinSetups,
} from './draw-setups.ts';

interface EditedParts {
  readonly setup: IndependentSetup;
  readonly shop: IndependentClient;
  readonly packer: IndependentClient;
  /** The node that the fault hits. */
  readonly node: string;
}

const EDITS: Readonly<Record<string, (parts: EditedParts) => unknown>> = {
  'consumer loses its failover': ({ packer, node }) => (packer.via = [node]),
  'publisher loses its failover': ({ shop, node }) => (shop.via = [node]),
  'consumer reconnects slowly': ({ packer }) => (packer['reconnect'] = '6s'),
  'publisher reconnects slowly': ({ shop }) => (shop['reconnect'] = '15s'),
  'no outbox': ({ shop }) => delete shop['buffer'],
  'no confirms': ({ shop }) => delete shop['buffer'] && delete shop['confirms'],
  'classic queue': ({ setup, packer, node }) => {
    Object.assign(setup.queues.at(-1)!, { type: 'classic', declare_on: node });
    return delete packer['track_offset'] && delete packer['arguments'];
  },
  'slow handler with a large prefetch': ({ packer }) =>
    Object.assign(packer, { prefetch: 100, processing_time: '3s' }),
  'failing handler': ({ packer }) => (packer['fail'] = '30%'),
  'consumer stops early': ({ packer }) => (packer.stop = '24s'),
};

export interface BaselineTrial {
  /** The edit must have the same verdict on the setup alone with all of the seeds from 1 to this one. */
  readonly stableSeeds: number;
  /** Checks under the faults of `survives` instead of one written fault. */
  readonly survives?: boolean;
}

export interface JoinedEdit {
  readonly name: string;
  /** Why the baseline fails it; null if it passes. */
  readonly alone: string | null;
  readonly joined: string | null;
}

/** Null if the edit does not apply, or if its verdict on the setup alone depends on the seed. */
export function tryJoinedEdit(
  seed: number,
  index: number,
  folder: string,
  { stableSeeds, survives = false }: BaselineTrial,
): JoinedEdit | null {
  const dice = new SetupDice(`checks/${seed}/baseline/${index}`);
  const [setup, other] = [drawIndependentSetup(seed, 2 * index), drawIndependentSetup(seed, 2 * index + 1)];
  const node = dice.pick(setup.nodes);
  const verb = dice.pick(['kill', 'kill', 'power_off', 'freeze']);
  const check = survives
    ? { expect: { survives: 'any_node' } }
    : { chaos: [{ at: '22s', [verb]: node, for: `${dice.between(15, 45)}s` }] };
  const kind = dice.pick(Object.keys(EDITS));
  const edited = structuredClone(setup);
  const shop = edited.workloads.findLast(({ publish }) => publish)!.publish!;
  EDITS[kind]!({ setup: edited, shop, packer: edited.workloads.at(-1)!.consume!, node });
  // In half of the trials the other setup has the same weakness already, because that could hide the regression.
  if (dice.chance(0.5)) other.workloads.at(-1)!.consume!.via = [node];
  if (isDeepStrictEqual(edited, setup)) return null;

  const file = path.join(folder, 'setup.yaml');
  const judge = (
    before: IndependentSetup,
    after: IndependentSetup,
    nth: number,
  ): string | null | undefined => {
    const [was, is] = [before, after].map(
      (each) => runCase(file, { ...each, ...check, seed: nth, seeds: 1 })?.report,
    );
    if (was === undefined || is === undefined) return undefined;
    const judged = saveBaseline(file, 'baseline.json', was)(is);
    return judged.status === 'passed' ? null : describeVerdict(judged)!.text;
  };
  const alone = judge(setup, edited, 1);
  if (alone === undefined) return null;
  for (let nth = 2; nth <= (alone === null ? 1 : stableSeeds); nth++)
    if (judge(setup, edited, nth) === null) return null;
  const joined = judge(joinSetups(setup, other), joinSetups(edited, other), 1) ?? null;
  return { name: `${index}: ${kind}, ${survives ? 'survives' : `${verb} ${node}`}`, alone, joined };
}
