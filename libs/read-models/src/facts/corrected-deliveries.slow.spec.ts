import { MoveSalePromise, RecordSaleCost, ShareSaleProceeds } from '@jointly/domain';
import { etb, exporter, idIn, memberId, paper, SaleStory, treasurer } from '@jointly/domain/testing';
import { addUpResults } from '@jointly/indicators';
import { lookAt } from '../testing/look-at';

// The first lot has 600 kg of member 1 and 400 kg of member 2, and brings 2,340. Traders pay 1.60 a kg. The second
// delivery is entered wrongly, and corrected once proceeds have been shared. Member 4 may have a second lot for 260.
interface Entry {
  readonly member: number;
  readonly weight: number;
}

interface Setting {
  readonly advance?: string;
  readonly hasSecondLot?: boolean;
}

const rightEntry: Entry = { member: 2, weight: 400 };

const chargeFee = (story: SaleStory, amount: number) =>
  story.does(RecordSaleCost, { what: 'Fee', amount: etb(amount), borneBy: 'ALL' }, treasurer);

function sell({ member, weight }: Entry, { advance, hasSecondLot }: Setting = {}) {
  const story = new SaleStory({ members: 4, terms: { ...(advance && { advance }) } });
  story.promises(member, 400);
  story.contracts(600);
  const firstDelivery = story.delivers(1, 600);
  const deliveryId = story.delivers(member, weight);
  const lotId = story.sends(firstDelivery, deliveryId);
  story.judges(lotId, 900);
  if (hasSecondLot) story.judges(story.sends(story.wait(1).delivers(4, 100)), 100);
  chargeFee(story, 55);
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

function shareEarly({ story }: Sold): void {
  pay(story, 2340_00);
  story.shares();
  story.ends();
}

const sharings: Record<string, (sold: Sold) => void> = {
  'the buyer has paid a part of the first lot': ({ story, lotId }) => {
    pay(story.ends(), 2200_00);
    const partPayments = [{ lotId, amount: etb(2200) }];
    story.world.approved(story.world.ask(ShareSaleProceeds, { saleId: story.id, partPayments }, treasurer));
  },
  'the first lot was shared before the deliveries ended': shareEarly,
  'the buyer’s last payment was reversed': ({ story }) => {
    pay(story.ends(), story.owes(exporter) - 44_00);
    const lastPayment = pay(story, 44_00);
    story.shares();
    story.reverse(exporter, lastPayment);
  },
};

const payRest = (story: SaleStory) => story.owes(exporter) > 0 && story.buyerPays();

/** The gains of the four members, as their own pages read them, and that of the whole sale. */
const readGains = (story: SaleStory, version?: number) =>
  lookAt(story, async ({ results }) => {
    const scopes = [...[1, 2, 3, 4].map((member) => ({ enterprise: memberId(member) })), {}];
    const lists = await Promise.all(scopes.map((scope) => results.lines(scope, { version })));
    return lists.map((lines) => addUpResults(lines, 'ETB').saved.minor / 100);
  });

const settings: Setting[] = [{}, { advance: '0.5' }, { hasSecondLot: true }, { advance: '0.5', hasSecondLot: true }];

describe.each(Object.entries(sharings))('If %s', (_title, share) => {
  describe.each(settings)('in a sale with %j', (setting) => {
    it.each(mistakes)('the gains follow at once when %s is corrected', async (_mistake, entry, correct) => {
      const right = sell(rightEntry, setting);
      const corrected = sell(entry, setting);
      share(right);
      share(corrected);
      expect(correct(corrected).refusal).toBeUndefined();
      const expected = await readGains(right.story);
      expect(expected[1]).toBeGreaterThan(200);
      expect(await readGains(corrected.story)).toEqual(expected);
    });
  });
});

describe.each(settings)('In a sale with %j', (setting) => {
  describe.each(mistakes)('in which %s is corrected after a part payment was shared', (_mistake, entry, correct) => {
    it.each([false, true])('further money counts only once it is shared (shared again: %s)', async (isSharedAgain) => {
      const right = sell(rightEntry, setting);
      const corrected = sell(entry, setting);
      for (const sold of [right, corrected]) sharings['the buyer has paid a part of the first lot']!(sold);
      correct(corrected);
      if (isSharedAgain) expect(corrected.story.shares().refusal).toBeUndefined();
      for (const { story } of [right, corrected]) payRest(story);
      expect(await readGains(corrected.story)).toEqual(await readGains(right.story));
    });
  });
});

it('A lowered bill for one lot gives none of its proceeds to the seller of another lot', async () => {
  const sold = sell(rightEntry, { hasSecondLot: true });
  shareEarly(sold);
  sold.story.judges(sold.lotId, 890);
  expect(await readGains(sold.story)).toEqual(await readGains(sold.story, 6));
});

it('A statement that was closed with version 6 keeps the proceeds with the wrong member', async () => {
  const sold = sell({ member: 3, weight: 400 });
  shareEarly(sold);
  movePromise(sold);
  expect(await readGains(sold.story, 6)).toEqual([411, -640, 914, 0, 740]);
  expect(await readGains(sold.story)).toEqual([411, 274, 0, 0, 740]);
});
