/** The data that the script of a sweep's page reads. Types only. */
import type { SelectableRun } from '../page/experiment.ts';
import type { CardsPictureWords } from '../picture/cards-picture.ts';
import type { ChartData } from '../views/chart-data.ts';

export interface SweepPageData {
  /** The run of each cell of the map, by row and then by column; null if it has none. */
  readonly runs: readonly (MapRun | null)[];
  /** The texts of each scenario file and its imports. */
  readonly sources: readonly object[];
  /** The run that the page opens with, as an index into `runs`, and its timelines. */
  readonly selected: number;
  readonly timeline: ChartData;
  /** The timelines of the configurations as written, for the picture and the stack. Empty for one configuration. */
  readonly pictured: readonly ChartData[];
  /** The words of "Copy picture". */
  readonly picture: CardsPictureWords;
}

interface MapRun extends SelectableRun {
  /** An index into `sources`. */
  readonly source: number;
}
