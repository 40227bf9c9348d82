import { allCommands, CorrectPriceAlone, ShareSaleProceeds } from '@jointly/domain';
import {
  article,
  coordinator,
  etb,
  price,
  RoundStory,
  SaleStory,
  treasurer,
  verifier,
  type World,
} from '@jointly/domain/testing';
import { entriesOf, exported, verified } from './testing/story-log';

const listFaults = async ({ log }: World) => (await verified(exported(entriesOf(log)))).faults;

it('A log with a corrected shop price verifies', async () => {
  const story = new RoundStory().agreed([article('SALT', '20', { priceAlone: price('52') })]);
  const { world, round } = story.opened().closedWith({ SALT: 2 }).ordered().received().billed();
  const { agreementId, priceListId } = round;
  const prices = { article: 'SALT', wrongPrice: price('52'), priceAlone: price('25'), reason: 'Mistyped.' };
  const { changeId, said } = world.ask(CorrectPriceAlone, { agreementId, priceListId, ...prices }, coordinator)
    .events[0]!.data;
  world.ask(
    allCommands.find(({ type }) => type === 'ApproveCorrectPriceAlone')!,
    { changeId, said },
    verifier,
  );
  expect([world.log.at(-1)?.type, await listFaults(world)]).toEqual(['RoundComparedAgain', []]);
});

it('A log with a shared part payment and a corrected gate price verifies', async () => {
  const story = new SaleStory().contracts(100);
  const day = story.world.now;
  const lotId = story.sends(story.delivers(1, 100));
  story.judges(lotId, 100);
  story.buyerPays(255_00).ends();
  story.world.approved(story.does(ShareSaleProceeds, { partPayments: [{ lotId, amount: etb(255) }] }, treasurer));
  story.buyerPays().shares();
  expect(story.gate('2', '2', day).shares().refusal).toBeUndefined();
  expect(await listFaults(story.world)).toEqual([]);
});
