/** The notes on a scenario file as warnings, each at its place. */
import type { Scenario } from '../../scenario/model.ts';
import type { Warning } from '../../scenario/problem.ts';
import { type RowReference, RowPlaces } from '../../scenario/queries/row-place.ts';
import { noteSentence } from './note-texts.ts';
import type { NoteOfFile } from '../../analysis/notes/note.ts';
import { listFileNotes } from '../../analysis/setup-notes/of-file.ts';

/** Warnings for all cells of a file's matrix, each once and with its place, in the order of the file. */
export function collectWarnings(scenarios: readonly Scenario[]): readonly Warning[] {
  const notes = new Map(
    scenarios.flatMap(listFileNotes).map((note) => [`${note.line} ${noteSentence(note)}`, note]),
  );
  const [first] = scenarios;
  if (first === undefined || notes.size === 0) return [];
  const places = new RowPlaces(first.source);
  return [...notes.values()]
    .map((note) => ({ ...places.locate(locateRow(note)), message: noteSentence(note).replace(/\.$/, '') }))
    .toSorted((a, b) => a.line - b.line || a.column - b.column);
}

function locateRow(note: NoteOfFile): RowReference {
  const { line } = note;
  switch (note.kind) {
    case 'policy_matches_nothing':
      return { list: 'policies', line, name: note.policy, below: ['pattern'] };
    case 'policy_without_effect':
    case 'policy_refused':
    case 'policy_overridden':
      return { list: 'policies', line, name: note.policy, below: ['definition'] };
    case 'key_leads_nowhere':
      return {
        list: 'workloads',
        line,
        name: note.workload,
        below: [...(note.publisher === 'service' ? ['service'] : []), 'publish', 'routing_key'],
      };
    case 'expires_late':
      return { list: 'workloads', line, name: note.workload, below: ['publish', 'expiration'] };
    case 'near_version':
    case 'setting_without_effect':
      return { list: null, line, below: [] };
    case 'load_over':
      return { list: 'chaos', line, below: ['at'] };
    case 'disk_alarm_from_start':
    case 'memory_alarm_from_start':
    case 'dead_letters_lead_nowhere':
      return { list: null, line, below: [] };
    case 'never_starts':
      return { list: 'workloads', line, name: note.workload, below: ['start'] };
    case 'priority_without_effect':
      return { list: 'workloads', line, name: note.workload, below: ['publish', 'priority'] };
    case 'channel_limit_refused':
      return { list: 'workloads', line, name: note.workload, below: ['consume', 'global_prefetch'] };
    case 'work_exceeds_timeout':
      return { list: 'workloads', line, name: note.workload, below: ['consume', 'prefetch'] };
  }
}
