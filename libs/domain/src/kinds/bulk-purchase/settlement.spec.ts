import { systemActor } from '@jointly/kernel';
import { AbsorbExcessCost } from '.';
import { allCommands } from '../../catalogue/catalogue';
import { PurchaseStory, testAssociation, secondTreasurer } from '../../testing';
import { settlementProcess } from './settlement';

function settled(): PurchaseStory {
  const story = new PurchaseStory().order(undefined, ['90']).deliver('600');
  story.invoice([{ kind: 'GOODS', minor: 54_600_00 }]);
  story.bear();
  for (const member of story.members) story.pay(member, 30_000_00);
  return story;
}

describe('the settlement process of a purchase', () => {
  it('posts the debts of members, supplier and association, and reports paid charges to the purchase', () => {
    const asked = settled().world.log.flatMap((event) => settlementProcess.react(event));
    expect(asked.map(({ type }) => type).sort()).toEqual([
      ...Array<string>(4).fill('ContinuePurchase'),
      ...Array<string>(4).fill('PostObligation'),
      'PostTransfer',
      ...Array<string>(3).fill('RecordSettlement'),
    ]);
    expect(new Set(asked.map(({ association }) => association))).toEqual(new Set([testAssociation]));
  });

  it('can repeat all its commands without changing anything', () => {
    const story = settled();
    for (const { type, data } of [...story.world.log].flatMap((event) => settlementProcess.react(event))) {
      const definition = allCommands.find((candidate) => candidate.type === type)!;
      expect(story.world.ask(definition, data, systemActor)).toEqual({ refusal: undefined, events: [] });
    }
  });

  it('posts no charge to a member whose share of the cost is zero', () => {
    const story = settled();
    story.invoice([{ kind: 'FREIGHT', minor: 1 }], 'F-1');
    story.tries(AbsorbExcessCost, { asLoss: true }, secondTreasurer);
    const parts = story.world.log.filter(({ type }) => type === 'MemberCostAllocated').slice(-3);
    const amounts = parts.map(({ data }) => (data as { amount: { minor: number } }).amount.minor);
    expect(parts.flatMap((event) => settlementProcess.react(event))).toHaveLength(
      amounts.filter((minor) => minor > 0).length,
    );
    expect(story.purchase.charges.every(({ settled: paid }) => paid)).toBe(true);
  });
});
