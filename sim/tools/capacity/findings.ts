/** The answer of `capacity` as findings, which an audit ranks with those of other features. */
import type { Rounds } from '../../runner/rounds.ts';
import { createSkippedFinding, type Finding, rankFindings } from '../../analysis/result/finding.ts';
import { listClusters } from '../../scenario/clusters.ts';
import { quoteFew } from '../../text/phrases.ts';
import type { ModelledCluster } from '../rules/index.ts';
import { buildAnswer, type CapacityAnswer, type CapacityVerdict, findLateCatchUp } from './answer.ts';
import { assess, type Assessment } from './assess.ts';
import { suggestFlags, guessSentence } from './caveats.ts';
import { type CapacityOptions, readQuestion } from './request.ts';
import { buildSetup } from './setup.ts';
import { describeCatchUp, formatForecast, formatLength } from './words.ts';

const OUTAGE = 'consumer_outage';
const CRITICAL: ReadonlySet<CapacityVerdict> = new Set(['dropped', 'out_of_memory', 'disk_full']);

/** Tests an outage of the consumers, one hour by default. Nothing is run if the answer would rest on guesses. */
export function* listCapacityFindings(
  cluster: ModelledCluster,
  options: CapacityOptions = {},
): Rounds<readonly Finding[], unknown> {
  if (listClusters(cluster.model.load().nodes).length > 1)
    return [skipOutage('The scenario has several clusters.')];
  const question = readQuestion({ ...options, consumersAway: options.consumersAway ?? '1h' });
  const setup = buildSetup(cluster, question);
  if (setup.guesses.length > 0) {
    const flags = suggestFlags(setup.guesses).join(', ');
    return [
      skipOutage(`${guessSentence(setup.guesses)} Run "watership capacity"${flags && ` with ${flags}`}.`),
    ];
  }
  const assessment = yield* assess(setup, question);
  return listFindings(assessment, buildAnswer(assessment));
}

function skipOutage(reason: string): Finding {
  return createSkippedFinding('capacity', OUTAGE, `Consumer downtime was not checked. ${reason}`);
}

export function listFindings(assessment: Assessment, worded: CapacityAnswer): readonly Finding[] {
  return rankFindings([buildOutageFinding(assessment, worded), ...listCatchUpFindings(assessment)]);
}

function buildOutageFinding(
  { question, outage, setup }: Assessment,
  { answer, verdict, hazard, also, needs }: CapacityAnswer,
): Finding {
  const { sentence: headline, why, do_this: advice } = answer;
  if (verdict === 'estimate') return skipOutage(`${guessSentence(setup.guesses)} ${headline} ${why}`);
  if (verdict === 'not_checked' || outage === null) return skipOutage(`${headline} ${why}`);
  const isLossy = verdict === 'dropped' || verdict === 'rejected';
  const hasFailed =
    isLossy || verdict === 'possible' || (verdict !== 'headroom' && outage.asItIs.troubles.length > 0);
  const premise =
    hasFailed && question.awayS !== null
      ? `Consumers cannot safely be away for ${formatLength(question.awayS)}. `
      : '';
  return {
    feature: 'capacity',
    kind: outage.firstLoss === null && !isLossy ? OUTAGE : 'outage_drops',
    status: hasFailed ? 'failed' : 'passed',
    severity: CRITICAL.has(verdict) ? 'critical' : 'warning',
    message: premise + headline,
    location: null,
    hazard,
    evidence: [why, ...also, needs, ...answer.caveats].filter((sentence) => sentence !== ''),
    fix:
      hasFailed && advice !== null
        ? { summary: advice.sentence, lines: advice.lines, tested: advice.gain !== '' }
        : null,
  };
}

function listCatchUpFindings(assessment: Assessment): readonly Finding[] {
  const { outage, setup } = assessment;
  const late =
    outage === null || setup.guesses.includes('rate') ? undefined : findLateCatchUp(assessment, outage);
  if (late === undefined) return [];
  const { needed, queues } = late;
  return [
    {
      feature: 'capacity',
      kind: 'catch_up',
      status: 'failed',
      severity: 'warning',
      message: describeCatchUp(late, true),
      location: null,
      hazard: null,
      evidence: [`The backlog is that of a downtime of ${formatForecast(outage!.backlogS)}.`],
      fix: needed && {
        summary: `Run ${needed.consumers} consumers on ${quoteFew(queues, 'queues')}.`,
        lines: [],
        tested: true,
      },
    },
  ];
}
