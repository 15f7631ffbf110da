/** `watership explain --gallery`. */
import type { GalleryReport } from '../../../output/report-data/gallery.ts';
import { pointToFile } from '../../../output/document/blocks.ts';
import { describeGallery } from '../../../commands/gallery/document.ts';
import { gallery, GALLERY_SEEDS_MAX } from '../../../commands/gallery/gallery.ts';
import { listHazardScenarioPaths } from '../../../commands/gallery/hazard-demos.ts';
import { callFeature } from '../call-feature.ts';
import type { CommandContext, ParsedArguments } from '../command.ts';
import { describeDefect, ExitCode } from '../../shared/errors.ts';
import { parseReportOption, readWholeNumber } from '../options.ts';
import { guardOutputs } from '../../shared/output-file.ts';
import { readOutputOptions, present } from '../presenter.ts';

export function runGalleryCommand(
  { operands, options }: ParsedArguments,
  context: CommandContext,
): Promise<ExitCode> {
  const { terminal, debug } = context;
  const request = {
    hazards: operands,
    seeds: readWholeNumber(options, 'seeds', 1, GALLERY_SEEDS_MAX) ?? undefined,
  };
  const flags = readOutputOptions(options);
  // The page has only one form, but `--report static=FILE` is accepted as for `run`.
  const output = { ...flags, report: parseReportOption(flags.report).report };
  return guardOutputs(async (open) => {
    const page = open(output.report, 'result', listHazardScenarioPaths());
    const result = await callFeature((run) => gallery(request, run), output, context);
    const { passed, data, brokenRuns } = result;
    for (const { error, rerun } of brokenRuns)
      terminal.err(describeDefect(error, rerun?.() ?? null, debug, terminal.paintErr));
    const document = describeGallery(data);
    const views = {
      data: toJsonLines(data),
      document: { ...document, blocks: [...document.blocks, pointToFile('Report', page?.path ?? null)] },
      page: () => callFeature((run) => result.report(run), output, context),
    };
    await present(views, output, terminal, page);
    if (brokenRuns.length > 0) return ExitCode.defect;
    return passed ? ExitCode.held : ExitCode.failed;
  });
}

function toJsonLines({ demos, missing }: GalleryReport): readonly object[] {
  return [
    ...demos.map(({ hazard, ...rest }) => ({ hazard: hazard.id, title: hazard.title, ...rest })),
    ...missing.map(({ id, title }) => ({ hazard: id, title, missing: true })),
  ];
}
