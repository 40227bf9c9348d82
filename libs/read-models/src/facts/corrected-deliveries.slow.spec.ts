import { MoveSalePromise, RecordSaleCost, ShareSaleProceeds } from '@jointly/domain';
import { etb, exporter, idIn, memberId, paper, SaleStory, treasurer } from '@jointly/domain/testing';
import { addUpResults } from '@jointly/indicators';
import { lookAt } from '../testing/look-at';

// Member 1 sells 600 kg, and member 2 sells 400 kg. The buyer accepts 900 kg for 2,340, and traders pay 1.60 a kg.
// The second delivery is entered wrongly, and corrected once proceeds have been shared.
interface Entry {
  readonly member: number;
  readonly weight: number;
}

const rightEntry: Entry = { member: 2, weight: 400 };

function sell({ member, weight }: Entry, advance: string | undefined) {
  const story = new SaleStory({ terms: { ...(advance && { advance }) } });
  story.promises(member, 400);
  story.contracts(600);
  const firstDelivery = story.delivers(1, 600);
  const deliveryId = story.delivers(member, weight);
  const lotId = story.sends(firstDelivery, deliveryId);
  story.judges(lotId, 900);
  story.does(RecordSaleCost, { what: 'Fee', amount: etb(50), borneBy: 'ALL' }, treasurer);
  return { story, deliveryId, lotId };
}

type Sold = ReturnType<typeof sell>;

const weighAgain = ({ story, deliveryId }: Sold) => story.confirms(story.weighs(2, 400, { corrects: deliveryId }));

function movePromise({ story }: Sold) {
  const move = { fromEnterpriseId: memberId(3), enterpriseId: memberId(2), evidence: paper };
  return story.confirms(story.does(MoveSalePromise, move));
}

const mistakes = [
  ['a promise of the wrong member', { member: 3, weight: 400 }, movePromise],
  ['a delivery of the wrong member', { member: 3, weight: 400 }, weighAgain],
  ['too high a weight', { member: 2, weight: 460 }, weighAgain],
  ['too low a weight', { member: 2, weight: 340 }, weighAgain],
] as const;

const pay = (story: SaleStory, minor: number) => idIn(story.pay(exporter, minor, { direction: 'IN' }), 'itemId');

const sharings: Record<string, (sold: Sold) => void> = {
  'the buyer has paid a part': ({ story, lotId }) => {
    pay(story.ends(), story.owes(exporter) - 40_00);
    const partPayments = [{ lotId, amount: etb(2300) }];
    story.world.approved(story.world.ask(ShareSaleProceeds, { saleId: story.id, partPayments }, treasurer));
  },
  'proceeds were shared before the deliveries ended': ({ story }) => {
    story.buyerPays().shares();
    story.ends();
  },
  'the buyer’s last payment was reversed': ({ story }) => {
    pay(story.ends(), story.owes(exporter) - 40_00);
    const lastPayment = pay(story, 40_00);
    story.shares();
    story.reverse(exporter, lastPayment);
  },
};

/** The gains of the three members, as their own pages read them, and that of the whole sale. */
const readGains = (story: SaleStory, version?: number) =>
  lookAt(story, async ({ results }) => {
    const scopes = [...[1, 2, 3].map((member) => ({ enterprise: memberId(member) })), {}];
    const lists = await Promise.all(scopes.map((scope) => results.lines(scope, { version })));
    return lists.map((lines) => addUpResults(lines, 'ETB').saved.minor / 100);
  });

describe.each(Object.entries(sharings))('If %s', (_title, share) => {
  describe.each([undefined, '0.5'])('and the advance is %s', (advance) => {
    it.each(mistakes)('the gains follow at once when %s is corrected', async (_mistake, entry, correct) => {
      const [right, corrected] = [sell(rightEntry, advance), sell(entry, advance)];
      share(right);
      share(corrected);
      expect(correct(corrected).refusal).toBeUndefined();
      const expected = await readGains(right.story);
      expect(expected[1]).toBeGreaterThan(250);
      expect(await readGains(corrected.story)).toEqual(expected);
    });
  });
});

it('A statement that was closed with version 6 keeps the proceeds with the wrong member', async () => {
  const sold = sell({ member: 3, weight: 400 }, undefined);
  sharings['proceeds were shared before the deliveries ended']!(sold);
  movePromise(sold);
  expect(await readGains(sold.story, 6)).toEqual([414, -640, 916, 740]);
  expect(await readGains(sold.story)).toEqual([414, 276, 0, 740]);
});
