/** Checks each link of a causal chain against the journal, and each of its settings against the scenario's file. */
import type { Chain, ChainLink } from '../../sim/analysis/result/chain.ts';
import type { JournalEvent, RunRecording } from './recording.ts';
import type { Violation } from './violation.ts';
import type { RunAnswer } from '../../sim/analysis/result/answer.ts';
import { sumCounts } from '../../sim/analysis/result/damage-shares.ts';
import { jobOutcomes } from '../../sim/analysis/result/job-outcomes.ts';
import { isSystem } from '../../sim/analysis/result/service-tree.ts';
import type { ServiceGraph } from '../../sim/analysis/result/services.ts';

const KEY_LINKS_MAX = 5;

/** Records whose clauses have numbers that no field of the link repeats. */
const WITH_SIZES: ReadonlySet<string> = new Set(['alarm_cause', 'resource_exhausted']);

/** True if the link is a record that the journal can vouch for. Other links are checked by their text. */
export function isRecorded({ kind }: ChainLink, recording: RunRecording): boolean {
  return !WITH_SIZES.has(kind) && (kind.startsWith('wait_') || recording.events(kind).length > 0);
}

export function checkChain({ links }: Chain, recording: RunRecording): readonly Violation[] {
  const keys = links.filter(({ key }) => key).length;
  const tooLong = {
    kind: 'why is too long',
    claim: `${keys} links`,
    problem: `at most ${KEY_LINKS_MAX} fit`,
  };
  return [
    ...(keys > KEY_LINKS_MAX ? [tooLong] : []),
    ...links.flatMap((link) =>
      [findRecordProblem(link, recording), findSettingProblem(link, recording)].flatMap((problem) =>
        problem === null ? [] : { kind: `false link: ${link.kind}`, claim: link.text, problem },
      ),
    ),
  ];
}

/** The last line of "Why" counts a part of the very messages that its headline counts. */
export function checkShare(answer: RunAnswer, services?: ServiceGraph): readonly Violation[] {
  const share = answer.chain?.share;
  const effect = answer.lead;
  // A headline of loss counts all lost messages, whether or not they were confirmed.
  const whole = effect?.column === 'lost' ? (readHeadlineCount(answer) ?? effect.count) : effect?.count;
  const count =
    isSystem(services) && effect
      ? (readHeadlineCount(answer) ?? findRowCount(services, share?.of) ?? whole)
      : whole;
  if (share === undefined || count === undefined || (share.of === count && share.messages <= count))
    return [];
  return [
    { kind: 'false share', claim: `${share.messages} of ${share.of}`, problem: `the effect has ${count}` },
  ];
}

/** With several subscribers, the headline counts one of them. That of a short outage counts nothing. */
function readHeadlineCount({ statements }: RunAnswer): number | undefined {
  const count = /([\d,]+) (?:of [\d,]+|poison) /.exec(statements[0]?.text ?? '')?.[1];
  return count === undefined ? undefined : Number(count.replaceAll(',', ''));
}

/** `count`, if a service has that much damage of one outcome or in one place. */
function findRowCount({ nodes }: ServiceGraph, count: number | undefined): number | undefined {
  return nodes
    .flatMap(({ own }) =>
      own.flatMap((damage) => [
        damage.count,
        sumCounts(own.filter(({ outcome }) => outcome === damage.outcome)),
      ]),
    )
    .find((each) => each === count);
}

/** Each outcome in a row of the tree is one problem of that size, and its causes add up to no more. */
export function checkPlaces(
  { problems }: RunAnswer,
  services: ServiceGraph | undefined,
): readonly Violation[] {
  if (!isSystem(services)) return [];
  return services.nodes.flatMap(({ name, own }) =>
    jobOutcomes.flatMap((outcome) => {
      const { size = 0, causes = [] } = problems.find(({ key }) => key === `${outcome}:${name}`) ?? {};
      const traced = causes.reduce((sum, { count = 0 }) => sum + count, 0);
      const ofRow = sumCounts(own.filter((each) => each.outcome === outcome));
      if (size === ofRow && traced <= ofRow) return [];
      return {
        kind: 'false place',
        claim: `${size} ${outcome} at "${name}", ${traced} of them with a cause`,
        problem: `its row has ${ofRow}`,
      };
    }),
  );
}

function findRecordProblem(link: ChainLink, recording: RunRecording): string | null {
  const { kind, actor, time, fault } = link;
  const isNow = ({ timeUs }: { readonly timeUs: number }): boolean => timeUs === Math.round(time * 1_000_000);
  if (kind === 'copy_ended') {
    const hasEnded = recording.copies.some(({ queue, endings }) => queue === actor && endings.some(isNow));
    return hasEnded ? null : `no message ended in "${actor}" at ${time} s`;
  }
  if (!isRecorded(link, recording)) return null;
  if (kind.startsWith('wait_')) {
    const waits = recording
      .events('wait_began')
      .filter(
        ({ fields }) =>
          `wait_${fields['kind']}` === kind && [actor, `client-${actor}`].includes(String(fields['subject'])),
      );
    // A link about a delay has the time at which the delay was over.
    const ends = waits.length > 0 && kind === 'wait_reconnect' ? recording.events('wait_ended') : [];
    return [...waits, ...ends].some(isNow) ? null : `"${actor}" has no such wait at ${time} s`;
  }
  // A node gives up a silent peer when their connection times out, and logs that later.
  if (kind === 'nodedown' && hasEndedSilence(actor, isNow, recording)) return null;
  const events = recording.events(kind).filter(isNow);
  if (kind === 'fault_began') {
    const isStep = events.some(
      ({ fields }) => fault === undefined || Math.abs(Number(fields['line'])) === fault.line,
    );
    return isStep ? null : `line ${fault?.line} has no step at ${time} s`;
  }
  return events.some((event) => hasActor(event, actor, recording))
    ? null
    : `the journal has no such record of "${actor}" at ${time} s`;
}

function hasEndedSilence(
  node: string,
  isNow: (event: JournalEvent) => boolean,
  recording: RunRecording,
): boolean {
  const silences = recording
    .events('wait_began')
    .filter(({ fields }) => fields['kind'] === 'silence' && fields['subject'] === node);
  const hasTimedOut = recording
    .events('nodedown')
    .some(({ fields }) => fields['node'] === node && fields['reason'] === 'net_tick_timeout');
  const ends = recording.events('wait_ended').filter(isNow);
  return (
    hasTimedOut && ends.some(({ fields }) => silences.some(({ number }) => number === fields['explains']))
  );
}

/** A client's record names the proxy, and the link the node behind it. */
function hasActor({ fields }: JournalEvent, actor: string, recording: RunRecording): boolean {
  const isBehindProxy = (): boolean =>
    recording
      .events('proxy_session')
      .some((session) => session.fields['proxy'] === fields['node'] && session.fields['server'] === actor);
  const isProxy = recording.scenario.proxies.some(({ name }) => name === actor);
  const isBrokerReply = Number(fields['code']) > 0;
  return isBrokerReply && isProxy ? false : Object.values(fields).includes(actor) || isBehindProxy();
}

function findSettingProblem(
  { settings, timers = [] }: ChainLink,
  { scenario: { source } }: RunRecording,
): string | null {
  const lines = source.text.split('\n');
  // In a block, the key of a list or a map is on the line before its value.
  const wrong = [...settings, ...timers].find(({ key, line }) => {
    const written = line === null ? null : lines.slice(Math.max(0, line - 2), line).join();
    return written?.includes(key.split('.').at(-1)!) === false;
  });
  return wrong === undefined ? null : `line ${wrong.line} does not set ${wrong.key}`;
}
