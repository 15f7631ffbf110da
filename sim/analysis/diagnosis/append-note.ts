/** Completes a causal chain with the note that explains the run. */
import { findProblemLink, shortenChain } from '../causes/chain/shorten.ts';
import type { Note } from '../notes/note.ts';
import type { FoundChain } from '../result/diagnosis.ts';
import type { StatementList } from './statements.ts';

/** Notes that say what the chain says already if it is complete. */
const RESTATING_NOTES: ReadonlySet<string> = new Set([
  'consumer_away',
  'silence_unnoticed',
  'calls_time_out',
]);

/** Notes on what became of messages after they had left their queue, which is where a chain ends. */
const CONTINUING_NOTES: ReadonlySet<string> = new Set(['over_limit', 'dead_letters_lead_nowhere']);

/** Notes that predict from the file that a setting will strike. Something else can strike first. */
const PREDICTED_SETTINGS: Readonly<Record<string, string>> = { work_exceeds_timeout: 'consumer_timeout' };

/** The links of a backlog that nothing held up. */
const OF_PACE: ReadonlySet<string> = new Set(['found_draining', 'found_growing']);

function isRecorded({ complete, links }: FoundChain): boolean {
  return complete && links.some(({ kind }) => !kind.startsWith('found_'));
}

/** True if the records show another cause than the one that the note predicts. `processed` counts messages. */
export function isDisproved(note: Note, chain: FoundChain | undefined, processed: number): boolean {
  const { kind } = note;
  // Consumers that mostly did their work would have been nearly as late without the messages that crashed them.
  if (kind === 'message_kills_consumers')
    return OF_PACE.has(findProblemLink(chain?.links ?? [])?.kind ?? '') && note.times < processed / 2;
  const predicted = PREDICTED_SETTINGS[kind];
  if (predicted === undefined || chain === undefined || !isRecorded(chain)) return false;
  return !chain.links.some(({ settings }) => settings.some(({ key }) => key === predicted));
}

/** Ends a chain with the note that explains the run. A note is no event, so "Why" shows it without a time. */
export function appendNote(chain: FoundChain, explaining: Note, statements: StatementList): FoundChain {
  const { kind } = explaining;
  const { links } = chain;
  const hasFault = links.some(({ fault }) => fault !== undefined);
  if ((hasFault || isRecorded(chain)) && RESTATING_NOTES.has(kind)) return chain;
  const last = findProblemLink(links);
  const isTraced = last?.kind === 'copy_ended' && last.because.length > 0;
  if (isTraced && !CONTINUING_NOTES.has(kind)) return chain;
  // A note on slow consumers adds nothing to a chain, because the headline has the backlog's size.
  const isNews = kind !== 'slow_consumers' || last === undefined;
  const note = {
    time: links.at(-1)?.time ?? 0,
    kind: `note_${kind}`,
    role: 'impact' as const,
    basis: 'inferred' as const,
    actor: '',
    text: statements.add({ type: 'note', note: explaining }),
    rule: '',
    settings: [],
    because: last === undefined ? [] : [links.indexOf(last)],
    key: isNews,
  };

  return { ...chain, links: shortenChain([...links, note]), complete: true };
}
