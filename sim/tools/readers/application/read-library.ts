/** Reads the declarations, publishers and consumers of one client library from all files of a code base. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type { Application, AppPublisher, QueueName } from '../application-facts.ts';
import { findConsumingCalls, findConsumingFiles } from './call-owners.ts';
import type { Codebase } from './codebase.ts';
import type { Construction } from './expressions.ts';
import type { ClientLibrary } from './libraries.ts';
import { CallReader } from './library-calls.ts';
import { toKey } from './names.ts';
import type { SourceFile } from './source-file.ts';

export function readLibrary(library: ClientLibrary, codebase: Codebase): readonly Application[] {
  const sources = codebase.parsed.filter(({ file }) => codebase.isWrittenIn(file, library.grammars));
  const imports = (source: SourceFile, pattern?: RegExp): boolean =>
    source.imports.some((text) => pattern?.test(text));
  if (!sources.some((source) => imports(source, library.module))) return [];
  const hasLookalike = sources.some((source) => imports(source, library.lookalikes));
  // A file may get its channel from another one, and then imports nothing itself.
  const readers = sources
    .filter(
      (source) => !hasLookalike || (imports(source, library.module) && !imports(source, library.lookalikes)),
    )
    .map((source) => new CallReader(library, source, codebase, hasLookalike));
  const shared = readers.flatMap((reader) => reader.replyQueues.filter(({ isLiteral }) => isLiteral));
  const queues = new Map(readers.map((reader) => [reader, reader.readQueues(shared)]));
  const declaring = readers.filter((reader) => reader.select('declare').length > 0);
  // Messages for queues that end with their consumer need not survive a restart.
  const needsPersistence = (exchange: QueueName): boolean => {
    const binding = declaring.filter((reader) => reader.bindsTo(exchange));
    const suspects = (binding.length > 0 ? binding : declaring).map((reader) => queues.get(reader)!);
    return suspects.length === 0 || suspects.some((own) => own.some(({ isShortLived }) => !isShortLived));
  };
  // Being named as a reply address does not make the messages of a durable queue dispensable.
  const lasting = new Set(
    [...queues.values()].flat().flatMap(({ name, isShortLived }) => (isShortLived ? [] : toKey(name))),
  );
  const rejections = assignRejections(readers, codebase);
  const exchangeTypes = new Map(readers.flatMap((reader) => reader.readExchangeTypes()));
  const bindings = groupBy(
    readers.flatMap((reader) => reader.readBindings(exchangeTypes)),
    ({ queue }) => queue,
  );
  const feedsTemporaryQueues = ({ exchange = '', persistent }: AppPublisher): boolean =>
    persistent === undefined &&
    declaring.some((reader) => reader.bindsTo({ text: exchange, isLiteral: true }));
  return [...queues].map(([reader, own]) => {
    const shortLived = own.filter(({ isShortLived }) => isShortLived).map(({ name }) => name);
    const replies = [...shared, ...reader.replyQueues].filter((name) => !lasting.has(toKey(name)));
    const transient = new Set([...replies, ...reader.temporaryQueues, ...shortLived].map(toKey));
    const publishers = reader.readPublishers(transient, needsPersistence);
    const { consumers, unread } = reader.readConsumers(transient, own);
    const consuming = reader.select('consume');
    return {
      queues: own.map((queue) => ({ ...queue, bindings: bindings.get(toKey(queue.name)) ?? [] })),
      publishers: publishers.map((each) => ({ ...each, feedsTemporaryQueues: feedsTemporaryQueues(each) })),
      consumers: consumers.map((each, nth) => {
        const possible = rejections.get(consuming[nth]!.call);
        return possible === undefined ? each : { ...each, rejections: possible.map(({ stated }) => stated) };
      }),
      unread,
      exempt: reader.exemptions,
    };
  });
}

/** The rejections that may be in the handler of each consuming call. */
function assignRejections(readers: readonly CallReader[], codebase: Codebase) {
  const consuming = new Map(
    readers
      .map((reader) => [reader.source, reader.select('consume').map(({ call }) => call)] as const)
      .filter(([, calls]) => calls.length > 0),
  );
  const findOwners = (source: SourceFile, call: Construction): readonly Construction[] =>
    consuming.has(source)
      ? findConsumingCalls(call, consuming.get(source)!, source)
      : findConsumingFiles(source, [...consuming.keys()], codebase).flatMap((each) => consuming.get(each)!);
  const pairs = readers.flatMap((reader) =>
    reader
      .readRejections()
      .flatMap(({ call, stated }) => findOwners(reader.source, call).map((owner) => ({ owner, stated }))),
  );
  return groupBy(pairs, ({ owner }) => owner);
}
