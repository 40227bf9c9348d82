// What the catalogue needs to know about dues and opening lists. They are no joint actions, and give no facts.
import type { Aggregate } from '@jointly/kernel';
import { allWithoutFacts } from '../../framework/fact-table';
import type { Kind } from '../../framework/kind';
import { ProposeCharges } from './charges';
import { CorrectBatch, EditBatchTitle } from './correcting';
import { ApproveBatch, RejectBatch } from './deciding';
import { ProposeDues } from './dues';
import * as batchEvents from './events';
import type { BatchEvent } from './events';
import { ProposeOpeningList } from './opening';
import { batchProposals } from './proposals';
import { batchRefusals } from './refusals';
import { ReverseBatch } from './reversing';
import { batchSettlementProcess } from './settlement';
import { batchCategory, evolveBatches, noBatches, type Batches } from './state';

const batches: Aggregate<Batches, BatchEvent> = {
  category: batchCategory,
  initial: noBatches,
  evolve: evolveBatches,
  commands: [
    ProposeDues,
    ProposeCharges,
    ProposeOpeningList,
    ReverseBatch,
    CorrectBatch,
    EditBatchTitle,
    ApproveBatch,
    RejectBatch,
  ],
};

export const batchKind: Kind = {
  refusals: ['Dues and opening lists', batchRefusals],
  aggregates: [batches],
  topic: 'MONEY',
  events: batchEvents,
  facts: allWithoutFacts(batchEvents),
  proposals: batchProposals,
  process: batchSettlementProcess,
};
