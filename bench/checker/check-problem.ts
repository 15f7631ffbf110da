/** Checks that an answer omits no impact, and that it begins with the worst. */
import type { RunAnswer } from '../../sim/analysis/result/answer.ts';
import type { WaitCauseKind } from '../../sim/analysis/result/result.ts';
import type { JobGroup } from '../../sim/analysis/result/work.ts';
import { countJobs } from './check-work.ts';
import type { RunRecording } from './recording.ts';
import { type UncertainSpan, spansOf } from './spans.ts';
import type { Violation } from './violation.ts';
import { nameHeadline } from '../../sim/output/words/headline-kinds.ts';

/** A client that waits this long has an outage, which rules out a green answer. */
const OUTAGE_US = 10_000_000;
/** An outage is serious if it lasts this long, or never ends. */
const SERIOUS_US = 60_000_000;

/** What a problem that can be a headline says. */
interface StatedDamage {
  readonly key: string;
  readonly kinds: readonly string[];
  readonly groups: readonly JobGroup[];
  readonly hasStall: boolean;
}

interface ProvenImpact {
  readonly kind: string;
  readonly text: string;
  readonly isSerious?: boolean;
  readonly isStatedBy: (effect: StatedDamage) => boolean;
}

/** A cluster or queue that is down implies that its clients wait. */
const OUTAGES: readonly string[] = [
  'cluster_down',
  'queue_down',
  'cluster_split',
  'node_down',
] satisfies WaitCauseKind[];

/** The impacts that the journal proves, the worst first. */
function listProblems(recording: RunRecording): readonly ProvenImpact[] {
  const { work } = recording.run.result;
  const listJobProblems = (
    state: 'gone' | 'refused' | 'processed_repeatedly',
    alsoBy = '',
  ): readonly ProvenImpact[] => {
    const count = countJobs(recording, state).min - (state === 'gone' ? work.intended : 0);
    const isStatedBy = ({ groups, kinds }: StatedDamage): boolean =>
      groups.some((group) => group.state === state) || kinds.includes(alsoBy);
    return count > 0 ? [{ kind: `jobs ${state}`, text: `${count} jobs ${state}`, isStatedBy }] : [];
  };
  const listClientImpacts = (
    kind: string,
    isMeant: (span: UncertainSpan) => boolean,
    kinds: readonly string[],
  ): readonly ProvenImpact[] => {
    const outages = spansOf(recording).filter((span) => isMeant(span) && span.certainUs >= OUTAGE_US);
    const [worst] = outages.toSorted(
      (a, b) => Number(b.isOpen) - Number(a.isOpen) || b.certainUs - a.certainUs,
    );
    if (worst === undefined) return [];
    const length = `${(worst.certainUs / 1_000_000).toFixed(1)} s${worst.isOpen ? ', to the end' : ''}`;
    const text = `${kind} (${worst.kind}: ${[...new Set(worst.names)].join(', ')}) for at least ${length}`;
    return [
      {
        kind,
        text,
        isSerious: worst.isOpen || worst.certainUs >= SERIOUS_US,
        isStatedBy: (effect) =>
          [...OUTAGES, ...kinds].some((each) => effect.kinds.includes(each)) ||
          (worst.isUnrouted === true &&
            (effect.kinds.includes('partitioned') ||
              effect.groups.some(({ reason }) => reason === 'unroutable'))),
      },
    ];
  };
  // A service that is blocked stops consuming, and is reported as a consumer.
  const isOfPublisher = ({ kind, names }: UncertainSpan): boolean =>
    ['confirm', 'publish', 'blocked'].includes(kind) && recording.clients.get(names[0]!)?.kind === 'publish';
  return [
    ...listJobProblems('gone'),
    ...listClientImpacts('consumer starved', ({ kind }) => kind === 'delivery', [
      'not_consumed',
      'held_back',
      'left_behind',
      'long_wait',
    ]),
    ...listJobProblems('refused', 'not_published'),
    ...listClientImpacts('publisher stalled', isOfPublisher, [
      'not_published',
      'long_wait',
      'refused',
      'unconfirmed_lost',
    ]),
    ...listJobProblems('processed_repeatedly'),
  ];
}

function listStatedDamage({ problems }: RunAnswer, { run }: RunRecording): readonly StatedDamage[] {
  return run.problems.flatMap(({ key, evidence: { groups, waitCauses } }) => {
    const { headline } = problems.find((each) => each.key === key) ?? {};
    const kinds = [headline ? nameHeadline(headline) : '', ...waitCauses.map(({ kind }) => kind)];
    return headline ? { key, kinds, groups, hasStall: waitCauses.length > 0 } : [];
  });
}

export function checkImpact(answer: RunAnswer, recording: RunRecording): readonly Violation[] {
  const { gravity: rating, label, sentence: headline, statements } = answer;
  const effects = listStatedDamage(answer, recording);
  const impacts = listProblems(recording);
  const claim = `${label}: ${headline}`;
  const violation = (what: string, { kind, text }: Pick<ProvenImpact, 'kind' | 'text'>): Violation => ({
    kind: `${what}: ${kind}`,
    claim,
    problem: `the journal has ${text}`,
  });
  const crashes = recording.events('resource_exhausted').filter(({ timeUs }) => timeUs <= recording.endUs);
  const parked = countJobs(recording, 'parked').min - recording.run.result.work.intended;
  if (rating === 'good')
    return [
      ...impacts,
      ...(crashes.length > 0 ? [{ kind: 'crash', text: 'a node that ran out of memory or disk' }] : []),
      ...(parked > 0 && recording.deliveries.some(({ client }) => recording.clients.has(client))
        ? [{ kind: 'jobs parked', text: `${parked} parked jobs` }]
        : []),
    ]
      .slice(0, 1)
      .map((impact) => violation('green headline', impact));
  const [worst] = impacts;
  const isLossFirst =
    worst?.kind !== 'jobs gone' || (effects[0] !== undefined && worst.isStatedBy(effects[0]));
  const inHeadline = effects.filter(({ key }) => statements.some(({ problem }) => problem === key));
  const below = effects.filter((effect) => !inHeadline.includes(effect));
  // A stall with the same cause as the headline's, or a fourth effect, may stand below.
  const hasRoom = inHeadline.length < 3 && inHeadline.every(({ hasStall }) => !hasStall);
  return [
    ...(isLossFirst ? [] : [violation('not the headline', worst)]),
    ...impacts.flatMap((impact) => {
      if (inHeadline.some(impact.isStatedBy)) return [];
      if (!below.some(impact.isStatedBy)) return [violation('omitted', impact)];
      return impact.isSerious === true && hasRoom ? [violation('below the headline', impact)] : [];
    }),
  ];
}
