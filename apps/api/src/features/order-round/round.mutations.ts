import {
  BillRound,
  CancelOrderRound,
  ChangeRoundDeadline,
  EndSupplierInterest,
  EndSupplyAgreement,
  ImportPriceList,
  newRoundInvoiceId,
  OpenOrderRound,
  PlaceRoundOrder,
  ProposeSupplyTerms,
  RecordRoundHandOut,
  RecordRoundInvoice,
  RecordRoundReceipt,
  SetBasket,
  StateSupplierInterest,
  VoidRoundInvoice,
} from '@jointly/domain';
import { orderRoundShape, priceListShape, supplyAgreementShape } from '@jointly/read-models';
import { idOfStream, mutation } from '../../core/commands/mutation';
import { changedEntity } from '../../core/commands/payload';
import { hiddenRows, importFile, ImportPriceListFile } from './import-file';
import { proposeTerms } from './propose-terms';
import { SetBaskets, setEachBasket } from './set-baskets';

const list = { returns: [changedEntity(priceListShape)], creates: ['priceListId', idOfStream] } as const;
const agreement = { returns: [changedEntity(supplyAgreementShape)] };
const returns = [changedEntity(orderRoundShape)];

export const roundMutations = [
  mutation(ImportPriceList, list),
  mutation(ImportPriceListFile, { ...list, returns: [...list.returns, hiddenRows], handle: importFile }),
  mutation(ProposeSupplyTerms, { ...agreement, creates: ['agreementId', idOfStream], handle: proposeTerms }),
  mutation(EndSupplyAgreement, agreement),
  mutation(StateSupplierInterest, agreement),
  mutation(EndSupplierInterest, agreement),
  mutation(OpenOrderRound, { returns, creates: ['roundId', idOfStream] }),
  mutation(ChangeRoundDeadline, { returns }),
  mutation(SetBasket, { returns }),
  mutation(SetBaskets, { returns, handle: setEachBasket }),
  mutation(PlaceRoundOrder, { returns }),
  mutation(RecordRoundReceipt, { returns }),
  mutation(RecordRoundHandOut, { returns }),
  mutation(RecordRoundInvoice, { returns, creates: ['invoiceId', newRoundInvoiceId] }),
  mutation(VoidRoundInvoice, { returns, part: { field: 'invoiceId', follows: ['roundId'] } }),
  mutation(BillRound, { returns }),
  mutation(CancelOrderRound, { returns }),
];
