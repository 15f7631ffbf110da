/** Generates `scenario-definition.ts` from the schema. Inferred types would make users install zod. */
import type * as z from 'zod';
import { getElementSchema, getShape } from '../checks/schema-keys.ts';
import { scenario } from '../schema/scenario.ts';
import { getDescription, formatDefault } from './type-text.ts';

const HEAD = `// Generated from the schema by \`npm run build\`. Do not edit.

type DefinedValue = string | number | boolean | null | readonly DefinedValue[] | { readonly [key: string]: DefinedValue };
`;

export function generateDefinitionTypes(): string {
  /** The names of the interfaces by their bodies, so that equal maps share one. */
  const interfaces = new Map<string, string>();
  const names = new Set<string>();

  function declareInterface(schema: z.core.$ZodType, wanted: string): string {
    const body = Object.entries(getShape(schema))
      .map(([key, value]) => {
        const name = /^[a-z_]\w*$/i.test(key) ? key : `'${key}'`;
        const type = formatType(value, wanted + toPascalCase(key));
        return `${formatComment(value)}  readonly ${name}${value._zod.optin === undefined ? '' : '?'}: ${type};\n`;
      })
      .join('');
    const known = interfaces.get(body);
    if (known !== undefined) return known;
    let name = schema === scenario ? 'ScenarioDefinition' : wanted;
    for (let nth = 2; names.has(name); nth++) name = `${wanted}${nth}`;
    names.add(name);
    interfaces.set(body, name);
    return name;
  }

  function formatType(schema: z.core.$ZodType, name: string): string {
    return [...new Set(listAlternatives(schema, name))].join(' | ');
  }

  function listAlternatives(schema: z.core.$ZodType, name: string): readonly string[] {
    const { def, values } = schema._zod;
    switch (def.type) {
      case 'optional':
      case 'default':
      case 'prefault':
        return listAlternatives((def as z.core.$ZodOptionalDef).innerType, name);
      case 'nullable':
        return [...listAlternatives((def as z.core.$ZodNullableDef).innerType, name), 'null'];
      case 'pipe':
        return listAlternatives((def as z.core.$ZodPipeDef).in, name);
      case 'union':
        return (def as z.core.$ZodUnionDef).options.flatMap((each) => listAlternatives(each, name));
      case 'enum':
      case 'literal':
        return [...values!].map((value) => (typeof value === 'string' ? `'${value}'` : String(value)));
      case 'array':
        return [`ReadonlyArray<${formatType(getElementSchema(schema)!, name)}>`];
      case 'tuple':
        return [
          `readonly [${(def as z.core.$ZodTupleDef).items.map((each) => formatType(each, name)).join(', ')}]`,
        ];
      case 'record':
        return [`{ readonly [key: string]: ${formatType(getElementSchema(schema)!, name)} }`];
      case 'object':
        return [declareInterface(schema, name)];
      case 'string':
      case 'number':
      case 'boolean':
      case 'null':
        return [def.type];
      default:
        return ['DefinedValue'];
    }
  }

  declareInterface(scenario, 'Defined');
  const declarations = [...interfaces].map(
    ([body, name]) => `${name === 'ScenarioDefinition' ? 'export ' : ''}interface ${name} {\n${body}}\n`,
  );
  return [HEAD, ...declarations].join('\n');
}

function formatComment(schema: z.core.$ZodType): string {
  const usual = formatDefault(schema);
  const parts = [getDescription(schema), usual === undefined ? undefined : `(default: ${usual})`];
  const text = parts.filter((part) => part !== undefined).join(' ');
  return text === '' ? '' : `  /** ${text.replaceAll('*/', '*\\/')} */\n`;
}

function toPascalCase(key: string): string {
  return key.replaceAll(/(?:^|[^a-z\d]+)([a-z\d])/gi, (_, letter: string) => letter.toUpperCase());
}
