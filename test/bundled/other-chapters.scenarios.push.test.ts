import { describeShard } from './shards.ts';

describeShard('other-chapters');
