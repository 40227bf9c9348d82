// The founding of a consortium, and its business.
import * as domain from '@jointly/domain';
import * as cast from '@jointly/domain/testing';
import { etb, memberId, oilCluster, paper, supplierId } from '@jointly/domain/testing';
import { systemActor, type EnterpriseId } from '@jointly/kernel';
import { members } from '../founding';
import { created, type Play } from '../play';
import { leave } from './association';
import { consortiumOf, meetingDetours, resolve } from './consortium-meetings';
import { ending, reason, type Course, type Detours } from './course';
import { callPledges, pledge } from './funding';
import { settleAction } from './payments';

const founders = members.slice(0, 3);
const statutes = (sharePrice: string) =>
  cast.rulesWith(
    { SHARE_PRICE: sharePrice, NOTICE_DAYS: '1', EXIT_NOTICE_DAYS: '10', EXIT_PAID_DAYS: '20', GUARANTEES_UP_TO: '3' },
    { rule: 'OFFICERS_UP_TO', subject: 'SPEND', value: '500', clause: 'art. 20' },
    { rule: 'OFFICERS_UP_TO', subject: 'AWARD', value: '5000', clause: 'art. 21' },
    { rule: 'OFFICERS_UP_TO', value: '2500', clause: 'art. 22' },
  );

function open(play: Play): string {
  const plan = { clusterId: oilCluster, title: 'Oil plc', registrationDueAt: play.inDays(120), rules: statutes('200') };
  return created(play.officer(domain.ProposeConsortium, plan), 'consortiumId');
}

function sign(play: Play, consortiumId: string, enterpriseId: EnterpriseId, from?: { sellerId: EnterpriseId }): void {
  const statutesVersion = consortiumOf(play, consortiumId).version;
  const shares = from ? 1 : play.dice.pick([2, 1]);
  play.member(domain.SignStatutes, { consortiumId, enterpriseId, shares, statutesVersion, ...from });
}

const allSign = (play: Play, consortiumId: string) => founders.forEach((id) => sign(play, consortiumId, id));

function register(play: Play, consortiumId: string): void {
  if (!play.dice.oneIn(5)) settleAction(play, consortiumId);
  const company = { name: 'Oil plc', kind: 'CONSORTIUM', size: 'SMALL', clusterId: oilCluster, sector: 'Oil' } as const;
  const enterpriseId = consortiumId.replace('consortium', 'enterprise') as EnterpriseId;
  play.world.tell(domain.enterpriseStream(cast.testAssociation, enterpriseId), {
    type: 'EnterpriseRegistered',
    data: { enterpriseId, ...company },
  });
  play.officer(domain.RegisterConsortium, { consortiumId, enterpriseId, evidence: paper });
}

const elect = (play: Play, consortiumId: string) =>
  resolve(
    play,
    consortiumId,
    { subject: 'ELECT', personId: cast.coordinator, office: 'CHAIR' },
    { subject: 'ELECT', personId: cast.secondTreasurer, office: 'TREASURER' },
    { subject: 'ELECT', personId: cast.committee, office: 'MANAGER' },
    { subject: 'ELECT', personId: cast.inspector, office: 'BOARD' },
  );

const beforeFounding: Detours = {
  'a member leaves the association': leave,
  'it is called off': ending((play, consortiumId) => play.officer(domain.CallOffConsortium, { consortiumId, reason })),
  'the statutes are drafted again': (play, consortiumId) => {
    const statutesVersion = consortiumOf(play, consortiumId).version;
    play.officer(domain.DraftStatutes, { consortiumId, statutesVersion, rules: statutes('150') });
    allSign(play, consortiumId);
  },
};

const beforeRegistration: Detours = {
  'it is corrected whom the founders pay': (play, consortiumId) => {
    const isPaidDirectly = consortiumOf(play, consortiumId).charges.some(({ isHeld, shares }) => isHeld && shares > 0);
    play.officer(domain.CorrectFoundersPayee, { consortiumId, isPaidDirectly });
  },
};

const afterFounding: Detours = {
  'a founder’s shares are corrected': (play, consortiumId) => {
    const correction = { consortiumId, enterpriseId: play.dice.pick(founders.toReversed()), evidence: paper };
    for (const shares of [play.dice.pick([4, 1]), 3]) {
      play.officer(domain.CorrectShares, { ...correction, shares });
      if (play.dice.oneIn(2)) settleAction(play, consortiumId);
    }
  },
};

const businessDetours: Detours = {
  'it earns money and pays a dividend': (play, book) => {
    settleAction(play, book);
    play.officer(domain.EnterIncome, {
      book,
      category: 'SERVICES',
      amount: etb(900),
      paidAt: play.now,
      reason: 'Oil.',
      evidence: paper,
    });
    // The API takes this figure from the books.
    play.send(domain.NoteNetAssets, { consortiumId: book, netAssets: etb(4000) }, [systemActor]);
    resolve(play, book, { subject: 'APPROVE_ACCOUNTS', amount: etb(4000) });
    resolve(play, book, { subject: 'PAY_OUT', amount: etb(100) });
  },
  'its officers spend money': (play, consortiumId) =>
    play.officer(domain.MakeOfficerDecision, {
      consortiumId,
      motion: { subject: 'SPEND', amount: etb(80), supplierId },
    }),
  'its officers withdraw their spending': (play, consortiumId) => {
    play.officer(domain.MakeOfficerDecision, {
      consortiumId,
      motion: { subject: 'SPEND', amount: etb(800), supplierId },
    });
    play.officer(domain.WithdrawOfficerDecision, { consortiumId, decisionId: play.anyId(consortiumId, 'decisionId') });
  },
  'it gets a budget, and spends more': (play, book) => {
    resolve(play, book, { subject: 'BUDGET', amount: etb(1500), endsAt: play.inDays(play.dice.pick([20, 200])) });
    const bill = { book, account: 'expense:rent', paidAt: play.now, reason: 'Rent.', reference: 'Lease' };
    play.officer(domain.EnterIncomeOrExpense, { ...bill, amount: etb(700), isUnpaid: true, supplierId });
    const motion = { subject: 'SPEND', amount: etb(600), purpose: 'A stand', payee: 'The fair' } as const;
    play.officer(domain.MakeOfficerDecision, { consortiumId: book, motion });
    const fee = { book, category: 'BANK_FEES', paidAt: play.now, reason: 'Fee.', evidence: paper } as const;
    play.officer(domain.EnterExpense, { ...fee, amount: etb(play.dice.pick([520, 5])) });
    resolve(play, book, { subject: 'SPEND', amount: etb(90), purpose: 'Advice', supplierId, dueAt: play.inDays(30) });
    if (!play.dice.oneIn(2)) settleAction(play, book);
  },
  'its members approve the costs of a fair': (play, book) => {
    const fair = {
      book,
      clusterId: oilCluster,
      title: 'Fair',
      purpose: 'To find buyers.',
      salesRule: 'Ordered there.',
    };
    const campaignId = created(play.officer(domain.OpenCampaign, fair), 'campaignId');
    resolve(play, book, { subject: 'APPROVE_COSTS', actionId: campaignId, amount: etb(1300) });
    const lines = [{ name: 'Stands', amount: etb(1300) }];
    play.officer(domain.ProposeCampaignBudget, { campaignId, lines, assetIds: [], evidence: paper });
  },
  'it borrows': (play, consortiumId) =>
    resolve(play, consortiumId, { subject: 'BORROW', supplierId, amount: etb(500), dueAt: play.inDays(90) }),
  'it calls for capital': (play, consortiumId) => {
    resolve(play, consortiumId, { subject: 'CALL_CAPITAL', amount: etb(1000), closesAt: play.inDays(20) });
    pledge(play, consortiumId);
    callPledges(play, consortiumId);
  },
  'everybody pays': settleAction,
};

const membershipDetours: Detours = {
  'a member joins': (play, consortiumId) => {
    sign(play, consortiumId, memberId(4));
    resolve(play, consortiumId, { subject: 'ADMIT', enterpriseId: memberId(4) });
  },
  'a member sells shares': (play, consortiumId) => {
    const sellerId = play.dice.pick(founders);
    sign(play, consortiumId, memberId(5), { sellerId });
    play.member(domain.AgreeToShareTransfer, { consortiumId, enterpriseId: sellerId, buyerId: memberId(5) });
    resolve(play, consortiumId, { subject: 'TRANSFER', enterpriseId: memberId(5) });
  },
  'its guarantee for a member is called': (play, consortiumId) => {
    const lender = !play.dice.oneIn(2) && { supplierId };
    const guarantee = { enterpriseId: play.dice.pick(founders.toReversed()), amount: etb(3000), part: '1', ...lender };
    resolve(play, consortiumId, { subject: 'GUARANTEE', ...guarantee });
    const debt = {
      consortiumId,
      guaranteeId: play.anyId(consortiumId, 'guaranteeId'),
      debt: etb(play.dice.pick([2800, 80])),
      evidence: paper,
    };
    const { enterpriseId } = guarantee;
    play.officer(domain.RecordGuaranteedDebt, { ...debt, debt: etb(28) });
    play.officer(domain.CorrectGuaranteedDebt, {
      consortiumId,
      guaranteeId: debt.guaranteeId,
      enterpriseId,
      debt: debt.debt,
    });
    play.officer(domain.CallGuarantee, debt);
    if (play.dice.pick([true, false, false])) {
      play.officer(domain.WithdrawGuaranteeClaim, { consortiumId, guaranteeId: debt.guaranteeId, enterpriseId });
      play.officer(domain.CallGuarantee, { ...debt, guaranteeId: play.anyId(consortiumId, 'guaranteeId') });
    }
    if (!play.dice.oneIn(2)) settleAction(play, consortiumId);
  },
  'a member gives notice': (play, consortiumId) =>
    play.member(domain.LeaveConsortium, { consortiumId, enterpriseId: play.dice.pick(members.toReversed()) }),
  'a member is excluded': (play, consortiumId) =>
    resolve(play, consortiumId, { subject: 'EXCLUDE', enterpriseId: play.dice.pick(founders) }),
  'it is dissolved': ending((play, consortiumId) => resolve(play, consortiumId, { subject: 'DISSOLVE' })),
};

export const consortium: Course = {
  kind: 'consortium',
  open,
  stages: [
    [allSign, beforeFounding],
    [
      (play, consortiumId) =>
        play.officer(domain.FoundConsortium, { consortiumId, ...play.dice.maybe({ isPaidDirectly: true }) }),
      { ...beforeRegistration, ...afterFounding },
    ],
    [register, afterFounding],
    [elect, { ...meetingDetours, ...businessDetours, ...membershipDetours }],
  ],
};
