/**
 * A unit of CPU time that scales with the machine: one event of the binary heap in `reference-heap.ts`, which does not
 * change with the simulator. Thresholds in this unit depend far less on the machine than rates do.
 */
import { execFileSync } from 'node:child_process';
import { execPath } from 'node:process';
import { fileURLToPath } from 'node:url';

const EVENTS = 2_000_000;

interface KernelMeasurement {
  readonly cpuNsPerEvent: number;
  readonly checksum: number;
  readonly nowUs: number;
}

/** Runs a workload of `kernel.ts` in its own process. */
export function measureKernel(workload: string, engine: 'ours' | 'reference'): KernelMeasurement {
  const script = fileURLToPath(new URL('./kernel.js', import.meta.url));
  return JSON.parse(execFileSync(execPath, [script, workload, engine, String(EVENTS)], { encoding: 'utf8' }));
}

/** Calibrates on every call, so call it right after the measurement: the load of a machine changes. */
export function inCalibrationEvents(cpuSeconds: number): number {
  return (cpuSeconds * 1e9) / measureKernel('hold-1000', 'reference').cpuNsPerEvent;
}

export function median(values: readonly number[]): number {
  const sorted = values.toSorted((x, y) => x - y);
  return sorted[sorted.length >> 1]!;
}
