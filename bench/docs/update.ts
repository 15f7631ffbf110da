/**
 * `npm run docs:update [-- --no-screenshots] [-- NAME...]` regenerates whatever the documentation quotes from the
 * program: command output, lists, the tables of partitions and claims, the index of scenarios, screenshots and other
 * images. NAME selects pages by a part of their path. Exits with 1 if a page could not be followed; the other pages are still
 * updated.
 */
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import path from 'node:path';
import process, { stderr, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import pMap from 'p-map';
import { CLAIMS_PAGE, fillClaimsTable } from '../ha-semantics/release-table.ts';
import { launchChromium } from '../shared/chromium.ts';
import { fillLists } from './lists.ts';
import { manualPages } from './pages.ts';
import { fillPartitionTable, PARTITION_GUIDE } from './partition-table.ts';
import { program } from './program.ts';
import { drawRecordedPicture, RECORDED_PICTURES } from './real-and-simulated.ts';
import { REPLAY_IMAGE, replaySvg } from './replay.ts';
import { formatResultSchema, RESULT_SCHEMA } from './result-schema.ts';
import { formatScenarioIndex, SCENARIO_INDEX } from './scenario-index.ts';
import { takeScreenshots } from './screenshots.ts';
import { walkthroughs, Workspace } from './transcripts.ts';

const { values, positionals: names } = parseArgs({
  options: { 'no-screenshots': { type: 'boolean', default: false } },
  allowPositionals: true,
});

const isSelected = (file: string): boolean => names.length === 0 || names.some((name) => file.includes(name));

function update(file: string, text: string): void {
  if (readFileSync(file, 'utf8') === text) return;
  writeFileSync(file, text);
  stdout.write(`Updated ${file}\n`);
}

for (const page of manualPages.filter(isSelected)) update(page, fillLists(readFileSync(page, 'utf8')));
if (isSelected(PARTITION_GUIDE))
  update(PARTITION_GUIDE, fillPartitionTable(readFileSync(PARTITION_GUIDE, 'utf8')));
if (isSelected(CLAIMS_PAGE)) update(CLAIMS_PAGE, fillClaimsTable(readFileSync(CLAIMS_PAGE, 'utf8')));
if (isSelected(SCENARIO_INDEX)) update(SCENARIO_INDEX, formatScenarioIndex());
if (isSelected(RESULT_SCHEMA)) update(RESULT_SCHEMA, formatResultSchema());
if (isSelected(REPLAY_IMAGE)) update(REPLAY_IMAGE, replaySvg());
for (const { image, stem } of RECORDED_PICTURES)
  if (isSelected(image)) update(image, await drawRecordedPicture(stem));

const browser = values['no-screenshots'] ? null : await launchChromium();
if (browser === null && !values['no-screenshots'])
  throw new Error('Screenshots need Chromium. Install it, or pass --no-screenshots.');

const scratch = realpathSync(mkdtempSync(path.join(tmpdir(), 'watership-docs-')));
const selected = walkthroughs().filter((pages) => pages.some(isSelected));
await pMap(selected, followPages, { concurrency: availableParallelism() });
await browser?.close();
rmSync(scratch, { recursive: true, force: true });

async function followPages(pages: readonly string[], index: number): Promise<void> {
  try {
    const workspace = new Workspace(path.join(scratch, `${index}`), program);
    for (const page of pages) {
      update(page, await workspace.follow(page));
      if (browser === null) continue;
      for (const image of await takeScreenshots(browser, page, workspace.folder))
        stdout.write(`Wrote ${image}\n`);
    }
  } catch (error) {
    stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
    process.exitCode = 1;
  }
}
