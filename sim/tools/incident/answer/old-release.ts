/** What the answer adds if the logs are those of a release that is older than any model. */
import { ADVISED_SERIES } from '../../../catalog/versions/releases.ts';
import { describeKnownBugs } from '../../../output/words/known-bugs.ts';
import type { LogReport } from './report-data.ts';

const EVENTS_OF_FAILURES = {
  node_failure: /^nodedown|^rabbit_down/,
  partition: /partition|^autoheal|paused/,
  autoheal: /^autoheal/,
  pause_minority: /paused/,
};

/** `events` are the kinds of the logged events, and `queueTypes` the types of the queues that they name. */
export function addOldRelease(
  report: LogReport,
  release: string | undefined,
  events: readonly string[],
  queueTypes: readonly string[],
): LogReport {
  const hasLogged = (kinds: RegExp): boolean => events.some((event) => kinds.test(event));
  const bugs = describeKnownBugs(release, {
    types: queueTypes,
    // Classic queues write lines only if they have mirrors.
    settings: [{ 'ha-mode': 'all' }],
    failures: Object.entries(EVENTS_OF_FAILURES).flatMap(([failure, kinds]) =>
      hasLogged(kinds) ? failure : [],
    ),
    hasExclusiveQueue: false,
    hasDirectReply: false,
  });
  if (bugs.length === 0) return report;
  const { headline, caveats } = report;
  const doThis =
    `${headline.doThis} To be rid of the known bugs, upgrade to RabbitMQ ${ADVISED_SERIES}.`.trim();
  return { ...report, headline: { ...headline, doThis }, caveats: [...caveats, ...bugs] };
}
