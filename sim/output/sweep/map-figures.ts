/** The cells of a map as figures: the messages lost and the longest outage, as in `243 / 132 s`. */
import type { LengthRow } from '../../analysis/result/length-map.ts';
import type { AnyScorecard } from '../../analysis/result/measured-run.ts';
import {
  classifyMapCell,
  listShownOutcomes,
  type MapOutcome,
  readMapOutcome,
  type ScoredCell,
} from '../../analysis/sweep/map-outcomes.ts';
import { formatNumber } from '../../text/phrases.ts';
import { formatScorecardCell } from '../scorecard/scorecard-table.ts';
import { formatLength } from '../scorecard/scorecard-words.ts';
import { explainMapWord, formatMapCell, MAP_OUTCOMES } from './map-outcomes.ts';

/** The worst first. The word replaces an outage without an end, and `!` follows any other outage. */
const ENDINGS = ['down', 'partitioned', 'stuck', 'stalled'] as const satisfies readonly MapOutcome[];

type MapEnding = (typeof ENDINGS)[number];

const ENDING_CLAUSES: Readonly<Record<MapEnding, string>> = {
  down: 'a node or queue stays down',
  partitioned: 'the cluster stays partitioned',
  stuck: 'messages stay stuck',
  stalled: 'a client does not recover',
};

function findEnding(scorecard: AnyScorecard): MapEnding | undefined {
  return ENDINGS.find((each) => readMapOutcome(each, scorecard));
}

/** If messages were put at risk, dropped or parked rather than lost, the cell says so: `12 dropped`. */
function formatMessages(scorecard: AnyScorecard): string {
  const outcome = classifyMapCell({ scorecard });
  const more = scorecard.unconfirmed > 0 ? '+' : '';
  if (outcome === 'at_stake') return `${formatNumber(scorecard.atStake!)}${more} at risk`;
  if (outcome === 'dropped' || outcome === 'parked')
    return `${formatNumber(scorecard[outcome])}${more} ${outcome}`;
  return formatScorecardCell([scorecard], 'lost').text + more;
}

/** `isTight` leaves out the spaces around the slash, for a map that is otherwise too wide. */
export function formatCellFigures(cell: ScoredCell, isTight = false): string {
  if (!cell) return formatMapCell(cell);
  const { scorecard } = cell;
  const ending = findEnding(scorecard);
  const outage = formatScorecardCell([scorecard], 'outage', (seconds) => formatLength(Math.round(seconds)));
  const ofOutage = isEndless(scorecard) ? MAP_OUTCOMES[ending!].word : outage.text + (ending ? '!' : '');
  return [formatMessages(scorecard), ofOutage].join(isTight ? '/' : ' / ');
}

function isEndless({ outage }: AnyScorecard): boolean {
  return outage.end === 'never';
}

/** A sentence for each sign or word in the cells of these rows. */
export function listFigureNotes(rows: readonly LengthRow[]): readonly string[] {
  const scorecards = rows.flatMap(({ cells }) => cells.flatMap((cell) => cell?.scorecard ?? []));
  const shown = listShownOutcomes(rows);
  const listEndings = (some: readonly AnyScorecard[]): readonly MapEnding[] =>
    ENDINGS.filter((ending) => some.some((each) => findEnding(each) === ending));
  const marked = listEndings(scorecards.filter((each) => !isEndless(each))).map(
    (each) => ENDING_CLAUSES[each],
  );
  return [
    scorecards.some(({ unconfirmed }) => unconfirmed > 0) && '+ further messages unconfirmed.',
    shown.includes('at_stake') && `At risk: ${MAP_OUTCOMES.at_stake.meaning}.`,
    ...listEndings(scorecards.filter(isEndless)).map(explainMapWord),
    marked.length > 0 && `!: after that outage, ${marked.join(', or ')}.`,
    rows.some(({ cells }) => cells.includes(null)) && explainMapWord('unknown'),
    shown.includes('not_run') && explainMapWord('not_run'),
  ].filter((text): text is string => Boolean(text));
}
