import { omit, pick } from 'es-toolkit';
import { article, etb, memberId, price, RoundStory } from '../../testing';
import { RecordRoundEmpties } from './commands';
import type { RoundData } from './events';
import { billingEvents } from './rules/billing';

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
