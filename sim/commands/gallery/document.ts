/** The gallery: each hazard, plus its configurations if it misbehaved or few hazards were asked for. */
import type { ExhibitCell, GalleryReport, HazardDemo } from '../../output/report-data/gallery.ts';
import { nameConfigurations } from '../../output/words/configuration-names.ts';
import { formatCounted, formatNumber } from '../../text/phrases.ts';
import { toExcerpt } from '../../text/printable.ts';
import type { Hazard } from '../../catalog/rules/registry.ts';
import { versions } from '../../catalog/versions/versions.ts';
import {
  aside,
  type Blocks,
  code,
  column,
  command,
  field,
  figure,
  firstScreen,
  flatten,
  group,
  only,
  paragraph,
  strong,
  table,
  TERMINAL,
  tint,
} from '../../output/document/blocks.ts';
import type { Document, Tone } from '../../output/document/document.ts';

/** Up to this many hazards are all shown with their configurations. */
const IN_FULL_MAX = 3;
const ID_CHARACTERS = 'HAZ4-Q-10'.length;

/** The most severe first. */
export const PROBLEMS: Readonly<Record<Hazard['kind'], { readonly words: string; readonly tone: Tone }>> = {
  loss: { words: 'confirmed messages lost', tone: 'lost' },
  'loss-by-design': { words: 'lost by design', tone: 'lost' },
  duplicate: { words: 'duplicates', tone: 'duplicated' },
  reorder: { words: 'out of order', tone: 'unsure' },
  stall: { words: 'stalled or unavailable', tone: 'stalled' },
};

export function describeGallery(report: GalleryReport): Document {
  const { demos, missing, version } = report;
  return {
    title: 'Hazard gallery',
    subtitle: `simulated: RabbitMQ ${versions[0]!.name} to ${versions.at(-1)!.name}`,
    footer: `Watership ${version}. These results are simulated, and identical on every machine for the same files, seeds and version.`,
    blocks: flatten(
      only('page', introduce(report), figure('hazards')),
      only(
        TERMINAL,
        demos.map((demo) => describeDemo(demo, demos.length <= IN_FULL_MAX)),
        group(
          missing.map(({ id, title }) =>
            paragraph([tint('bad', 'missing'), `  ${id}  ${title}: no scenario demonstrates it`]),
          ),
          paragraph(sumUp(report)),
        ),
      ),
    ),
  };
}

function introduce({ demos, missing }: GalleryReport): Blocks {
  const wrong = demos.filter(({ held }) => !held).length + missing.length;
  const problems = Object.entries(PROBLEMS).flatMap(([kind, { words }]) => {
    const count = demos.filter(({ hazard }) => hazard.kind === kind).length;
    return count === 0 ? [] : [`${words} (${count})`];
  });
  const all = formatCounted(demos.length + missing.length, 'hazard');
  return firstScreen(
    wrong > 0 && { kind: 'alert', label: '', text: `${wrong} of ${all} did not behave as documented.` },
    {
      kind: 'verdict',
      label: formatCounted(demos.length, 'hazard'),
      tone: wrong > 0 ? 'bad' : 'fault',
      text: `${formatCounted(demos.length, 'way')} to lose, duplicate or delay messages.`,
    },
    paragraph(`By impact: ${problems.join(', ')}.`),
    field(
      'Method',
      'Each hazard has a minimal scenario, which runs with and without the setting that prevents it.',
    ),
    field('Do this', [
      { text: 'Search the list for the features and settings that you use.', style: 'lead' },
    ]),
    aside(figure('example')),
    figure('example over time'),
  );
}

function describeDemo(demo: HazardDemo, isOneOfFew: boolean): Blocks {
  const { hazard, held, cells, file } = demo;
  const names = nameConfigurations(cells.map(({ values }) => values));
  const rows = [
    { mark: held ? { text: '✓' } : tint('unsure', '✗'), cells: [hazard.id, [strong(hazard.title)]] },
    { cells: ['', stateEffect(demo)] },
  ];
  const configurations = group(
    code([[tint('muted', file)]]),
    cells.map((cell, nth) => describeCell(cell, cells.length === 1 ? 'as written' : names[nth]!)),
  );
  return [
    { kind: 'table', columns: [{ ...column('text'), characters: ID_CHARACTERS }, column('prose')], rows },
    only(isOneOfFew || !held ? TERMINAL : 'full', configurations),
  ];
}

/** How often the hazard showed, how many messages it hit, and what prevents it. */
function stateEffect({ hazard, cells, prevented }: HazardDemo): string {
  const bad = cells.filter(({ wanted }) => wanted);
  const shown = bad.reduce((sum, cell) => sum + cell.shown, 0);
  const seeds = bad.reduce((sum, cell) => sum + cell.seeds, 0);
  const range = formatMessageRange(bad);
  const messages = range === null ? '' : `, affecting ${range} ${range === '1' ? 'message' : 'messages'}`;
  const ways = hazard.preventedBy.replaceAll('`', '');
  const prevention =
    prevented === null
      ? 'No setting prevents it.'
      : `${prevented ? 'Prevented' : 'Not always prevented'} by ${ways}.`;
  return `Occurred in ${formatNumber(shown)} of ${formatCounted(seeds, 'run')}${messages}. ${prevention}`;
}

/** The messages that a hazard affected in a run: `100` or `287 to 421`; null if it affects none. */
export function formatMessageRange(cells: readonly ExhibitCell[]): string | null {
  const least = Math.min(...cells.map(({ messagesMin }) => messagesMin));
  const most = Math.max(...cells.map(({ messagesMax }) => messagesMax));
  if (most <= 0) return null;
  return least === most ? formatNumber(most) : `${formatNumber(least)} to ${formatNumber(most)}`;
}

function describeCell(cell: ExhibitCell, name: string): Blocks {
  const { wanted, byChance, held, shown, seeds, plainSentence, failures, replayCommand } = cell;
  const occurs = byChance ? 'intermittent' : 'occurs';
  const label = tint(held ? 'fault' : 'unsure', wanted ? occurs : 'prevented');
  const columns = [{ ...column('text'), characters: 'intermittent'.length }, column('prose')];
  const notes = [
    ...(plainSentence === '' ? [] : [toExcerpt(plainSentence, 200)]),
    ...failures.map(
      ({ line, expected, observed }) =>
        `line ${line}: expected ${toExcerpt(expected, 120)}, observed ${toExcerpt(String(observed), 120)}`,
    ),
  ];
  return [
    table(columns, [[[label], `${shown} of ${seeds}  ${name}`], ...notes.map((note) => ['', note])]),
    !held && command('Rerun', replayCommand),
  ];
}

function sumUp({ demos, missing }: GalleryReport): string {
  const wrong = demos.filter(({ held }) => !held).length;
  const unpreventable = demos.filter(({ prevented }) => prevented === null).length;
  const parts = [`${formatCounted(demos.length, 'hazard')} demonstrated in a simulated cluster`];
  if (wrong > 0) parts.push(`${wrong} did not behave as expected`);
  if (unpreventable > 0) parts.push(`${unpreventable} cannot be prevented by any setting`);
  if (missing.length > 0) parts.push(`${missing.length} without a scenario`);
  return `${parts.join('; ')}.`;
}
