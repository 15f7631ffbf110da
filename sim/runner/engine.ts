/** Loads the engine on demand, because `--help` and usage errors do not need it. */
import type { Simulate } from './engine-types.ts';

export async function importEngine(): Promise<Simulate> {
  const { simulate, simulateInSlices } = await import('./simulate.ts');
  return Object.assign(simulate.bind(null), { inSlices: simulateInSlices });
}
