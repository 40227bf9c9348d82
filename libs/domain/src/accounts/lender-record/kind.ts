// Registers in the catalogue the signed records of payments that members hand to lenders. They change no indicator.
import type { Aggregate } from '@jointly/kernel';
import { allWithoutFacts } from '../../framework/fact-table';
import type { Kind } from '../../framework/kind';
import { IssuePaymentRecord, ShowPaymentRecord, recordRefusals } from './commands';
import {
  lenderRecordCategory,
  evolveLenderRecord,
  lenderRecordEvents,
  type LenderRecordState,
  type LenderRecordEvent,
} from './state';

const lenderRecord: Aggregate<LenderRecordState, LenderRecordEvent> = {
  category: lenderRecordCategory,
  initial: { status: 'ABSENT' },
  evolve: evolveLenderRecord,
  commands: [IssuePaymentRecord, ShowPaymentRecord],
};

export const lenderRecordKind: Kind = {
  refusals: ['Records for lenders', recordRefusals],
  aggregates: [lenderRecord],
  topic: 'MONEY',
  events: lenderRecordEvents,
  facts: allWithoutFacts(lenderRecordEvents),
};
