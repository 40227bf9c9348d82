import { later } from '@jointly/kernel';
import { AssetStory, idIn, monday, paper, price, verifier } from '../../../testing';
import { DeclareHireBaseline, VerifyHireBaseline } from '../commands';

it('A corrected hire price updates the savings of all uses, even if they are too many for one write', () => {
  const story = new AssetStory({ rules: { openingHours: [] } });
  function verifies(rate: string, correction: { corrects?: string } = {}) {
    const quote = { rate: price(rate), source: 'A firm', quotedAt: monday('00:00'), evidence: paper, ...correction };
    const baselineId = idIn(
      story.does(DeclareHireBaseline, { basis: 'HIRE_RATE', per: 'HOUR', ...quote }),
      'baselineId',
    );
    return { baselineId, events: story.does(VerifyHireBaseline, { baselineId }, verifier).events };
  }
  const { baselineId: corrects } = verifies('3500');
  const afterHours = (hours: number) => later(monday('08:00'), (24 + hours) * 3_600_000);
  for (let hour = 0; hour < 402; hour++) story.uses(1 + (hour % 3), afterHours(hour), afterHours(hour + 1));
  expect(verifies('350', { corrects }).events).toHaveLength(401);
  const compared = story.world.log.filter(({ type }) => type === 'UseComparedAgain');
  expect([compared.length, new Set(compared.map(({ data }) => data['bookingId'])).size]).toEqual([402, 402]);
});
