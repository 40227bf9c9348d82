import { Decimal } from '@jointly/kernel';
import type { ServerClock } from '../clock';
import type { Member, OilCast, Scene } from '../founding';
import { oilProducers } from '../story/association';
import { bystanders, leaver } from '../story/habits';
import type { OilPresser } from '../story/oil-pressers';
import type { PurchasePlan, Tier } from '../story/purchases';

/** A scene in which the oil pressers make one bulk purchase. */
export interface PurchaseInPlay extends Scene<OilCast> {
  readonly plan: PurchasePlan;
  readonly purchaseId: string;
}

export const { currency } = oilProducers.association;
export const unit = 'kg';

/** The terms that all purchases of the demonstration have. */
export const purchaseTerms = {
  deliveryTolerance: '0.02',
  shortageRule: 'PRO_RATA',
  allocation: {
    GOODS: 'UNIFORM_PRICE',
    FREIGHT: 'PROPORTIONAL',
    DUTY: 'PROPORTIONAL',
    INSURANCE: 'PROPORTIONAL',
    FEE: 'EQUAL',
    OTHER: 'EQUAL',
  },
  buyerOfRecord: 'ASSOCIATION_AS_PRINCIPAL',
};

export const kilograms = (value: string) => ({ value, unit });
export const birr = (amount: string) => ({ amount, currency });

/** The member's demand in whole kilograms, as a share of what it presses in a season. */
export const calculateWantedKilograms = ({ plan }: PurchaseInPlay, { season }: Member<OilPresser>): string =>
  new Decimal(season).times(plan.share).toFixed(0);

export const toPriceSchedule = (tiers: readonly Tier[]) =>
  tiers.map(({ from, price }) => ({ from, unitPrice: birr(price) }));

/**
 * Lists the members who ask for the goods. They are the first `plan.responding` members, except for three groups: those
 * whose indexes are in `plan.without`, the bystanders who never order, and a member that has left.
 */
export const listRespondingMembers = ({ plan, cast, clock }: PurchaseInPlay): readonly Member<OilPresser>[] =>
  cast.members.filter(
    (member, index) =>
      index < plan.responding &&
      !plan.without.includes(index) &&
      !bystanders.includes(member.name) &&
      isMember(member, clock),
  );

/** Whether the enterprise is still a member. One of them leaves during the story. */
export const isMember = ({ name }: Member, { now }: ServerClock): boolean => name !== leaver.name || now < leaver.at;
