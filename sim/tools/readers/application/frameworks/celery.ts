/** Reads Celery applications whose broker is RabbitMQ. */
import { getFrameworkSettings } from '../../../../scenario/frameworks/framework-settings.ts';
import type { Application, Stated } from '../../application-facts.ts';
import type { Codebase } from '../codebase.ts';
import { exempt } from '../exemptions.ts';
import type { Construction, Expression } from '../expressions.ts';
import type { SourceFile } from '../source-file.ts';
import {
  type FrameworkReader,
  NO_APPLICATION,
  readClientAddress,
  type SettingLine,
  stateSetting,
} from './settings.ts';

const celery = getFrameworkSettings('celery');
const BROKER_SETTING = /^(?:celery_)?broker_url$/i;
const SENDS_TASKS = /\.(?:delay|apply_async|send_task)\b|beat_schedule|add_periodic_task/i;
const DEFAULT_QUEUE = 'celery';
const CHOOSES_QUEUES =
  /(?:task|celery)_(?:routes|queues|default_queue)|\bqueue["']?\s*[=:]|[\s"'](?:-Q|--queues)\b/i;
const DJANGO_SETTINGS = /(?:^|[\\/])settings(?:\.py$|[\\/])/;

/** Where an application takes its settings from, which decides how they are spelt. */
interface SettingsSource {
  readonly isDjango: boolean;
  /** The variable that holds the application. */
  readonly variable: string;
  /** Turns `key = value` into a line that takes effect. */
  readonly spell: (line: string) => string;
}

function findSettingsSource(source: SourceFile, app: Construction): SettingsSource {
  const loader = source.constructions.find(({ name }) => name === 'config_from_object');
  const written = loader?.fields.get('namespace');
  const namespace = written && source.resolve(written);
  const variable = source.assignments.find(({ value }) => value.offset === app.offset)?.path ?? 'app';
  const [origin] = loader?.positional ?? [];
  return {
    variable,
    isDjango:
      origin?.kind === 'literal'
        ? origin.value === 'django.conf:settings'
        : origin !== undefined && source.imports.some((text) => text.includes('django.conf')),
    spell: (line) =>
      namespace?.kind === 'literal' && typeof namespace.value === 'string'
        ? line.replace(/^\w+/, (key) => `${String(namespace.value)}_${key}`.toUpperCase())
        : `${variable.replace(/^this\./, 'self.')}.conf.${line}`,
  };
}

/** The assignments and the named arguments of these names. */
function listWritten({ parsed }: Codebase, names: RegExp) {
  return parsed.flatMap((source) =>
    [
      ...source.assignments.map(({ path, value }) => [path.split('.').at(-1)!, value] as const),
      ...source.constructions.flatMap(({ fields }) => [...fields]),
    ].flatMap(([name, written]) => (names.test(name) ? { source, name, written } : [])),
  );
}

function toSettingLines(found: ReturnType<typeof listWritten>): readonly SettingLine[] {
  return found.map(({ source, name, written }) => {
    const value = source.resolve(written);
    return {
      name,
      value: value.kind === 'literal' ? value.value : undefined,
      location: source.locate(written),
    };
  });
}

/** The schemes that a URL may have. What the repository gives to an environment variable overrides its fallback. */
function listSchemes(source: SourceFile, url: Expression, codebase: Codebase): readonly string[] {
  const value = source.resolve(url);
  // A string with placeholders is opaque, but its text still shows the scheme.
  const assigned = source.assignments.filter(({ path }) => value.kind === 'name' && path === value.path);
  return [value, ...assigned.map((each) => each.value)].flatMap((each) => {
    const text =
      each.kind === 'literal' ? String(each.value) : source.text.slice(each.offset, each.endOffset);
    const findSchemes = (within: string): readonly string[] => within.match(/\w+(?=:\/\/)/g) ?? [];
    const variables = each.kind === 'construction' ? (text.match(/(?<=["'])[A-Z_]+(?=["'])/g) ?? []) : [];
    const given = variables.flatMap((name) => codebase.listValues(name)).flatMap(findSchemes);
    return given.length > 0 ? given : findSchemes(text);
  });
}

function listBrokerUrls(source: SourceFile, app: Construction, codebase: Codebase) {
  const written = app.fields.get('broker');
  return written === undefined
    ? listWritten(codebase, BROKER_SETTING)
    : [{ source, name: 'broker', written }];
}

/** Why an application is left out; null if its broker is RabbitMQ. The result backend is a separate setting. */
function doubtBroker(source: SourceFile, app: Construction, codebase: Codebase): string | null {
  const schemes = listBrokerUrls(source, app, codebase).flatMap((url) =>
    listSchemes(url.source, url.written, codebase),
  );
  // Tests use the transport in memory.
  const others = schemes.filter((scheme) => !/amqp|rabbitmq|memory/.test(scheme));
  const isNamed =
    schemes.length > 0
      ? schemes.some((scheme) => /amqp|rabbitmq/.test(scheme))
      : codebase.mentions(/amqps?:\/\/|rabbitmq/i);
  if (others.length === 0 && isNamed) return null;
  return others.length === 0 || isNamed
    ? 'Cannot tell whether the broker of this Celery application is RabbitMQ, so it was left out.'
    : `This Celery application was left out, because its broker is ${others[0]}.`;
}

function readApp(source: SourceFile, app: Construction, codebase: Codebase): Application {
  const location = source.locate(app);
  const { isDjango, variable, spell } = findSettingsSource(source, app);
  // Django exposes only the upper-case names of its settings.
  const isDjangoSettings = (file: string): boolean => isDjango && DJANGO_SETTINGS.test(file);
  const maySet = (inCode: RegExp, inDjango: RegExp): boolean =>
    codebase.mentions(inCode, (file) => !isDjangoSettings(file)) ||
    codebase.mentions(inDjango, isDjangoSettings);
  const lines = toSettingLines(listWritten(codebase, /acks_late$/i)).filter(
    ({ name, location: { file } }) => name !== 'task_acks_late' || !isDjangoSettings(file),
  );
  const respell = (stated: Stated<boolean> | undefined): Stated<boolean> | null =>
    stated === undefined ? null : { ...stated, advice: spell(stated.advice) };
  const early = stateSetting(celery, lines, {
    key: 'task_acks_late',
    safe: true,
    interpret: (isLate) => isLate === false,
    defaultAt: maySet(/acks_late/i, /ACKS_LATE|['".]\w*acks_late/) ? null : location,
  });
  const [confirms] = stateSetting(celery, [], {
    key: 'broker_transport_options.confirm_publish',
    safe: true,
    interpret: Boolean,
    defaultAt:
      codebase.mentions(/confirm_publish/) && maySet(/confirm_publish/, /BROKER_TRANSPORT_OPTIONS/)
        ? null
        : location,
  });
  const configuredQueue = codebase.mentions(CHOOSES_QUEUES) ? undefined : DEFAULT_QUEUE;
  // This variable overrides the code.
  const urls =
    codebase.listValues('CELERY_BROKER_URL').length > 0 ? [] : listBrokerUrls(source, app, codebase);
  const address = readClientAddress(toSettingLines(urls));
  const client = { name: location.file, location, queue: null, configuredQueue, address };
  const moduleHas = (pattern: RegExp): boolean =>
    codebase.mentions(pattern, (file) => codebase.sharesModule(file, source.file));
  // Other libraries have a decorator of the same name. An import may rename the application.
  const owners = `${variable.split('.').at(-1)!}|\\w*(?:celery|app)\\w*`;
  const definesTasks = new RegExp(`\\b(?:${owners})\\.task\\b|\\bshared_task\\b|\\bregister_task\\b`);
  const acknowledgesEarly = early.every(({ value }) => value) ? respell(early[0]) : null;
  return {
    ...NO_APPLICATION,
    exempt: [
      ...(moduleHas(SENDS_TASKS)
        ? []
        : [exempt('confirm_publish, because nothing in this module was seen to send a task', location)]),
      ...(moduleHas(definesTasks)
        ? []
        : [exempt('task_acks_late, because no task was found in this module', location)]),
    ],
    publishers: moduleHas(SENDS_TASKS) ? [{ ...client, confirms: respell(confirms) }] : [],
    consumers: moduleHas(definesTasks) ? [{ ...client, acknowledgesEarly }] : [],
  };
}

export const celeryReader: FrameworkReader = {
  client: 'celery',
  grammars: ['python'],
  marker: /\bCelery\(|acks_late|broker_url/i,
  read(codebase) {
    const sources = codebase.parsed.filter(({ imports }) => imports.some((text) => /\bcelery\b/.test(text)));
    return sources.flatMap((source) =>
      source.constructions
        .filter(({ name }) => name === 'Celery')
        .map((app) => {
          const reason = doubtBroker(source, app, codebase);
          return reason === null
            ? readApp(source, app, codebase)
            : { ...NO_APPLICATION, unread: [{ reason, location: source.locate(app) }] };
        }),
    );
  },
};
