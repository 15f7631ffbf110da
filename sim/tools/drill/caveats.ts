/** What a drill did not test, or had to assume. */
import type { DrillBaseline, FailoverResult } from './drill.ts';

export function listCaveats(
  failovers: readonly FailoverResult[],
  { library, doubt }: DrillBaseline,
): readonly string[] {
  const named = (some: readonly FailoverResult[]): string => some.map(({ name }) => `"${name}"`).join(', ');
  const skipped = named(failovers.filter(({ outcome }) => outcome === 'skipped'));
  const inconclusive = named(
    failovers.filter(({ outcome, rounds }) => outcome === 'inconclusive' && !rounds.at(-1)!.recovered),
  );
  // The doubt of the baseline comes first. Without one, only a clean exit leaves a working application in doubt.
  const exitedCleanly = named(
    failovers.filter(
      ({ outcome, rounds }) => doubt === null && outcome === 'inconclusive' && rounds.at(-1)!.recovered,
    ),
  );
  return [
    ...(skipped === ''
      ? []
      : [`Skipped because the application does not consume from a shared queue: ${skipped}.`]),
    ...(inconclusive === ''
      ? []
      : [`Inconclusive because the cluster itself did not recover: ${inconclusive}.`]),
    ...(exitedCleanly === ''
      ? []
      : [
          `The application exited without a failure code in ${exitedCleanly}, and only worked again because the drill restarted it. ` +
            'Restart=on-failure would not. Reconnect, or exit with a code other than 0.',
        ]),
    ...(doubt === null
      ? []
      : [
          `The drill cannot confirm that the application recovers, because ${doubt}. ` +
            'Pass a --message that it processes every time.',
        ]),
    ...listLibraryCaveats(library.name, failovers),
  ];
}

/** The drill knows only the name that a connection reports, and that matters only for the advice. */
function listLibraryCaveats(library: string, failovers: readonly FailoverResult[]): readonly string[] {
  if (failovers.some(({ remedy }) => remedy !== null))
    return [
      `The advice assumes that you use ${library} directly. A framework built on it reports the same name.`,
    ];
  const needsAdvice = failovers.some(({ outcome }) => outcome === 'not_recovered');
  return library === '' && needsAdvice
    ? ['The client did not identify its library, so the advice is generic.']
    : [];
}
