/** What a drill did not test, or had to assume. */
import type { DrillBaseline, FailoverResult } from './drill.ts';

export function listCaveats(
  failovers: readonly FailoverResult[],
  { library, work }: DrillBaseline,
): readonly string[] {
  const named = (outcome: FailoverResult['outcome']): string =>
    failovers.flatMap((each) => (each.outcome === outcome ? [`"${each.name}"`] : [])).join(', ');
  const skipped = named('skipped');
  const inconclusive = named('inconclusive');
  return [
    ...(skipped === ''
      ? []
      : [`Skipped because the application does not consume from a shared queue: ${skipped}.`]),
    ...(inconclusive === ''
      ? []
      : [`Inconclusive because the cluster itself did not recover: ${inconclusive}.`]),
    ...(work.hasUncheckedOutput
      ? [
          work.publishes
            ? 'Publishing was only partly checked: the application used an exchange or routing key after the first test message, but not after the second. The loss of that output may go unnoticed.'
            : 'Publishing was not checked: the application published after the first test message, but not after the second.',
        ]
      : []),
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
