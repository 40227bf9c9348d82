import type { ActionRef, EnterpriseId, Money, Quantity, SavingStage } from '@jointly/kernel';

/** The latest known saving of one enterprise in one action, or a part of it, at one stage and on one basis. */
export interface SavingLine {
  readonly factId: string;
  readonly action: ActionRef;
  readonly enterprise: EnterpriseId;
  readonly stage: SavingStage;
  /** The id of what the saving is measured against. */
  readonly baseline: string;
  /** The kind of price that it is measured against, such as a quote or what the member paid last. */
  readonly basis: string;
  /** HARD for a market price or a price that was paid, SOFT for one that somebody could have chosen. */
  readonly class: 'HARD' | 'SOFT';
  readonly quantity: Quantity;
  /** What it would have cost alone. For a sale: what it would have brought. */
  readonly baselineCost: Money;
  /** What it costs together. For a sale: what it brings. */
  readonly jointCost: Money;
  /** The part of the joint cost that others paid. It is no saving. */
  readonly subsidy?: Money;
}
