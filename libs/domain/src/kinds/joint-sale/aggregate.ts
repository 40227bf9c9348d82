import type { Aggregate } from '@jointly/kernel';
import { confirmationCommands } from '../../joint-action/confirmation-commands';
import { collectCommands } from '../../framework/collect';
import * as commands from './commands';
import { saleApproval } from './commands/sale-command';
import { passSaleDeadline, saleDeadlines } from './deadlines';
import type { JointSaleEvent } from './events';
import { evolveJointSale } from './evolve';
import type { JointSaleState, Sale } from './state';

/** Members sell one item together, to one buyer. */
export const jointSale: Aggregate<JointSaleState, JointSaleEvent> = {
  category: 'jointSale',
  initial: { status: 'ABSENT' },
  evolve: evolveJointSale,
  commands: [
    ...collectCommands(commands, [
      'OpenJointSale',
      'RecordSaleOffer',
      'NoteGatePrices',
      'ProposeSaleContract',
      'SendSaleLot',
      'RecordSaleLotResult',
      'RecordSaleCost',
      'ShareSaleProceeds',
      'CancelJointSale',
      'PromiseToSell',
      'RecordSaleDelivery',
      'ExcuseSalePromise',
      'CloseSaleDeliveries',
    ]),
    // These can be recorded from a signed paper. Another person then confirms or rejects the record.
    ...confirmationCommands<Sale, JointSaleEvent, 'saleId'>('JointSale', saleApproval, [
      commands.PromiseToSell,
      commands.RecordSaleDelivery,
      commands.ExcuseSalePromise,
      commands.CorrectSalePromise,
      commands.AnswerSaleDate,
      commands.MoveSalePromise,
    ]),
  ],
  deadlines: saleDeadlines,
  passDeadline: passSaleDeadline,
};
