/**
 * Reads the mutants of the repository. A mutant is a line of the engine with a replacement that breaks one rule, and
 * the test that notices. The tables of mutants lie beside the engine, which stays unchanged.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { z } from 'zod';
import { idPattern } from '../../sim/catalog/rules/registry.ts';
import { CLAIMS_FOLDER } from '../ha-semantics/claims.ts';

const mutantFolder = 'test/mutants';

const mutant = z.strictObject({
  /** The rule that the mutant breaks. Absent if RabbitMQ has no such rule, as for remedies. */
  rule: z
    .string()
    .regex(new RegExp(`^${idPattern}$`))
    .optional(),
  /** The wrong behaviour of the mutated engine, in words: `promotes the youngest mirror`. */
  breaks: z.string().min(10),
  /** The claim in scenarios/ha-semantics that fails with the mutant, as `GROUP/NAME`. It can replace `noticed_by`. */
  claim: z.string().optional(),
  file: z.string().startsWith('sim/'),
  /** The original code. It occurs exactly once in the file; differences in white space do not count. */
  original: z.string().min(1),
  replacement: z.string(),
  /** The test that fails with the mutant: its file and a part of its full name. */
  noticed_by: z.strictObject({ file: z.string().endsWith('.test.ts'), test: z.string().min(1) }).optional(),
  /** The reason why no test can notice the mutant. Only given without `noticed_by`. */
  survives: z.string().min(20).optional(),
  /** True if the test is so fast that `npm run test:long` also runs this mutant. */
  quick: z.boolean().default(false),
});

export interface Mutant {
  /** The file of the chapter and the behaviour: `mir/promotes-the-youngest-mirror`. */
  readonly name: string;
  readonly rule: string | null;
  readonly breaks: string;
  /** The file of the claim that fails with it. */
  readonly claimFile: string | null;
  readonly file: string;
  readonly original: string;
  readonly replacement: string;
  readonly noticedBy: { readonly file: string; readonly test: string } | null;
  readonly survives: string | null;
  readonly quick: boolean;
}

/** All mutants, chapter by chapter. Throws ZodError if a table has the wrong form. */
export function readMutants(): readonly Mutant[] {
  return readdirSync(mutantFolder)
    .filter((file) => file.endsWith('.yaml'))
    .toSorted()
    .flatMap((file) =>
      z
        .array(mutant)
        .parse(parse(readFileSync(`${mutantFolder}/${file}`, 'utf8')))
        .map(({ rule, claim, noticed_by, survives, ...one }) => ({
          ...one,
          rule: rule ?? null,
          name: `${file.replace('.yaml', '')}/${one.breaks.toLowerCase().replace(/[^a-z0-9]+/g, '-')}`,
          claimFile: claim === undefined ? null : locateClaim(claim),
          noticedBy: noticed_by ?? (claim === undefined ? null : findClaimTest(claim)),
          survives: survives ?? null,
        })),
    );
}

function locateClaim(claim: string): string {
  return `${CLAIMS_FOLDER}/${claim}.yaml`;
}

function findClaimTest(claim: string): Mutant['noticedBy'] {
  const test = `${locateClaim(claim)} the scenario meets its expectations`;
  return { file: 'test/bundled/networks.scenarios.test.ts', test };
}

/** The text for a noticed mutant in the tables of evidence. */
export function brokenText(breaks: string, noticedBy: NonNullable<Mutant['noticedBy']>): string {
  return `${breaks}: noticed by ${noticedBy.file}: ${noticedBy.test}`;
}

/** The places in a source where the mutant's original stands. Any amount of white space matches any other. */
function findOccurrences({ original }: Mutant, source: string): readonly { index: number; length: number }[] {
  const words = original.trim().split(/\s+/);
  const pattern = words
    .map((word) => word.replace(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`))
    .join(String.raw`\s+`);
  return [...source.matchAll(new RegExp(pattern, 'g'))].map((match) => ({
    index: match.index,
    length: match[0].length,
  }));
}

/** The source with the mutant in it. Throws if the original does not stand exactly once in the source. */
export function mutated(mutant: Mutant, source: string): string {
  const places = findOccurrences(mutant, source);
  const [place] = places;
  if (place === undefined || places.length > 1)
    throw new Error(`${mutant.name}: its original occurs ${places.length} times in ${mutant.file}`);
  return source.slice(0, place.index) + mutant.replacement.trim() + source.slice(place.index + place.length);
}
