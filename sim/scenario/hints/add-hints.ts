/**
 * Gives hints to the problems of a scenario. Each correction is applied and validated before it is offered. If there
 * is only one, the search goes on in the corrected document, so that the mistakes behind it are reported too.
 */
import { verbs } from '../chaos/verbs.ts';
import type { FileContext } from '../checks/checker.ts';
import { problemLimit, type Problem } from '../problem.ts';
import { workloadKinds } from '../schema/workloads/workload.ts';
import { LanguageSection } from '../spelling/section.ts';
import { isWithin, readPath } from '../text/data-paths.ts';
import {
  type Data,
  isDataMap,
  type Path,
  type SourceDocument,
  toData,
  toList,
  toMap,
} from '../text/document.ts';
import {
  findByName,
  type KeyMeaning,
  listMeanings,
  listReshapings,
  type MistakenKey,
  replaceValue,
} from './candidates.ts';
import { correctData, type Correction, reviseDocument } from './edit.ts';
import {
  describeCorrections,
  describeExample,
  describeMatrix,
  describeUnknownKey,
  describeValue,
  findExplanation,
} from './hint-texts.ts';
import { companions } from '../chaos/verb.ts';
import { GUESSES } from './guesses.ts';

/** Undefined if the document cannot be checked at all. */
type Validate = (document: SourceDocument) => FileContext | undefined;

/** How well a correction fits, the best first. A `partial` one is right in itself, and uncovers other mistakes. */
const FITS = ['whole', 'partial', 'example'] as const;

interface TriedCorrection {
  readonly correction: Correction;
  readonly effect: string | undefined;
  readonly isRelated: boolean;
  readonly fit: (typeof FITS)[number];
  readonly result: FileContext;
}

const TRIES_MAX = 300;
/** Each try validates the whole scenario, so a large one gets fewer. */
const TRIED_CHARACTERS_MAX = 2_000_000;

/** Keys of which a map may have only one. */
const EXCLUSIVE_KEYS: Readonly<Record<string, readonly string[]>> = {
  chaos: Object.keys(verbs),
  workloads: workloadKinds,
};

export function addHints(checked: FileContext, validate: Validate): readonly Problem[] {
  return new HintSearch(checked, validate).run();
}

function identify({ file, line, column, message }: Problem): string {
  return `${file}:${line}:${column}:${message}`;
}

function findPath({ paths }: FileContext, problem: Problem): Path {
  return problem.fault?.kind === 'missing_key' ? problem.fault.path : (paths.get(problem) ?? []);
}

class HintSearch {
  private data: Data;
  private triesLeft: number;

  constructor(
    private checked: FileContext,
    private readonly validate: Validate,
  ) {
    const { document } = checked;
    this.data = toData(document);
    const characters = document.text.length + (document.imported?.text.length ?? 0);
    this.triesLeft = Math.min(TRIES_MAX, TRIED_CHARACTERS_MAX / characters);
  }

  run(): readonly Problem[] {
    const hinted = new Map<string, Problem>();
    const corrected: Problem[] = [];
    while (hinted.size < 2 * problemLimit) {
      const open = this.checked.problems.filter(
        (each) => each.kind === 'invalid' && !hinted.has(identify(each)),
      );
      // An unknown key often causes other problems, such as a missing key.
      const problem = open.find(({ fault }) => fault?.kind === 'unknown_key') ?? open[0];
      if (problem === undefined) break;
      const { hint = problem.hint, result } = this.findHint(problem);
      const answered = { ...problem, ...(hint !== undefined && { hint }) };
      hinted.set(identify(problem), answered);
      if (result === undefined) continue;
      corrected.push(answered);
      // The other keys of the map may have a correction now.
      const map = findPath(this.checked, problem).slice(0, -1).join();
      for (const other of this.checked.problems)
        if (other !== problem && findPath(this.checked, other).slice(0, -1).join() === map)
          hinted.delete(identify(other));
      this.checked = result;
      this.data = toData(result.document);
    }
    return [...corrected, ...this.checked.problems.map((each) => hinted.get(identify(each)) ?? each)];
  }

  private findHint(problem: Problem): { readonly hint?: string | undefined; readonly result?: FileContext } {
    const { names, removed, paths, document } = this.checked;
    if (problem.file === document.imported?.file) return {};
    const path = findPath(this.checked, problem);
    if (problem.fault?.kind === 'missing_key')
      return {
        hint: problem.hint ?? describeExample(path, names) ?? describeExample(path.slice(0, -1), names),
      };
    const isMisshapen = removed.includes(paths.get(problem)!) || path[0] === 'shovels';
    const mistake = this.locateMistake(path);
    const example = path[0] === 'workloads' && path.length > 2 ? undefined : describeExample(path, names);
    const shape = example ?? (mistake && describeValue(mistake));
    const fallback = problem.hint ?? (isMisshapen ? shape : undefined);
    if (mistake === undefined) return { hint: fallback };
    // In the maps whose keys are RabbitMQ's, the checks know the valid ones.
    const isUnknown = problem.fault?.kind === 'unknown_key' && mistake.section.keys.size > 0;
    const explanation = isUnknown ? findExplanation(mistake) : undefined;
    if (explanation !== undefined) return { hint: explanation };
    for (const meanings of [listReshapings(mistake), ...listMeanings(mistake)]) {
      const offers = this.choose(mistake, meanings, isUnknown);
      const [first, second] = offers;
      if (first === undefined) continue;
      const isCertain = second === undefined && first.fit !== 'example';
      return { hint: describeCorrections(mistake, offers), ...(isCertain && { result: first.result }) };
    }
    if (isUnknown) return { hint: describeUnknownKey(mistake) };
    if (!this.isListOfChoices(mistake)) return { hint: fallback };
    // In a step, a list more likely means all of its values at once.
    const first = path[0] === 'chaos' ? fallback : problem.hint;
    return { hint: [first ?? [], describeMatrix(mistake)].flat().join('\n') };
  }

  /** True for several values where one belongs, if each of them would be valid. */
  private isListOfChoices(mistake: MistakenKey): boolean {
    const { map, key, value, section } = mistake;
    const choices = toList(value);
    const takesList =
      section.keys.has(key) && section.enter(key).schemas.some(({ _zod }) => _zod.def.type === 'array');
    if (choices.length < 2 || takesList || map[0] === 'expect' || map[0] === 'matrix' || key === 'name')
      return false;
    return choices.every((choice) => {
      const form = replaceValue(mistake, choice);
      return this.tryCorrection(mistake, form, { forms: [form] }) !== undefined;
    });
  }

  /** Undefined for a key that is not written, or has a missing space after a colon. */
  private locateMistake(path: Path): MistakenKey | undefined {
    const depth = path.findLastIndex((step) => typeof step === 'string');
    const [map, key] = [path.slice(0, depth), String(path[depth])];
    const section = LanguageSection.at(map);
    const value = readPath(this.data, [...map, key]);
    if (value === undefined || key.includes(':')) return undefined;
    return { map, section, key, value, siblings: toMap(readPath(this.data, map)), names: this.checked.names };
  }

  /** The meanings that fit best, each in its first such form. */
  private choose(
    mistake: MistakenKey,
    meanings: readonly KeyMeaning[],
    allowsExamples: boolean,
  ): TriedCorrection[] {
    const tried = meanings.map((meaning) =>
      meaning.forms
        .filter(({ isExample }) => allowsExamples || !isExample)
        .flatMap((form) => this.tryCorrection(mistake, form, meaning) ?? []),
    );
    const [whole = [], partial = [], examples = []] = FITS.map((fit) =>
      tried.flatMap((forms) => forms.find((each) => each.fit === fit) ?? []),
    );
    if (whole.length > 0) return whole;
    return partial.length === 1 || examples.length === 0 ? partial : examples;
  }

  private tryCorrection(
    { map, key, value }: MistakenKey,
    correction: Correction,
    { effect, isRemote, isRelated = false }: KeyMeaning,
  ): TriedCorrection | undefined {
    const edited = correctData(this.data, correction);
    if (edited === undefined || !fitsItsMap(edited.data, correction) || this.triesLeft < 1) return undefined;
    this.triesLeft--;
    const result = this.validate(
      reviseDocument(this.checked.document, this.data, edited.data, [...map, key]),
    );
    if (result === undefined || result.document.spelling!.problems.length > 0) return undefined;
    const inside = result.problems
      .map((problem) => findPath(result, problem))
      .filter((path) => edited.added.some((added) => isWithin(path, added)));
    // The keys in a renamed section have their own hints, but its shape has to be right.
    const isSection = Object.values(correction.adds).every((each) => each === value || Array.isArray(each));
    const mayHaveMistakes =
      isSection && !correction.isExample && !isRemote && [value].flat().every(isDataMap);
    const isInnerKey = (path: Path): boolean =>
      edited.added.some((added) => path.slice(added.length).some((step) => typeof step === 'string'));
    if (inside.length > 0 && !(mayHaveMistakes && inside.every(isInnerKey) && hasKnownKey(edited)))
      return undefined;
    const known = new Set(this.checked.problems.map(identify));
    const uncovers = result.problems.some(
      (each) => !known.has(identify(each)) && isWithin(findPath(result, each), map),
    );
    const fit = inside.length > 0 || uncovers ? 'partial' : 'whole';
    return { correction, effect, isRelated, result, fit: correction.isExample ? 'example' : fit };
  }
}

/** Checks what validation skips while a step or workload has other mistakes. */
function fitsItsMap(data: Data, { target, adds }: Correction): boolean {
  const { name } = LanguageSection.at(target);
  const chosen = (EXCLUSIVE_KEYS[name] ?? []).filter((key) => readPath(data, [...target, key]) !== undefined);
  const needsAction = name === 'chaos' && Object.keys(adds).some((key) => key in companions);
  return chosen.length === 1 || (chosen.length === 0 && !needsAction);
}

/** A map that has nothing in common with a section is better answered with an example. */
function hasKnownKey({ data, added }: { readonly data: Data; readonly added: readonly Path[] }): boolean {
  return added
    .flatMap((path) => [path, [...path, 0]])
    .some((path) => {
      const { keys, name } = LanguageSection.at(path);
      const written = keys.size === 0 ? [] : Object.keys(toMap(readPath(data, path)));
      return written.some((key) => keys.has(key) || findByName(GUESSES[name], key) !== undefined);
    });
}
