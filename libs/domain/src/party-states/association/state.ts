// The state of an association.
import { union } from 'es-toolkit';
import { orThrow, type Currency, type Instant, type PersonId } from '@jointly/kernel';
import { evolveByType, unchanged, type FoldTable } from '../../framework/fold-table';
import type { Closing, Leaving, LeavingEvent } from './leaving';
import { withGrants, type WithGrants } from './leaving-office';
import { withConfirmedRole, withRole, withoutRole, type RoleGrant } from './roles';
import type { AssociationRules, SomeRules } from './rules';
import type { AccountDetails, AssociationEvent } from './events';
import type { Absent } from '../../framework/existing';

export interface ActiveAssociation extends Leaving {
  readonly status: 'ACTIVE';
  readonly currency: Currency;
  /** The name in the IANA time zone database. */
  readonly timeZone: string;
  readonly rules: AssociationRules;
  /** Earlier rules, the oldest first, each with the time at which it was replaced. */
  readonly formerRules: readonly { readonly until: Instant; readonly rules: AssociationRules }[];
  /** Includes roles that have ended, and roles that nobody has confirmed yet. */
  readonly grants: readonly RoleGrant[];
  /** For each former coordinator or treasurer: the revision of this stream at which the loss of the role was noted. */
  readonly leftOffice?: NonNullable<WithGrants['leftOffice']>;
  /** Proposed rules, until another person has decided on them. Unchanged rules are left out. */
  readonly proposedRules?:
    | { readonly ruleChangeId?: string; readonly rules: SomeRules; readonly by: PersonId }
    | undefined;
  /** A proposed account for members' payments, until another person has decided on it. */
  readonly proposedAccount?: { readonly paymentAccountId: string; readonly proposedBy: PersonId } & AccountDetails;
  /** The account that members pay to. */
  readonly paymentAccount?: AccountDetails;
}

export type AssociationState = Absent | ActiveAssociation;

/** Nobody has a role before the association is founded. */
export const grantsIn = (association: AssociationState): readonly RoleGrant[] =>
  association.status === 'ABSENT' ? [] : association.grants;

/** The rules that were in force at that time. */
export const rulesAt = ({ rules, formerRules }: ActiveAssociation, at: Instant): AssociationRules =>
  formerRules.find(({ until }) => at < until)?.rules ?? rules;

const withClosing = (association: ActiveAssociation, change: Partial<Closing>): ActiveAssociation => ({
  ...association,
  closed: { ...orThrow(association.closed, 'the closing'), ...change },
});

const leavingFolds: FoldTable<AssociationState, LeavingEvent> = {
  ArchiveAllowed: (association, { recordedAt }) => ({ ...association, archiveAllowedAt: recordedAt }),
  ArchiveTaken(before, { recordedAt, metadata: { actor } }) {
    const association = { ...before, archiveTakenAt: recordedAt };
    const { closed } = association;
    return closed ? withClosing(association, { archiveHolders: union(closed.archiveHolders, [actor]) }) : association;
  },
  AssociationClosed: (association, { data, recordedAt: at, metadata: { actor } }) => ({
    ...association,
    archiveAllowedAt: association.archiveAllowedAt ?? at,
    closed: { at, by: [data.proposedBy, actor], archiveHolders: [] },
  }),
  AssociationReopened: (association, { data, recordedAt }) => ({
    ...association,
    closed: undefined,
    closures: [...(association.closures ?? []), { from: data.closedAt, until: recordedAt }],
  }),
  ErasureAllowed: (association, { data, recordedAt, metadata: { actor } }) =>
    withClosing(association, { erasureAllowedBy: [data.proposedBy, actor], erasureAllowedAt: recordedAt }),
  LeavingConsentWithdrawn: (association) =>
    association.closed
      ? withClosing(association, { erasureAllowedBy: undefined })
      : { ...association, archiveAllowedAt: undefined },
  ErasureRecordAccepted: (association, { recordedAt: at }) => ({
    ...association,
    closed: { at, by: [], archiveHolders: [], ...association.closed, hasErasureRecord: true },
  }),
  AssociationErased: (association, { recordedAt: erasedAt }) => withClosing(association, { erasedAt }),
};

export const evolveAssociation = evolveByType<AssociationState, AssociationEvent>({
  AssociationFounded: {
    creates: ({ data: { currency, timeZone, rules } }) => ({
      status: 'ACTIVE',
      currency,
      timeZone,
      rules,
      formerRules: [],
      grants: [],
    }),
  },
  TitleCorrected: unchanged,
  TextEdited: unchanged,
  LanguageChanged: unchanged,
  RulesChanged: ({ formerRules, proposedRules: _, ...association }, { data: { rules }, recordedAt: until }) => ({
    ...association,
    rules,
    formerRules: [...formerRules, { until, rules: association.rules }],
  }),
  RulesProposed: (association, { data, metadata: { actor: by } }) => ({
    ...association,
    proposedRules: { ...data, by },
  }),
  // `withGrants` sets the new grants, and updates `leftOffice`.
  RoleGranted: (state, event) => withGrants(state, withRole(state.grants, event.data, event.metadata.actor), event),
  RoleConfirmed: (state, event) => withGrants(state, withConfirmedRole(state.grants, event.data), event),
  RoleRevoked: (state, event) => withGrants(state, withoutRole(state.grants, event.data), event),
  PaymentAccountProposed: (association, { data, metadata }) => ({
    ...association,
    proposedAccount: { ...data, proposedBy: metadata.actor },
  }),
  PaymentAccountConfirmed: ({ proposedAccount, ...association }) => {
    const { provider, number, holder } = orThrow(proposedAccount, 'the proposed payment account');
    return { ...association, paymentAccount: { provider, number, holder } };
  },
  PaymentAccountRejected: ({ proposedAccount: _, ...association }) => association,
  ...leavingFolds,
});
