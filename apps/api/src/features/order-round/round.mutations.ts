// The mutations on price lists, supply agreements and order rounds that need options. The module generates the others.

import {
  CorrectPriceAlone,
  evidenceSchema,
  ImportPriceList,
  newRoundInvoiceId,
  OpenOrderRound,
  ProposeSupplyTerms,
  RecordRoundEmpties,
  RecordRoundInvoice,
  VoidRoundInvoice,
} from '@jointly/domain';
import { optional } from '@jointly/kernel';
import { orderRoundShape, priceListShape, supplyAgreementShape } from '@jointly/read-models';
import { idOfStream, mutation } from '../../core/commands/mutation';
import { changedEntity } from '../../core/commands/payload';
import { changePrices, ProposePriceChange } from './change-prices';
import { otherRoundsField, recordInvoice } from './invoice-rounds';
import { importPriceListFile } from './price-import/import-file.mutations';
import { proposeTerms } from './propose-terms';
import { recordEmpties } from './record-empties';
import { SetBaskets, setEachBasket } from './set-baskets';
import { correctPriceAlone } from './correct-price-alone';

const listOptions = { returns: [changedEntity(priceListShape)], creates: ['priceListId', idOfStream] } as const;

export const agreementReturns = [changedEntity(supplyAgreementShape)];
export const returns = [changedEntity(orderRoundShape)];

export const roundMutations = [
  // Clients can't set `file` and `editedRows`. The server sets them when it reads a list from a file.
  mutation(ImportPriceList, { ...listOptions, omit: ['file', 'editedRows'] }),
  importPriceListFile,
  mutation(ProposeSupplyTerms, {
    returns: agreementReturns,
    creates: ['agreementId', idOfStream],
    add: {
      evidence: optional(
        evidenceSchema,
        'The supplier’s offer as it was received. Absent for the file that the list was imported from.',
      ),
    },
    handle: proposeTerms,
  }),
  mutation(ProposePriceChange, { returns: agreementReturns, handle: changePrices }),
  mutation(CorrectPriceAlone, { returns: agreementReturns, omit: ['wrongPrice'], handle: correctPriceAlone }),
  mutation(OpenOrderRound, { returns, creates: ['roundId', idOfStream] }),
  mutation(SetBaskets, { returns, handle: setEachBasket }),
  mutation(RecordRoundEmpties, { returns, handle: recordEmpties }),
  mutation(RecordRoundInvoice, {
    returns,
    creates: ['invoiceId', newRoundInvoiceId],
    add: otherRoundsField,
    handle: recordInvoice,
  }),
  // The input names only the invoice. The server looks up the id of the invoice's round, and adds it as `roundId`.
  mutation(VoidRoundInvoice, { returns, part: { field: 'invoiceId', follows: ['roundId'] } }),
];
