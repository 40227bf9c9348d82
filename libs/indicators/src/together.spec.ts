import { money, type Fact } from '@jointly/kernel';
import { participation } from './participation/participation';
import { savings } from './savings/savings';
import { day, fact, firm, fold, owes, purchase, saves, shows } from './testing/facts';
import { actedTogether } from './together';

const of = (...facts: readonly Fact[]) => ({
  participation: participation.view(fold(participation, facts), day(9)),
  savings: savings.view(fold(savings, facts), day(9)),
});

/** Two members were asked to a purchase. One paid, and saved 100 birr. */
const seed = [
  fact({ fact: 'invited', enterprise: firm('abebe') }),
  fact({ fact: 'invited', enterprise: firm('chala') }),
  owes('abebe', 'seed'),
  owes('chala', 'more seed'),
  shows('abebe', 'seed'),
  saves('REALISED', 'abebe', 10, 1_000, 900),
];

const figuresOf = (...facts: readonly Fact[]) => {
  const { TAKING_PART, JOINT_ACTIONS, SAVED, KEPT } = actedTogether(of(...facts), 'ETB');
  return [TAKING_PART, JOINT_ACTIONS, SAVED, KEPT].map((figure) => figure?.toFixed() ?? null);
};

describe('The figures of several joint actions together', () => {
  test('count a member once, however many obligations it met', () => {
    const again = [owes('abebe', 'oil'), shows('abebe', 'oil')].map((one) => ({ ...one, action: purchase('bp2') }));
    expect(figuresOf(...seed, ...again)).toEqual(['1', '2', '100', '66.7']);
  });

  test('add up only savings against hard baselines in one currency', () => {
    const soft = { ...saves('REALISED', 'chala', 10, 1_000, 500), class: 'SOFT' } as Fact;
    const dollars = saves('REALISED', 'dita', 10, 1_000, 500);
    const abroad = { ...dollars, baselineCost: money(100, 'USD'), jointCost: money(50, 'USD') } as Fact;
    expect(figuresOf(...seed, soft, abroad)[2]).toBe('100');
  });

  test('have no share of met obligations before one is due', () => {
    expect(figuresOf()).toEqual(['0', '0', '0', null]);
  });
});
