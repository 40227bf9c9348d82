import * as domain from '@jointly/domain';
import { etb, paper } from '@jointly/domain/testing';
import { isMembersBill, listDebts } from '../books';
import { associationMoves } from '../moves/association';
import { pay } from '../moves/payments';
import { purchase } from '../moves/purchase';
import type { Play } from '../play';
import { courseOf, mistakeIn, neighbourOf, reason, wrongAmount } from './mistake';
import type { Episode, Mistakes, Slip } from './mistake';

const listBills = ({ world }: Play) => listDebts(world).filter(isMembersBill);
const anyBill = (play: Play) => play.dice.pick(listBills(play));

/** The bills that the history has left open are preferred. */
const prepare = (play: Play) => listBills(play).length > 0 || courseOf(purchase)(play);

const payment: Episode = { prepare, act: (play) => void pay(play, anyBill(play), { evidence: paper }) };

const writeOff: Episode = {
  prepare,
  act(play) {
    const { whose, itemId } = anyBill(play);
    play.officer(domain.WriteOff, { ...whose, itemId, reason, beforeDue: true });
  },
};

const transfer: Episode = {
  act: (play) => void play.officer(domain.EnterTransfer, { from: 'BANK', to: 'CASH', amount: etb(40), reason }),
};

const moveOf = (name: string): Episode => ({ act: (play) => void associationMoves[name]?.(play) });
const office = moveOf('the office has income and expenses');

type Whose = Partial<Pick<ReturnType<typeof anyBill>['whose'], 'party' | 'book'>>;

const reverse = ({ play, wrong, recorded }: Slip<object>) => {
  const { party = { kind: 'BOOK', id: domain.associationBook } as const, book } = wrong as Whose;
  return play.officer(domain.ReverseItem, { party, ...(book && { book }), itemId: recorded('itemId'), reason });
};

const reverseBatch = ({ play, recorded }: Slip<object>) =>
  play.officer(domain.ReverseBatch, { batchId: recorded('batchId'), reason });

const replace = ({ recorded }: Slip<object>) => ({ replaces: recorded('itemId') });

const wrongPayer = ({ party }: Required<Pick<Whose, 'party'>>) => ({
  party: { kind: 'MEMBER' as const, id: neighbourOf(party.id) },
  obligationId: undefined as never,
});

export const moneyMistakes: Mistakes = {
  'a payment has a wrong amount, and is reversed': mistakeIn(domain.EnterPayment, {
    episode: payment,
    spoil: wrongAmount,
    withdraw: reverse,
  }),
  'a payment has a wrong amount, and is corrected': mistakeIn(domain.EnterPayment, {
    episode: payment,
    spoil: wrongAmount,
    correction: replace,
  }),
  'a payment is entered for the wrong member': mistakeIn(domain.EnterPayment, {
    episode: payment,
    spoil: wrongPayer,
    withdraw: reverse,
  }),
  'a payment moves to the right member': mistakeIn(domain.EnterPayment, {
    episode: payment,
    spoil: wrongPayer,
    correction: (slip) => ({ ...replace(slip), formerParty: slip.wrong.party }),
  }),
  'a write-off is corrected': mistakeIn(domain.WriteOff, {
    episode: writeOff,
    spoil: () => ({ reason: 'It moved away.' }),
    correction: replace,
  }),
  'a write-off has a wrong reason': mistakeIn(domain.WriteOff, {
    episode: writeOff,
    spoil: () => ({ reason: 'It moved away.' }),
    withdraw: reverse,
  }),
  'a transfer has a wrong amount': mistakeIn(domain.EnterTransfer, {
    episode: transfer,
    spoil: wrongAmount,
    withdraw: reverse,
  }),
  'a transfer is corrected': mistakeIn(domain.EnterTransfer, {
    episode: transfer,
    spoil: wrongAmount,
    correction: replace,
  }),
  'income has a wrong amount': mistakeIn(domain.EnterIncome, {
    episode: office,
    spoil: wrongAmount,
    withdraw: reverse,
  }),
  'an expense has a wrong amount': mistakeIn(domain.EnterIncomeOrExpense, {
    episode: office,
    spoil: wrongAmount,
    correction: replace,
  }),
  'dues have a wrong rate': mistakeIn(domain.ProposeDues, {
    episode: moveOf('dues are charged'),
    spoil: () => ({ rates: [{ amount: etb(600) }] }),
    withdraw: reverseBatch,
  }),
  'the lines of wrong dues are corrected': mistakeIn(domain.ProposeDues, {
    episode: moveOf('dues are charged'),
    spoil: (_right, factor) => ({ rates: [{ amount: etb(60 * factor) }] }),
    correct({ play, answer, recorded }) {
      for (const { itemId, party } of (answer.events[0]?.data['lines'] ?? []) as domain.BatchLine[]) {
        const line = { batchId: recorded('batchId'), itemId, ...(party && { partyId: party.id }) };
        play.officer(domain.ReverseBatch, { ...line, amount: etb(60), reason });
      }
    },
  }),
  'a charge goes to the wrong members': mistakeIn(domain.ProposeCharges, {
    episode: moveOf('a training is charged'),
    spoil: ({ memberIds = [] }) => ({ memberIds: memberIds.slice(1).map(neighbourOf) }),
    withdraw: reverseBatch,
  }),
};
