// The weavers' years are appointments, which are carried out while the other stories move the clock.
import { mapValues, sum } from 'es-toolkit';
import type { Actor } from '../actor';
import { morningOf } from '../clock';
import { paper } from '../evidence';
import { requireMember, type ActorFactory, type Cast, type PlayScene, type Scene } from '../founding';
import { agencyOfficer, agentChecksUntil, ownDeals, weavers, yarnList, yarnMills, yarnTerms } from '../story/weavers';
import { schedulePayments } from './payments';
import { birr } from './purchase';
import { isFullyBilled, readOpenItems } from './questions';
import { agree, placeOrder, receiveAndBill } from './rounds';
import { followPlan } from './weavers-plan';

export interface Weavers {
  readonly cast: Cast;
  /** The officer of the agency to which the agent reports. */
  readonly agency: Actor;
}

type Mill = (typeof yarnMills)[number];

export function foundWeavers(playScene: PlayScene, createActor: ActorFactory): Promise<Weavers> {
  return playScene(weavers, 'Weavers make a plan with their development agent', 0, async (scene) => {
    const { coordinator, treasurer, agent } = scene.cast.by;
    const agency = await createActor(weavers.association.id, `${weavers.logins}agency`);
    const person = { name: agencyOfficer, login: { subject: agency.subject } };
    await coordinator.propose('grantRole', { role: 'PROGRAMME', person }, treasurer, agency);
    await coordinator.propose('changeRules', { networkNames: 'AGENTS_TOO' }, treasurer);
    const inspecting = { role: 'INSPECTOR', personId: await agent.person(), end: morningOf(agentChecksUntil) };
    await coordinator.propose('grantRole', inspecting, treasurer, agent);
    await followPlan(scene);
    for (const mill of yarnMills) scene.clock.at(morningOf(mill.agreedOn), () => buyYarn(scene, mill));
    for (const deal of ownDeals) scene.clock.at(morningOf(deal.on), () => recordDeal(scene, deal));
    return { agency };
  });
}

const quantityOf = (member: number): number => 12 + 4 * (member % 4);

async function buyYarn({ cast, clock }: Scene, { supplier, code, rounds }: Mill): Promise<void> {
  const terms = mapValues(yarnTerms, birr);
  const agreementId = await agree(cast, clock, { supplier, code, priceList: yarnList, terms });

  async function playRound({ on, checkedBy, members }: Mill['rounds'][number], number: number): Promise<void> {
    const title = `Yarn, ${new Date(on).toLocaleDateString('en', { month: 'short', year: 'numeric', timeZone: 'UTC' })}`;
    const round = { agreementId, title, number, clusterId: cast.clusterId, closesAt: clock.in(7), pickUp: 'Chencha' };
    const roundId = await cast.by.coordinator.create('openOrderRound', round, 'roundId');
    for (const member of members) {
      const { by, enterpriseId } = requireMember(cast, member);
      const lines = [{ article: 'Y1', quantity: String(2 * quantityOf(member)) }];
      await by.do('setBasket', { roundId, enterpriseId, lines });
    }
    await placeOrder(cast, roundId);
    const officers = { ...cast.by, inspector: cast.by[checkedBy] };
    await receiveAndBill({ ...cast, by: officers }, roundId, supplier, `${code}-${200 + 17 * number}`);
    schedulePayments(cast, clock, title, await readOpenItems(cast, { actionId: roundId }, isFullyBilled));
  }

  for (const [index, round] of rounds.entries()) clock.at(morningOf(round.on), () => playRound(round, index + 1));
}

function recordDeal({ cast, clock }: Scene, deal: (typeof ownDeals)[number]): Promise<void> {
  const { on, members, price, priceAlone, ...statement } = deal;
  const amount = birr(String(price * sum(members.map(quantityOf))));
  const input = {
    ...statement,
    amount,
    priceAlone: birr(String(priceAlone)),
    settlement: 'OUTSIDE',
    happenedAt: clock.in(-1),
    comparedAt: clock.in(-3),
    evidence: paper(`Invoice of ${on}`, `${deal.title}: ${amount.amount} birr`),
    comparisonEvidence: paper('Price at the market', `${deal.title}: ${priceAlone} birr`),
    rows: members.map((member) => ({
      enterpriseId: requireMember(cast, member).enterpriseId,
      quantity: String(quantityOf(member)),
    })),
  };
  return cast.by.coordinator.propose('recordJointAction', input, cast.by.treasurer);
}
