/** Reporter that reads like a specification: each file's description and checks, then the same end as `default`. */
import path from 'node:path';
import { describeClaim } from '../../../../commands/test/claims-document.ts';
import { describeInvalidFile, describeTestRun } from '../../../../commands/test/document.ts';
import type { CaseReport } from '../../../../commands/test/report.ts';
import { isGood } from '../../../../commands/test/wording.ts';
import { group, paragraph, strong } from '../../../../output/document/blocks.ts';
import { toPrintable } from '../../../../text/printable.ts';
import { BUG_NOTICE } from '../../../shared/errors.ts';
import type { MakeReporter } from '../reporter.ts';

export const makeClaims: MakeReporter = ({ print, quiet }) => {
  let open: { readonly file: string; readonly cases: CaseReport[] } | null = null;
  let shownFolder = '.';
  /** A file is printed once all its cells have ended, below the name of its folder. */
  const close = (): void => {
    if (open !== null && !(quiet && open.cases.every(isGood))) {
      const { dir, base } = path.parse(toPrintable(open.file));
      const folder = dir || '.';
      print([
        folder !== shownFolder && group(paragraph([strong(`${folder}/`)])),
        describeClaim(base, open.cases),
      ]);
      shownFolder = folder;
    }
    open = null;
  };
  return {
    fileInvalid: (file) => {
      close();
      print(group(describeInvalidFile(file)));
    },
    caseEnded: (file, report) => {
      if (open?.file !== file) close();
      (open ??= { file, cases: [] }).cases.push(report);
    },
    ended: (report, durations) => {
      close();
      print(describeTestRun(report, durations, BUG_NOTICE));
    },
  };
};
