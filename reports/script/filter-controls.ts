/** The menus that narrow the page to one queue or one client. Affected ones come first. */
import { formatCounted } from '../../sim/text/phrases.ts';
import type { ChartData } from '../views/chart-data.ts';
import { listAffectedNames } from '../views/filter.ts';
import { element } from './dom.ts';
import { type ChartFilter, isOfKind, NO_FILTER, passesFilter } from '../outcomes/select.ts';
import type { MessageSelection } from '../outcomes/words.ts';

export class FilterControls {
  readonly element: HTMLElement;
  private readonly selects: Readonly<Record<keyof ChartFilter, HTMLSelectElement>>;

  constructor(data: ChartData, changed: (filter: ChartFilter) => void) {
    const queue = createSelect('queue', data.queues, listAffectedNames(data, 'queue'));
    const client = createSelect('client', data.clients, listAffectedNames(data, 'client'));
    this.selects = { queue, client };
    const hasUnprocessed = data.timelines.groups.some((group) => isOfKind(group, 'unprocessed'));
    const selection: MessageSelection = { kind: 'unprocessed' };
    const list =
      hasUnprocessed &&
      element('button', { type: 'button', 'data-messages': JSON.stringify(selection) }, 'List unprocessed');
    this.element = element('div', { class: 'filters' }, queue, client, list);
    for (const [facet, select] of Object.entries(this.selects))
      select.addEventListener('change', () => {
        // A client and a queue that have nothing in common would show nothing but zeros.
        const both = { queue: queue.value, client: client.value };
        const isShared = data.timelines.groups.some((group) => passesFilter(group, both));
        changed(isShared ? both : { ...NO_FILTER, [facet]: select.value });
      });
  }

  show(filter: ChartFilter): void {
    for (const facet of ['queue', 'client'] as const) {
      const select = this.selects[facet];
      // An address may name something that this run does not have. The menu must still show why the rows are empty.
      if (![...select.options].some(({ value }) => value === filter[facet]))
        select.append(createOption(filter[facet]));
      select.value = filter[facet];
    }
  }
}

function createSelect(noun: string, all: readonly string[], affected: readonly string[]): HTMLSelectElement {
  const isAffected = new Set(affected);
  const others = all.filter((name) => !isAffected.has(name));
  const group = (label: string, names: readonly string[]): HTMLElement | false =>
    names.length > 0 && element('optgroup', { label }, ...names.map(createOption));
  return element(
    'select',
    { 'aria-label': `Filter by ${noun}` },
    element('option', { value: '' }, `All ${noun}s`),
    group(formatCounted(affected.length, `affected ${noun}`), affected),
    group(formatCounted(others.length, `${affected.length > 0 ? 'other ' : ''}${noun}`), others),
  );
}

function createOption(name: string): HTMLOptionElement {
  return element('option', { value: name }, name);
}
