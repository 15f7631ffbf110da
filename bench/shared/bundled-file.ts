/** The bundled scenario files. The first run of each cell is made once, and serves every check. */
import { readdirSync } from 'node:fs';
import { simulate } from '../../sim/runner/simulate.ts';
import { loadFile } from '../../sim/scenario/load.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { RunRecording } from '../checker/recording.ts';
import type { RunWithHistory } from '../../sim/output/scenario-run.ts';

/** The paths of all scenario files, as a reader would type them. */
export const bundledPaths = readdirSync('scenarios', { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.yaml'))
  .map((file) => `scenarios/${file.replaceAll('\\', '/')}`)
  .toSorted();

/** An incident takes 40 minutes of virtual time, so checks that need further runs leave most incidents out. */
export const isIncident = (path: string): boolean => path.startsWith('scenarios/incidents/');

export class BundledFile {
  private loaded: readonly Scenario[] | undefined;
  private readonly recordings = new Map<Scenario, RunRecording>();

  constructor(readonly path: string) {}

  get cells(): readonly Scenario[] {
    return (this.loaded ??= loadFile(this.path));
  }

  /** Returns the run of each cell with its own seed. */
  recordFirstRuns(): readonly RunRecording[] {
    return this.cells.map((cell) => this.record(cell));
  }

  run(cell: Scenario, seed: number): RunWithHistory {
    return seed === cell.seed ? this.record(cell).run : simulate(cell, { seed });
  }

  /** Frees the recordings, which hold every message. */
  release(): void {
    this.recordings.clear();
  }

  private record(cell: Scenario): RunRecording {
    // Further cells would make the pass slower, and show few other kinds of page.
    const forReport = cell === this.cells[0];
    const recording = this.recordings.get(cell) ?? new RunRecording(cell, cell.seed, { forReport });
    this.recordings.set(cell, recording);
    return recording;
  }
}
