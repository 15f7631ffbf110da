/** Reads Spring Boot's RabbitMQ settings, and the queues, listeners and templates of Spring AMQP. */
import path from 'node:path';
import type { Part } from '../../../../inputs/manifests/part.ts';
import { readDocuments } from '../../../../inputs/manifests/documents.ts';
import type { Data } from '../../../../scenario/text/document.ts';
import { ScenarioError } from '../../../../scenario/problem.ts';
import { getFrameworkSettings } from '../../../../scenario/frameworks/framework-settings.ts';
import type { FindingLocation } from '../../../../analysis/result/finding.ts';
import type { TextFile } from '../../kubernetes/manifests/cluster-files.ts';
import { blankComments } from '../../comments.ts';
import { isInside } from '../../project/project-files.ts';
import type { AppConsumer, Application, AppPublisher, Stated } from '../../application-facts.ts';
import type { Codebase } from '../codebase.ts';
import { exempt } from '../exemptions.ts';
import type { Construction } from '../expressions.ts';
import { describeName } from '../names.ts';
import type { SourceFile } from '../source-file.ts';
import {
  type FrameworkReader,
  NO_APPLICATION,
  readClientAddress,
  type SettingLine,
  stateSetting,
} from './settings.ts';
import { readSpringQueues } from './spring-queues.ts';
import { groupBy } from '../../../../kernel/get-or-insert.ts';
import { SpringNames } from './spring-names.ts';
import { readListenerQueue, readSendAddress } from './spring-routes.ts';

const boot = getFrameworkSettings('spring-boot');
const stream = getFrameworkSettings('spring-cloud-stream');
const STREAM_BINDER = /spring-cloud-(?:starter-stream|stream-binder)-rabbit/;
const CONSUMER_BINDING = /^spring\.cloud\.stream\.bindings\.([^.]+)\.group$/;
/** Gives the input binding of a function another name. */
const INPUT_ALIAS = /^spring\.cloud\.stream\.function\.bindings\.[^.]+-in-\d+$/;
const SETTINGS_FILE = /^(?:application|bootstrap)[\w-]*\.(?:ya?ml|properties)$/;
/** With these, settings can come from a server that the repository does not contain. */
const REMOTE_SETTINGS = /configserver:|cloud-starter-config|nacos-config|consul-config|apollo-client/;
const ENABLES_CONFIRMS = /publisher[-_]?confirm|Confirm-?Type|ChannelTransacted|channel-transacted/i;
const HANDLES_FAILURES =
  /requeue[-_]?rejected|DontRequeue|ImmediateAcknowledge|AdviceChain|RetryInterceptor|RabbitListenerErrorHandler|setErrorHandler|ackMode|LISTENER_(?:SIMPLE|DIRECT)|acknowledge-?mode|@Retryable/i;
const OVERRIDES_ADDRESS = /SPRING_RABBITMQ_(?:HOST|ADDRESSES)|(?:--|-D)spring\.rabbitmq\.(?:host|addresses)/;
const PUBLISHING_KEY = /^spring\.rabbitmq\.(?:publisher|template)/;
const CONNECTION_FACTORY = /^(?:Caching|PooledChannel|ThreadChannel)ConnectionFactory$/;
const LISTENER_FACTORY = /^(?:Simple|Direct)RabbitListenerContainerFactory$/;
const LISTENER_CONTAINER = /^(?:Simple|Direct)MessageListenerContainer$/;
/** With these, an application passes Spring Boot's properties on to a factory of its own. */
const APPLIES_PROPERTIES = /FactoryConfigurer\b|\bRabbitProperties\b/;
/** Before Spring Boot and Spring AMQP 2.2, confirms were switched on by a flag. */
const BEFORE_CONFIRM_TYPE =
  /(?:(?:spring-boot-(?:starter-parent|dependencies)|spring-rabbit)<\/artifactId>\s*<version>|spring-?boot\.?version\W+|org\.springframework\.boot['")]+ version ['"])(?:1|2\.[01])\./i;
const OWN_LISTENER_FACTORY =
  "Cannot tell which of Spring Boot's settings reach the listener container factories of this file. Not checked: acknowledgements and failed messages of their listeners.";

type CallFilter = (call: Construction, source: SourceFile) => boolean;

function toValue(text: string): Data | undefined {
  if (text.includes('${')) return undefined;
  if (/^(?:true|yes|on|false|no|off)$/i.test(text)) return /^(?:true|yes|on)$/i.test(text);
  return /^\d+(?:\.\d+)?$/.test(text) ? Number(text) : text;
}

function flatten(part: Part, name: string): readonly SettingLine[] {
  if (part.isMap)
    return part.entries.flatMap(([key, value]) => flatten(value, name === '' ? key : `${name}.${key}`));
  return [
    {
      name,
      value: toValue(part.text),
      text: part.text,
      location: { file: part.place.file, line: part.place.line },
    },
  ];
}

/** Null if the file is not valid YAML, as happens with Maven's placeholders. */
function readSettings({ file, text }: TextFile): readonly SettingLine[] | null {
  if (file.endsWith('.properties'))
    return text.split('\n').flatMap((line, nth) => {
      const [, name, value] = /^\s*([\w.-]+)\s*[=:]\s*(.*?)\s*$/.exec(line) ?? [];
      return name === undefined
        ? []
        : { name, value: toValue(value!), text: value!, location: { file, line: nth + 1 } };
    });
  try {
    return readDocuments(file, text).flatMap((document) => flatten(document, ''));
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
}

function readSpring(codebase: Codebase): readonly Application[] {
  const files = codebase.files
    .filter(({ file, text }) => SETTINGS_FILE.test(path.basename(file)) && /rabbit|stream/i.test(text))
    .map((each) => ({ file: each.file, lines: readSettings(each) }));
  const all = files.flatMap((each) => each.lines ?? []);
  const written = all.filter(({ name }) => name.startsWith('spring.rabbitmq.'));
  // Each type of listener container has keys of its own, and ignores those of the other.
  const findContainer = ({ file }: FindingLocation): string => {
    const own = written.filter(({ location }) => codebase.sharesModule(location.file, file));
    // If a placeholder selects the type, the keys that are set show it.
    const guess = own.some(({ name }) => name.includes('.listener.direct.')) ? 'direct' : '';
    const types = own
      .filter(({ name }) => name.endsWith('.listener.type'))
      .map(({ value }) => value ?? guess);
    return types.includes('direct') || types.includes('DIRECT') ? 'listener.direct.' : 'listener.simple.';
  };
  const lines = written.filter(
    ({ name, location }) =>
      !/listener\.(?:simple|direct)\./.test(name) || name.includes(findContainer(location)),
  );
  const bindings = codebase.mentions(STREAM_BINDER)
    ? all.filter((line) => isConsumerGroup(line, all, codebase))
    : [];
  const sources = codebase.parsed.filter(({ imports }) =>
    imports.some((text) => springReader.marker.test(text)),
  );
  if (written.length + sources.length + bindings.length === 0) return [];
  const unread = files
    .filter((each) => each.lines === null)
    .map(({ file }) => ({
      reason: 'These Spring settings were not read, because the file is not valid YAML.',
      location: { file, line: 1 },
    }));
  const hasDefaults = unread.length === 0 && !codebase.mentions(REMOTE_SETTINGS);
  const lacksConfirms = hasDefaults && !codebase.mentions(ENABLES_CONFIRMS);
  const requeues =
    hasDefaults && !lines.some(changesRequeueing) && !codebase.mentions(HANDLES_FAILURES, isCode);
  const listCalls = (isWanted: CallFilter) =>
    sources.flatMap((source) =>
      source.constructions
        .filter((call) => isWanted(call, source))
        .map((call) => ({ source, call, location: source.locate(call) })),
    );
  const findCalls = (isWanted: CallFilter): readonly FindingLocation[] =>
    listCalls(isWanted).map(({ location }) => location);
  const properties = codebase.files
    .filter(({ file }) => !isCode(file))
    .flatMap((each) => readSettings(each) ?? []);
  const names = new SpringNames(codebase, hasDefaults ? properties : null);
  // Spring Boot applies its properties only to the factories that it creates itself.
  const connectionFactories = [
    ...findCalls(({ name }) => CONNECTION_FACTORY.test(name)),
    ...findInXml(codebase, /<rabbit:connection-factory|\.CachingConnectionFactory"/),
  ];
  const listenerFactories = [
    ...findCalls(({ name }) => LISTENER_FACTORY.test(name)),
    ...findInXml(codebase, /RabbitListenerContainerFactory"/),
  ];
  // A module without an application of its own is a library, which any other one may use.
  const isInLibrary = ({ file }: FindingLocation): boolean =>
    !codebase.mentions(/@SpringBootApplication|\bvoid main\(/, (other) => codebase.sharesModule(other, file));
  const isBeside = (factories: readonly FindingLocation[], { file }: FindingLocation): boolean =>
    factories.some((factory) => codebase.sharesModule(factory.file, file) || isInLibrary(factory));
  const keepApplied = (factories: readonly FindingLocation[]): readonly SettingLine[] =>
    lines.filter(({ location }) => !isBeside(factories, location));
  const configured = stateConfirms(keepApplied(connectionFactories), null).map(toPublisher);
  // A mention of confirms somewhere else does not show that this call has them.
  const describeSender = (location: FindingLocation): readonly AppPublisher[] => {
    if (lacksConfirms) return describeDefaultPublisher(location, codebase);
    const isConfigured = configured.some((each) => codebase.sharesModule(each.location.file, location.file));
    return isConfigured ? [] : [{ ...describeClient({ location }), confirms: null }];
  };
  const catching = findCalls(
    ({ name, offset }, source) => name === 'RabbitListener' && source.catchesAll(offset),
  );
  const autoAcks = stateSetting(boot, keepApplied(listenerFactories), {
    key: 'listener.simple.acknowledge-mode',
    safe: 'auto',
    interpret: (mode) => mode === 'none',
    spell: (location) => `${findContainer(location)}acknowledge-mode`,
    defaultAt: null,
  });
  const findSettings = (role: 'listener' | 'template', { file }: FindingLocation): CollectedSettings => {
    const isOfListeners = ({ name }: SettingLine): boolean => name.includes('.listener.');
    const applied = [
      ...keepApplied(connectionFactories).filter(
        (line) => !isOfListeners(line) && (role === 'template' || !PUBLISHING_KEY.test(line.name)),
      ),
      ...(role === 'listener' ? keepApplied(listenerFactories).filter(isOfListeners) : []),
    ];
    return collectSettings(applied.filter(({ location }) => codebase.sharesModule(location.file, file)));
  };
  const addresses =
    hasDefaults && !codebase.mentions(OVERRIDES_ADDRESS)
      ? keepApplied(connectionFactories).filter(({ name }) =>
          /^spring\.rabbitmq\.(?:host|addresses)$/.test(name),
        )
      : [];
  const addAddress = <Client extends AppPublisher>(client: Client): Client => ({
    ...client,
    address: readClientAddress(
      addresses.filter(({ location }) => codebase.sharesModule(location.file, client.location.file)),
    ),
  });
  return [
    {
      ...NO_APPLICATION,
      unread: [
        ...unread,
        ...[...new Map(listenerFactories.map((each) => [each.file, each])).values()].map((location) => ({
          reason: OWN_LISTENER_FACTORY,
          location,
        })),
      ],
      exempt: [
        ...findCalls(({ name }) => LISTENER_CONTAINER.test(name)),
        ...findInXml(codebase, /<rabbit:listener-container/),
      ].map((location) => exempt('this listener container, whose settings are not read', location)),
      queues: sources.flatMap((source) => readSpringQueues(source, names)),
      publishers: [
        ...configured,
        ...listCalls(isSend).flatMap(({ source, call, location }) => {
          const senders = isBeside(connectionFactories, location)
            ? [describeOwnPublisher(location, codebase)]
            : describeSender(location);
          return senders.map((each) => ({
            ...each,
            ...readSendAddress(source, call, names),
          }));
        }),
      ].map((publisher) => addAddress({ ...publisher, ...findSettings('template', publisher.location) })),
      consumers: [
        ...bindings.map((binding): AppConsumer => {
          const mayKeep =
            !hasDefaults ||
            codebase.mentions(/dlq|dead-?letter|requeue-?rejected|error-?handler|binder-kafka|stream-kafka/i);
          const [givesUp = null] = stateSetting(stream, [], {
            key: 'rabbit.consumer.auto-bind-dlq',
            safe: true,
            interpret: (hasQueue) => (hasQueue === true ? 'keeps' : 'drops'),
            defaultAt: mayKeep ? null : binding.location,
          });
          return { ...describeClient(binding), client: 'spring-cloud-stream', givesUp };
        }),
        ...autoAcks.map((autoAck) => ({
          ...describeClient(autoAck),
          autoAck,
          ...findSettings('listener', autoAck.location),
        })),
        ...listCalls(({ name }) => name === 'RabbitListener').map(
          ({ source, call, location }): AppConsumer => {
            const mayThrow = !catching.some(
              ({ file, line }) => file === location.file && line === location.line,
            );
            const query = {
              key: 'listener.simple.default-requeue-rejected',
              safe: false,
              interpret: Boolean,
              spell: () => `${findContainer(location)}default-requeue-rejected`,
            };
            const [requeuesFailures = null] = stateSetting(boot, [], {
              ...query,
              defaultAt: requeues && mayThrow && !isBeside(listenerFactories, location) ? location : null,
            });
            return {
              ...describeClient({ location }),
              configuredQueue: readListenerQueue(source, call, names),
              ...findSettings('listener', location),
              requeuesFailures,
            };
          },
        ),
      ].map(addAddress),
    },
  ];
}

type CollectedSettings = Pick<AppPublisher, 'settings' | 'skippedSettings'>;

/** The modelled settings on which all profiles agree. No credential or address is among them. */
function collectSettings(lines: readonly SettingLine[]): CollectedSettings {
  const settings: Record<string, Data> = {};
  const skippedSettings: string[] = [];
  for (const [key, own] of groupBy(lines, ({ name }) => boot.findKey(name))) {
    if (key === undefined) continue;
    const { name, value } = own[0]!;
    const spelling = name.includes('.listener.direct.') ? name.replace('spring.rabbitmq.', '') : key;
    if (value === undefined || own.some((line) => line.value !== value) || boot.parse(key, value) === null)
      skippedSettings.push(spelling);
    else settings[spelling] = value;
  }
  return { settings, skippedSettings };
}

function isCode(file: string): boolean {
  return !SETTINGS_FILE.test(path.basename(file));
}

/** A line that spells out the default changes nothing. */
function changesRequeueing({ name, value }: SettingLine): boolean {
  const key = boot.findKey(name) ?? '';
  if (!/^listener\..*(?:retry\.enabled|requeue-rejected|acknowledge-mode)$/.test(key)) return false;
  return value === undefined || boot.parse(key, value)?.value !== boot.getDefault(key);
}

/** An output binding may name a group, too. A function's inputs show in their names, and others in an annotation. */
function isConsumerGroup(
  { name, location }: SettingLine,
  all: readonly SettingLine[],
  codebase: Codebase,
): boolean {
  const binding = CONSUMER_BINDING.exec(name)?.[1];
  if (binding === undefined || /-out-\d+$|^output$/.test(binding)) return false;
  const isOwn = (file: string): boolean => codebase.sharesModule(file, location.file);
  const isAlias = all.some((each) => INPUT_ALIAS.test(each.name) && each.value === binding);
  return isAlias || /-in-\d+$/.test(binding) || codebase.mentions(/@StreamListener\b/, isOwn);
}

function findInXml({ files }: Codebase, pattern: RegExp): readonly FindingLocation[] {
  return files
    .filter(({ file, text }) => file.endsWith('.xml') && pattern.test(text))
    .map(({ file, text }) => ({ file, line: text.slice(0, text.search(pattern)).split('\n').length }));
}

/** True if the module's Spring Boot has only a switch for confirms. */
function lacksConfirmType(location: FindingLocation, codebase: Codebase): boolean {
  const isAbove = (file: string): boolean => isInside(path.resolve(location.file), path.resolve(file, '..'));
  return codebase.mentions(BEFORE_CONFIRM_TYPE, isAbove);
}

function describeClient({ location }: { readonly location: FindingLocation }) {
  return { name: location.file, location, queue: null };
}

/** A publisher whose module creates its own connection factory, so that only code can enable confirms. */
function describeOwnPublisher(location: FindingLocation, codebase: Codebase): AppPublisher {
  const mayConfirm = codebase.mentions(ENABLES_CONFIRMS, isCode) || codebase.mentions(APPLIES_PROPERTIES);
  const setter = lacksConfirmType(location, codebase)
    ? 'setPublisherConfirms(true)'
    : 'setPublisherConfirmType(ConfirmType.CORRELATED)';
  const confirms: Stated<boolean> = {
    value: false,
    location,
    evidence:
      'The application creates its own connection factory, which ignores spring.rabbitmq.publisher-confirm-type, and no code enables confirms.',
    advice: `call ${setter} on a CachingConnectionFactory, and handle each confirm`,
  };
  return { ...describeClient({ location }), confirms: mayConfirm ? null : confirms };
}

function describeDefaultPublisher(location: FindingLocation, codebase: Codebase): readonly AppPublisher[] {
  const former = lacksConfirmType(location, codebase) && { advice: boot.write('publisher-confirms', true) };
  return stateConfirms([], location).map((confirms) => toPublisher({ ...confirms, ...former }));
}

function toPublisher(confirms: Stated<boolean>): AppPublisher {
  return { ...describeClient(confirms), confirms };
}

function stateConfirms(
  lines: readonly SettingLine[],
  defaultAt: FindingLocation | null,
): readonly Stated<boolean>[] {
  const query = {
    key: 'publisher-confirm-type',
    safe: 'correlated',
    interpret: (type: unknown) => type !== 'none',
    defaultAt,
  };
  return stateSetting(boot, lines, query);
}

/** The templates for JMS, Redis and WebSockets have methods of the same names. */
function isSend({ name, receiver }: Construction, { file, text }: SourceFile): boolean {
  if (!['convertAndSend', 'send'].includes(name) || receiver === null) return false;
  const variable = /\w*$/.exec(describeName(receiver))![0];
  const type = new RegExp(`\\b([A-Z]\\w*(?:Template|Operations))\\s+${variable}\\b`).exec(
    blankComments(file, text),
  )?.[1];
  return /(?:rabbit|amqp)\w*(?:template|operations)$/i.test(type ?? variable);
}

export const springReader: FrameworkReader = {
  client: 'spring-boot',
  grammars: ['java'],
  marker: /\borg\.springframework\.amqp\b/,
  read: readSpring,
};
