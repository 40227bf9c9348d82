import { memberId, PurchaseStory } from '@jointly/domain/testing';
import { listGains } from './gains.fixture';

const goods = (birr: number) => [{ kind: 'GOODS' as const, minor: birr * 100 }];

describe('An officer’s firm that was billed 9,000 of an invoice of 54,000', () => {
  it.each([
    [[51_000], ['500 listed']],
    [
      [51_000, 49_800],
      ['500 listed', '200 listed'],
    ],
    [[60_000], []],
  ])('gains only the difference from corrections to %j', async (totals, gains) => {
    const story = new PurchaseStory().order().deliver('600');
    let corrects = story.invoice(goods(54_000), 'A');
    const { log } = story.world;
    for (const total of totals) {
      const start = log.length;
      corrects = story.invoice(goods(total), 'A', { corrects });
      // A server gives a command and all its consequences one id. A story does not.
      for (const { metadata } of log.slice(start))
        Object.assign(metadata, { correlationId: log[start]?.metadata.correlationId });
    }
    expect(await listGains(story, memberId(1))).toEqual(gains);
  });
});
