import {
  allCommands,
  CorrectCommitment,
  CorrectPledge,
  MovePurchaseOrder,
  MoveRoundBasket,
  MoveSalePromise,
} from '@jointly/domain';
import {
  article,
  AssetStory,
  CampaignStory,
  etb,
  idIn,
  kg,
  memberId,
  monday,
  paper,
  price,
  PurchaseStory,
  RoundStory,
  SaleStory,
  treasurer,
  type Answer,
  type Story,
} from '@jointly/domain/testing';
import { lookAt } from '../testing/look-at';

it('Using another member’s machine links the two members in the cooperation network', async () => {
  const story = new AssetStory({ owner: { kind: 'ENTERPRISE', enterpriseId: memberId(2) } });
  const hires = () => lookAt(story, ({ ties }) => ties.all());
  const bookingId = story.book(1, monday('10:00'), monday('12:00'));
  expect(await hires()).toEqual([]);
  story.handsOver(bookingId, monday('10:00')).takesBack(bookingId, monday('12:00'));
  story.uses(2, monday('12:00'), monday('14:00'));
  expect(await hires()).toMatchObject([{ actionId: story.id, isHire: true, parties: [memberId(1), memberId(2)] }]);
});

describe('Correcting a member’s order', () => {
  const first = memberId(1);
  const wrong = memberId(2);
  const right = memberId(3);
  const move = { fromEnterpriseId: wrong, enterpriseId: right, evidence: paper };
  const partiesIn = async (story: Story<string>) =>
    (await lookAt(story, ({ ties }) => ties.all())).map(({ parties }) => parties.toSorted());

  function confirms({ world }: Story<string>, kind: string, recorded: Answer, ids: object): void {
    const [confirm] = allCommands.filter(({ type }) => type === `Confirm${kind}Word`);
    const word = { wordId: idIn(recorded, 'wordId'), enterpriseId: idIn(recorded, 'enterpriseId'), ...ids };
    expect(confirm && world.ask(confirm, word, treasurer)).toMatchObject({
      events: expect.arrayContaining([expect.anything()]),
    });
  }

  it('puts the right member in place of the wrong one in the cooperation network, after a purchase is billed', async () => {
    const story = new PurchaseStory({ wants: ['100', '200'] }).charge();
    const order = { ...move, termsVersion: 1, maximumLandedUnitPrice: price('99') };
    confirms(story, 'BulkPurchase', story.does(MovePurchaseOrder, order), story.named);
    expect(await partiesIn(story)).toEqual([[first, right]]);
  });

  it('no longer counts the wrong member as having answered the invitation, if its whole order is moved', async () => {
    const story = new PurchaseStory({ wants: ['100', '200'] }).demand();
    confirms(story, 'BulkPurchase', story.does(MovePurchaseOrder, { ...move, termsVersion: 1 }), story.named);
    const { figure } = await lookAt(story, ({ indicators }) => indicators.participation({}));
    expect(figure.members.flatMap(({ enterpriseId, responded }) => (responded ? enterpriseId : []))).toEqual([
      first,
      right,
    ]);
  });

  it('removes a member from the cooperation network if its order is corrected to zero', async () => {
    const story = new PurchaseStory({ wants: ['100', '200', '100'] }).charge();
    const nothing = { enterpriseId: wrong, quantity: kg(0), evidence: paper };
    confirms(story, 'BulkPurchase', story.does(CorrectCommitment, nothing), story.named);
    expect(await partiesIn(story)).toEqual([[first, right]]);
  });

  it('leaves a member out of the cooperation network while its pledge to a campaign is corrected to zero', async () => {
    const story = new CampaignStory().budgets(900).raises(300, 0);
    async function corrects(birr: number) {
      const pledge = { enterpriseId: wrong, amount: etb(birr), evidence: paper };
      confirms(story, 'Funding', story.does(CorrectPledge, pledge), { actionId: story.id });
      const { figure } = await lookAt(story, ({ indicators }) => indicators.participation({}));
      return [await partiesIn(story), figure.members.filter(({ responded }) => responded).length];
    }
    expect(await corrects(0)).toEqual([[[first, right]], 2]);
    expect(await corrects(300)).toEqual([[[first, wrong, right]], 3]);
  });

  it('puts the right member in place of the wrong one in the cooperation network, after a sale is paid out', async () => {
    const story = new SaleStory().contracts(100, 100);
    story.judges(story.sends(story.delivers(1, 100), story.delivers(2, 100)), 200);
    story.ends().buyerPays().shares();
    story.confirms(story.does(MoveSalePromise, move));
    expect(await partiesIn(story)).toEqual([[first, right]]);
    const { figure } = await lookAt(story, ({ indicators }) => indicators.participation({}));
    expect(figure.members.filter(({ responded }) => responded)).toMatchObject([
      { enterpriseId: first },
      { enterpriseId: right },
    ]);
  });

  it('puts the right member in place of the wrong one in the cooperation network, after an order round is billed', async () => {
    const story = new RoundStory().agreed([article('MILK', '10')]).opened();
    story.closedWith({ MILK: 4 }, { MILK: 8 }).ordered().received().billed();
    confirms(story, 'OrderRound', story.does(MoveRoundBasket, move), { roundId: story.round.roundId });
    expect(await partiesIn(story)).toEqual([[first, right]]);
  });
});
