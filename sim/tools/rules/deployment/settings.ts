/** Checks of `rabbitmq.conf`: settings that the version refuses or ignores, and the import of definitions. */
import { findConflicts } from './conflicts.ts';
import type { Warning } from '../../../scenario/problem.ts';
import { findSettingChange } from '../../../catalog/versions/changes.ts';
import { knownVersions } from '../../../catalog/versions/versions.ts';
import { describeRelease } from '../../../catalog/versions/releases.ts';
import { describeSettingFix, findBootRefusals } from '../../../catalog/versions/boot-refusals.ts';
import { capitalise, formatNounWithNames } from '../../../text/phrases.ts';
import { chooseModelledVersion } from '../../readers/cluster/write-scenario.ts';
import { importKeys } from '../../readers/project/container.ts';
import { toLocation } from '../../readers/project/project-files.ts';
import { reportUnknown, createProblem, type StaticCheck, describeVersion } from './problem.ts';
import { findReleaseInUse, findVersionInUse } from '../cluster/version-in-use.ts';
import { formatVersion } from '../../readers/cluster/broker-version.ts';
import { locateGaps } from '../cluster/file-origins.ts';
import type { Detection } from '../rule.ts';

function toFix({ remedy, line }: ReturnType<typeof describeSettingFix>) {
  return {
    fix: `${capitalise(remedy)}.`,
    lines: line === undefined ? [] : [{ place: 'rabbitmq.conf', text: line } as const],
  };
}

const checkRefusedSettings: StaticCheck = (cluster) => {
  const version = findVersionInUse(cluster);
  if (version === null) return [];
  const refusals = findBootRefusals(
    findReleaseInUse(cluster, chooseModelledVersion(version)),
    cluster.settings,
  );
  // A file that was not read may set the other limit.
  const isComplete = locateGaps(cluster, 'settings').kind === 'read';
  return refusals.flatMap(({ kind, setting: { key, place }, reason, ...fix }) => {
    if (place === undefined || (kind === 'mqtt_packet_size' && !isComplete)) return [];
    return createProblem({
      kind,
      key,
      severity: 'critical',
      title: `${capitalise(describeVersion(cluster))} will not start with ${key}`,
      message: `${capitalise(reason)}.`,
      location: toLocation(place),
      hazard: 'U-HAZ-19',
      ...toFix(describeSettingFix(fix)),
    });
  });
};

const checkIdleSettings: StaticCheck = (cluster) => {
  const version = findVersionInUse(cluster);
  if (version === null || cluster.brokers.length === 0) return [];
  const step = { from: knownVersions[0]!, to: chooseModelledVersion(version) };
  return cluster.settings.flatMap(({ key, value, place }) => {
    const change = findSettingChange(step, key, value);
    if (change?.becomes !== 'idle' || place === undefined) return [];
    return createProblem({
      kind: 'idle_setting',
      key,
      title: `${capitalise(describeVersion(cluster))} ignores ${key}`,
      message: 'The setting is accepted, but no longer has any effect.',
      location: toLocation(place),
      ...toFix(describeSettingFix(change)),
    });
  });
};

const checkDoubtfulSettings: StaticCheck = ({ scenario, settings }) =>
  (scenario?.warnings ?? []).map((warning) => ({
    ...toWarningFinding(warning),
    key:
      settings.find(({ place }) => place?.file === warning.file && place.line === warning.line)?.key ??
      warning.message,
  }));

/** Settings that another one overrides, whatever their order is. */
const OVERRIDDEN: ReadonlyMap<string, string> = new Map([
  ['disk_free_limit.relative', 'disk_free_limit.absolute'],
  ['vm_memory_high_watermark.relative', 'vm_memory_high_watermark.absolute'],
]);

const checkOverriddenSettings: StaticCheck = ({ settings, scenario }) =>
  [...OVERRIDDEN].flatMap(([key, stronger]) => {
    const place = settings.findLast((each) => each.key === key)?.place;
    const isWritten = settings.some((each) => each.key === stronger && each.place !== undefined);
    const isByOperator =
      scenario?.set?.dialect === 'RabbitmqCluster' && stronger.startsWith('disk_free_limit');
    if (place === undefined || !(isWritten || isByOperator)) return [];
    return createProblem({
      kind: 'overridden_setting',
      key,
      title: `The setting ${key} has no effect`,
      message: `${isWritten ? 'The configuration also sets' : 'The cluster operator sets'} ${stronger}, which overrides a relative limit.`,
      location: toLocation(place),
      fix: `Remove this line, and set ${stronger} to the limit that you want.`,
    });
  });

function toWarningFinding(warning: Warning): Detection {
  const { message, hint } = warning;
  const location = toLocation(warning);
  const title = capitalise(warning.title ?? message);
  // Watership does not know the settings of every plugin and release, so an unknown key alone proves nothing.
  if (warning.isForPlugin === true)
    return reportUnknown(
      'unknown_setting',
      title,
      'RabbitMQ will not start unless it or a plugin defines this setting.',
      location,
    );
  if (warning.isForLaterOperator)
    return reportUnknown('unknown_setting', title, capitalise(hint ?? ''), location);
  const fix = hint === undefined ? 'Correct this line.' : capitalise(hint) + (hint.endsWith('?') ? '' : '.');
  return createProblem({
    kind: 'lint',
    ...(warning.preventsBoot === true && { severity: 'critical', hazard: 'U-HAZ-19' }),
    title,
    message: `${capitalise(message)}.`,
    location,
    fix,
  });
}

export const checkDefinitionsImport: StaticCheck = (cluster) => {
  const { name, brokers, settings, declared, mentions, platform } = cluster;
  const [first] = [...declared.queues, ...declared.exchanges, ...declared.policies, ...declared.users];
  const isPlain = brokers.every(
    ({ image, hasOwnStart }) =>
      image?.flavour === 'official' &&
      !hasOwnStart &&
      describeRelease(formatVersion(image.version ?? 0)).image.usesConfD,
  );
  if (
    (platform !== 'compose' && platform !== 'docker') ||
    first === undefined ||
    !isPlain ||
    !cluster.mountsDefinitions
  )
    return [];
  const imported = settings.find(({ key }) => importKeys.includes(key));
  const isHidden = settings.some(({ key, mayImport }) => key.startsWith('definitions.') || mayImport);
  const conflicts = [...new Set(findConflicts(cluster).map(({ queue }) => queue.name.text))];
  if (imported === undefined && !isHidden && mentions.importing === null)
    return [
      createProblem({
        kind: 'definitions_not_loaded',
        title: `The definitions of "${name}" are in the container, but nothing imports them`,
        message: 'RabbitMQ only imports a definitions file on boot if its configuration names the file.',
        location: { file: first.location.file, line: 1 },
        fix: `Set load_definitions in rabbitmq.conf to the file's path in the container, and list your users in the file.${conflicts.length === 0 ? '' : ` First make the definitions agree with the application's declaration of ${formatNounWithNames('queue', conflicts)}, or that will fail with PRECONDITION_FAILED.`}`,
        needs: ['rabbitmq.conf', 'load_definitions'],
      }),
    ];
  const user = brokers.map(({ variables }) => variables.get('RABBITMQ_DEFAULT_USER')).find(Boolean);
  if (
    imported === undefined ||
    imported.key.startsWith('management.') ||
    user === undefined ||
    declared.users.length > 0 ||
    mentions.users !== null
  )
    return [];
  return [
    createProblem({
      kind: 'no_users',
      title: `A new node of "${name}" has no users, despite RABBITMQ_DEFAULT_USER`,
      message:
        'A node that imports definitions on boot does not create the default user, and these definitions list no users.',
      location: user,
    }),
  ];
};

/** The JSON parser of older versions accepts comments and trailing commas. */
const FIRST_WITH_STRICT_JSON = 3_011;

const checkInvalidDefinitions: StaticCheck = (cluster) => {
  const { name, gaps, brokers, nodes } = cluster;
  const location = gaps.find(({ syntaxError }) => syntaxError !== undefined)?.syntaxError;
  const isStrict = (findVersionInUse(cluster) ?? 0) >= FIRST_WITH_STRICT_JSON;
  // A start script may fill in the file first.
  if (location === undefined || !isStrict || brokers.some(({ hasOwnStart }) => hasOwnStart)) return [];
  return [
    createProblem({
      kind: 'invalid_definitions',
      title: `The definitions that "${name}" imports on boot are not valid JSON`,
      message: 'RabbitMQ cannot import this file, and a node whose import fails on boot does not start.',
      location,
      nodes,
    }),
  ];
};

const checkUnsimulated: StaticCheck = ({ name, failure, location }) =>
  failure === null
    ? []
    : [reportUnknown('not_simulated', `Cluster "${name}" cannot be simulated: ${failure}`, '', location)];

export const settingChecks: readonly StaticCheck[] = [
  checkUnsimulated,
  checkInvalidDefinitions,
  checkRefusedSettings,
  checkIdleSettings,
  checkDoubtfulSettings,
  checkOverriddenSettings,
];
