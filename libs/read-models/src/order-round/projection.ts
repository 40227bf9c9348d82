import {
  isAboutConfirmation,
  orderRound,
  priceList,
  supplyAgreement,
  type AgreementEvent,
  type PriceListEvent,
  type RoundEvent,
} from '@jointly/domain';
import { isIdOf } from '@jointly/kernel';
import { defineProjection, type Recorded } from '@jointly/projections';
import { applyFold, type FoldsInto } from '../documents';
import { agreementFolds } from './agreement-folds';
import { roundFolds } from './round-folds';
import { tables, type RoundTables } from './tables';

type Event = PriceListEvent | AgreementEvent | RoundEvent;

const folds: FoldsInto<RoundTables, Event> = {
  ...agreementFolds,
  ...roundFolds,
  // Both agreements and rounds have a code to edit.
  TextEdited: (event, tables) =>
    (isIdOf(event.data.subjectId, 'orderRound') ? roundFolds : agreementFolds).TextEdited(event, tables),
};

/** The read model of price lists, supply agreements and order rounds. */
export const orderRounds = defineProjection({
  name: 'order-rounds',
  foldVersion: 16,
  categories: [priceList.category, supplyAgreement.category, orderRound.category],
  tables,
  fold(event: Recorded<Event>, tables) {
    // What waits for confirmation is shown as a proposal, and changes nothing here.
    if (!isAboutConfirmation(event)) applyFold(folds, event, tables);
  },
});
