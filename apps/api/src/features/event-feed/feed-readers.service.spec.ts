import type { StoredEvent } from '@jointly/kernel';
import { isInScopes } from './feed-readers.service';

const scopes = ['MONEY', 'JOINT_ACTIONS', 'MEMBERS', 'GOVERNANCE'] as const;
const scopesOf = (category: string, type: string) =>
  scopes.filter((scope) => isInScopes([scope], { type, stream: `${category}-village.one` } as StoredEvent));

it('A program key’s feed includes VotesCounted, and never BallotCast', () => {
  expect(scopesOf('consortium', 'VotesCounted')).toEqual(['JOINT_ACTIONS']);
  expect(scopesOf('consortium', 'BallotCast')).toEqual([]);
});

it.each(['account', 'batch', 'financialYears', 'paymentRecord', 'invoiceNumbers', 'billingDetails'])(
  'Only a program key with the scope MONEY gets the events of %s',
  (category) => expect(scopesOf(category, 'SomethingHappened')).toEqual(['MONEY']),
);

it('A program key’s feed includes changes to a person’s details, but no sign-in events', () => {
  for (const type of ['PersonRegistered', 'EntryCorrected', 'EntryErased', 'EntriesJoined', 'ContactConfirmed'])
    expect(scopesOf('person', type)).toEqual(['MEMBERS']);
  for (const type of ['SessionEnded', 'SignedOutEverywhere', 'LoginConfirmed', 'LostPhoneReported', 'SomethingNew'])
    expect(scopesOf('person', type)).toEqual([]);
});

it('Answers to suggestions need the same scope as orders', () => {
  expect(scopesOf('suggestions', 'SuggestionAnswered')).toEqual(['JOINT_ACTIONS']);
});
