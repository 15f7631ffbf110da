/** Makes a feature a function of the library: checks its request, and adds the gate for fixes. */
import type { CommandOptions, FeatureOptions } from '../../runner/runner.ts';
import { describeArgument, isObject, warnOfUnknownOptions } from '../../inputs/check-arguments.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import { findMeantWord } from '../../scenario/text/suggest.ts';
import { rulesHook } from '../shared/rules-hook.ts';
import { type Published, publishAnswers } from '../../output/document/json/write-answer.ts';

export function allowFields<const Name extends string>(...names: readonly Name[]): Record<Name, 'optional'> {
  return Object.fromEntries(names.map((name) => [name, 'optional'])) as Record<Name, 'optional'>;
}

export const SET_FIELDS = allowFields('set', 'allowUnmodelled');
export const SEARCH_FIELDS = allowFields(
  'onNote',
  'budget',
  'maxOutageSeconds',
  'duplicates',
  'racks',
  'seed',
  'grouping',
  'hooks',
);

export type LibraryCommand<Request, Result> = (request: Request, options?: CommandOptions) => Promise<Result>;

type PublicCommand<Call extends LibraryCommand<never, object>> = (
  ...given: Parameters<Call>
) => Promise<Published<Awaited<ReturnType<Call>>>>;

/**
 * Returns a function that rejects a request without its required fields, instead of failing somewhere inside. It warns
 * of unknown ones. Its result has the public form of its answer, and no `internal`; name a `Call` without that field to
 * keep it out of the types, too.
 */
export function requireFields<Call extends LibraryCommand<never, object>>(
  name: string,
  call: Call,
  fields: { readonly [field in keyof NonNullable<Parameters<Call>[0]>]-?: 'list' | 'value' | 'optional' },
): PublicCommand<Call> {
  const required = Object.entries(fields).flatMap(([field, kind]) => (kind === 'optional' ? [] : field));
  const checked = async (request: unknown = {}, options?: FeatureOptions): Promise<unknown> => {
    if (!isObject(request)) {
      const example = required.length === 0 ? 'object' : `such as { ${required.join(', ')} }`;
      throw new UsageError(`${name} takes a request ${example}, not ${describeArgument(request)}`);
    }
    for (const [field, kind] of Object.entries(fields)) {
      if (kind === 'optional') continue;
      const value = request[field];
      if (value === undefined || value === null) {
        const written = findMeantWord(field, Object.keys(request));
        throw new UsageError(`${name} needs "${field}"${written === undefined ? '' : `, not "${written}"`}`);
      }
      if (kind === 'list' && !Array.isArray(value))
        throw new UsageError(`"${field}" must be a list, not ${describeArgument(value)}`);
    }
    warnOfUnknownOptions(name, request, fields);
    warnOfUnknownOptions<object | undefined>(`the second argument of ${name}`, options, {
      signal: true,
      onProgress: true,
      jobs: true,
      host: true,
    });
    const result = await call(request as never, { ...options, ...rulesHook });
    return publishAnswers(
      Object.fromEntries(Object.entries(result).filter(([field]) => field !== 'internal')),
    );
  };
  return checked as unknown as PublicCommand<Call>;
}
