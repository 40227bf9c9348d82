import { allProposals, lookUp } from '@jointly/domain';
import { idIn, memberId, PurchaseStory, secondTreasurer, testAssociation, treasurer } from '@jointly/domain/testing';
import type { PersonId, StreamId } from '@jointly/kernel';
import type { ProposalDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { rulesLetDecide } from './rights';

const member = memberId(1);

it('A proposed refund stays on the second treasurer’s task list after the payment to be refunded bounces', async () => {
  const story = new PurchaseStory().charge();
  const paid = idIn(story.pay(member, 10_000_00), 'itemId');
  const refund = story.enter(member, 1_000_00, { direction: 'OUT' });
  const proposal = { ...lookUp(allProposals.opened, refund.events[0]! as never), proposedById: treasurer };
  const models = {
    load: (stream: StreamId) => Promise.resolve({ stream, revision: 0, state: story.world.state(stream) }),
    clock: { now: () => story.world.now },
  } as unknown as ReadModels;
  const waitsFor = (person: PersonId) =>
    rulesLetDecide({ association: testAssociation, person }, proposal as unknown as ProposalDocument, models);
  const whom = () => Promise.all([treasurer, secondTreasurer].map(waitsFor));
  expect(await whom()).toEqual([false, true]);
  story.reverse(member, paid);
  expect(story.confirm(refund).refusal?.code).toBe('ABOVE_CREDIT');
  expect(await whom()).toEqual([false, true]);
  story.reject(refund);
  expect(await whom()).toEqual([false, false]);
});
