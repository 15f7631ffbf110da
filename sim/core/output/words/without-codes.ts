/** Sentences without the codes of rules and hazards, for places where nobody can look a code up. */
import { idPattern } from '../../../model/catalog/rules/registry.ts';

const REFERENCE = new RegExp(String.raw` \([^()]*(?:${idPattern})[^()]*\)`, 'g');
const CODE = new RegExp(String.raw`(?:, (?:mind )?| )?(?:${idPattern})`, 'g');

/** Leaves out references such as `(HAZ-8, PAR-26, at 56.4 s)`, and codes that stand alone. */
export function stripCodes(sentence: string): string {
  return sentence.replaceAll(REFERENCE, '').replaceAll(CODE, '');
}
