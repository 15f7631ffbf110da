/** The script of the pages about several runs. They share it, because most of it draws lanes. */
import type { ComparisonPageData } from '../sketch/compared-data.ts';
import { addLinkButton, addPictureButton } from './copying.ts';
import { drawRunPicture } from '../picture/run-picture.ts';
import { alignRuns } from '../views/align-runs.ts';
import { buildScene, describeZoom } from '../views/scene.ts';
import { fitStackedRuns } from './fit-timelines.ts';
import { isModern, sayTooOld } from './start-play.ts';
import { getById, readJson } from './dom.ts';
import { startSuitePage } from './suite.ts';
import { startSweepPage } from './sweep.ts';
import { unpackRows } from '../data/rows.ts';

function startComparisonPage(): void {
  const { runs, picture } = unpackRows(readJson('compared-runs')) as ComparisonPageData;
  const stacks = fitStackedRuns(getById('stacked-runs'), runs);
  addPictureButton(() =>
    drawRunPicture(
      alignRuns(runs).map((run, nth) => buildScene(run, stacks[nth]!.scene.fromUs, stacks[nth]!.scene.endUs)),
      {
        ...picture,
        remarks: [...(stacks[0]!.isZoomed ? [describeZoom(stacks[0]!.scene)] : []), ...picture.remarks],
      },
    ),
  );
}

function startPage(): void {
  addLinkButton();
  if (document.getElementById('compared-runs') !== null) startComparisonPage();
  else if (document.getElementById('selected-run') === null) startSuitePage();
  else startSweepPage();
}

if (isModern()) startPage();
else sayTooOld();
