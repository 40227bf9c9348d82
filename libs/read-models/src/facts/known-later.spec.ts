import { ApproveSaleContract, PostObligation, RecordSaleCost } from '@jointly/domain';
import {
  committee,
  etb,
  idIn,
  memberId,
  PurchaseStory,
  SaleStory,
  supplierId,
  treasurer,
} from '@jointly/domain/testing';
import { days, later, money, systemActor } from '@jointly/kernel';
import { lookAt } from '../testing/look-at';

describe('A joint sale of 100 kg at 20 with a cost of 100, while the price for selling alone rises from 10 to 15,', () => {
  const cost = (story: SaleStory) =>
    story.does(RecordSaleCost, { what: 'Transport', amount: etb(100), borneBy: 'ALL', supplierId }, treasurer);
  const rise = (story: SaleStory) => story.wait(1).gate('15');

  it.each([
    ['before', [cost, rise]],
    ['after', [rise, cost]],
  ])(
    'shows that the rise took 500 of the expected gain of 900, if the cost is recorded %s the rise',
    async (_when, steps) => {
      const story = new SaleStory();
      story.promises(1, 100);
      story.gate('10').offers('20');
      story.does(ApproveSaleContract, { contractId: idIn(story.proposes(), 'contractId') }, committee);
      for (const step of steps) step(story);
      story.judges(story.sends(story.delivers(1, 100)), 100);
      story.buyerPays().ends().shares();
      await lookAt(story, async ({ indicators }) => {
        const [gain] = (await indicators.savings()).figure;
        expect(gain!.leakage).toMatchObject({
          contracted: etb(900),
          realised: etb(400),
          market: etb(500),
          price: etb(0),
        });
      });
    },
  );
});

describe('A bill that a guarantor pays before it is due', () => {
  it('counts at once in the indicators as a bill that the member failed to pay', async () => {
    const story = new PurchaseStory().charge();
    const enterprise = memberId(1);
    const amount = money(-story.owes(enterprise), story.currency);
    const paid = { party: { kind: 'MEMBER' as const, id: enterprise }, itemId: 'guarantee_1_settled', amount };
    const action = { kind: 'consortium', id: 'consortium_1' } as const;
    story.world.decide(
      PostObligation,
      story.world.command(PostObligation, { ...paid, action, book: 'association', guaranteed: true }, systemActor),
    );
    await lookAt(story, async ({ indicators }) => {
      const { figure } = await indicators.participation({ enterprise });
      const [month] = await indicators.overTime({ enterprise }, [later(story.world.now, days(40))]);
      expect([figure.obligations, month!.participation.obligations]).toMatchObject([
        { k: 0, n: 1 },
        { k: 0, n: 1 },
      ]);
    });
  });
});
