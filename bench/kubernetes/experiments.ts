/**
 * Experiments with Kubernetes controllers. The real ones are recorded, and `sim/kubernetes` has to do the
 * same.
 */

export interface KubernetesExperiment {
  readonly podManagementPolicy: 'OrderedReady' | 'Parallel';
  readonly minReadySeconds?: number;
  readonly updateStrategy?:
    | { readonly type: 'OnDelete' }
    | { readonly type: 'RollingUpdate'; readonly partition: number };
  readonly budget?: {
    readonly minAvailable?: number;
    readonly maxUnavailable?: number;
    readonly unhealthyPodEvictionPolicy?: 'AlwaysAllow';
  };
  /** Seconds that the container of a pod needs to stop. Others need `STOP_SECONDS`. */
  readonly stopSeconds?: Readonly<Record<string, number>>;
  /** Pods are only ready while all three run. */
  readonly readyTogether?: true;
  readonly steps: readonly KubernetesStep[];
  readonly seconds: number;
}

/** Steps begin when three pods have been ready for some seconds. A machine is named by the pod that runs there. */
export type KubernetesStep = { readonly atSeconds: number } & (
  | { readonly delete: string; readonly force?: true }
  | { readonly evict: string }
  | { readonly unready: string }
  | { readonly readyAgain: string }
  | { readonly scale: number }
  | { readonly rollout: string }
  | { readonly machineDies: string }
  | { readonly machineReturns: string }
  | { readonly deleteMachine: string }
  | { readonly outOfService: string }
);

/** Pods of this image never get ready. */
export const BAD_IMAGE = 'rabbitmq:bad';
export const OLD_IMAGE = 'rabbitmq:old';
const NEW_IMAGE = 'rabbitmq:new';
export const STOP_SECONDS = 2;
export const START_SECONDS = 3;

const ordered = { podManagementPolicy: 'OrderedReady' } as const;
const parallel = { podManagementPolicy: 'Parallel' } as const;
const deleteAll: KubernetesStep[] = [
  { atSeconds: 0, delete: 'rabbit-0' },
  { atSeconds: 0, delete: 'rabbit-1' },
  { atSeconds: 0, delete: 'rabbit-2' },
];

export const kubernetesExperiments: Readonly<Record<string, KubernetesExperiment>> = {
  'all-deleted-ordered': { ...ordered, readyTogether: true, steps: deleteAll, seconds: 40 },
  'all-deleted-parallel': { ...parallel, readyTogether: true, steps: deleteAll, seconds: 25 },
  'rollout-ordered': { ...ordered, steps: [{ atSeconds: 0, rollout: NEW_IMAGE }], seconds: 35 },
  'rollout-parallel': { ...parallel, steps: [{ atSeconds: 0, rollout: NEW_IMAGE }], seconds: 35 },
  'rollout-min-ready': {
    ...ordered,
    minReadySeconds: 10,
    steps: [{ atSeconds: 0, rollout: NEW_IMAGE }],
    seconds: 90,
  },
  'rollout-stuck-ordered': {
    ...ordered,
    steps: [
      { atSeconds: 0, rollout: BAD_IMAGE },
      { atSeconds: 20, rollout: OLD_IMAGE },
      { atSeconds: 40, delete: 'rabbit-2' },
    ],
    seconds: 55,
  },
  'rollout-stuck-parallel': {
    ...parallel,
    steps: [
      { atSeconds: 0, rollout: BAD_IMAGE },
      { atSeconds: 20, rollout: OLD_IMAGE },
    ],
    seconds: 40,
  },
  'rollout-first-unready-ordered': {
    ...ordered,
    steps: [
      { atSeconds: 0, unready: 'rabbit-0' },
      { atSeconds: 3, rollout: NEW_IMAGE },
    ],
    seconds: 25,
  },
  'rollout-first-unready-parallel': {
    ...parallel,
    steps: [
      { atSeconds: 0, unready: 'rabbit-0' },
      { atSeconds: 3, rollout: NEW_IMAGE },
    ],
    seconds: 35,
  },
  'rollout-partition': {
    ...ordered,
    updateStrategy: { type: 'RollingUpdate', partition: 2 },
    steps: [{ atSeconds: 0, rollout: NEW_IMAGE }],
    seconds: 20,
  },
  'rollout-on-delete': {
    ...ordered,
    updateStrategy: { type: 'OnDelete' },
    steps: [
      { atSeconds: 0, rollout: NEW_IMAGE },
      { atSeconds: 5, delete: 'rabbit-1' },
    ],
    seconds: 18,
  },
  'deleted-first-unready': {
    ...ordered,
    steps: [
      { atSeconds: 0, unready: 'rabbit-0' },
      { atSeconds: 3, delete: 'rabbit-2' },
      { atSeconds: 18, readyAgain: 'rabbit-0' },
    ],
    seconds: 30,
  },
  'deleted-last-unready': {
    ...ordered,
    steps: [
      { atSeconds: 0, unready: 'rabbit-2' },
      { atSeconds: 3, delete: 'rabbit-0' },
    ],
    seconds: 18,
  },
  'deleted-by-force': {
    ...ordered,
    stopSeconds: { 'rabbit-1': 20 },
    steps: [{ atSeconds: 0, delete: 'rabbit-1', force: true }],
    seconds: 12,
  },
  'deleted-both-first-unready': {
    ...ordered,
    steps: [
      { atSeconds: 0, delete: 'rabbit-1' },
      { atSeconds: 0, delete: 'rabbit-2' },
      { atSeconds: 1, unready: 'rabbit-0' },
      { atSeconds: 15, readyAgain: 'rabbit-0' },
    ],
    seconds: 32,
  },
  'slow-stop-before': {
    ...ordered,
    stopSeconds: { 'rabbit-1': 20 },
    steps: [
      { atSeconds: 0, delete: 'rabbit-1' },
      { atSeconds: 2, delete: 'rabbit-2' },
    ],
    seconds: 36,
  },
  'slow-stop-behind': {
    ...ordered,
    stopSeconds: { 'rabbit-2': 20 },
    steps: [
      { atSeconds: 0, delete: 'rabbit-2' },
      { atSeconds: 2, delete: 'rabbit-0' },
    ],
    seconds: 32,
  },
  'slow-stop-parallel': {
    ...parallel,
    stopSeconds: { 'rabbit-1': 20 },
    steps: [
      { atSeconds: 0, delete: 'rabbit-1' },
      { atSeconds: 2, delete: 'rabbit-2' },
    ],
    seconds: 32,
  },
  'scale-down-first-unready': {
    ...ordered,
    steps: [
      { atSeconds: 0, unready: 'rabbit-0' },
      { atSeconds: 3, scale: 1 },
    ],
    seconds: 18,
  },
  'scale-down-middle-unready': {
    ...ordered,
    steps: [
      { atSeconds: 0, unready: 'rabbit-1' },
      { atSeconds: 3, scale: 1 },
    ],
    seconds: 18,
  },
  'scale-to-zero-and-back': {
    ...ordered,
    steps: [
      { atSeconds: 0, scale: 0 },
      { atSeconds: 14, scale: 3 },
    ],
    seconds: 32,
  },
  'scale-to-zero-parallel': { ...parallel, steps: [{ atSeconds: 0, scale: 0 }], seconds: 10 },
  'budget-one-away': {
    ...ordered,
    budget: { maxUnavailable: 1 },
    steps: [
      { atSeconds: 0, evict: 'rabbit-0' },
      { atSeconds: 1, evict: 'rabbit-1' },
      { atSeconds: 14, evict: 'rabbit-1' },
      { atSeconds: 28, unready: 'rabbit-2' },
      { atSeconds: 32, evict: 'rabbit-1' },
      { atSeconds: 33, evict: 'rabbit-2' },
    ],
    seconds: 42,
  },
  'budget-two-needed': {
    ...ordered,
    budget: { minAvailable: 2 },
    steps: [
      { atSeconds: 0, unready: 'rabbit-1' },
      { atSeconds: 0, unready: 'rabbit-2' },
      { atSeconds: 4, evict: 'rabbit-2' },
      { atSeconds: 5, evict: 'rabbit-0' },
    ],
    seconds: 8,
  },
  'budget-two-unready': {
    ...ordered,
    budget: { maxUnavailable: 1 },
    steps: [
      { atSeconds: 0, unready: 'rabbit-1' },
      { atSeconds: 0, unready: 'rabbit-2' },
      { atSeconds: 4, evict: 'rabbit-2' },
    ],
    seconds: 8,
  },
  'budget-unready-may-go': {
    ...ordered,
    budget: { minAvailable: 2, unhealthyPodEvictionPolicy: 'AlwaysAllow' },
    steps: [
      { atSeconds: 0, unready: 'rabbit-1' },
      { atSeconds: 0, unready: 'rabbit-2' },
      { atSeconds: 4, evict: 'rabbit-2' },
      { atSeconds: 5, evict: 'rabbit-0' },
    ],
    seconds: 14,
  },
  'machine-dies': {
    ...ordered,
    steps: [
      { atSeconds: 0, machineDies: 'rabbit-1' },
      { atSeconds: 400, delete: 'rabbit-1', force: true },
    ],
    seconds: 410,
  },
  'machine-dies-and-returns': {
    ...ordered,
    steps: [
      { atSeconds: 0, machineDies: 'rabbit-1' },
      { atSeconds: 380, machineReturns: 'rabbit-1' },
    ],
    seconds: 400,
  },
  'machine-away-for-two-minutes': {
    ...ordered,
    steps: [
      { atSeconds: 0, machineDies: 'rabbit-1' },
      { atSeconds: 120, machineReturns: 'rabbit-1' },
    ],
    seconds: 140,
  },
  'machine-object-deleted': {
    ...ordered,
    steps: [
      { atSeconds: 0, machineDies: 'rabbit-1' },
      { atSeconds: 60, deleteMachine: 'rabbit-1' },
    ],
    seconds: 160,
  },
  'machine-out-of-service': {
    ...ordered,
    steps: [
      { atSeconds: 0, machineDies: 'rabbit-1' },
      { atSeconds: 70, outOfService: 'rabbit-1' },
    ],
    seconds: 160,
  },
  'two-machines-die': {
    ...ordered,
    steps: [
      { atSeconds: 0, machineDies: 'rabbit-1' },
      { atSeconds: 0, machineDies: 'rabbit-2' },
    ],
    seconds: 420,
  },
  'all-machines-die-and-return': {
    ...parallel,
    steps: [
      { atSeconds: 0, machineDies: 'rabbit-0' },
      { atSeconds: 0, machineDies: 'rabbit-1' },
      { atSeconds: 0, machineDies: 'rabbit-2' },
      { atSeconds: 420, machineReturns: 'rabbit-0' },
      { atSeconds: 420, machineReturns: 'rabbit-1' },
      { atSeconds: 420, machineReturns: 'rabbit-2' },
    ],
    seconds: 450,
  },
};
