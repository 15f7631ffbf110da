/** The baseline of a command, and the file that `--update` writes. */
import { Baseline, type BaselineRequest } from '../../../commands/test/baseline.ts';
import type { TestReport } from '../../../commands/test/report.ts';
import { type OpenOutput, OutputError } from '../../shared/output-file.ts';

export interface OpenBaseline {
  readonly judge: Baseline['judge'];
  readonly addChanges: Baseline['addChanges'];
  /** Writes the file if it is being updated. Returns what the report has to say about the baseline. */
  readonly close: (...given: Parameters<Baseline['close']>) => Pick<TestReport, 'notes' | 'obsolete'>;
  /** Throws the OutputError of an update that has failed. Call it last, so that the results are still reported. */
  readonly throwIfUnwritten: () => void;
}

/** Throws UsageError and OutputError. */
export function openBaseline(
  request: BaselineRequest | null,
  open: OpenOutput,
  inputs: readonly string[],
  version: string,
): OpenBaseline | null {
  if (request === null) return null;
  const baseline = new Baseline(request, version);
  const output = open(request.update ? request.file : null, 'update', inputs);
  let failure: OutputError | undefined;
  return {
    judge: (...given) => baseline.judge(...given),
    addChanges: (file, report) => baseline.addChanges(file, report),
    close: (...given) => {
      if (output === null) {
        const { text: _, ...closed } = baseline.close(...given);
        return closed;
      }
      const notes: string[] = [];
      try {
        output.update(() => {
          const closed = baseline.close(...given);
          notes.push(...closed.notes);
          return closed.text ?? '';
        });
      } catch (error) {
        if (!(error instanceof OutputError)) throw error;
        failure = error;
        return { notes: ['the baseline was not updated'] };
      }
      return { notes };
    },
    throwIfUnwritten: () => {
      if (failure !== undefined) throw failure;
    },
  };
}

/** The files that reporters and the report must not overwrite. */
export function listProtectedFiles(
  inputs: readonly string[],
  baseline: BaselineRequest | null,
): readonly string[] {
  return baseline === null ? inputs : [...inputs, baseline.file];
}
