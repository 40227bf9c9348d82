// All that the rest of the system needs to know about price lists, supply agreements and order rounds.
import { allWithoutFacts } from '../../framework/fact-table';
import { defineKind, type Kind } from '../../framework/kind';
import { orderRound } from './aggregate';
import { supplyAgreement } from './agreement/commands';
import * as agreementEvents from './agreement/events';
import { roundEvents } from './events';
import { roundFacts } from './facts';
import { roundResults } from './results';
import { ListedPriceAloneCorrected } from './price-list/corrected-price';
import { ArticlesListed, priceList } from './price-list/price-list';
import { agreementProposals, roundProposals } from './proposals';
import { roundRefusals } from './refusals';
import { roundSettlementProcess } from './settlement';

const priceListEvents = [ArticlesListed, ListedPriceAloneCorrected];

export const orderRoundKinds: Kind[] = [
  {
    aggregates: [priceList],
    topic: 'BUYING',
    events: priceListEvents,
    facts: allWithoutFacts(priceListEvents),
  },
  {
    aggregates: [supplyAgreement],
    topic: 'BUYING',
    events: agreementEvents,
    facts: allWithoutFacts(agreementEvents),
    proposals: agreementProposals,
  },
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
