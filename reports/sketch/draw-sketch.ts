/** Draws the cluster of a sketch. Runs in Node and in page scripts. */
import { formatMoment } from '../../sim/text/phrases.ts';
import type { Html } from '../page/markup.ts';
import { renderClusterFigure } from '../replay/cluster-picture.ts';
import type { RunSketch } from './sketch.ts';

/** `title` says which run it is. */
export function renderSketchPicture({ cluster, atUs }: RunSketch, title = ''): Html {
  const moment = formatMoment(Math.floor(atUs / 1_000_000));
  return renderClusterFigure(
    cluster,
    `${title === '' ? 'At' : `${title} at`} ${moment}. ${cluster.description}`,
  );
}
