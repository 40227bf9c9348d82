// What `catalogue.ts` needs to know about accounts: the aggregate, its events, the facts for the indicators, and
// what a second person decides on (proposals).
import { defineKind } from '../framework/kind';
import { account } from './aggregate';
import { counterpartProcess } from './commands/counterpart';
import * as accountEvents from './events';
import { accountFacts } from './facts';
import { accountResults } from './results';
import { noticeRefusals } from './notices/refusals';
import { accountProposals } from './proposals';

export const accountKind = defineKind({
  refusals: ['Notices of payment', noticeRefusals],
  aggregates: [account],
  topic: 'MONEY',
  events: accountEvents,
  facts: accountFacts,
  results: accountResults,
  process: counterpartProcess,
  proposals: accountProposals,
});
