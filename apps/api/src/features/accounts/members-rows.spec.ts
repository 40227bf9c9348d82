import { setImmediate as nextTurn } from 'node:timers/promises';
import { range } from 'es-toolkit';
import { associationStream, PaymentTrial, type ActiveAssociation } from '@jointly/domain';
import { memberId, RecordStory, testAssociation } from '@jointly/domain/testing';
import { daysBefore, localDay } from '@jointly/kernel';
import { matchOnOwnDays, type MatchedRow } from './members-rows';

it('Other requests are answered between the payments of a long statement', async () => {
  const story = new RecordStory().records({ settlement: 'BILLED' });
  const { world } = story;
  const { timeZone } = world;
  const partyId = memberId(1);
  const association = world.state<ActiveAssociation>(associationStream(testAssociation));
  const trial = new PaymentTrial(story.account(partyId), association, world.now);
  const adding = jest.spyOn(trial, 'add');
  const payment: MatchedRow = {
    row: { day: localDay(world.now, timeZone), direction: 'IN', amount: '1.00', text: 'Dues', reference: 'Dues' },
    match: { certainty: 'SURE', partyId, itemIds: [] },
  };
  const rows = range(20).map(() => payment);
  const book = { bookId: null, currency: 'ETB', timeZone, bills: [], trials: new Map([[partyId, trial]]) };

  const matching = matchOnOwnDays(rows, book);
  await nextTurn();
  expect(adding.mock.calls.length).toBeLessThan(3);
  await matching;
  expect(adding).toHaveBeenCalledTimes(20);
});

it.each([
  ['was open on its day, with another amount', 0, '1.00'],
  ['came after it, and is all that it settles', 60, '255.00'],
])('A row keeps the bill that fits it today, if that %s', async (_how, daysAgo, amount) => {
  const story = new RecordStory().records({ settlement: 'BILLED' });
  const { world } = story;
  const { timeZone } = world;
  const partyId = memberId(1);
  const itemIds = Object.keys(story.openOn(partyId));
  const association = world.state<ActiveAssociation>(associationStream(testAssociation));
  const trials = new Map([[partyId, new PaymentTrial(story.account(partyId), association, world.now)]]);
  const day = localDay(daysBefore(world.now, daysAgo), timeZone);
  const payment: MatchedRow = {
    row: { day, direction: 'IN', amount, text: 'Flour', reference: 'Flour' },
    match: { certainty: 'SURE', partyId, itemIds, isByMemberReference: true },
  };
  const matches = await matchOnOwnDays([payment], { bookId: null, currency: 'ETB', timeZone, bills: [], trials });
  expect(matches).toMatchObject([{ itemIds }]);
});
