/** The memory and disk of each node. */
import type { RunResult } from '../../analysis/result/result.ts';
import { RESOURCE_COLUMNS, listResourceRemarks, buildResourceRows } from '../words/resource-table.ts';
import { type Blocks, countRest, numberTable, only, paragraph, TERMINAL } from './blocks.ts';

const NODES_SHOWN_MAX = 9;

export function describeResources({ resources, steps }: Pick<RunResult, 'resources' | 'steps'>): Blocks {
  if (resources === undefined) return null;
  const rows = buildResourceRows(resources);
  const headings = ['', ...RESOURCE_COLUMNS];
  return [
    only(
      TERMINAL,
      numberTable(headings, rows.slice(0, NODES_SHOWN_MAX)),
      countRest(rows.length - NODES_SHOWN_MAX, '(see --json)'),
    ),
    only('page', numberTable(headings, rows)),
    listResourceRemarks(resources, steps).map(paragraph),
  ];
}
