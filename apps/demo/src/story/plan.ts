// How an association of the demonstration is described.

/** The role that each of the seven officers has in the API. CDA is the cluster development agent. */
export const offices = {
  coordinator: 'COORDINATOR',
  approver: 'AWARD_COMMITTEE',
  treasurer: 'TREASURER',
  cashier: 'TREASURER',
  verifier: 'VERIFIER',
  inspector: 'INSPECTOR',
  agent: 'CDA',
} as const;

export type Office = keyof typeof offices;

export interface MemberPlan {
  readonly name: string;
  readonly delegate: string;
  readonly size: 'MICRO' | 'SMALL';
}

/** An association of the demonstration. Names and figures are invented, even if it is modelled on a real case. */
export interface AssociationPlan<Member extends MemberPlan = MemberPlan, Supplier extends string = string> {
  readonly association: {
    readonly id: string;
    readonly name: string;
    readonly currency: string;
    readonly timeZone: string;
    readonly rules: object;
  };
  readonly cluster: {
    readonly name: string;
    readonly sector: string;
    readonly territory: string;
    /** How far the cluster has developed, such as PERFORMING. */
    readonly stage: string;
  };
  /** The name of the person in each office. */
  readonly officers: Readonly<Record<Office, string>>;
  /** The suppliers' names, under the keys that the stories use for them. */
  readonly suppliers: Readonly<Record<Supplier, string>>;
  readonly members: readonly Member[];
  readonly memberKind: 'FIRM' | 'ARTISAN' | 'FAMILY';
  /** What a delegate may do for its enterprise. */
  readonly scopes: readonly string[];
  /** The prefix of everybody's token subject, so that each person belongs to one association. */
  readonly logins: string;
  /** The prefix of the numbers in the register of companies. */
  readonly registration: string;
}

/**
 * The rules of an association, with amounts in its currency. Up to the direct award limit, one approval is enough for
 * an award.
 */
export const rules = (currency: string, { directAwardLimit }: { readonly directAwardLimit: string }) => ({
  directAwardLimit: { amount: directAwardLimit, currency },
  awardApprovals: 1,
  invoiceTolerance: '0.02',
  paymentDueDays: 30,
  graceDays: 30,
  // Members see only in coarse steps how much all of them have asked for together.
  disclosure: 'BANDED',
  membersMayStart: true,
  reliabilityHalfLifeDays: 365,
  reliabilityMinimumObservations: 3,
  reliabilityMinimumMonths: 3,
  // An enterprise counts as a member of a period if it was one on at least half of the days.
  minimumMembershipShare: '0.5',
});
