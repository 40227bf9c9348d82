import { days, later } from '@jointly/kernel';
import { accountStream } from '../../framework/streams';
import { ConsortiumStory, idIn, secondTreasurer, testAssociation, theCompany } from '../../testing';
import type { OpenAccount } from '../state/account';
import { netDebt } from '../state/balances';
import { ConfirmItem } from './deciding';
import { SetBankAccount } from '../years';

const association = { kind: 'BOOK', id: 'association' } as const;

/** The association holds 80,000 for a consortium. */
class TwoBooks extends ConsortiumStory {
  get other(): OpenAccount {
    return this.world.state(accountStream(testAssociation, association.id, this.id));
  }

  /** What the association still owes, by its own book and by the consortium's. */
  get debts(): number[] {
    return [-netDebt(this.account(theCompany)) || 0, netDebt(this.other)];
  }

  passesOn(minor: number, details = {}) {
    const counterpart = { party: association, book: this.id };
    return this.pay(theCompany, minor, { direction: 'OUT', counterpart, ...details });
  }

  confirmsAll(): void {
    for (const itemId of this.other.entered.keys())
      this.does(ConfirmItem, { party: association, book: this.id, itemId }, secondTreasurer);
  }
}

describe('A payment from the association’s accounts to a consortium’s accounts', () => {
  it('counts in the consortium’s accounts once an officer confirms the matching entry there', () => {
    const story = new TwoBooks();
    story.passesOn(80_000_00);
    expect(story.debts).toEqual([0, 80_000_00]);
    story.confirmsAll();
    expect([story.debts, story.account(theCompany).entered.size]).toEqual([[0, 0], 0]);
  });

  it('reaches the consortium’s main bank account, even from a savings account', () => {
    const story = new TwoBooks();
    const bankAccount = 'bank:savings';
    story.does(SetBankAccount, { account: bankAccount, name: 'Savings' }, secondTreasurer);
    story.passesOn(80_000_00, { bankAccount });
    expect([...story.other.entered.values()].map(({ against = 'bank' }) => against)).toEqual(['bank']);
  });

  it('gets its own matching entry in the consortium’s accounts, even after an equal payment', () => {
    const story = new TwoBooks();
    story.passesOn(40_000_00);
    story.passesOn(40_000_00);
    story.confirmsAll();
    expect(story.debts).toEqual([0, 0]);
  });

  it('is not entered again in the consortium’s accounts if the consortium has recorded it already', () => {
    const story = new TwoBooks();
    const paidAt = later(story.world.now, -days(2));
    story.pay(association.id, 80_000_00, { party: association, book: story.id, direction: 'IN', paidAt } as never);
    story.passesOn(80_000_00);
    expect([story.debts, story.other.entered.size]).toEqual([[0, 0], 0]);
  });

  it.each(['confirmed', 'waiting'])(
    'can be reversed on both sides while the consortium’s matching entry is %s',
    (status) => {
      const story = new TwoBooks();
      const paid = story.passesOn(80_000_00);
      if (status === 'confirmed') story.confirmsAll();
      story.reverse(theCompany, idIn(paid, 'itemId'));
      story.confirmsAll();
      expect([story.debts, story.account(theCompany).entered.size]).toEqual([[80_000_00, 80_000_00], 0]);
    },
  );
});
