import { accountStream } from '../../framework/streams';
import {
  Bookkeepers,
  ConsortiumStory,
  Disputes,
  etb,
  idIn,
  itemsOfBatch,
  memberId,
  rulesWith,
  supplierId,
  testAssociation,
  treasurer,
} from '../../testing';
import { netDebt } from '../state/balances';
import { duesKind } from '../chart';
import { EnterExpense } from '../commands/own-entries';
import { EnterTransfer } from '../commands/enter-transfer';
import { memberParty, supplierParty } from '../settlement/postings';

const member = memberId(1);
const rates = [{ amount: etb(100) }];

describe('In a consortium’s accounts', () => {
  it('dues that its officers charge are kept apart from the association’s dues', () => {
    const story = new ConsortiumStory().seats();
    const own = new Bookkeepers(story, story.id);
    const association = new Bookkeepers(story);
    const owes = () => netDebt(story.world.state(accountStream(testAssociation, member, story.id)));
    const run = own.proposeDues({ rates });
    own.approve(run);
    expect([owes(), netDebt(story.account(member)), association.proposeDues({ rates }).refusal]).toEqual([
      100_00,
      0,
      undefined,
    ]);
    const disputes = new Disputes(story);
    const action = { kind: duesKind, id: idIn(run, 'batchId') } as const;
    disputes.decides(disputes.opens({ enterpriseId: member, lineId: itemsOfBatch(run)[0]!, action }), {
      amount: etb(60),
    });
    expect(owes()).toBe(60_00);
    own.approve(own.proposeReversal(run));
    expect([owes(), story.balance('revenue:dues')]).toEqual([0, 0]);
  });

  it('opening balances are entered by its officers, and refused to the association’s treasurer', () => {
    const story = new ConsortiumStory();
    const books = new Bookkeepers(story, story.id);
    expect(books.proposeOpening({ kind: 'CASH', amount: etb(70) }).refusal?.code).toBe('NOT_PERMITTED');
    story.seats();
    const { events } = books.approve(books.proposeOpening({ kind: 'CASH', amount: etb(70) }));
    const posted = story.world.log.slice(story.world.log.indexOf(events[0]!) + 1);
    expect([story.balance('cash'), ...new Set(posted.map(({ data }) => data['book']))]).toEqual([70_00, story.id]);
  });

  it('opening balances are refused if their debts exceed what the officers may spend alone', () => {
    const story = new ConsortiumStory({ rules: rulesWith({ OFFICERS_UP_TO: '500' }) }).seats();
    const books = new Bookkeepers(story, story.id);
    const owed = (birr: number, party = supplierParty(supplierId)) =>
      ({ kind: 'PAYABLE', party, amount: etb(birr) }) as const;
    const answers = [
      books.proposeOpening(owed(501)),
      books.proposeOpening(owed(300), owed(201)),
      books.proposeOpening({ kind: 'BANK', amount: etb(-501) }),
      books.proposeOpening(owed(500), owed(500, memberParty(member)), { kind: 'BANK', amount: etb(9_000) }),
      books.proposeOpening(owed(1)),
    ];
    const refused = 'NOT_APPROVED_BY_OWNER';
    expect(answers.map(({ refusal }) => refusal?.code)).toEqual([refused, refused, refused, undefined, refused]);
  });

  it('an expense or a repayment is limited to what its officers may spend alone', () => {
    const story = new ConsortiumStory({ rules: rulesWith({ OFFICERS_UP_TO: '500' }) }).seats();
    const paid = (birr: number) => ({ book: story.id, amount: etb(birr), reason: 'Rent' });
    const rent = (birr: number) =>
      story.tries(
        EnterExpense,
        { ...paid(birr), category: 'RENT', paidAt: story.world.now, reference: 'Lease' },
        treasurer,
      );
    const repayment = story.tries(EnterTransfer, { ...paid(501), from: 'BANK', to: 'LOAN' }, treasurer);
    expect([rent(500), rent(501), repayment].map(({ refusal }) => refusal?.code)).toEqual([
      undefined,
      'NOT_APPROVED_BY_OWNER',
      'NOT_APPROVED_BY_OWNER',
    ]);
  });
});
