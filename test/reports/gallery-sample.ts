/**
 * A gallery's report for tests, with every kind of demo, successful and failed. A text of the test's choice stands
 * wherever the text of a scenario file can stand.
 */
import type { HazardDemo, ExhibitCell, GalleryReport } from '../../sim/output/report-data/gallery.ts';
import { getHazard } from '../../sim/catalog/rules/registry.ts';

/** The sample. `text` is put before every string that comes from a scenario file. */
export function sampleGallery(text = ''): GalleryReport {
  const cell = (change: Partial<ExhibitCell>): ExhibitCell => ({
    values: { [`${text}policies.ha-all.definition.ha-sync-mode`]: `${text}manual` },
    wanted: true,
    byChance: false,
    seeds: 8,
    shown: 8,
    messagesMin: 100,
    messagesMax: 100,
    rules: ['MIR-18'],
    sentence: `${text}rabbit2 was promoted: 100 messages lost, confirmed (HAZ-3, MIR-18, at 10.1 s).`,
    plainSentence: `${text}rabbit2 was promoted: 100 messages lost, confirmed.`,
    held: true,
    failures: [],
    replayCommand: `npx watership run ${text}HAZ-03.yaml`,
    ...change,
  });
  const clear = cell({
    values: { [`${text}policies.ha-all.definition.ha-sync-mode`]: `${text}automatic` },
    wanted: false,
    shown: 0,
    messagesMin: 0,
    messagesMax: 0,
    rules: [],
    sentence: '',
    plainSentence: '',
  });
  const demo = (id: string, change: Partial<HazardDemo>): HazardDemo => ({
    hazard: getHazard(id),
    file: `${text}scenarios/hazards/HAZ-03-a-mirror.yaml`,
    description: `${text} ${id}. A mirror with \`ha-mode: all\` is promoted (MIR-18).`,
    cells: [cell({}), clear],
    shown: true,
    prevented: true,
    held: true,
    ...change,
  });
  const leaking = {
    ...clear,
    shown: 3,
    held: false,
    failures: [{ line: 9, expected: `${text}HAZ-8 does not show`, observed: `${text}7 lost by PAR-26` }],
  };
  return {
    version: '0.1.0',
    demos: [
      demo('HAZ-3', {}),
      demo('HAZ-8', { cells: [cell({}), leaking], prevented: false, held: false }),
      demo('HAZ-41', { cells: [cell({ values: {} })], prevented: null }),
      demo('HAZ-52', {
        cells: [
          cell({ messagesMin: 0, messagesMax: 0, sentence: '', plainSentence: '', rules: ['PAR-8'] }),
          clear,
        ],
      }),
      demo('HAZ-70', { cells: [cell({ byChance: true, shown: 3, messagesMin: 0 }), clear] }),
    ],
    missing: [getHazard('HAZ-1')],
  };
}
