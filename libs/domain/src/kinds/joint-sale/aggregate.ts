import type { Aggregate } from '@jointly/kernel';
import { confirmationCommands } from '../../joint-action/confirmation-commands';
import * as commands from './commands';
import { saleApproval } from './commands/sale-command';
import { passSaleDeadline, saleDeadlines } from './deadlines';
import type { JointSaleEvent } from './events';
import { evolveJointSale, noSale, type JointSaleState, type Sale } from './state';

/** Members sell one item together, to one buyer. */
export const jointSale: Aggregate<JointSaleState, JointSaleEvent> = {
  category: 'jointSale',
  initial: noSale,
  evolve: evolveJointSale,
  commands: [
    commands.OpenJointSale,
    commands.RecordSaleOffer,
    commands.NoteGatePrices,
    commands.ProposeSaleContract,
    commands.ApproveSaleContract,
    commands.RejectSaleContract,
    commands.SendSaleLot,
    commands.RecordSaleLotResult,
    commands.RecordSaleCost,
    commands.ShareSaleProceeds,
    commands.VerifySaleGain,
    commands.CancelJointSale,
    commands.RecordSaleSettlement,
    // These can be recorded from a signed paper. Another person then confirms or rejects the record.
    ...confirmationCommands<Sale, JointSaleEvent, 'saleId'>('JointSale', saleApproval, [
      commands.PromiseToSell,
      commands.RecordSaleDelivery,
      commands.ExcuseSalePromise,
    ]),
    // Commands about a member come last: the API began to list them later, and programs rely on the order of the others.
    commands.PromiseToSell,
    commands.RecordSaleDelivery,
    commands.ExcuseSalePromise,
    commands.EndPromiseOfLeaver,
  ],
  deadlines: saleDeadlines,
  passDeadline: passSaleDeadline,
};
