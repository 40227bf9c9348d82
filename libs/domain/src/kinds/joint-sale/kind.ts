// All that the rest of the system needs to know about joint sales.
import { defineKind } from '../../framework/kind';
import { jointSale } from './aggregate';
import { jointSaleEvents } from './events';
import { jointSaleFacts } from './facts';
import { jointSaleResults } from './results';
import { saleProposals } from './proposals';
import { saleRefusals } from './refusals';
import { saleSettlementProcess } from './settlement';

export const jointSaleKind = defineKind({
  refusals: ['Joint sales', saleRefusals],
  aggregates: [jointSale],
  topic: 'SELLING',
  events: jointSaleEvents,
  facts: jointSaleFacts,
  results: jointSaleResults,
  proposals: saleProposals,
  process: saleSettlementProcess,
});
