// Declares for the catalogue everything that belongs to the sharing of money.
import { defineKind } from '../framework/kind';
import { sharingOut } from './aggregate';
import * as sharingOutEvents from './events';
import { sharingOutFacts } from './facts';
import { sharingOutProposals } from './proposals';
import { sharingOutRefusals } from './refusals';
import { sharingOutProcess } from './settlement';

export const sharingOutKind = defineKind({
  refusals: ['Sharing money out', sharingOutRefusals],
  aggregates: [sharingOut],
  topic: 'MONEY',
  events: sharingOutEvents,
  facts: sharingOutFacts,
  proposals: sharingOutProposals,
  process: sharingOutProcess,
});
