/** What is known about a real release of RabbitMQ, whether or not the simulator has a model of it. */
import { unrecorded } from './evidence.ts';
import { hasClusterSizePage, refusesEmptiedMember } from './in-kubernetes.ts';
import type { LimitReading } from './version.ts';
import { compareVersions, versions } from './versions.ts';

interface ReleaseFacts {
  /** True if the series got no more open source releases when the dates of support were read. */
  readonly isOutOfSupport: boolean;
  /** The last day of its community support, past or announced; undefined if none is published. */
  readonly supportEnds: string | undefined;
  /** The versions of Erlang with which the series runs, in words; undefined if they are not known. */
  readonly erlang: string | undefined;
  /** The first patch of the series from which an upgrade is safe; undefined if this one is, or if none is named. */
  readonly saferPatch: string | undefined;
  readonly limits: LimitReading;
  /** Whether it has the endpoint for the startup probe of newer cluster operators. Null: its patches differ. */
  readonly hasClusterSizePage: boolean | null;
  /** True if a cluster rejects a member that comes back without its data. */
  readonly refusesEmptiedMember: boolean;
  /** The official container image. */
  readonly image: {
    /** True if it takes its defaults from conf.d, and no longer writes `rabbitmq.conf` from variables. */
    readonly usesConfD: boolean;
    /** Its entrypoint exits with an error if one of these variables is set. */
    readonly refusedVariables: readonly string[];
  };
}

/**
 * The last days of community support, from RabbitMQ's website. Older series have no date there, and ended earlier. An
 * announced date can move, so only one before `readOn` counts as past. No result depends on today's date.
 */
const COMMUNITY_SUPPORT = {
  readOn: '2026-12-31',
  ends: new Map([
    ['4.1', '2026-01-31'],
    ['4.2', '2026-07-31'],
    ['4.3', '2027-01-31'],
    ['4.4', '2027-07-31'],
  ]),
} as const;

const [FIRST_SUPPORTED] = [...COMMUNITY_SUPPORT.ends].find(([, day]) => day >= COMMUNITY_SUPPORT.readOn)!;

/** The series to which advice leads: the newest that has community support and was compared with real brokers. */
export const ADVISED_SERIES = versions.findLast(
  ({ name }) => compareVersions(name, FIRST_SUPPORTED) >= 0 && unrecorded[name] === undefined,
)!.name;

const FIRST_WITH_CONF_D = '3.9';

const RETIRED_VARIABLES = [
  'RABBITMQ_DEFAULT_PASS_FILE',
  'RABBITMQ_DEFAULT_USER_FILE',
  'RABBITMQ_VM_MEMORY_HIGH_WATERMARK',
  ...['CACERTFILE', 'CERTFILE', 'DEPTH', 'FAIL_IF_NO_PEER_CERT', 'KEYFILE', 'VERIFY'].flatMap((option) => [
    `RABBITMQ_SSL_${option}`,
    `RABBITMQ_MANAGEMENT_SSL_${option}`,
  ]),
];

/** Versions of Erlang with which a series runs, from its last patches. */
const erlang: ReadonlyMap<string, string> = new Map([
  ['3.11', '25'],
  ['3.12', '25 or 26'],
  ['3.13', '26'],
  ['4.0', '26.2 or 27'],
  ['4.1', '26.2 or 27'],
  ['4.2', '27'],
  ['4.3', '27 (28 from 4.3.6, 29 from 4.3.7)'],
  ['4.4', '27 to 29'],
]);

/** Patches whose known faults spoil the next upgrade, by series: the first patch without these faults. */
const fixedPatches: ReadonlyMap<string, number> = new Map([
  // Quorum queues crash between Erlang 25 and 26 up to 3.11.16; two copies of a shovel run after 3.11.25 and 3.12.6.
  ['3.11', 27],
  ['3.12', 10],
  // AMQP 1.0 shovels do not reach brokers of 4.x before 3.13.7, and 3.13.5 may not start.
  ['3.13', 7],
]);

/** `release` is a series (`4.2`) or a patch (`4.2.1`). */
export function describeRelease(release: string): ReleaseFacts {
  const [, series = '', patch] = /^(\d+\.\d+)(?:\.(\d+))?/.exec(release) ?? [];
  const isFrom = (first: string): boolean => compareVersions(series, first) >= 0;
  const fixed = fixedPatches.get(series);
  const isFaulty = patch !== undefined && fixed !== undefined && Number(patch) < fixed;
  const usesConfD = isFrom(FIRST_WITH_CONF_D);
  return {
    isOutOfSupport: !isFrom(FIRST_SUPPORTED),
    supportEnds: COMMUNITY_SUPPORT.ends.get(series),
    erlang: erlang.get(series),
    saferPatch: isFaulty ? `${series}.${fixed}` : undefined,
    limits: (versions.findLast(({ name }) => isFrom(name)) ?? versions[0]!).limits,
    hasClusterSizePage: hasClusterSizePage(release),
    refusesEmptiedMember: refusesEmptiedMember(release),
    image: { usesConfD, refusedVariables: usesConfD ? RETIRED_VARIABLES : [] },
  };
}

/** The last series with mirrors, and so the one on which an old cluster migrates to quorum queues. */
export const MIGRATION_SERIES = '3.13';
