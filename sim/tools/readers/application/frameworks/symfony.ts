/** Reads the AMQP transports of Symfony Messenger from its YAML settings. */
import path from 'node:path';
import type { Part } from '../../../../inputs/manifests/part.ts';
import { readDocuments } from '../../../../inputs/manifests/documents.ts';
import { ScenarioError } from '../../../../scenario/problem.ts';
import { toMap } from '../../../../scenario/text/document.ts';
import { getFrameworkSettings } from '../../../../scenario/frameworks/framework-settings.ts';
import { groupBy } from '../../../../kernel/get-or-insert.ts';
import type { TextFile } from '../../kubernetes/manifests/cluster-files.ts';
import { isInside, toLocation } from '../../project/project-files.ts';
import type { Application, AppQueue, Stated } from '../../application-facts.ts';
import { exempt } from '../exemptions.ts';
import type { Codebase } from '../codebase.ts';
import { type FrameworkReader, NO_APPLICATION } from './settings.ts';

const symfony = getFrameworkSettings('symfony');
const SETTINGS_FILE = /^(.*?)config[\\/]packages[\\/].*\.ya?ml$/;
const FOR_DEVELOPMENT = /[\\/]packages[\\/](?:dev|test)[\\/]/;
const HANDLER = /\bAsMessageHandler\b|\bMessageHandlerInterface\b|messenger\.message_handler/;
const UNKNOWN_BROKER = 'Cannot tell whether this transport of Symfony Messenger uses RabbitMQ in production.';

/** One application, with the `messenger` sections that apply in production. */
interface Messenger {
  readonly settings: Part;
  /** True if a file of the application has this text. */
  readonly mentions: (pattern: RegExp) => boolean;
  readonly codebase: Codebase;
}

function readSections({ file, text }: TextFile): readonly Part[] {
  try {
    const [root] = readDocuments(file, text);
    return [root?.get('framework', 'messenger'), root?.get('when@prod', 'framework', 'messenger')].flatMap(
      (section) => section ?? [],
    );
  } catch (error) {
    if (error instanceof ScenarioError) return [];
    throw error;
  }
}

/** Every value that the repository gives to a DSN, which is usually an environment variable. */
function listAddresses(dsn: string, codebase: Codebase): readonly string[] {
  const [, variable, rest = ''] = /^%env\((?:\w+:)*(\w+)\)%(.*)$/.exec(dsn) ?? [];
  return variable === undefined ? [dsn] : codebase.listValues(variable).map((value) => value + rest);
}

function readQueues(transport: Part, addresses: readonly string[]): readonly AppQueue[] {
  const isChanged = addresses.some((address) => /auto_setup|queues\[/.test(address));
  if (isChanged || transport.textAt('options', 'auto_setup') === 'false') return [];
  return (transport.get('options', 'queues')?.entries ?? []).map(([name, queue]) => {
    const location = toLocation(queue.place);
    const state = (value: boolean): Stated<boolean> | null =>
      queue.has('flags') ? null : { value, location, evidence: 'The queue sets no flags.', advice: '' };
    const hasParameter = queue.scalars.some(({ text }) => text.includes('%'));
    return {
      name: { text: name, isLiteral: !name.includes('%') },
      location,
      durable: state(true),
      autoDelete: state(false),
      arguments: hasParameter ? null : toMap(queue.get('arguments')?.data),
    };
  });
}

function readTransport(name: string, transport: Part, messenger: Messenger): Application {
  const { settings, mentions, codebase } = messenger;
  const location = toLocation(transport.place);
  const addresses = listAddresses(transport.textAt('dsn') || transport.text, codebase);
  const ofRabbit = addresses.filter((address) => /^amqps?:/.test(address));
  const hasAmqpOptions =
    (transport.get('options', 'exchange') ?? transport.get('options', 'queues')) !== null;
  if (ofRabbit.length === 0 && !hasAmqpOptions && addresses.length > 0) return NO_APPLICATION;
  if (ofRabbit.length < addresses.length || (addresses.length === 0 && !hasAmqpOptions))
    return { ...NO_APPLICATION, unread: [{ reason: UNKNOWN_BROKER, location }] };
  const stateUnset = <Value>(value: Value, key: string, advice: string): Stated<Value> => ({
    value,
    location,
    evidence: `Nothing that was read sets ${key}, which Symfony Messenger leaves unset by default.`,
    advice,
  });
  const client = { name: location.file, location, queue: null };
  const confirmsKey = 'options.confirm_timeout';
  const lacksConfirms =
    addresses.length > 0 &&
    !mentions(/confirm_timeout/) &&
    !addresses.some((address) => address.includes('confirm_timeout'));
  const isRouted = settings.get('routing')?.scalars.some(({ text }) => text === name) === true;
  // Without a route in the settings or the code, only another application can send to it. That needs a queue name or
  // a format.
  const isFed =
    isRouted ||
    mentions(/AsMessage\(|TransportNamesStamp/) ||
    transport.has('serializer') ||
    transport.get('options', 'queues') !== null;
  const mayKeepFailures = mentions(/failure_?transport|dead-letter-exchange|WorkerMessageFailedEvent/i);
  const confirm = symfony.write(confirmsKey, 5);
  const keepFailures = `${symfony.write('failure_transport', 'failed')} # and define a transport of that name`;
  return {
    ...NO_APPLICATION,
    exempt: [
      !isRouted && 'no route in the settings sends to this transport, so its confirm_timeout was not checked',
      isRouted &&
        addresses.length === 0 &&
        'the DSN of this transport is not in the files. Check that it or the options set confirm_timeout',
      !(isFed && mentions(HANDLER)) &&
        'no handler was found for this transport, so its failure_transport was not checked',
    ].flatMap((reason) => (reason === false ? [] : exempt(reason, location))),
    queues: readQueues(transport, addresses),
    publishers: isRouted
      ? [{ ...client, confirms: lacksConfirms ? stateUnset(false, confirmsKey, confirm) : null }]
      : [],
    consumers:
      isFed && mentions(HANDLER)
        ? [
            {
              ...client,
              givesUp: mayKeepFailures ? null : stateUnset('drops', 'failure_transport', keepFailures),
            },
          ]
        : [],
  };
}

export const symfonyReader: FrameworkReader = {
  client: 'symfony',
  needsSupervisor: true,
  grammars: [],
  marker: /^ +messenger:/m,
  read(codebase) {
    const files = codebase.files.filter(
      ({ file, text }) =>
        SETTINGS_FILE.test(file) && !FOR_DEVELOPMENT.test(file) && symfonyReader.marker.test(text),
    );
    return [...groupBy(files, ({ file }) => SETTINGS_FILE.exec(file)![1]!)].flatMap(([root, own]) => {
      // The settings of an environment lie deeper, and override the others.
      const sections = own
        .toSorted((a, b) => a.file.split(path.sep).length - b.file.split(path.sep).length)
        .flatMap(readSections);
      if (sections.length === 0) return [];
      const settings = sections.reduce((earlier, later) => earlier.with(later));
      const mentions = (pattern: RegExp): boolean =>
        codebase.mentions(pattern, (file) => isInside(path.resolve(file), path.resolve(root)));
      return (settings.get('transports')?.entries ?? []).map(([name, transport]) =>
        readTransport(name, transport, { settings, mentions, codebase }),
      );
    });
  },
};
