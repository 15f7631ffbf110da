/** Numbers, names and lists in words, the same in every command. */

// Numbers, names and lists
export { describeOwner, formatBytes, formatConfiguredBytes } from '../output/words/bytes.ts';
export {
  capitalise,
  chooseVerb,
  formatCounted,
  formatMoment,
  formatNounWithNames,
  formatNumber,
  formatSeconds,
  formatShortList,
  formatSubject,
  list,
  listFew,
  NAMES_MAX,
  omitFullStop,
  quote,
  quoteFew,
} from '../output/words/phrases.ts';

// Sentences about runs and versions
export { getHeading, NOT_TESTED } from '../output/words/create-answer.ts';
export { chooseVocabulary, type Vocabulary } from '../output/words/vocabulary.ts';
export { describeKnownBugs } from '../output/words/known-bugs.ts';

// Users' text and command lines
export { toExcerpt, toPrintable } from '../output/words/printable.ts';
export { quoteArgument } from '../scenario/text/quote-argument.ts';
export { quoteShellWord } from '../scenario/text/shell-words.ts';
export { formatCommandLine, formatReplayCommand } from '../engine/replay.ts';
export { formatOutcomeLine, OUTCOME_CSV_HEADER } from '../output/words/outcome-csv.ts';
export { QUEUES_NAMED_MAX } from '../analysis/result/substantial.ts';
