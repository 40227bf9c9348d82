// Declares for the catalogue everything that belongs to the sharing of money.
import { allWithoutFacts } from '../framework/fact-table';
import type { Kind } from '../framework/kind';
import { sharingOut } from './aggregate';
import * as sharingOutEvents from './events';
import { sharingOutProposals } from './proposals';
import { sharingOutRefusals } from './refusals';
import { sharingOutProcess } from './settlement';

export const sharingOutKind: Kind = {
  refusals: ['Sharing money out', sharingOutRefusals],
  aggregates: [sharingOut],
  topic: 'MONEY',
  events: sharingOutEvents,
  facts: allWithoutFacts(sharingOutEvents),
  proposals: sharingOutProposals,
  process: sharingOutProcess,
};
