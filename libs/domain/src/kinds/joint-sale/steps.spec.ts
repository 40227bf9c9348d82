import { compact } from 'es-toolkit';
import { SaleStory } from '../../testing';
import { CloseSaleDeliveries } from './commands';
import { listShares } from './sharing';
import { listSaleSteps } from './steps';

const due = ({ sale, world }: SaleStory) => compact(listSaleSteps(sale, world.now));

describe('The next steps that a joint sale lists as due', () => {
  it('include recording another offer once all offers have expired', () => {
    const story = new SaleStory().gate();
    story.promises(1, 500);
    expect(due(story)).toEqual(['recordSaleOffer']);
    story.offers();
    expect(due(story)).toEqual(['proposeSaleContract']);
    expect(due(story.wait(365))).toEqual(['recordSaleOffer']);
  });

  it('do not include recording a delivery that is weighed and waits for confirmation', () => {
    const story = new SaleStory().contracts(500);
    const weighed = story.weighs(1, 500);
    expect(due(story)).toEqual([]);
    story.confirms(weighed);
    expect(due(story)).toEqual(['closeSaleDeliveries', 'sendSaleLot']);
  });

  it('do not include sending a lot while a delivery waits for confirmation', () => {
    const story = new SaleStory().contracts(500, 300);
    story.delivers(1, 500);
    story.weighs(2, 300);
    expect(due(story)).toEqual([]);
  });

  it('begin with sharing what the buyer has paid, although a member has still to deliver', () => {
    const story = new SaleStory().contracts(500, 300);
    story.judges(story.sends(story.delivers(1, 500)), 500);
    expect(due(story)).toEqual(['recordSaleDelivery', 'enterPayments']);
    expect(due(story.buyerPays())).toEqual(['shareSaleProceeds', 'recordSaleDelivery']);
    const announced = listShares(story.sale).map(({ amount }) => amount.minor);
    story.shares();
    expect([announced, listShares(story.sale).map(({ due: total }) => total.minor)]).toEqual([
      [1_300_00, 0],
      announced,
    ]);
  });
});

it('Deliveries can be closed early only once every member has delivered all that it promised', () => {
  const story = new SaleStory().contracts(500);
  story.delivers(1, 499);
  expect(story.tries(CloseSaleDeliveries, {}).refusal?.code).toBe('DELIVERIES_MISSING');
  story.delivers(1, 1);
  story.does(CloseSaleDeliveries, {});
  expect(story.sale.ended).toBe(true);
});
