/** Reads the applications in a project's folders. It parses their code, and never runs it. */
import path from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { decodeLeniently } from '../../../scenario/files/decode-text.ts';
import { isFolder } from '../../../inputs/text-file.ts';
import { tryReadOrdinaryFile } from '../../../scenario/files/ordinary-file.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { formatCounted } from '../../../text/phrases.ts';
import type { TextFile } from '../kubernetes/manifests/cluster-files.ts';
import { findRepository } from '../project/repository.ts';
import { blankSchemas } from '../project/unread-parts.ts';
import { projectLimits, walk } from '../project/walk.ts';
import { type ReadContext, runInTime } from '../read-context.ts';
import type { MissingEvidence } from '../value-origin.ts';
import type { Application } from '../application-facts.ts';
import { Codebase } from './codebase.ts';
import { FRAMEWORK_READERS } from './frameworks/frameworks.ts';
import { NO_APPLICATION } from './frameworks/settings.ts';
import { findGrammar, type Grammar } from './grammars.ts';
import { type CallShape, CLIENT_LIBRARIES, type ClientLibrary, UNREAD_LIBRARIES } from './libraries.ts';
import { FACTS_FILE } from '../cluster-answers.ts';
import { readLibrary } from './read-library.ts';

const CODE = /\.(?:[cm]?[jt]s|[jt]sx|py|java|kt|scala|groovy|cs|go|php|rb|rs)$/;
const SETTINGS = /\.(?:ya?ml|properties|xml|gradle|kts|toml|ini|cfg|env(?:\.\w+)?)$/;
/** What the test runners and build tools of these languages treat as tests or as their own output. */
const NOT_SHIPPED =
  /(?:^|\/)(?:tests?|__tests__|__mocks__|[\w.]+Tests?|dist|obj|target)\/|[._](?:test|spec|e2e-spec|min|d)\.\w+$|(?:^|\/)(?:test_\w+|conftest|tests?)\.\w+$/;
/** Often large, and without settings. */
const LOCK_FILE = /[.-]lock\.ya?ml$/;
/** Larger files are usually generated. */
const FILE_BYTES_MAX = 500_000;
/** "A quorum" and "quorum of" speak of a majority, and "quorum-critical" of a health check. */
const QUORUM =
  /quorum[ _-]?queue|(?<![a-z]|\b(?:an?|the|online|lost|loses?) )quorum\b(?![ -](?:of|critical|plus)\b)/i;
/** Whatever the library is, code with these words uses RabbitMQ. */
const USES_QUEUES = /\bx-queue-type\b|\bnew \\?AMQPQueue\b/;
const TOO_MUCH_CODE =
  'No application code was read, because there is too much of it. Audit one folder at a time.';

/** Returns one application for each Git repository that has something to report. */
export async function readApplications(
  paths: readonly string[],
  { signal, timeLimit }: ReadContext & { readonly signal?: AbortSignal | undefined },
): Promise<readonly Application[]> {
  const checkpoint = async (): Promise<void> => {
    await setImmediate();
    signal?.throwIfAborted();
    timeLimit?.requireRemainingMs();
  };
  const applications: Application[] = [];
  for (const root of paths.filter(isFolder)) {
    const repositories = runInTime(timeLimit, () => listCode(root));
    for (const [repository, own] of repositories) {
      const code = await readAll(own, checkpoint);
      if (code === null) {
        applications.push({ ...NO_APPLICATION, unread: [{ reason: TOO_MUCH_CODE, location: null }] });
        continue;
      }
      const codebase = new Codebase(repository ?? root, code.texts, timeLimit);
      await codebase.parseMatching(chooseFiles(codebase), checkpoint);
      const application = readCodebase(codebase);
      // An unrelated file must not make an application out of a repository that has none.
      const unread = code.unread.filter(
        ({ location }) => hasFacts(application) || mayUseClient(location!.file),
      );
      const quorumMentions = codebase.files
        .filter((source) => QUORUM.test(source.text) && QUORUM.test(blankSchemas(source).text))
        .toSorted((a, b) => Number(CODE.test(b.file)) - Number(CODE.test(a.file)))
        .map(({ file }) => ({ location: { file, line: 1 } }));
      applications.push({ ...application, unread: [...application.unread, ...unread], quorumMentions });
    }
  }
  return applications.filter(hasFacts);
}

function hasFacts({ queues, publishers, consumers, unread, exempt }: Application): boolean {
  return [queues, publishers, consumers, unread, exempt].some((list) => list.length > 0);
}

/** A word search in a file that was not parsed. */
function mayUseClient(file: string): boolean {
  const { text } = tryReadOrdinaryFile(file, projectLimits.fileBytes);
  if (text === null) return CODE.test(file);
  return [
    ...CLIENT_LIBRARIES.map(({ module }) => module),
    ...FRAMEWORK_READERS.map(({ marker }) => marker),
    ...UNREAD_LIBRARIES.values(),
  ].some((pattern) => pattern.test(text));
}

/** The files of each Git repository in the folder. */
function listCode(root: string): ReadonlyMap<string | null, readonly string[]> {
  const names = walk(
    root,
    projectLimits,
    (name) => CODE.test(name) || (SETTINGS.test(name) && name !== FACTS_FILE),
  ).files.filter(
    (file) => !NOT_SHIPPED.test(path.relative(findRepository(file) ?? root, file).replaceAll(path.sep, '/')),
  );
  return groupBy(names, (file) => findRepository(file));
}

/** Null past the limit, because a part of the code cannot show that a call is missing. */
async function readAll(
  files: readonly string[],
  checkpoint: () => Promise<void>,
): Promise<{ readonly texts: readonly TextFile[]; readonly unread: readonly MissingEvidence[] } | null> {
  const texts: TextFile[] = [];
  const unread: MissingEvidence[] = [];
  let characters = 0;
  for (const file of files) {
    // Comments are often in a legacy encoding. Leaving such a file out would make its calls look missing.
    const read = tryReadOrdinaryFile(file, FILE_BYTES_MAX, decodeLeniently);
    characters += read.text?.length ?? 0;
    if (characters > projectLimits.totalBytes) return null;
    if (read.text !== null) texts.push({ file, text: read.text });
    else if (!LOCK_FILE.test(file))
      unread.push({ reason: `This file was not read: ${read.reason}.`, location: { file, line: 1 } });
    await checkpoint();
  }
  return { texts, unread };
}

/** Nearly any file calls a `get` or a `reject`, so these alone select none. */
const isEverywhere = ({ role, polls, isAmbiguous }: CallShape): boolean =>
  isAmbiguous === true && (role === 'reject' || polls === true);

/** A word search only selects the files to parse. Every finding comes from a syntax tree. */
function chooseFiles(codebase: Codebase): (source: TextFile, grammar: Grammar) => boolean {
  const isMentioned = (module: RegExp, grammars: readonly Grammar[]): boolean =>
    codebase.mentions(module, (file) => codebase.isWrittenIn(file, grammars));
  const libraries = CLIENT_LIBRARIES.filter(({ module, grammars }) => isMentioned(module, grammars)).map(
    ({ grammars, module, lookalikes, calls, confirms }) => ({
      grammars,
      patterns: [
        module,
        lookalikes,
        new RegExp(`\\b(?:${confirms.join('|')})\\b`),
        new RegExp(
          `\\.\\s*(?:${calls.flatMap((shape) => (isEverywhere(shape) ? [] : shape.names)).join('|')})\\b`,
        ),
      ],
    }),
  );
  const wanted = [
    ...libraries,
    ...FRAMEWORK_READERS.map(({ grammars, marker }) => ({ grammars, patterns: [marker] })),
  ];
  return ({ text }, grammar) =>
    wanted.some(
      ({ grammars, patterns }) =>
        grammars.includes(grammar) && patterns.some((pattern) => pattern?.test(text)),
    );
}

function readCodebase(codebase: Codebase): Application {
  const parts = [
    ...FRAMEWORK_READERS.flatMap(({ read, client, needsSupervisor }) =>
      read(codebase).map((part) => setClient(part, client, !needsSupervisor)),
    ),
    ...CLIENT_LIBRARIES.flatMap((library) =>
      readLibrary(library, codebase).map((part) =>
        setClient(part, library.client, recoversByItself(library, codebase)),
      ),
    ),
  ];
  const publishers = parts.flatMap((part) => part.publishers);
  const consumers = parts.flatMap((part) => part.consumers);
  const files = [...new Set([...publishers, ...consumers].map(({ name }) => name))];
  const rename = <Client extends { readonly name: string }>(client: Client): Client => ({
    ...client,
    name: shorten(client.name, files),
  });
  return {
    queues: parts.flatMap((part) => part.queues),
    publishers: publishers.map(rename),
    consumers: consumers.map(rename),
    unread: [...parts.flatMap((part) => part.unread), ...listUnread(codebase, parts.some(hasFacts))],
    exempt: parts.flatMap((part) => part.exempt),
  };
}

function recoversByItself({ recoveryOptOut, grammars }: ClientLibrary, codebase: Codebase): boolean {
  return (
    recoveryOptOut !== undefined &&
    !codebase.mentions(recoveryOptOut, (file) => codebase.isWrittenIn(file, grammars))
  );
}

function setClient(part: Application, client: string, reconnects: boolean): Application {
  return {
    ...part,
    publishers: part.publishers.map((each) => ({ client, reconnects, ...each })),
    consumers: part.consumers.map((each) => ({ client, reconnects, ...each })),
  };
}

/** The name of a file, after the fewest folders that distinguish it from the others. */
function shorten(file: string, files: readonly string[]): string {
  const name = path.basename(file);
  const rivals = files
    .filter((other) => other !== file && path.basename(other) === name)
    .map((other) => other.split(path.sep));
  if (rivals.length === 0) return name;
  const folders = file.split(path.sep).slice(0, -1);
  const own = folders.find((folder) => rivals.every((rival) => !rival.includes(folder)));
  if (own === undefined) return [...folders.slice(-2), name].join('/');
  return own === folders.at(-1) ? `${own}/${name}` : `${own}/.../${name}`;
}

function listUnread(codebase: Codebase, isAnyRead: boolean): readonly MissingEvidence[] {
  const code = codebase.files.filter(({ file }) => CODE.test(file));
  const unparsed = code.filter(({ file }) => findGrammar(file) === undefined);
  const searches = [
    ...[...UNREAD_LIBRARIES].map(([name, pattern]) => ({
      what: `the calls of ${name}`,
      pattern,
      among: code,
    })),
    {
      what: 'the language of the code',
      pattern: /\bimport (?:com\.rabbitmq|org\.springframework\.amqp)\b/,
      among: unparsed,
    },
  ];
  const search = ({ what, pattern, among }: (typeof searches)[number]): readonly MissingEvidence[] => {
    codebase.checkTime();
    const [first, ...others] = among.filter(({ text }) => pattern.test(text));
    if (first === undefined) return [];
    const line = first.text.slice(0, first.text.search(pattern)).split('\n').length;
    const more = others.length === 0 ? '' : ` and ${formatCounted(others.length, 'other file')}`;
    return [
      { reason: `Watership cannot read ${what} in this file${more}.`, location: { file: first.file, line } },
    ];
  };
  const known = searches.flatMap(search);
  if (isAnyRead || known.length > 0) return known;
  return search({ what: 'the declarations of queues', pattern: USES_QUEUES, among: code });
}
