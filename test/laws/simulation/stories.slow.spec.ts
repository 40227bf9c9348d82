// Short histories in which a figure was once wrong.
import * as domain from '@jointly/domain';
import { article, CampaignStory, committee, delegateOf, etb, memberId, paper, price } from '@jointly/domain/testing';
import { Disputes, PurchaseStory, RoundStory, secondTreasurer, treasurer } from '@jointly/domain/testing';
import { coordinator, idIn, verifier, type World } from '@jointly/domain/testing';
import { days, instant, later } from '@jointly/kernel';
import { addUpResultLines, withFigures, type Figures } from './figures';

const first = memberId(1);
const second = memberId(2);
const flour = article('FLOUR', '8', { priceAlone: price('10') });

const resultsOf = ({ world }: { world: World }, ...question: Parameters<Figures['results']['lines']>) =>
  withFigures(world, async ({ results }) => addUpResultLines(await results.lines(...question)));

/** Ends with an event, since commitments are judged at the last one. */
function wait({ world }: { world: World }, dayCount: number): void {
  world.now = later(world.now, days(dayCount));
  for (const stream of new Set(world.log.map((event) => event.stream))) world.tick(stream);
  world.ask(domain.RegisterSupplier, { name: `Known since ${world.now}` }, coordinator);
}

const receiveFlour = (story: RoundStory, ...quantities: number[]): RoundStory =>
  story
    .opened()
    .closedWith(...quantities.map((FLOUR) => ({ FLOUR })))
    .ordered()
    .received();

describe('Savings', () => {
  it('are not doubled if both a member’s last paid price and a shop price are recorded for comparison', async () => {
    const story = new PurchaseStory({ wants: ['50', '250'], tiers: [{ from: '1', unitPrice: price('8') }] }).close();
    const lastPaid = { memberPrices: [{ enterpriseId: first, unitPrice: price('12') }], source: 'Its receipt' };
    const declared = story.does(domain.DeclareBaseline, {
      basis: 'LAST_PAID',
      ...lastPaid,
      quotedAt: story.world.now,
      evidence: paper,
    });
    story.does(domain.VerifyBaseline, { baselineId: idIn(declared, 'baselineId') }, verifier);
    const offerId = story.baseline([{ from: '0', unitPrice: price('12') }]).offer();
    story.does(domain.AwardDirectly, { offerId, reason: 'It is the only offer.' });
    story.does(domain.ApproveAward, {}, committee);
    expect(await resultsOf(story.charge(), { enterprise: first })).toMatchObject({
      costAlone: etb(600),
      saved: etb(200),
    });
  });

  it('are reduced by the extra cost that the association bears when a supplier invoices more than the list price', async () => {
    const story = receiveFlour(new RoundStory().agreed([flour]), 50);
    const recorded = story.invoice({ lines: [{ article: 'FLOUR', unitPrice: price('12') }], total: etb(600) });
    story.does(domain.ApproveRoundInvoice, { invoiceId: idIn(recorded, 'invoiceId') }, secondTreasurer);
    expect(await resultsOf(story.billed())).toMatchObject({
      membersSaved: etb(100),
      borneByAssociation: etb(200),
      saved: etb(-100),
    });
  });

  it('are calculated from each member’s own bill for a trade fair', async () => {
    const story = new CampaignStory({ members: 2 });
    story.approves(story.proposes({ name: 'Stands', amount: etb(1500), alone: etb(1400) }));
    story.does(domain.OpenFunding, { target: etb(1500), closesAt: later(story.world.now, days(10)) });
    story.does(domain.Pledge, { enterpriseId: first, amount: etb(1000) }, delegateOf(first));
    story.does(domain.Pledge, { enterpriseId: second, amount: etb(500) }, delegateOf(second));
    story.does(domain.CloseFunding, {});
    story.spends(1000);
    story.ends();
    expect([story.owes(first), story.owes(second)]).toEqual([666_67, 333_33]);
    expect(await resultsOf(story, { enterprise: first })).toMatchObject({
      costTogether: etb(666.67),
      subsidy: etb(0),
      saved: etb(733.33),
    });
    expect(await resultsOf(story, { enterprise: second })).toMatchObject({
      costTogether: etb(333.33),
      subsidy: etb(0),
      saved: etb(1066.67),
    });
  });

  it('still count as proven after an unrelated article is removed from a 40-day-old price list', async () => {
    const story = new RoundStory().agreed([flour, article('YEAST', '2', { priceAlone: price('3') })]);
    const pricesAlone = { quotedAt: story.world.now, evidence: story.paper };
    wait(story, 40);
    story.does(domain.ProposeSupplyTerms, { ...story.proposal([flour]), pricesAlone });
    story.does(domain.ApproveSupplyTerms, { version: 2 }, committee);
    expect(await resultsOf(receiveFlour(story, 50).billed())).toMatchObject({ saved: etb(100), softSaved: etb(0) });
  });
});

describe('Members’ commitments in the reliability figures', () => {
  it('count in the quarter in which the member paid, not the quarter in which the payment was entered', async () => {
    const story = new RoundStory();
    story.world.now = instant('2026-05-22T08:00:00Z');
    receiveFlour(story.agreed([flour]), 50, 50, 50).billed();
    wait(story, 38);
    for (const id of story.members) story.pay(id, 400_00, { paidAt: instant('2026-06-20T08:00:00Z'), evidence: paper });
    const between = (from: string, until: string) =>
      resultsOf(
        story,
        {},
        { period: { from: instant(`2026-${from}T00:00:00Z`), until: instant(`2026-${until}T00:00:00Z`) } },
      );
    expect(await between('04-01', '07-01')).toMatchObject({ participants: { k: 3 }, kept: { k: 3, n: 3 } });
    expect(await between('07-01', '10-01')).toMatchObject({ participants: { k: 0 }, kept: { k: 0, n: 0 } });
    expect(await between('04-01', '10-01')).toMatchObject({ participants: { k: 3 }, kept: { k: 3, n: 3 } });
  });

  it('still count as broken if the supplier’s invoice behind an overdue bill is voided and entered again', async () => {
    const story = new PurchaseStory({ rules: { reliability: { halfLifeDays: 365, minimumObservations: 1 } } }).charge();
    const reliability = () =>
      withFigures(story.world, async ({ indicators }) => (await indicators.reliability(first)).figure.expected);
    wait(story, 130);
    const before = await reliability();
    expect(before).not.toBeNull();
    const [invoiceId = ''] = story.purchase.invoices.keys();
    story.does(domain.VoidInvoice, { invoiceId, reason: 'Its number was wrong.' }, treasurer);
    story.invoice([{ kind: 'GOODS', minor: 54_000_00 }], 'B-2');
    expect(await resultsOf(story, { enterprise: first })).toMatchObject({ kept: { k: 0, n: 1 } });
    expect(await reliability()).toEqual(before);
  });

  it.each([
    ['lift their reduction', {}],
    ['decide on a higher amount', { amount: etb(300) }],
  ])('count as kept if mediators later %s and the member pays by the new due date', async (_title, outcome) => {
    const story = receiveFlour(new RoundStory().agreed([flour]), 50).billed();
    const disputes = new Disputes(story);
    const [lineId = ''] = Object.keys(story.openOn(first));
    const action = { kind: 'orderRound', id: story.named.roundId } as const;
    const dispute = disputes.opens({ enterpriseId: first, lineId, action });
    disputes.decides(dispute, { amount: etb(100) });
    story.pay(first, 100_00);
    wait(story, 100);
    disputes.decides(dispute, outcome);
    wait(story, 10);
    expect((await resultsOf(story, { enterprise: first })).kept).toMatchObject({ k: 0, n: 0 });
    story.pay(first, story.owes(first));
    wait(story, 60);
    expect((await resultsOf(story, { enterprise: first })).kept).toMatchObject({ k: 1, n: 1 });
  });

  it('count as kept if the member paid for everything except extra goods that it never signed for', async () => {
    const story = receiveFlour(new RoundStory().agreed([flour], { slipFrom: etb(100) }), 50, 50).handedOut(second, {
      FLOUR: 40,
    });
    story.does(domain.RecordRoundHandOut, {
      members: [{ enterpriseId: first, lines: [{ article: 'FLOUR', quantity: '60' }] }],
    });
    story.billed().pay(first, 400_00);
    receiveFlour(story, 50).billed().pay(first, 400_00);
    wait(story, 70);
    expect(await resultsOf(story, { enterprise: first })).toMatchObject({
      kept: { k: 2, n: 2 },
      account: { unpaid: etb(80) },
    });
  });
});
