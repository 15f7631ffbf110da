/** What the script of a comparison's page reads. Types only. */
import type { RunPictureWords } from '../picture/run-picture.ts';
import type { ChartData } from '../views/chart-data.ts';

export interface ComparisonPageData {
  readonly runs: readonly ChartData[];
  readonly picture: RunPictureWords;
}
