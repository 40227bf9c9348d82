import {
  ImportPriceList,
  newRoundInvoiceId,
  OpenOrderRound,
  ProposeSupplyTerms,
  RecordRoundInvoice,
  VoidRoundInvoice,
} from '@jointly/domain';
import { orderRoundShape, priceListShape, supplyAgreementShape } from '@jointly/read-models';
import { idOfStream, mutation } from '../../core/commands/mutation';
import { changedEntity } from '../../core/commands/payload';
import { changeArticle, ProposeArticleChange } from './change-article';
import { hiddenRows, importFile, ImportPriceListFile } from './import-file';
import { otherRoundsField, recordInvoice } from './invoice-rounds';
import { proposeTerms } from './propose-terms';
import { SetBaskets, setEachBasket } from './set-baskets';

const listOptions = { returns: [changedEntity(priceListShape)], creates: ['priceListId', idOfStream] } as const;

export const agreementReturns = [changedEntity(supplyAgreementShape)];
export const returns = [changedEntity(orderRoundShape)];

export const roundMutations = [
  mutation(ImportPriceList, listOptions),
  mutation(ImportPriceListFile, { ...listOptions, returns: [...listOptions.returns, hiddenRows], handle: importFile }),
  mutation(ProposeSupplyTerms, {
    returns: agreementReturns,
    creates: ['agreementId', idOfStream],
    handle: proposeTerms,
  }),
  mutation(ProposeArticleChange, { returns: agreementReturns, handle: changeArticle }),
  mutation(OpenOrderRound, { returns, creates: ['roundId', idOfStream] }),
  mutation(SetBaskets, { returns, handle: setEachBasket }),
  mutation(RecordRoundInvoice, {
    returns,
    creates: ['invoiceId', newRoundInvoiceId],
    add: otherRoundsField,
    handle: recordInvoice,
  }),
  // Clients name only the invoice. The server looks up the id in `follows`: that of its round.
  mutation(VoidRoundInvoice, { returns, part: { field: 'invoiceId', follows: ['roundId'] } }),
];
