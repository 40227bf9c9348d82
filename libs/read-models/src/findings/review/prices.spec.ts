import * as domain from '@jointly/domain';
import { article, etb, price, RoundStory, Story, supplierId } from '@jointly/domain/testing';
import { awarded, newSupplier, wait } from '../findings.fixture';
import { linesOf, review } from './review.fixture';

describe('The audit review of prices', () => {
  const list = (soap: number, alone: number, rice = soap) => [
    article('SOAP', `${soap}`, { priceAlone: price(`${alone}`) }),
    article('RICE', `${rice}`),
    article('SALT', `${rice}`),
  ];
  const buy = (story: Story, goods: string, unitPrice: number, baseline = 200, supplier = supplierId as string) =>
    awarded(story, { goods, baseline: `${baseline}`, offers: [[supplier, `${unitPrice}`]] });

  it.each([
    ['60 % on the list and in the shops', list(160, 192), ['PURCHASE PRICE_JUMP']],
    ['60 % in the shops alone', list(100, 192), ['PURCHASE PRICE_JUMP']],
    ['60 % on one article', list(160, 170, 100), ['PURCHASE PRICE_JUMP']],
    ['10 % on everything', list(110, 132), []],
  ])('flags only a steep rise in a price list: a rise by %s gives the warnings %j', async (_, articles, expected) => {
    const story = new RoundStory().agreed(list(100, 120));
    wait(story, 30);
    expect(await linesOf(story.agreed(articles))).toEqual(expected);
  });

  it('names each article whose price jumped, with both prices and the rise', async () => {
    const story = new RoundStory().agreed(list(100, 120));
    const [line] = await review(story.agreed(list(160, 192, 110)));
    const priceBefore = price('100');
    const priceAfter = price('160');
    expect(line!.markDetails).toMatchObject([
      {
        mark: 'PRICE_JUMP',
        subject: article('SOAP', '1').name,
        priceBefore,
        priceAfter,
        percent: 60,
        isPriceAlone: false,
      },
      { priceBefore: price('120'), priceAfter: price('192'), isPriceAlone: true },
    ]);
  });

  it('compares a sole supplier’s latest price with that supplier’s first price', async () => {
    const story = new Story();
    for (const unitPrice of [100, 108, 116]) buy(story, 'Maize', unitPrice);
    const saw = { mark: 'SOLE_SUPPLIER', subject: 'Maize', count: 3, priceBefore: price('100'), percent: 16 };
    expect((await review(story)).flatMap(({ markDetails }) => markDetails)).toContainEqual(
      expect.objectContaining(saw),
    );
  });

  it('does not flag prices that rise as much as those of other goods', async () => {
    const story = new RoundStory().agreed(list(100, 120));
    buy(story, 'Maize', 100);
    wait(story, 60);
    buy(story.agreed(list(160, 192)), 'Maize', 155, 310);
    expect(await linesOf(story)).toEqual([]);
  });

  it('compares a purchase with the last one that was not cancelled', async () => {
    const story = new Story();
    buy(story, 'Maize', 100);
    buy(story, 'Maize', 100, 320).does(domain.CancelBulkPurchase, { reason: 'Entered twice.' });
    buy(story, 'maize, lot 2', 100, 320);
    expect(await linesOf(story)).toEqual(['PURCHASE 100000 PRICE_JUMP']);
  });

  it.each([
    ['rise with one supplier', [100, 108, 116], false, ['PURCHASE 116000 SOLE_SUPPLIER']],
    ['stay with one supplier', [100, 104, 102], false, []],
    ['rise with changing suppliers', [100, 108, 116], true, []],
  ])(
    'flags only prices that keep rising with the same supplier: prices that %s give the warnings %j',
    async (_, prices, isChanging, expected) => {
      const story = new Story();
      for (const unitPrice of prices) {
        buy(story, 'Maize', unitPrice, 200, isChanging ? newSupplier(story) : supplierId);
        wait(story, 90);
      }
      expect(await linesOf(story)).toEqual(expected);
    },
  );

  it('flags purchases from one supplier within a few days that together exceed the limit for sealed bids', async () => {
    const story = new Story({ rules: { sealedBidsAbove: etb(100_000) } });
    buy(story, 'Maize', 60);
    buy(story, 'Sacks', 70, 200, newSupplier(story));
    buy(story, 'Twine', 80).does(domain.CancelBulkPurchase, { reason: 'Not needed.' });
    expect(await linesOf(story)).toEqual([]);
    wait(story, 3);
    buy(story, 'Corn', 50);
    expect(await linesOf(story)).toEqual(['PURCHASE 60000 SPLIT', 'PURCHASE 50000 SPLIT']);
    expect((await review(story))[0]!.markDetails).toEqual([
      expect.objectContaining({ count: 2, amount: etb(110_000), limit: etb(100_000) }),
    ]);
  });
});
