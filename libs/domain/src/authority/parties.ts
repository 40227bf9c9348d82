// Rules that the people and firms of a command exist and are active, and the streams that such rules look up.
import { described, type StreamState, type Policy, type Refusal } from '@jointly/kernel';
import type { OwnerLookups } from '../book-owner/state';
import { requireExisting } from '../framework/existing';
import { refusal, noSuch } from '../framework/refusals';
import { keyedHashSchema } from '../framework/schemas';
import type { AssociationRules } from '../party-states/association/rules';
import type { AssociationState } from '../party-states/association/state';
import { isMember, type EnterpriseState } from '../party-states/enterprise/state';
import type { PersonState } from '../party-states/person/state';
import type { SupplierState } from '../party-states/supplier/state';

export type AssociationLookups = OwnerLookups & { readonly association: StreamState<AssociationState> };
export type EnterpriseLookups = { readonly enterprise: StreamState<EnterpriseState> };
/** What is needed to check who may act for an enterprise. */
export type MemberLookups = AssociationLookups & EnterpriseLookups;
export type PersonLookups = { readonly person: StreamState<PersonState> };
export type SupplierLookups = { readonly supplier: StreamState<SupplierState> };

/** The present rules of an association that was looked up. */
export const getRules = ({ state }: StreamState<AssociationState>): AssociationRules => requireExisting(state).rules;

/** A rule that does not depend on the command's data or on its own stream. */
export type PolicyOn<Lookups> = Policy<unknown, unknown, Lookups>;

/** The refusal for an enterprise that does not exist or was erased. */
export function enterpriseRefusal({ status }: EnterpriseState): Refusal | undefined {
  if (status === 'ABSENT') return noSuch('enterprise', 'enterpriseId');
  return status === 'REGISTERED' ? undefined : refusal('ENTERPRISE_ERASED');
}

/**
 * Refuses a command in the book of a consortium that is not registered yet, or whose members have decided to end it.
 * `owner` is that consortium. It is absent in the association's own book.
 */
export const bookOwnerCanAct: PolicyOn<AssociationLookups> = (_command, _state, { owner }) => {
  const isAssociationsBook = owner === undefined;
  if (isAssociationsBook) return undefined;
  const { state: consortium } = owner;
  if (consortium.status === 'DISSOLVING' || consortium.status === 'DISSOLVED') return refusal('CONSORTIUM_OVER');
  const isRegistered = consortium.status === 'FOUNDED' && consortium.enterpriseId !== undefined;
  return isRegistered ? undefined : noSuch('registered consortium', 'book');
};

/** Whether the enterprise is the consortium that owns the book. Acting for it is no conflict of interest there. */
export const ownsBook = ({ owner }: OwnerLookups, enterpriseId: string): boolean =>
  owner !== undefined && owner.state.status !== 'ABSENT' && owner.state.enterpriseId === enterpriseId;

/** The enterprise must be a member now. */
export const requiresMembership: PolicyOn<EnterpriseLookups> = (_command, _state, { enterprise }) =>
  enterpriseRefusal(enterprise.state) ?? (isMember(enterprise.state) ? undefined : refusal('NOT_A_MEMBER'));

/** The person must be registered here and not erased. */
export const personIsKnown: PolicyOn<PersonLookups> = (_command, _state, { person }) =>
  person.state.status === 'REGISTERED' ? undefined : noSuch('person', 'personId');

/** The login of the person who is confirmed. */
export const loginHashField = described(
  keyedHashSchema,
  'The keyed hash of the person’s login, as the person gave it.',
);

/**
 * Checks that the login in the command is the one recorded for the person who is being confirmed. Without this check,
 * an officer could enter a person with a login that the officer controls. If no login is recorded, any is accepted.
 */
export const hasThisLogin: Policy<{ readonly identity: string }, unknown, PersonLookups> = (
  { data },
  _state,
  { person },
) => {
  const expectedLogin = person.state.login?.identity ?? data.identity;
  return data.identity === expectedLogin ? undefined : refusal('SIGNS_IN_OTHERWISE');
};

/** The supplier must be registered and active. */
export const supplierIsActive: PolicyOn<SupplierLookups> = (_command, _state, { supplier }) => {
  if (supplier.state.status === 'ABSENT') return noSuch('supplier', 'supplierId');
  return supplier.state.status === 'ACTIVE' ? undefined : refusal('SUPPLIER_INACTIVE');
};

export const membersMayStart: Policy<unknown, unknown, AssociationLookups> = (_command, _state, { association }) =>
  getRules(association).membersMayStart
    ? undefined
    : refusal('NOT_PERMITTED', {
        who: 'an officer, until a coordinator lets members start joint actions in the settings',
      });
