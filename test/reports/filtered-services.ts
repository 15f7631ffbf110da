/** Filters a report by each service, and compares its key figures, lists and CSV files with the JSON. */
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { follow } from '../../bench/shared/opened.ts';
import type { ServiceGraph, ServiceNode } from '../../sim/analysis/result/services.ts';

interface ShownList {
  /** The sum of its table, and the lines of its CSV file. */
  readonly listed: number;
  readonly lines: readonly string[];
  readonly file: string;
}

interface ShownFilter {
  readonly figures: Readonly<Record<string, number>>;
  readonly lists: Readonly<Record<'button' | 'unprocessed' | 'duplicated', ShownList>>;
}

const READ_FILTER = `(async () => {
  let blob, file;
  URL.createObjectURL = (saved) => ((blob = saved), 'blob:');
  HTMLAnchorElement.prototype.click = function () { file = this.download; };
  const read = (element) => Number(/\\d+/.exec(element?.textContent.replaceAll(',', '') ?? '')?.[0] ?? -1);
  const open = async (selector) => {
    [blob, file] = [undefined, ''];
    document.querySelector(selector)?.click();
    const card = document.querySelector('dialog[open]');
    card?.querySelector('.message-list button')?.click();
    const listed = [...(card?.querySelectorAll('td.n') ?? [])].reduce((sum, cell) => sum + read(cell), 0);
    card?.close();
    return { listed, file, lines: (await blob?.text())?.split('\\n').slice(1, -1) ?? [] };
  };
  const figure = (name) => read(document.querySelector('.figure-' + name + ' .value'));
  const due = read(document.querySelector('.figure-processed :last-child'));
  return {
    figures: { due, processed: figure('processed'), unprocessed: figure('unprocessed'), duplicated: figure('duplicated') },
    lists: {
      button: await open('.run-timelines .filters button'),
      unprocessed: await open('.figure-unprocessed button'),
      duplicated: await open('.figure-duplicated button'),
    },
  };
})()`;

/** What the CSV has after the root, for each message. It reads the JSON without the product's own selectors. */
function listExpected(nodes: readonly ServiceNode[], wantsDuplicates: boolean): readonly string[] {
  return nodes
    .flatMap(({ name, kind, own, inherited }) =>
      [
        ...own
          .filter(({ place }) => wantsDuplicates || kind === 'publisher' || place !== 'publish')
          .map((each) => ({ ...each, origin: name })),
        ...inherited,
      ]
        .filter(
          ({ outcome }) =>
            !['queued', 'intended'].includes(outcome) && (outcome === 'duplicates') === wantsDuplicates,
        )
        .flatMap(({ outcome, origin, count }) =>
          Array.from({ length: count }, () => `${outcome},${origin},${name}`),
        ),
    )
    .toSorted();
}

export async function checkFilters(
  page: Page,
  graph: ServiceGraph,
  roots: ReadonlySet<string>,
): Promise<void> {
  const checkList = ({ listed, lines }: ShownList, expected: readonly string[]): void => {
    expect(listed).toBe(expected.length);
    expect(lines.map((line) => line.slice(line.indexOf(',') + 1)).toSorted()).toEqual(expected);
    expect(lines.filter((line) => !roots.has(line.split(',')[0]!))).toEqual([]);
  };
  const unowned = graph.queues.map(({ name, own }) => ({
    ...graph.nodes[0]!,
    name,
    kind: 'publisher' as const,
    own,
    inherited: [],
  }));
  checkList(
    (await page.evaluate<ShownFilter>(READ_FILTER)).lists.button,
    listExpected([...graph.nodes, ...unowned], false),
  );
  const subscribers = graph.nodes.filter(({ kind }) => kind === 'subscriber');
  const files: string[] = [];
  for (const client of new Set(subscribers.flatMap(({ workloads }) => workloads))) {
    await follow(page, `client=${encodeURIComponent(client)}`);
    const { figures, lists } = await page.evaluate<ShownFilter>(READ_FILTER);
    const nodes = subscribers.filter(({ workloads }) => workloads.includes(client));
    const sum = (key: 'due' | 'processed'): number => nodes.reduce((total, node) => total + node[key], 0);
    const [missed, repeated] = [listExpected(nodes, false), listExpected(nodes, true)];
    expect({ client, ...figures }).toEqual({
      client,
      due: sum('due'),
      processed: sum('processed'),
      unprocessed: missed.length,
      duplicated: repeated.length,
    });
    checkList(lists.button, missed);
    checkList(lists.unprocessed, missed);
    checkList(lists.duplicated, repeated);
    files.push(...[lists.unprocessed.file, lists.duplicated.file].filter(Boolean));
  }
  expect(new Set(files).size).toBe(files.length);
}
