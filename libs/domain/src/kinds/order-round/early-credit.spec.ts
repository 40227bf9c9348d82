import * as domain from '../..';
import { article, etb, idIn, memberId, price, RoundStory, treasurer } from '../../testing';

const party = { kind: 'BOOK', id: 'association' } as const;
const articles = [article('JUICE', '10', { deposit: price('3') }), article('MILK', '10')];

const buy = (story: RoundStory, code: string) =>
  story
    .opened()
    .closedWith({ [code]: 10 })
    .ordered()
    .received()
    .billed();

function refund(story: RoundStory, quantity: string): RoundStory {
  const lines = [{ article: 'JUICE', quantity }];
  story.does(domain.RecordRoundEmpties, { enterpriseId: memberId(1), lines, isFromEarlierRounds: true });
  return story.billed();
}

function credit(story: RoundStory, amount: number): RoundStory {
  const line = { name: 'Crates', amount: etb(-amount), taxRate: '0', borneBy: 'ASSOCIATION', isRebate: false } as const;
  const credits = story.round.invoices[0]!.owed.invoiceId;
  story.invoice({ number: 'C', credits, freeLines: [line], total: etb(amount) });
  return story.billed();
}

function loseFourCrates() {
  const story = refund(buy(new RoundStory().agreed(articles), 'JUICE'), '4');
  const loss = { from: 'EMPTIES', to: 'LOSS', amount: etb(12), reason: 'They broke.' } as const;
  const itemId = idIn(story.does(domain.EnterTransfer, loss, treasurer), 'itemId');
  story.does(domain.ConfirmItem, { party, itemId });
  return { story, itemId };
}

const readBooks = (story: RoundStory) => ({ claim: story.balance('empties') / 100, lost: story.balance('loss') / 100 });

describe('After four of ten crates at 3 were given up, a credit', () => {
  it.each([
    [18, 12],
    [30, 0],
  ])('of %d leaves a loss of %d, before or after the refund of the other six', (amount, lost) => {
    expect(readBooks(credit(refund(loseFourCrates().story, '10'), amount))).toEqual({ claim: 0, lost });
    expect(readBooks(refund(credit(loseFourCrates().story, amount), '10'))).toEqual({ claim: 0, lost });
  });

  it('in a later round waits for the refund of the other six', () => {
    const story = credit(buy(loseFourCrates().story, 'MILK'), 18);
    expect(readBooks(story)).toEqual({ claim: -18, lost: 12 });
    expect(readBooks(refund(story, '6'))).toEqual({ claim: 0, lost: 12 });
  });

  it('settles those four once their loss is withdrawn', () => {
    const { story, itemId } = loseFourCrates();
    credit(buy(story, 'MILK'), 12);
    const reversal = story.does(domain.ReverseItem, { party, itemId, reason: 'They were found.' }, treasurer);
    story.does(domain.ConfirmItem, { party, itemId: idIn(reversal, 'itemId') });
    expect(readBooks(story)).toEqual({ claim: 0, lost: 0 });
  });
});
