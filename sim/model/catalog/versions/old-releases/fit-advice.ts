/**
 * Advice is written for the modelled releases. For an older one, every command passes its advice through here: lines
 * get the syntax of that release, and whatever it lacks is replaced, or named with the release that added it.
 */
import {
  type Addition,
  ADDITIONS,
  CONF_FILE,
  describeAddition,
  lacks,
  TICKTIME_IN_CONF,
  FORMER_CONF_FILE,
} from './additions.ts';
import { formatErlangTerms } from './erlang-terms.ts';
import { isOldRelease, toFirstRelease } from './releases.ts';

interface PrintedLine {
  /** Absent from the commands of a recovery. */
  readonly place?: string;
  readonly file?: string;
  readonly text: string;
}

/** The fields of results that tell people what to do. Other fields, such as `set` and `kind`, are for programs. */
const PROSE_FIELDS: ReadonlySet<string> = new Set(
  `sentence instruction next_time price coverage text done_when advice summary fix
  prevention doThis do_this caveats`.split(/\s+/),
);
const LINE_FIELDS: ReadonlySet<string> = new Set(['lines', 'commands', 'check_commands']);
/** These quote the user's own files. */
const QUOTED_FIELDS: ReadonlySet<string> = new Set(['diff', 'diffs']);

/** The release to fit advice to, and the later additions to RabbitMQ that the advice is searched for. */
interface FitTarget {
  readonly release: string;
  readonly additions: readonly Addition[];
}

/**
 * Adapts advice to an old release that lacks later features. `advice` is a text, or plain data with advice at any
 * depth. Fitting it again changes nothing. With `isTested`, keys that only quorum queues lack are left alone: tested
 * advice can only have given them to a classic queue.
 */
export function fitToRelease<Given>(
  advice: Given,
  release: string | undefined = '',
  isTested = false,
): Given {
  if (!isOldRelease(release)) return advice;
  const first = {
    release: toFirstRelease(release),
    additions: ADDITIONS.filter(({ classicQueuesHaveIt }) => !(isTested && classicQueuesHaveIt)),
  };
  const fit = (value: unknown, field: string): unknown => {
    if (typeof value === 'string') return PROSE_FIELDS.has(field) ? fitProse(value, first) : value;
    if (typeof value !== 'object' || value === null || QUOTED_FIELDS.has(field)) return value;
    if (!Array.isArray(value))
      return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, fit(each, key)]));
    const areLines = LINE_FIELDS.has(field) && typeof value[0] === 'object';
    return areLines ? fitLines(value as PrintedLine[], first) : value.map((each) => fit(each, field));
  };
  return fit(advice, 'text') as Given;
}

/** The parts of an answer that give advice. The others say what happened. */
export function fitAnswer<
  Given extends Record<'do_this' | 'caveats', unknown> & { readonly limits?: unknown },
>(release: string | undefined, answer: Given, isTested = false): Given {
  return isOldRelease(release)
    ? {
        ...answer,
        ...fitToRelease(
          {
            do_this: answer.do_this,
            caveats: answer.caveats,
            ...(answer.limits !== undefined && { limits: answer.limits }),
          },
          release,
          isTested,
        ),
      }
    : answer;
}

function replaceEquivalents(text: string, release: string): string {
  return ADDITIONS.reduce(
    (fitted, row) =>
      row.terms &&
      row.equivalent !== undefined &&
      lacks(release, row) &&
      !text.includes(describeAddition(row, release))
        ? fitted.replaceAll(new RegExp(row.terms, 'g'), row.equivalent)
        : fitted,
    text,
  );
}

/** Empty if the release has all that `text` names, or if `said` explains it already. */
function describeLacks(
  text: string,
  { release, additions }: FitTarget,
  said: string,
  isProse = true,
): string {
  const unquoted = isProse ? text.replaceAll(/"[^"]*"/g, '') : '';
  return additions
    .filter(
      (row) =>
        (row.terms?.test(text) === true || row.words?.test(unquoted) === true) &&
        !(row.extends && lacks(release, row.extends)) &&
        lacks(release, row) &&
        !said.includes(describeAddition(row, release)),
    )
    .map(
      (row) =>
        describeAddition(row, release) +
        (row.instead === undefined || !isProse ? '' : `; until then, ${row.instead}`),
    )
    .join('; ');
}

/** A note ends the first sentence that needs it. */
function fitProse(text: string, target: FitTarget): string {
  let fitted = '';
  for (const sentence of replaceEquivalents(text, target.release).split(/(?<=\.)(?= [A-Z(])/)) {
    const note = describeLacks(sentence, target, text + fitted);
    fitted += note === '' ? sentence : sentence.replace(/\.?$/, (stop) => ` (${note})${stop}`);
  }
  return fitted;
}

function fitLines(lines: readonly PrintedLine[], target: FitTarget): readonly PrintedLine[] {
  const { release } = target;
  const hasConf = !lacks(release, CONF_FILE);
  const fitted = lines.map((line) => {
    const text = replaceEquivalents(line.text, release);
    // A fixed list of peers is `cluster_nodes` there.
    const note = text.endsWith('classic_config') ? '' : describeLacks(text, target, text, false);
    const mark = line.place === 'advanced.config' ? '%' : '#';
    // A node does not start with a key that it does not know.
    const noted = line.place === 'rabbitmq.conf' ? `# ${text} (${note})` : `${text} ${mark} ${note}`;
    return note === '' ? { ...line, text } : { ...line, text: noted, needs_upgrade: true };
  });
  const needsTerm = ({ place, text }: PrintedLine): boolean =>
    place === 'rabbitmq.conf' &&
    (!hasConf || (text.startsWith('net_ticktime') && lacks(release, TICKTIME_IN_CONF)));
  const { terms, comments } = formatErlangTerms(fitted.filter(needsTerm).map(({ text }) => text));
  return [
    ...[...terms, ...comments].map((text) => ({ place: 'advanced.config', text })),
    ...fitted.filter((line) => !needsTerm(line)),
  ].map((line) => (hasConf || line.place !== 'advanced.config' ? line : { ...line, file: FORMER_CONF_FILE }));
}
