/** A place in the scenario language with the spellings that apply there. Each is derived from the schema once. */
import * as z from 'zod';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { getElementSchema, getShape, unwrap } from '../checks/schema-keys.ts';
import { scenario } from '../schema/scenario.ts';
import type { Data, Path } from '../text/document.ts';
import { QUANTITY_SPELLINGS, respellQuantity } from '../values/quantity-spellings.ts';
import { FLAG_SPELLINGS, KEY_SPELLINGS, type KeySpelling, VALUE_SPELLINGS } from '../values/spellings.ts';

type Respell = (value: unknown) => Data | undefined;

export class LanguageSection {
  static readonly root = new LanguageSection('', [scenario], true);

  /** The forms that a value may have. */
  readonly schemas: readonly z.core.$ZodType[];
  readonly keys: ReadonlySet<string>;
  readonly keySpellings: readonly KeySpelling[];
  private readonly valueSpellings: readonly Respell[];
  /** Null stands for the entries of a list, and for the keys that users choose. */
  private readonly children = new Map<string | null, LanguageSection>();

  private constructor(
    readonly name: string,
    readonly declared: readonly z.core.$ZodType[],
    private readonly isKey: boolean,
  ) {
    this.schemas = declared.flatMap(unwrap);
    this.keys = new Set(this.schemas.flatMap((each) => Object.keys(getShape(each))));
    this.keySpellings = KEY_SPELLINGS.filter(
      (each) => each.sections.includes(name) && this.keys.has(each.means),
    );
    this.valueSpellings = [
      ...VALUE_SPELLINGS.filter(({ sections }) => isKey && sections.includes(name)).map(
        ({ respell }) => respell,
      ),
      ...this.schemas.flatMap(listTypeSpellings),
    ];
  }

  static at(path: Path): LanguageSection {
    return path.reduce((section, step) => section.enter(step), LanguageSection.root);
  }

  /** The section with this name. For a list of maps, it is that of the entries. */
  static named(name: string): LanguageSection {
    return (name === '' ? [] : name.split('.')).reduce((section, key) => {
      const inner = section.enter(key);
      return inner.keys.size === 0 && inner.enter(0).keys.size > 0 ? inner.enter(0) : inner;
    }, LanguageSection.root);
  }

  enter(step: Path[number]): LanguageSection {
    const key = typeof step === 'string' && this.keys.has(step) ? step : null;
    return getOrInsert(this.children, key, () => {
      const elements = this.schemas.flatMap((each) => getElementSchema(each) ?? []);
      if (key === null) return new LanguageSection(this.name, elements, false);
      const values = this.schemas.flatMap((each) => getShape(each)[key] ?? []);
      return new LanguageSection(this.name === '' ? key : `${this.name}.${key}`, values, true);
    });
  }

  /** Whether this is a top-level list such as `chaos`, all of whose entries may be commented out. */
  get isOptionalList(): boolean {
    const [only, other] = this.schemas;
    return (
      this.isKey &&
      !this.name.includes('.') &&
      !other &&
      only?._zod.def.type === 'array' &&
      this.enter(0).keys.size > 0
    );
  }

  /** The value in the engine's units; undefined if it does not fit the schema. */
  parse(value: Data): unknown {
    const results = this.declared.map((schema) => z.safeParse(schema, value, { jitless: true }));
    return results.find(({ success }) => success)?.data;
  }

  /** The usual spelling of a scalar; undefined if it has that already, or is invalid. */
  respell(value: unknown): Data | undefined {
    if (value === null) return this.isOptionalList ? [] : undefined;
    // Where text is valid too, as in rabbitmq.conf or a header, `off` is text.
    if (typeof value === 'string' && FLAG_SPELLINGS.has(value) && this.parse(value) !== undefined)
      return undefined;
    for (const respell of this.valueSpellings) {
      const usual = respell(value);
      if (usual !== undefined && usual !== value) return usual;
    }
    return undefined;
  }
}

function listTypeSpellings({ _zod: { def } }: z.core.$ZodType): readonly Respell[] {
  if (def.type === 'boolean') return [(value) => FLAG_SPELLINGS.get(value)];
  const patterns = (def.checks ?? []).map((check) => (check._zod.def as { pattern?: RegExp }).pattern);
  const quantity = QUANTITY_SPELLINGS.find((each) => patterns.includes(each.quantity.pattern))?.quantity;
  return quantity
    ? [(value) => (typeof value === 'string' ? respellQuantity(quantity, value) : undefined)]
    : [];
}
