/**
 * The alternative spellings in the JSON Schema and the reference. As patterns, editors accept but do not offer
 * them.
 */
import type * as z from 'zod';
import { formatKeyPath } from '../spelling/normalise.ts';
import { QUANTITY_SPELLINGS } from '../values/quantity-spellings.ts';
import { LanguageSection } from '../spelling/section.ts';
import {
  ANCHOR_HOLDER,
  FLAG_SPELLINGS,
  KEY_SPELLINGS,
  OTHER_NODE_NAME,
  PAUSE_LINE,
  STEP_SPELLINGS,
  VALUE_SPELLINGS,
} from '../values/spellings.ts';
import type { Data } from '../text/document.ts';
import { formatFlowValue } from '../text/flow-text.ts';
import { NODE_NAME } from '../values/values.ts';

type SchemaPart = z.core.JSONSchema.BaseSchema;

const FLAG = { type: ['boolean', 'string'], pattern: `^(${[...FLAG_SPELLINGS.keys()].join('|')})$` };

/** Top-level values as `haproxy.cfg` and `rabbitmq.conf` have them. */
const PASTED_FORMS: Readonly<Record<string, SchemaPart>> = {
  proxies: { anyOf: [{ type: 'string' }, { type: 'array', contains: { type: 'string' } }] },
  cluster_partition_handling: { type: 'string', pattern: '^pause_if_all_down$' },
};

/** Widens the part of the JSON Schema that was generated from `schema`. */
export function allowSpellings(schema: z.core.$ZodType, part: SchemaPart): void {
  if (part.type === 'boolean' && part.const === undefined) Object.assign(part, FLAG);
  if (typeof part.pattern === 'string') part.pattern = widenPattern(part.pattern);
  const isSection = (name: string): boolean =>
    LanguageSection.named(name).schemas.some((each) => each._zod.def === schema._zod.def);
  const { properties } = part;
  if (properties === undefined) return;
  if (isSection('')) allowTopLevelForms(part, properties);
  if (isSection('chaos'))
    part.patternProperties = Object.fromEntries(
      [...STEP_SPELLINGS].map(([key, meanings]) => [
        `^${key}$`,
        { anyOf: meanings.map(({ verb }) => properties[verb] as SchemaPart) },
      ]),
    );
  for (const { sections, under, key, means, values, unit } of KEY_SPELLINGS) {
    if (under !== undefined || !sections.some(isSection)) continue;
    const usual =
      unit === undefined ? properties[means] : { anyOf: [properties[means], { type: 'integer' }] };
    const written = values?.map(([value]) => value);
    const type = written?.includes(true) ? FLAG : written && { enum: written };
    part.patternProperties = { ...part.patternProperties, [`^${key}$`]: (type ?? usual) as SchemaPart };
    if (!part.required?.includes(means)) continue;
    part.required = part.required.filter((each) => each !== means);
    part.allOf = [...(part.allOf ?? []), { anyOf: [{ required: [means] }, { required: [key] }] }];
  }
}

function widenPattern(source: string): string {
  const others = source.startsWith(NODE_NAME.source)
    ? [OTHER_NODE_NAME]
    : QUANTITY_SPELLINGS.filter(({ quantity }) => quantity.pattern.source === source).map(
        ({ pattern }) => pattern,
      );
  return [...others.map((pattern) => pattern.source), source].join('|');
}

function allowTopLevelForms(root: SchemaPart, properties: NonNullable<SchemaPart['properties']>): void {
  root.patternProperties = { [ANCHOR_HOLDER.source]: {}, [PAUSE_LINE.source]: {} };
  for (const [key, usual] of Object.entries(properties as Record<string, SchemaPart>)) {
    const other = LanguageSection.root.enter(key).isOptionalList
      ? { type: 'null' }
      : VALUE_SPELLINGS.find(({ sections }) => sections.includes(key))?.schema;
    const others = [other, PASTED_FORMS[key]].filter((each) => each !== undefined);
    if (others.length > 0) properties[key] = { description: usual.description, anyOf: [usual, ...others] };
  }
}

/** Rows for the reference: where, the alternative, and the spelling of the manual. */
export function listSpellingRows(): readonly (readonly string[])[] {
  const code = (texts: readonly string[]): string => texts.map((text) => `\`${text}\``).join(', ');
  const formatPairs = (key: string, values?: readonly Data[]): string =>
    code(values?.map((value) => `${key}: ${formatFlowValue(value)}`) ?? [key]);
  return [
    ...QUANTITY_SPELLINGS.map(({ quantity, examples, respell }) => [
      `a ${quantity.name}`,
      code(examples),
      code(examples.map(respell)),
    ]),
    ...VALUE_SPELLINGS.map(({ sections, example, respell }) => [
      code(sections),
      code([String(example)]),
      code([formatFlowValue(respell(example)!)]),
    ]),
    ...[...STEP_SPELLINGS].map(([key, meanings]) => [
      '`chaos`',
      code([key]),
      meanings
        .map(({ verb, grace }) => `\`${verb}\`${grace ? ` with \`grace: ${grace}\`` : ''}`)
        .join('; for a client, '),
    ]),
    ...KEY_SPELLINGS.map((each) => [
      each.sections.includes('') ? 'the top level' : code(each.sections),
      formatPairs(
        formatKeyPath(each),
        each.values?.map(([written]) => written),
      ),
      formatPairs(
        each.means,
        each.values?.map(([, means]) => means),
      ),
    ]),
  ];
}
