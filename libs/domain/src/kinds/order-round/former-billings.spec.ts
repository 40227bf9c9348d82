import { omit, pick } from 'es-toolkit';
import type { RecordedEvent } from '@jointly/kernel';
import { requireExisting } from '../../framework/existing';
import { article, etb, memberId, price, RoundStory } from '../../testing';
import { RecordRoundEmpties } from './commands';
import type { RoundData, RoundEvent } from './events';
import { evolveRound } from './evolve';
import { billingEvents } from './rules/billing';
import type { RoundState } from './state';

function returns(story: RoundStory, quantity: string): RoundStory {
  story.does(RecordRoundEmpties, { enterpriseId: memberId(1), lines: [{ article: 'JUICE', quantity }] });
  return story;
}

function refundFourCrates(): RoundStory {
  const story = new RoundStory().agreed([article('JUICE', '10', { deposit: price('3') })]);
  return returns(story.opened().closedWith({ JUICE: 10 }).ordered().received(), '4').billed();
}

/** Bills the round again, after a billing as 0.6 recorded it. */
function billAgain({ round, articles }: RoundStory) {
  const billing = { ...omit(round.billing!, ['deposits', 'shelf']), borne: etb(12) };
  const [event] = billingEvents(
    { ...round, billing },
    articles,
    { account: { status: 'ABSENT' }, reserve: 0 },
    pick(billing, ['billingId', 'dueAt']),
  );
  return (event!.data as RoundData<'RoundBilled'>).change;
}

describe('A round in which release 0.6 wrote off a refund of 12', () => {
  it.each([
    ['4', 0, 0],
    ['1', -9, 0],
    ['10', 0, 18],
  ])('with now %s crates changes its cost by %d, and claims %d', (count, borne, deposits) => {
    const change = { borne: etb(borne), deposits: etb(deposits), fromReserve: etb(0), leftovers: etb(0) };
    expect(billAgain(returns(refundFourCrates(), count))).toMatchObject(change);
  });

  it('takes the write-off back if it gets the supplier’s credit', () => {
    const story = refundFourCrates();
    const freeLines = [{ name: 'Crates', amount: etb(-12), taxRate: '0', borneBy: 'ASSOCIATION' as const }];
    story.invoice({ number: 'C-1', credits: story.round.invoices[0]!.owed.invoiceId, freeLines, total: etb(12) });
    expect(billAgain(story)).toMatchObject({ borne: etb(-12), deposits: etb(0), fromReserve: etb(0) });
  });
});

it('A round knows the refunds of release 0.6, so that they can follow a moved basket', () => {
  const story = returns(refundFourCrates(), '6').billed();
  const round = story.world.log
    .filter(({ stream }) => stream === story.stream)
    .map((event) => ({ ...event, data: omit(event.data, ['deposits', 'shelf']) }) as RecordedEvent<RoundEvent>)
    .reduce<RoundState>(evolveRound, { status: 'ABSENT' });
  expect(requireExisting(round).bills.get(memberId(1))?.refunds).toMatchObject([{ minor: 6_00 }]);
});
