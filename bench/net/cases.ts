/** The runs that the net records. */
import { isIncident } from '../shared/bundled-file.ts';
import { applyStrict } from '../../sim/inputs/load-options.ts';
import { loadFile } from '../../sim/scenario/load.ts';
import type { Scenario } from '../../sim/scenario/model.ts';

export interface NetCase {
  readonly file: string;
  /** It also selects the cell of a matrix, so consecutive seeds take turns through the cells. */
  readonly seed: number;
  /** `strict` adds `expect.strict`. `advised` also confirms the causes and searches for a fix, as `run` does. */
  readonly mode: 'plain' | 'strict' | 'advised';
}

const SEEDS = 3;

/** Scenarios with damage of many kinds, whose search for a fix is short. */
const ADVISED = [
  'applications/death-count-stays-at-one',
  'applications/task-kills-every-worker',
  'broker/acknowledgement-timeout',
  'broker/dead-letters-lost',
  'broker/durable-and-persistent',
  'broker/poison-message',
  'broker/queue-expiry',
  'ha-semantics/5-clients/automatic-acks-lose-messages',
  'failover/power-off',
  'failover/republish-after-timeout',
  'hazards/HAZ-01-acked-but-routed-nowhere',
  'hazards/HAZ-03-unsynchronised-mirror-is-promoted',
  'hazards/HAZ-08-losing-side-of-an-autoheal-is-wiped',
  'hazards/HAZ-10-published-on-one-side-consumed-on-the-other',
  'hazards/HAZ-23-abrupt-close-drops-received-publishes',
  'hazards/HAZ-26-limits-drop-messages',
  'hazards/HAZ-45-publishers-stand-still-until-detection',
  'hazards/HAZ-48-queue-waits-for-its-old-leader',
  'hazards/HAZ-54-started-in-the-wrong-order',
  'hazards/HAZ-56-vanished-client-keeps-its-locks',
  'hazards/HAZ-57-cancelled-consumer-that-does-not-know',
  'hazards/HAZ-60-partition-that-never-heals',
  'hazards/HAZ-62-quorum-queue-without-majority',
  'hazards/HAZ-66-full-queue-refuses-in-silence',
  'hazards/HAZ-81-memory-alarm-never-clears',
  'hazards/HAZ-85-consumer-without-a-prefetch-limit',
  'hazards/HAZ4-01-power-loss-after-confirms',
  'hazards/HAZ4-10-consumer-sleeps-through-the-loss',
  'hazards/HAZ4-22-hung-consumer-keeps-its-messages',
  'hazards/HAZ4-Q-22-impatient-publisher',
  'hazards/P-HAZ-06-session-ends-with-its-messages',
  'hazards/U-HAZ-06-old-queue-gets-a-delivery-limit',
  'hazards/U-HAZ-13-a-flag-was-never-enabled',
  'kubernetes/KB-HAZ-05-probe-kills-a-boot',
  'kubernetes/KB-HAZ-17-updates-empty-the-cluster',
  'ha-semantics/7-split-brain/autoheal-discards-the-losing-side',
  'ha-semantics/3-synchronisation/new-mirror-starts-empty',
  'systems/shared-database-outage',
  'systems/split-brain-bookings',
  'tour/tour',
].map((name) => `scenarios/${name}.yaml`);

export function listCases(file: string, firstSeed: number): NetCase[] {
  const plain = Array.from({ length: SEEDS }, (_, nth) => ({
    seed: firstSeed + nth,
    mode: 'plain' as const,
  }));
  return [
    ...plain,
    ...(isIncident(file) ? [] : [{ seed: firstSeed, mode: 'strict' as const }]),
    ...(ADVISED.includes(file) ? [{ seed: firstSeed, mode: 'advised' as const }] : []),
  ].map((each) => ({ file, ...each }));
}

export function nameCase({ file, seed, mode }: NetCase): string {
  return `${file} seed ${seed} ${mode}`;
}

export function loadCase({ file, seed, mode }: NetCase): Scenario {
  const cells = loadFile(file, applyStrict({ overrides: [] }, mode === 'strict'));
  return cells.at((seed - 1) % cells.length)!;
}
