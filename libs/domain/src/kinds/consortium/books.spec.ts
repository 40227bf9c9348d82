import { days, later, money } from '@jointly/kernel';
import { accountStream } from '../../framework/streams';
import { EnterTransfer, netDebt, type AccountState, type OpenAccount } from '../../accounts';
import {
  AssetStory,
  ConsortiumStory,
  delegateOf,
  Disputes,
  etb,
  idIn,
  mediator,
  memberId,
  officer,
  testAssociation,
  theCompany,
  treasurer,
} from '../../testing';
import { FoundConsortium } from './commands';

const first = memberId(1);
const second = memberId(2);

/** What a party owes in the consortium's own books; below zero it is owed that. */
function ownBooks(story: ConsortiumStory, party: string): number {
  const account = story.world.state<AccountState>(accountStream(testAssociation, party, story.id));
  return account.status === 'OPEN' ? netDebt(account) : 0;
}

describe('The capital that the founders of a consortium paid', () => {
  it('is held by the association, and is owed to the consortium once that is registered', () => {
    const story = new ConsortiumStory({ until: 'FOUNDED' });
    const paid = [first, second].map((member) => story.pay(member, 20_000_00));
    expect(story.owes(theCompany)).toBe(0);
    story.registers();
    expect(story.world.state<AccountState>(accountStream(testAssociation, theCompany))).toMatchObject({
      status: 'OPEN',
    });
    expect([story.owes(theCompany), ownBooks(story, 'association')]).toEqual([-40_000_00, 40_000_00]);

    // Whoever pays later, or whose payment bounces, is passed on as well.
    story.pay(memberId(3), 20_000_00);
    expect([story.owes(theCompany), ownBooks(story, 'association')]).toEqual([-60_000_00, 60_000_00]);
    story.reverse(first, idIn(paid[0]!, 'itemId'));
    expect([story.owes(theCompany), ownBooks(story, 'association')]).toEqual([-40_000_00, 40_000_00]);
  });

  it('does not include a share that was written off, until the founder pays after all', () => {
    const story = new ConsortiumStory({ until: 'FOUNDED' }).registers().wait(60);
    const [obligationId] = Object.keys(story.openOn(first));
    story.writeOff(first, obligationId!);
    const pays = (birr: number) => {
      if (birr > 0) story.pay(first, birr * 100, { obligationId: obligationId! });
      return [story.owes(first), story.owes(theCompany)];
    };
    expect([0, 5_000, 15_000].map(pays)).toEqual([
      [0, 0],
      [0, -5_000_00],
      [0, -20_000_00],
    ]);
  });

  it('is no longer owed by the association once both sides have recorded its transfer to the consortium', () => {
    const story = new ConsortiumStory();
    const book = story.id;
    story.pay(theCompany, 80_000_00, { direction: 'OUT' });
    story.seats();
    const party = { kind: 'BOOK', id: 'association' } as const;
    story.pay('association', 80_000_00, { party, book, direction: 'IN' } as never);
    expect([story.owes(theCompany), ownBooks(story, 'association')]).toEqual([0, 0]);
  });

  it('can be moved from the consortium’s bank to its cash only by the consortium’s own officers', () => {
    const story = new ConsortiumStory();
    const moves = () => {
      const moved = { amount: money(1_000_00, 'ETB'), from: 'BANK', to: 'CASH', reason: 'Change.' } as const;
      return story.world.ask(EnterTransfer, { ...moved, book: story.id }, treasurer);
    };
    expect(moves().refusal?.code).toBe('NOT_PERMITTED');
    story.seats().confirm(moves());
    const [, posted] = story.of(/^account-.*consortium_\w+-consortium_/);
    expect(posted?.data).toMatchObject({ book: story.id, party: { kind: 'BOOK', id: story.id } });
  });

  it('can’t be written off by a transfer: a loss needs a decision of the members', () => {
    const story = new ConsortiumStory().seats();
    const moves = (from: 'BANK' | 'RESERVE', to: 'LOSS' | 'RESERVE') => {
      const moved = { amount: money(90_000_00, 'ETB'), from, to, reason: 'Stolen.', book: story.id };
      return story.world.ask(EnterTransfer, moved, treasurer).refusal?.code;
    };
    expect([moves('BANK', 'LOSS'), moves('BANK', 'RESERVE'), moves('RESERVE', 'LOSS')]).toEqual([
      'ENTER_PAYMENT',
      'ENTER_PAYMENT',
      undefined,
    ]);
    story.decides({ subject: 'SPEND', amount: etb(90_000) });
    const party = { kind: 'BOOK', id: story.id } as const;
    story.pay(story.id, 90_000_00, { party, book: story.id, direction: 'OUT' } as never);
    expect(story.balance('bank')).toBe(-10_000_00);
  });
});

describe('Capital that founders pay to the consortium itself', () => {
  function founded() {
    const story = new ConsortiumStory({ until: 'PROPOSED' });
    for (const member of story.members) story.signs(member);
    story.does(FoundConsortium, { isPaidDirectly: true });
    story.pay(first, 20_000_00, { book: story.id });
    return story;
  }

  it('is recorded once, and the association owes nothing of it', () => {
    const story = founded().registers();
    expect([first, second, 'association'].map((party) => ownBooks(story, party))).toEqual([0, 20_000_00, 0]);
    expect([story.owes(first), story.owes(theCompany)]).toEqual([0, 0]);
  });

  it('is owed back to the founders if the consortium is not registered in time', () => {
    const story = founded().wait(181);
    expect([first, second].map((party) => ownBooks(story, party))).toEqual([-20_000_00, 0]);
  });

  it('can be recorded by the association’s officers only if the consortium lacks two officers who can record it', () => {
    const story = founded().registers().knows(officer).knows(delegateOf(second));
    story.decides(
      { subject: 'ELECT', personId: officer, office: 'CHAIR' },
      { subject: 'ELECT', personId: delegateOf(second), office: 'TREASURER' },
    );
    const enters = (member: string) => story.enter(member, 100, { book: story.id }).refusal?.code;
    expect([first, second].map(enters)).toEqual(['NOT_PERMITTED', undefined]);
  });
});

describe('A member’s dispute of a company’s bill', () => {
  it('can be answered only by the company’s officers, who may not mediate it', () => {
    const story = new ConsortiumStory().seats();
    const refinery = new AssetStory({ until: 'REGISTERED', book: story.id }, story.world);
    story.decides({ subject: 'INVEST', assetId: refinery.id, amount: etb(600_000) });
    const start = later(story.world.now, days(1));
    const part = refinery
      .acquire()
      .commission()
      .uses(1, start, later(start, days(1) / 6));
    const [lineId] = story.world.state<OpenAccount>(accountStream(testAssociation, first, story.id)).open;
    story.elects(officer).decides({ subject: 'DISMISS', personId: treasurer });

    const disputes = new Disputes(refinery);
    const action = { kind: 'sharedAsset', id: refinery.id, part } as const;
    const opened = disputes.opens({ enterpriseId: first, lineId: lineId!, action });
    expect([treasurer, officer].map((by) => disputes.adds(opened, by).refusal?.code)).toEqual([
      'NOT_PERMITTED',
      undefined,
    ]);
    story.knows(mediator).decides({ subject: 'ELECT', personId: mediator, office: 'BOARD' });
    const proposes = () => disputes.proposes(opened, { amount: etb(400) });
    expect(proposes().refusal?.code).toBe('TAKES_PART');
    story.decides({ subject: 'DISMISS', personId: mediator });
    disputes.approves(proposes());
    expect(ownBooks(story, first)).toBe(400_00);
  });
});
