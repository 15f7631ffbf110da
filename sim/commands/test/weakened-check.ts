/**
 * Lists the edits by which a scenario expects less than its baseline did. It reads the stored settings, which the
 * baselines of earlier releases and the results of shards have too. An edit is listed unless it is known to allow
 * nothing more.
 */
import { failoverCosts } from '../../analysis/checks/judge-damage.ts';
import { scorecardColumns } from '../../analysis/scorecard/scorecard.ts';
import { addedFaultKinds, isTimeMetric } from '../../scenario/results.ts';
import { INHERITED_COLUMNS } from '../survival/index.ts';
import type { ChangedSetting } from './report.ts';
import type { StoredSettings } from './settings.ts';
import { isAtLeastAsTight, listItems } from './stored-bounds.ts';

const COLUMNS: readonly string[] = scorecardColumns;
/** The columns that both values of `guarantee` limit to 0. */
const GUARANTEED = ['lost', 'dropped', 'stuck'];
const GUARANTEES = [undefined, 'at_least_once', 'exactly_once'];
const KINDS = addedFaultKinds.join('|');
/** The path of a limit for one client, queue or node: what precedes the name, the name, and what follows. */
const NAMED =
  /^((?:.*\.)?(?:workloads|queues|by_consumer|resources)\.)(.+)(\.\w+)$|^(receives(?:_only)?\.)(.+)$/;

/** The `expect` of a scenario. Its paths lack that prefix, and the `min` and `max` of a bound share their path. */
class StoredCheck {
  readonly values = new Map<string, string[]>();

  constructor(private readonly settings: StoredSettings) {
    for (const [whole, value] of Object.entries(settings)) {
      const [, path, side] = /^expect\.(.+?)(?:\.(min|max))?$/s.exec(whole) ?? [];
      if (path === undefined || value === '{}' || value === '[]') continue;
      const condition = side === undefined ? value : `${side === 'min' ? '>=' : '<='} ${value}`;
      this.values.set(path, [...(this.values.get(path) ?? []), condition]);
    }
  }

  get(path: string): string | undefined {
    return this.values.get(path)?.join(' and ');
  }

  get survives(): boolean {
    return this.values.has('survives');
  }

  get isStrict(): boolean {
    return this.get('strict') === 'true';
  }

  /** False if only what is written is checked. */
  get failsOnOtherDamage(): boolean {
    return this.isStrict || !this.values.has('other_damage');
  }

  /** True if the setup has a client, a queue or a node of this name. */
  has(name: string): boolean {
    const paths = ['workloads', 'queues', 'nodes'].flatMap((key) => [`${key}.${name}`, `${key}."${name}"`]);
    return (
      Object.keys(this.settings).some((key) => paths.some((path) => `${key}.`.startsWith(`${path}.`))) ||
      listItems(this.settings['nodes'] ?? '').includes(name)
    );
  }

  /** The entries of `accept`, each as `KIND` or `KIND:SUBJECT`. */
  listAllowances(): readonly string[] {
    return [...this.values].flatMap(([path, [value = '']]) => {
      if (path === 'accept' || path === 'allow') return listItems(value);
      const [, kind, row] = /^(?:accept|allow)(?:\.(\w+)|: \{ (.*) \})$/s.exec(path) ?? [];
      if (kind !== undefined) return value === '' ? kind : listItems(value).map((each) => `${kind}:${each}`);
      return [...(row ?? '').matchAll(/(\w+): (\[.*?\]|[^,]+)/g)].flatMap(([, own, subjects]) =>
        listItems(subjects!).map((each) => `${own}:${each}`),
      );
    });
  }

  /** The conditions that apply to a path, written or implied. */
  findLimit(path: string): readonly string[] {
    const written = this.values.get(path);
    const [, ofFaults, kind, rest = ''] = new RegExp(`^(under_faults\\.)?(?:(${KINDS})\\.)?(.*)$`, 's').exec(
      path,
    )!;
    if (ofFaults === undefined) {
      const guarantee = this.get('guarantee');
      const isPromised = path === 'duplicates' ? guarantee === 'exactly_once' : GUARANTEED.includes(path);
      if (guarantee !== undefined && isPromised && !this.survives) return ['0'];
      return written ?? this.findUnwrittenLimit(path);
    }
    if (written !== undefined) return written;
    if (kind !== undefined) return this.findLimit(`under_faults.${rest}`);
    const ofExpect = this.values.get(rest);
    if (ofExpect?.every((condition) => /^(?:<|0$)/.test(condition))) return ofExpect;
    if (rest === 'duplicates' && this.get('guarantee') === 'exactly_once') return ['0'];
    if (!COLUMNS.includes(rest) || failoverCosts.some((each) => each === rest)) return ['any'];
    const isInherited = INHERITED_COLUMNS.some((each) => each === rest);
    return (isInherited ? ofExpect : undefined) ?? [rest === 'ends' ? 'healthy' : '0'];
  }

  /** What the rule for passing demands of a column, or of an outcome of a queue or a workload. */
  private findUnwrittenLimit(path: string): readonly string[] {
    const column = /^(?:queues|workloads)\./.test(path) ? path.split('.').at(-1)! : path;
    const isAllowed = !this.isStrict && failoverCosts.some((each) => each === column);
    if (!COLUMNS.includes(column) || !this.failsOnOtherDamage || isAllowed) return ['any'];
    if (column === 'ends') return [this.isStrict ? 'healthy' : '[healthy, degraded]'];
    return this.values.has(column) ? ['any'] : ['0'];
  }

  /** False if a client may wait until a killed node is back, which takes `downtimeSeconds`. */
  demandsFailover(downtimeSeconds: number): boolean {
    const own = this.values.get('under_faults.kill.outage');
    if (own === undefined) return this.get('under_faults.outage') !== 'any';
    return isAtLeastAsTight([`< ${downtimeSeconds}`], own, false);
  }
}

/** `downtimeSeconds` is how long `survives` keeps a killed node down. */
export function listWeakenings(
  before: StoredSettings,
  after: StoredSettings,
  downtimeSeconds = Number.MAX_SAFE_INTEGER,
): readonly ChangedSetting[] {
  const [was, is] = [new StoredCheck(before), new StoredCheck(after)];
  const edited = [...new Set([...was.values.keys(), ...is.values.keys()])].filter(
    (path) => was.get(path) !== is.get(path) && !/^(?:accept|allow)\b/.test(path),
  );
  const known = was.listAllowances();
  const allowances = is
    .listAllowances()
    .filter(
      (each) => was.failsOnOtherDamage && !known.includes(each) && !known.includes(each.split(':')[0]!),
    );

  return [
    ...edited
      .filter((path) => isWeaker(path, was, is, downtimeSeconds))
      .map((path) => ({ path: `expect.${path}`, was: was.get(path) ?? null, is: is.get(path) ?? null })),
    ...allowances.map((each) => ({ path: 'expect.accept', was: null, is: each })),
  ];
}

export function listFewerSeeds(had: number, has: number): readonly ChangedSetting[] {
  return has < had ? [{ path: 'seeds', was: String(had), is: String(has) }] : [];
}

function isWeaker(path: string, was: StoredCheck, is: StoredCheck, downtimeSeconds: number): boolean {
  const [key] = /^\w+/.exec(path)!;
  const [old, current] = [was.get(path), is.get(path)];
  const count = (check: StoredCheck): number =>
    [...check.values.keys()].filter((each) => each.startsWith(key)).length;
  switch (key) {
    case 'strict':
      return old === 'true' && !is.isStrict;
    case 'all_reached':
      return old === 'true';
    case 'survives':
      return hasMore(old, current);
    case 'other_damage':
      return was.failsOnOtherDamage && !is.failsOnOtherDamage;
    case 'guarantee':
      return GUARANTEES.indexOf(current) < GUARANTEES.indexOf(old) && !impliesGuarantee(is, old!);
    // Adding an alternative to existing ones allows more, and so does removing the last one.
    case 'any_of':
      return old === undefined ? count(was) > 0 : count(is) === 0;
    case 'hazard':
      return count(was) > 0;
    case 'receives':
      return old !== undefined && listSuccessors(path, was, is).every((each) => hasMore(old, is.get(each)));
    case 'receives_only':
      return (
        old !== undefined &&
        listSuccessors(path, was, is).every(
          (each) => hasMore(old, is.get(each)) || hasMore(is.get(each), old),
        )
      );
    case 'under_faults':
      return was.survives && is.survives && isWeakerUnderFaults(path, was, is, downtimeSeconds);
    default:
      return hasLooserLimit(path, was, is);
  }
}

function isWeakerUnderFaults(
  path: string,
  was: StoredCheck,
  is: StoredCheck,
  downtimeSeconds: number,
): boolean {
  if (!/^under_faults\.(?:\w+\.)?outage$/.test(path)) return hasLooserLimit(path, was, is);
  const [did, does] = [was, is].map((check) => check.demandsFailover(downtimeSeconds));
  if (path === 'under_faults.kill.outage' && did !== does) return did!;
  // Setting `any` is a weakening even where there was no limit, because it also lifts the demand for a failover.
  if (is.get(path) === 'any') return was.get(path) !== undefined || was.get('under_faults.outage') !== 'any';
  return hasLooserLimit(path, was, is);
}

function hasLooserLimit(path: string, was: StoredCheck, is: StoredCheck): boolean {
  // A row of a list is stored with its content in its path and an empty value. Only removing one is a weakening.
  if (was.get(path) === '' || is.get(path) === '') return was.get(path) === '';
  const limit = was.findLimit(path);
  return listSuccessors(path, was, is).every((each) => {
    const now = is.findLimit(each);
    if (!path.endsWith('ends'))
      return !isAtLeastAsTight(
        limit,
        now,
        !isTimeMetric(path.split('.').at(-1)!) && !path.endsWith('outage'),
      );
    return !listItems(limit[0]!).includes('any') && hasMore(now[0], limit[0]);
  });
}

/** True if the first list has an item that the second lacks. */
function hasMore(a = '[]', b = '[]'): boolean {
  return listItems(a).some((each) => !listItems(b).includes(each));
}

/**
 * True if the limits on the columns forbid all that the guarantee did. They cannot replace `exactly_once` under
 * `survives`, where it also applies to the added faults.
 */
function impliesGuarantee(check: StoredCheck, guarantee: string): boolean {
  const columns = [
    ...GUARANTEED,
    'parked',
    'refused',
    ...(guarantee === 'exactly_once' ? ['duplicates'] : []),
  ];
  return (
    !(check.survives && guarantee === 'exactly_once') &&
    columns.every((column) => isAtLeastAsTight(['0'], check.findLimit(column), true))
  );
}

/** The paths that can take the place of one: itself, and the same limit under a new name if its subject is gone. */
function listSuccessors(path: string, was: StoredCheck, is: StoredCheck): readonly string[] {
  const split = (whole: string) => {
    const [, before, name, after = '', ofFlows, consumer] = NAMED.exec(whole) ?? [];
    return { shape: `${before ?? ofFlows?.replace('_only', '')}${after}`, name: name ?? consumer };
  };
  const { shape, name } = split(path);
  if (name === undefined) return [path];
  const isRenamed = was.has(name) && !is.has(name);
  return [
    path,
    ...[...is.values.keys()].filter((each) => {
      const other = split(each);
      const isKept = other.name === name || (isRenamed && other.name !== undefined && !was.has(other.name));
      return (
        other.shape === shape &&
        isKept &&
        (each.startsWith('receives_only') || !path.startsWith('receives_only'))
      );
    }),
  ];
}

/** `lost: 0 was removed`, `outage was loosened from < 30s to < 60s`. */
export function describeWeakening({ path, was, is }: ChangedSetting): string {
  if (path === 'seeds') return `the number of seeds was lowered from ${was} to ${is}`;
  const name = path.replace(/^expect\./, '');
  if (was !== null && is !== null) return `the expectation ${name} was loosened from ${was} to ${is}`;
  const written = [name, was ?? is].filter(Boolean).join(': ');
  return was === null ? `the check was loosened by ${written}` : `the expectation ${written} was removed`;
}
