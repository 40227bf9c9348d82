import { systemActor, type PersonId } from '@jointly/kernel';
import { allCommands } from '../../../../catalogue/catalogue';
import {
  cda,
  incomeAndCostAccounts,
  committee,
  coordinator,
  custodian,
  etb,
  AssetStory,
  memberId,
  supplierId,
  tomorrow,
  treasurer,
} from '../../../../testing';
import { ApproveDistribution, ProposeDistribution } from '../../../../sharing-out';
import * as commands from '..';
import { assetSettlementProcess } from '../../settlement';

const reason = 'It was recorded twice.';

function spends(story: AssetStory, birr: number, owed: { supplierId?: string } = {}): string {
  const cost = { category: 'MAINTENANCE', variable: false, amount: etb(birr), ...owed } as const;
  return (story.does(commands.RecordAssetCost, cost, treasurer).events[0]!.data as { costId: string }).costId;
}

const voids = (story: AssetStory, costId: string, actor: PersonId = treasurer) =>
  story.tries(commands.VoidAssetCost, { costId, reason }, actor);

const code = (...asked: Parameters<typeof voids>) => voids(...asked).refusal?.code;

/** Its use brought in 20 000. */
function used(): AssetStory {
  const story = new AssetStory({ tariff: { basis: 'HOUR', member: { amount: '5000', currency: 'ETB' } } });
  story.uses(1, tomorrow(8), tomorrow(12));
  return story;
}

describe('a cost that was recorded wrongly', () => {
  it('no longer counts in the asset’s accounts once it is voided', () => {
    const story = new AssetStory();
    spends(story, 90);
    const costId = spends(story, 60);
    expect(voids(story, costId, coordinator).events[0]).toMatchObject({
      type: 'AssetCostVoided',
      data: { costId, category: 'MAINTENANCE', variable: false, amount: etb(60), voidedBy: coordinator },
    });
    expect(story.balance(incomeAndCostAccounts)).toBe(90_00);
    expect(code(story, costId)).toBe('COST_VOIDED');
  });

  it('can’t be voided by a custodian, the committee or a cluster development agent', () => {
    const story = new AssetStory();
    const costId = spends(story, 60);
    expect(code(story, 'cost_none')).toBe('NOT_FOUND');
    for (const actor of [custodian, committee, cda]) expect(code(story, costId, actor)).toBe('NOT_PERMITTED');
    expect(story.balance(incomeAndCostAccounts)).toBe(60_00);
  });

  it('is voided also after the asset was retired', () => {
    const story = new AssetStory();
    const costId = spends(story, 60);
    story.does(commands.RetireAsset, { reason: 'Worn out.' });
    expect(code(story, costId)).toBeUndefined();
  });

  it('can be voided after a surplus was shared, and then no longer counts as a cost', () => {
    const story = used();
    story.pay(memberId(1), 20_000_00);
    const costId = spends(story, 60);
    const proposes = () => story.tries(ProposeDistribution, {}, treasurer);
    proposes();
    story.does(ApproveDistribution, { distributionId: story.pool.proposed!.distribution.distributionId });
    expect(proposes().refusal?.code).toBe('NO_SURPLUS');
    expect(code(story, costId)).toBeUndefined();
    expect(story.pool.takings.get('cost association')!.minor).toBe(0);
  });
});

describe('a cost above the limit that one person may record alone', () => {
  const large = () => {
    const story = new AssetStory();
    const costId = spends(story, 9_000_000, { supplierId });
    const approves = (actor: PersonId) => story.tries(commands.ApproveAssetCost, { costId }, actor).refusal?.code;
    return { story, costId, approves };
  };

  it('counts once another person has approved it', () => {
    const { story, approves } = large();
    expect(story.owes(supplierId)).toBe(0);
    expect([treasurer, custodian, coordinator, coordinator].map(approves)).toEqual([
      'SAME_PERSON',
      'NOT_PERMITTED',
      undefined,
      'ALREADY_DECIDED',
    ]);
    expect([story.owes(supplierId), story.balance(incomeAndCostAccounts)]).toEqual([-9_000_000_00, 9_000_000_00]);
  });

  it('can be voided before approval, and is then never owed', () => {
    const { story, costId, approves } = large();
    expect(code(story, costId, coordinator)).toBeUndefined();
    expect([approves(coordinator), story.owes(supplierId)]).toEqual(['COST_VOIDED', 0]);
  });
});

describe('a voided cost', () => {
  it('is no longer owed to the supplier, who owes back what it was paid', () => {
    const story = new AssetStory();
    const costId = spends(story, 90, { supplierId });
    spends(story, 30, { supplierId });
    story.pay(supplierId, 100_00);
    expect(code(story, costId)).toBeUndefined();
    expect([story.owes(supplierId), story.balance(incomeAndCostAccounts)]).toEqual([70_00, 30_00]);
  });

  it('is no longer owed to the association, and the accounts balance', () => {
    const story = new AssetStory();
    const costId = spends(story, 90);
    spends(story, 30);
    voids(story, costId);
    expect([story.balance('party:association'), story.balance(incomeAndCostAccounts)]).toEqual([-30_00, 30_00]);
  });

  it('is reversed in the accounts only once, and only if it was posted there', () => {
    const story = new AssetStory();
    const costId = spends(story, 90);
    voids(story, costId);
    const asked = story.world.log.flatMap((event) => assetSettlementProcess.react(event));
    expect(asked.map(({ type }) => type).slice(2)).toEqual(['PostObligation', 'PostObligation']);
    const corrects = allCommands.find(({ type }) => type === 'PostObligation')!;
    const none = { ...asked[3]!.data, itemId: 'other', undoes: 'cost_none' };
    for (const data of [asked[3]!.data, none])
      expect(story.world.ask(corrects, data, systemActor)).toEqual({ refusal: undefined, events: [] });
    expect(story.balance('party:association')).toBe(0);
  });
});
