/** The sections of a scenario that loads its definitions file, instead of repeating it. */
import { isRoutingType } from '../../../rabbitmq/broker/routing/exchange.ts';
import { readRoutingType } from './definition-routes.ts';
import type { DraftSection } from './draft.ts';
import { DraftRow } from './row.ts';

/** What a scenario says about a queue that no export does. */
const STARTING_STATE = ['declare_on', 'members', 'backlog'];

/** The draft must have been settled. Rows that it refused stay, as comments. */
export function toLoadedSections(
  sections: readonly DraftSection[],
  exported: ReadonlySet<DraftRow>,
  file: string,
): readonly DraftSection[] {
  const remark =
    'An entry below replaces that of the same name in this file, unless it has "imported: true".';
  const shortened = sections.map((section) => ({
    ...section,
    rows: section.rows.flatMap((row) =>
      exported.has(row) && row.isActive ? shorten(section.key, row) : row,
    ),
  }));
  const place = sections.findIndex(({ key }) => key === 'vhosts');
  return shortened.toSpliced(place, 0, {
    key: null,
    remarks: [remark],
    rows: [DraftRow.setting('definitions', file)],
  });
}

function shorten(list: string | null, row: DraftRow): readonly DraftRow[] {
  const { data, remarks } = row;
  // Only a scenario's own exchange of a plugin's type gets a stand-in, and only its own virtual host can lack a limit.
  if (list === 'exchanges' && !isRoutingType(readRoutingType(data))) return [row];
  if (list === 'vhosts' && remarks.length > 0) return [row];
  if (list !== 'queues') return remarks.map((remark) => DraftRow.comment(remark));
  const pick = (keys: readonly string[]) =>
    Object.fromEntries(Object.entries(data).filter(([key]) => keys.includes(key)));
  const amendment = DraftRow.fromList({
    ...pick(['name', 'vhost']),
    imported: true,
    ...pick(STARTING_STATE),
  });
  for (const remark of remarks) amendment.remark(remark);
  return [amendment];
}
