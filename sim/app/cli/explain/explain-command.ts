/** `watership explain`: prints a rule or a hazard, searches by words, lists scenarios or runs the gallery. */
import { lookUp, UnknownRuleError } from '../../../catalog/rules/registry.ts';
import { isPatchRelease } from '../../../catalog/versions/find-known-bugs.ts';
import { command } from '../../../output/document/blocks.ts';
import { formatCommandLine } from '../../../engine/replay.ts';
import { describeEntry, describeEvidence, ENTRY_COLUMNS } from '../../../commands/explain/document.ts';
import { describeReleaseBugs } from '../../../commands/explain/known-bugs.ts';
import {
  describeScenarioOverview,
  describeScenarios,
  findScenarios,
} from '../../../commands/explain/list-scenarios.ts';
import { describeNameEntry, findNameEntries } from './names.ts';
import { describeMatches, isCatalogWord } from '../../../commands/explain/search.ts';
import { listHazardScenarioPaths, isNamedAfter } from '../../../commands/gallery/hazard-demos.ts';
import type { CommandContext, ParsedArguments } from '../command.ts';
import { galleryOptions } from '../shared-options.ts';
import { ExitCode, UsageError } from '../../shared/errors.ts';
import { printOut } from '../print-blocks.ts';
import type { Terminal } from '../terminal.ts';
import { toFirstRelease } from '../../../catalog/versions/old-releases/releases.ts';

/** Letters and then a number, such as `MIR-16`, `haz8` or `HAZ4-Q-1`. */
const ID_SHAPE = /^[a-z][a-z\d-]*?[-_]?\d+$/i;

export async function explainCommand(given: ParsedArguments, context: CommandContext): Promise<ExitCode> {
  const { operands, options } = given;
  const { terminal } = context;
  checkCombination(options);
  if (options.gallery === true)
    return (await import('./gallery-command.ts')).runGalleryCommand(given, context);
  if (options.scenarios === true) {
    printScenarios(given, terminal);
    return ExitCode.held;
  }
  const asked = operands.join(' ').trim();
  if (asked === '')
    throw new UsageError('ID or WORD is missing', 'for example: watership explain poison message');
  if (isPatchRelease(toFirstRelease(asked))) {
    printOut(terminal, describeReleaseBugs(toFirstRelease(asked), options.all === true), {
      proseColumns: ENTRY_COLUMNS,
    });
    return ExitCode.held;
  }
  try {
    printEntry(lookUp(asked).id, options.evidence === true, terminal);
  } catch (error) {
    if (!(error instanceof UnknownRuleError)) throw error;
    if (ID_SHAPE.test(asked) || options.evidence === true)
      throw new UsageError(
        `unknown rule or hazard "${asked}"`,
        error.suggestions.length > 0
          ? `did you mean ${error.suggestions.join(', ')}?`
          : 'rule ids look like MIR-16, hazard ids like HAZ-8',
      );
    await printMatches(asked, options.all === true, terminal);
  }
  return ExitCode.held;
}

/** A name may be an ordinary word too, such as `memory`. It may have a subject, as in `no_confirms:shop`. */
async function printMatches(asked: string, showsAll: boolean, terminal: Terminal): Promise<void> {
  const name = asked.replace(/:\S+$/, '');
  const entries = await findNameEntries(name);
  const searches = entries.length === 0 || isCatalogWord(asked);
  printOut(terminal, [
    entries.map(describeNameEntry),
    searches && describeMatches(asked.split(/\s+/), showsAll),
  ]);
}

function checkCombination(options: ParsedArguments['options']): void {
  const shared = 'scenarios' in options ? ['all', 'json'] : [];
  const isGiven = (name: string): boolean => name in options && !shared.includes(name);
  const [mode, other] = ['gallery', 'scenarios', 'evidence', 'all'].filter(isGiven);
  if (other !== undefined) throw new UsageError(`--${mode} and --${other} cannot be combined`);
  const stray = Object.keys(galleryOptions).find(isGiven);
  if (stray !== undefined && mode !== 'gallery')
    throw new UsageError(`--${stray} needs --gallery${stray === 'json' ? ' or --scenarios' : ''}`);
}

function printScenarios({ operands, options }: ParsedArguments, terminal: Terminal): void {
  if (options.json === true)
    for (const { file, name, description } of findScenarios(operands))
      terminal.out(`${JSON.stringify({ file, name, description })}\n`);
  else if (operands.length > 0 || options.all === true) printOut(terminal, describeScenarios(operands));
  else printOut(terminal, describeScenarioOverview());
}

function printEntry(id: string, showsEvidence: boolean, terminal: Terminal): void {
  const demo = listHazardScenarioPaths().find((file) => isNamedAfter(file, id));
  const seeIt = demo !== undefined && command('See it', formatCommandLine(['run', demo]));
  printOut(terminal, describeEntry(id, seeIt, showsEvidence && describeEvidence(id)), {
    proseColumns: ENTRY_COLUMNS,
  });
}
