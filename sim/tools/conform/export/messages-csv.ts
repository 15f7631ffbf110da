/** The table of outcomes as CSV. */
import type { WatchedRun } from '../../adapters/events/watch-run.ts';
import { formatOutcomeLine, OUTCOME_CSV_HEADER } from '../../../output/words/outcome-csv.ts';
import type { Write } from './exporter.ts';

const SLICE_CHARACTERS = 65_536;

/** Pauses after each slice, so that a pipe can drain and Ctrl-C is heard. */
export function* writeMessages(outcomes: WatchedRun['outcomes'], write: Write): Generator<void, void> {
  let text = OUTCOME_CSV_HEADER;
  for (const row of outcomes) {
    text += formatOutcomeLine(row);
    if (text.length < SLICE_CHARACTERS) continue;
    write(text);
    text = '';
    yield;
  }
  write(text);
}
