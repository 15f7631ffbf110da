/** Finds the other files that a scenario reads, so that changes to them can be noticed. */
import { isMap, isSeq } from 'yaml';
import { findImportedFile } from '../scenario/commands.ts';
import { locateBesideScenario, readNamedFile } from '../scenario/files/named-file.ts';
import { UnreadableError } from '../scenario/files/ordinary-file.ts';
import { ScenarioError } from '../scenario/problem.ts';
import { readScenarioDocument } from '../scenario/spelling/normalise.ts';

/** Top-level keys of a scenario whose value names another file. */
const including = ['definitions'] as const;

const bytesMax = 16_000_000;

/** Paths of the files, relative to the current folder. Empty if the scenario cannot be read. */
export function listIncludedFiles(file: string): readonly string[] {
  let text: string;
  try {
    text = readNamedFile(file, bytesMax);
  } catch (error) {
    if (!(error instanceof UnreadableError)) throw error;
    return [];
  }
  try {
    const { yaml } = readScenarioDocument(file, text);
    const steps: unknown = yaml.get('chaos');
    const commands = isSeq(steps) ? steps.items.map((step) => isMap(step) && step.get('rabbitmqctl')) : [];
    const workloads: unknown = yaml.get('workloads');
    const handlers = (isSeq(workloads) ? workloads.items : []).flatMap((workload) =>
      isMap(workload) ? ['consume', 'service'].map((kind) => workload.getIn([kind, 'handler'])) : [],
    );
    const names = [
      ...handlers,
      ...including.map((key) => yaml.get(key)),
      ...commands.map((command) => (typeof command === 'string' ? findImportedFile(command) : null)),
    ];
    return names.flatMap((name) =>
      typeof name === 'string' && name !== '' ? [locateBesideScenario(file, name)] : [],
    );
  } catch (error) {
    // The scenario has errors and cannot be loaded. The next change of the scenario itself is noticed anyway.
    if (error instanceof ScenarioError) return [];
    throw error;
  }
}
