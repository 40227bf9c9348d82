import * as rounds from '..';
import { answerTaking, article, billAccepting, etb, honey, lastExtraCode, memberId } from '../../../testing';
import { price, RoundStory, takeExtra, treasurer } from '../../../testing';

const ama = memberId(1);
const bekele = memberId(2);
const milk = article('MILK', '10', { deposit: price('1'), taxRate: '0.07', aliases: ['4711'] });

/** Ama orders five bottles, and seven arrive. The treasurer is an inspector too. */
function received(listed = milk, arrived = 7) {
  const story = new RoundStory({ rules: { salesTax: '0.19' } }).agreed([listed]).opened();
  story.grant(treasurer, 'INSPECTOR');
  return story.closedWith({ MILK: 5 }).ordered().received({ MILK: arrived });
}

const cheapMilk = { source: 'LEFTOVERS', basedOn: 'MILK', unitPrice: price('5'), quantity: '2' } as const;

it('The deposit on goods at a lower price is paid back once, also in a later round', () => {
  const story = received();
  takeExtra(story, bekele, cheapMilk);
  const code = lastExtraCode(story);
  billAccepting(story);
  story.opened().closedWith({ MILK: 1 }).ordered().received();
  const returns = (returned: string) => {
    const lines = [{ article: returned, quantity: '2' }];
    return story.tries(rounds.RecordRoundEmpties, { enterpriseId: bekele, lines, isFromEarlierRounds: true });
  };
  expect([returns('MILK').refusal, returns(code).refusal?.code]).toEqual([undefined, 'ARTICLE_NOT_LISTED']);
});

it('Goods at a lower price can name their listed article by an alias', () => {
  const story = received();
  takeExtra(story, bekele, { ...cheapMilk, basedOn: '4711' });
  expect(story.round.extras?.last()?.basedOn).toBe('MILK');
});

it('A treasurer can’t accept a price that she lowered herself, even if the round was billed in between', () => {
  const story = received();
  story.invoice();
  story.does(rounds.RecordRoundExtra, { ...honey, enterpriseId: bekele, quantity: '9', asksMember: true });
  story.does(
    rounds.RecordRoundExtra,
    { ...honey, unitPrice: price('0.01'), corrects: lastExtraCode(story) },
    treasurer,
  );
  story.billed();
  answerTaking(story, bekele, true);
  expect(billAccepting(story).refusal?.code).toBe('SAME_PERSON');
});

it('An invoice needs approval if the treasurer who enters it also recorded unlisted goods as delivered', () => {
  const story = received(article('MILK', '10'), 5);
  story.does(rounds.RecordRoundExtra, { ...honey, source: 'DELIVERY', received: '50' }, treasurer);
  const { events } = story.invoice({
    lines: [{ article: lastExtraCode(story), quantity: '0' }],
    freeLines: [{ name: 'Handling', amount: etb(500), taxRate: '0', borneBy: 'ASSOCIATION' }],
    total: etb(550),
  });
  expect(events.at(-1)?.data['grounds']).toEqual(['SAME_RECORDER']);
});

it('A member still pays only the agreed tax rate on its order after it returns goods from the shelf', () => {
  const story = received(article('MILK', '10', { taxRate: '0.07' }), 5);
  takeExtra(story, ama, honey);
  billAccepting(story);
  const { events } = story.invoice({ lines: [{ article: 'MILK', taxRate: '0.19' }], total: etb(59.5) });
  story.does(rounds.ApproveRoundInvoice, { invoiceId: events.at(-1)?.data['invoiceId'] as string });
  story.handedOut(ama, { [lastExtraCode(story)]: 0 }).billed();
  expect(story.owes(ama)).toBe(53_50);
});

it.each([
  ['beside the order count', 5, ['ABOVE_CEILING']],
  ['in place of ordered ones don’t count again', 0, []],
])('Unlisted goods that are delivered %s towards the ceiling of the agreement', (_how, arrived, grounds) => {
  const story = new RoundStory().agreed([article('MILK', '10')], { ceiling: etb(60) }).opened();
  story.closedWith({ MILK: 5 }).ordered().received({ MILK: arrived });
  takeExtra(story, bekele, { ...honey, source: 'DELIVERY', quantity: '5' });
  expect(story.invoice().events.at(-1)?.data['grounds']).toEqual(grounds);
});
