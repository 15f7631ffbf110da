/** Checks a client's `settings`, and turns them into general parts with the help of its framework's table. */
import type * as z from 'zod';
import type { ProcessOptions } from '../../clients/workload-options.ts';
import { formatPlain, type FrameworkContext } from '../frameworks/framework.ts';
import {
  type ConfiguredFramework,
  configureFramework,
  type FrameworkClient,
  type FrameworkName,
  frameworkNames,
  listArgumentKeys,
} from '../frameworks/frameworks.ts';
import { findMisspeltKey, findUnmodelled, type WrittenSetting } from '../frameworks/written-settings.ts';
import { toShapeProblems } from '../checks/shape.ts';
import { formatSuggestion } from '../text/suggest.ts';
import type { FrameworkUse } from '../workload-model.ts';
import type { Checker } from '../checks/checker.ts';

/** The time until a killed process runs again, where no supervisor says otherwise. */
const RESTART_US = 1_000_000;

type WrittenFrameworkClient = FrameworkClient & { readonly client: string };

/** A context for learning the names that a framework declares, before the rest of the scenario is known. */
export function createBlankContext(queue: string): FrameworkContext {
  return { queue, listed: undefined, exchanges: new Map(), refusesTransientQueues: false };
}

export function checkSettings(at: Checker, given: WrittenFrameworkClient): void {
  const configured = configureFramework(given);
  if (configured === undefined) {
    if (given.settings !== undefined)
      at.in('settings').key.problem(
        'settings requires a framework as client',
        `use one of ${frameworkNames.join(', ')}`,
      );
    return;
  }
  const { framework, written, problem } = configured;
  if (problem !== undefined) at.in('settings').key.problem(problem.message, problem.hint);
  for (const setting of written) {
    const { path, name, key, value } = setting;
    const place = at.in('settings', ...path);
    if (findUnmodelled(framework, setting) !== undefined && framework.keys[key ?? '']?.onlyDefault !== true)
      continue;
    if (key !== undefined) checkValue(place, framework.keys[key]!.type, value);
    else
      place.key.problem(
        `"${name.slice(0, 80)}" is not a modelled setting of ${framework.title}`,
        formatSuggestion(findMisspeltKey(framework, name)),
      );
  }
}

function checkValue(at: Checker, type: z.ZodType, value: WrittenSetting['value']): void {
  const parsed = type.safeParse(value);
  // Without a value, a key has its default.
  if (parsed.success || value === null) return;
  const [problem] = toShapeProblems(type, value, parsed.error.issues);
  at.problem(problem?.message ?? 'this value is not valid', problem?.hint);
}

/** What every client of a framework has. `given` is the client's map, whose general keys take precedence. */
export function describeUse(
  configured: ConfiguredFramework,
  given: WrittenFrameworkClient,
): Pick<ProcessOptions, 'citedAs' | 'restartUs'> & { readonly framework: FrameworkUse } {
  const { framework, written, irrelevant = [] } = configured;
  const citedAs: Record<string, Record<string, string>> = {};
  const general: Readonly<Record<string, unknown>> = { ...given, client: undefined };
  for (const [key, { decides = [], default: usual }] of Object.entries(framework.keys)) {
    const own = written.findLast((each) => each.key === key);
    const value = own === undefined ? usual : (own.value ?? undefined);
    const cited = {
      [`settings.${own?.path.join('.') ?? key}`]: value === undefined ? 'none' : formatPlain(value),
    };
    for (const part of decides.filter((each) => general[each.split('.')[0]!] === undefined))
      citedAs[part] = own === undefined ? { ...citedAs[part], ...cited } : { ...cited, ...citedAs[part] };
  }
  for (const { decides, spelling, value } of general['declare'] === undefined
    ? listArgumentKeys(configured)
    : [])
    for (const part of decides) citedAs[part] = { [`settings.${spelling}`]: formatPlain(value ?? 'none') };
  const ignored = new Set(written.flatMap((each) => findUnmodelled(framework, each) ?? []));
  return {
    framework: {
      name: given.client as FrameworkName,
      title: framework.title,
      wasRun: framework.wasRun,
      ignored: [...ignored],
      ...(irrelevant.length > 0 && { irrelevant }),
    },
    restartUs: RESTART_US,
    citedAs: { client: { client: given.client }, ...citedAs },
  };
}
