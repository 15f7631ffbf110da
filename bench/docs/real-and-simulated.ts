/** The pictures of `conform` for the recordings in `docs/recordings/`, in the reader's colour scheme. */
import { addColourSchemes } from '../../reports/picture/colours.ts';
import { drawComparisonPicture } from '../../reports/picture/comparison-picture.ts';
import { readPackageVersion } from '../../sim/engine/package.ts';
import { loadFile } from '../../sim/scenario/load.ts';
import { fail } from '../../sim/kernel/invariant.ts';
import { pairTimelines } from '../../sim/tools/conform/compared-lanes.ts';
import { DEFAULT_SEEDS, endAsPlanned, simulateSeeds } from '../../sim/tools/conform/simulate-seeds.ts';
import { readRecording } from '../../sim/tools/conform/stored-recording.ts';
import { describeComparisonPicture } from '../../sim/tools/conform/timelines-document.ts';

export const RECORDED_PICTURES = [
  { image: 'docs/images/real-and-simulated.svg', stem: 'docs/recordings/partition' },
  { image: 'docs/images/real-and-simulated-fixed.svg', stem: 'docs/recordings/partition-fixed' },
] as const;

export async function drawRecordedPicture(stem: string): Promise<string> {
  const scenario = endAsPlanned(loadFile(`${stem}.yaml`)[0]!);
  const recording = readRecording(`${stem}.json`, scenario, fail);
  const seeds = await simulateSeeds(scenario, { seeds: DEFAULT_SEEDS, skipped: 0, observe: null });
  const picture = describeComparisonPicture(pairTimelines(scenario, recording, seeds)!, readPackageVersion());
  return `${addColourSchemes(drawComparisonPicture(picture))}\n`;
}
