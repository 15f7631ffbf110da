/** Translates commands and lines of configuration from the syntax of the modelled releases into that of an old one. */
import {
  type Addition,
  ADDITIONS,
  CONF_FILE,
  describeAddition,
  FORMER_CONF_FILE,
  lacks,
  TICKTIME_IN_CONF,
} from './additions.ts';
import { formatErlangTerms } from './erlang-terms.ts';
import { selectLacking } from './needs.ts';
import { isOldRelease, toFirstRelease } from './releases.ts';

interface PrintedLine {
  /** Absent from the commands of a recovery. */
  readonly place?: string;
  readonly file?: string;
  readonly text: string;
}

interface ErlangLine extends PrintedLine {
  readonly place: 'advanced.config';
}

interface LineOrigin {
  /** True if a run of this release had the lines. Then a key that quorum queues lack is for a classic queue. */
  readonly isTested?: boolean;
}

/**
 * The names of the additions that the lines use, and that the release lacks without an equivalent. Keys that only
 * quorum queues lack are left out, because a line does not show the type of its queue.
 */
export function listNeeds(release: string | undefined, lines: readonly PrintedLine[]): readonly string[] {
  return selectLacking(release, ADDITIONS)
    .filter(({ equivalent, classicQueuesHaveIt }) => equivalent === undefined && !classicQueuesHaveIt)
    .filter((row) => lines.some(({ text }) => uses(text, row)))
    .map(({ name }) => name);
}

/** A line that has no equivalent gets a comment with the release that it needs. */
export function translateLines<Line extends PrintedLine>(
  release: string | undefined,
  lines: readonly Line[],
  { isTested = false }: LineOrigin = {},
): readonly (Line | ErlangLine)[] {
  if (!isOldRelease(release)) return lines;
  const first = toFirstRelease(release!);
  const lacking = selectLacking(release, ADDITIONS).filter((row) => !(isTested && row.classicQueuesHaveIt));
  const translated = lines.map((line) => translateLine(line, lacking, first));
  const hasConf = !lacks(first, CONF_FILE);
  const needsTerm = ({ place, text }: PrintedLine): boolean =>
    place === 'rabbitmq.conf' &&
    (!hasConf || (text.startsWith('net_ticktime') && lacks(first, TICKTIME_IN_CONF)));
  const { terms, comments } = formatErlangTerms(translated.filter(needsTerm).map(({ text }) => text));
  return [
    ...[...terms, ...comments].map((text): ErlangLine => ({ place: 'advanced.config', text })),
    ...translated.filter((line) => !needsTerm(line)),
  ].map((line) => (hasConf || line.place !== 'advanced.config' ? line : { ...line, file: FORMER_CONF_FILE }));
}

/** The same for a shell's commands, which stay in their order. */
export function translateCommands<Command extends { readonly text: string }>(
  release: string | undefined,
  commands: readonly Command[],
): readonly Command[] {
  const lacking = selectLacking(release, ADDITIONS);
  return commands.map((command) => translateLine(command, lacking, toFirstRelease(release ?? '')));
}

function uses(text: string, { syntax }: Addition): boolean {
  // A fixed list of peers is `cluster_nodes` in the releases without peer discovery.
  return syntax?.test(text) === true && !text.endsWith('classic_config');
}

function translateLine<Line extends PrintedLine>(
  line: Line,
  lacking: readonly Addition[],
  release: string,
): Line {
  const text = lacking.reduce(
    (sofar, { syntax, equivalent }) =>
      syntax && equivalent !== undefined ? sofar.replaceAll(new RegExp(syntax, 'g'), equivalent) : sofar,
    line.text,
  );
  const note = lacking
    .filter((row) => uses(text, row))
    .map((row) => describeAddition(row, release))
    .join('; ');
  if (note === '') return { ...line, text };
  const mark = line.place === 'advanced.config' ? '%' : '#';
  // A node does not start with a key that it does not know.
  const noted = line.place === 'rabbitmq.conf' ? `# ${text} (${note})` : `${text} ${mark} ${note}`;
  return { ...line, text: noted, needs_upgrade: true };
}
