// All that the rest of the system needs to know about price lists, supply agreements and order rounds.
import { noFacts } from '../../framework/fact-table';
import { defineKind } from '../../framework/kind';
import { orderRound } from './aggregate';
import { supplyAgreement } from './agreement/commands';
import * as agreementEvents from './agreement/events';
import { roundEvents } from './events';
import { agreementFacts, roundFacts } from './facts';
import { roundResults } from './results';
import { ListedPriceAloneCorrected } from './price-list/corrected-price';
import { ArticlesListed, priceList, type PriceListEvent, type PriceListState } from './price-list/price-list';
import { agreementProposals, roundProposals } from './proposals';
import { roundRefusals } from './refusals';
import { roundSettlementProcess } from './settlement';

export const orderRoundKinds = [
  defineKind<PriceListState, PriceListEvent>({
    aggregates: [priceList],
    topic: 'BUYING',
    events: [ArticlesListed, ListedPriceAloneCorrected],
    facts: { ArticlesListed: noFacts, ListedPriceAloneCorrected: noFacts },
  }),
  defineKind({
    aggregates: [supplyAgreement],
    topic: 'BUYING',
    events: agreementEvents,
    facts: agreementFacts,
    proposals: agreementProposals,
  }),
  defineKind({
    refusals: ['Price lists, supply agreements and order rounds', roundRefusals],
    aggregates: [orderRound],
    topic: 'BUYING',
    events: roundEvents,
    facts: roundFacts,
    results: roundResults,
    proposals: roundProposals,
    process: roundSettlementProcess,
  }),
];
