// The state of an enterprise: its membership, and who may act for it.
import { maxBy, omit } from 'es-toolkit';
import { Map } from 'immutable';
import { orThrow, type EnterpriseId, type Instant, type Money, type PersonId } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { evolveByType, unchanged } from '../../framework/fold-table';
import { joinFolds, type MayBeDuplicate } from '../duplicates/state';
import type { MandateScope, EnterpriseKind, EnterpriseEvent } from './events';
import { correctionFolds, type HasCorrections } from '../entry/corrections';
import type { Absent } from '../../framework/existing';
import { withEnding, type MandateRequest } from './requests';

export interface Mandate {
  readonly mandateId: string;
  readonly personId: PersonId;
  readonly scopes: readonly MandateScope[];
  /** The largest amount of one commitment under the mandate. */
  readonly most?: Money;
  readonly start: Instant;
  /** Exclusive. */
  readonly end?: Instant;
  /** An elected person can't appoint others under the mandate. */
  readonly isElected?: true;
  /**
   * The person who recorded the mandate from a signed paper or a request, while nobody else has confirmed it. Until
   * then it gives no rights.
   */
  readonly awaits?: PersonId;
  /** When it was withdrawn before its end. */
  readonly endedAt?: Instant;
  /** Set if its holder asked for it by the association's link. */
  readonly request?: MandateRequest;
}

export interface RegisteredEnterprise extends MayBeDuplicate, HasCorrections {
  /** The history of an erased enterprise is kept, and nothing is added to it. */
  readonly status: 'REGISTERED' | 'ERASED';
  readonly enterpriseId: EnterpriseId;
  readonly kind: EnterpriseKind;
  readonly clusterId: string;
  /**
   * Corrections of the registration number, as keyed hashes. `proposed` has every number that was ever proposed, the
   * oldest first. `confirmed` is the number that was confirmed last.
   */
  readonly numbers?: { readonly proposed: readonly string[]; readonly confirmed?: string | undefined };
  /** A FORMER member can be admitted again. */
  readonly membership: 'NONE' | 'MEMBER' | 'FORMER';
  /** When the last end of its membership, or its erasure, was recorded. */
  readonly leftAt?: Instant;
  /**
   * Mandates by id, including those that ended or were withdrawn, since a former delegate still has a personal interest
   * in the enterprise's matters.
   */
  readonly mandates: Map<string, Mandate>;
}

export type EnterpriseState = Absent | RegisteredEnterprise;

export const noEnterprise: EnterpriseState = { status: 'ABSENT' };

/** Whether a mandate with this consent gives no rights until another person has confirmed it. */
export const needsConfirmation = ({ how }: { readonly how: string }): boolean =>
  how === 'RECORDED_ON_BEHALF' || how === 'OWN_REQUEST';

export const evolveEnterprise = evolveByType<EnterpriseState, EnterpriseEvent>({
  EnterpriseRegistered: {
    creates: ({ data: { enterpriseId, kind, clusterId } }) => ({
      status: 'REGISTERED',
      enterpriseId,
      kind,
      clusterId,
      membership: 'NONE',
      mandates: Map(),
    }),
  },
  EnterpriseReclassified: (enterprise, { data: { clusterId, kind = enterprise.kind } }) => ({
    ...enterprise,
    clusterId,
    kind,
  }),
  MemberAdmitted: (enterprise) => ({ ...enterprise, membership: 'MEMBER' }),
  MembershipEnded: (enterprise, { recordedAt: leftAt }) => ({ ...enterprise, membership: 'FORMER', leftAt }),
  DelegateAppointed: (enterprise, { data, metadata }) => {
    const { consent, ...mandate } = omit(data, ['enterpriseId', 'listedAs']);
    const awaitsField = needsConfirmation(consent) && { awaits: metadata.actor };
    const isElectedField = consent.how === 'ELECTED' && { isElected: true as const };
    const requestField = consent.how === 'OWN_REQUEST' && { request: omit(consent, ['how']) };
    return withMandate(enterprise, { ...mandate, ...awaitsField, ...isElectedField, ...requestField });
  },
  JoinRequestAgreed: (enterprise, { data }) => {
    const mandate = getOrThrow(enterprise.mandates, data.mandateId);
    const request = { ...orThrow(mandate.request, 'the request for the mandate'), isAgreed: true };
    return withMandate(enterprise, { ...mandate, request });
  },
  MandateConfirmed: (enterprise, { data }) => {
    const { awaits: _, ...mandate } = getOrThrow(enterprise.mandates, data.mandateId);
    return withMandate(enterprise, mandate);
  },
  MandateMoved: (enterprise, { data }) => withMandate(enterprise, omit(data, ['enterpriseId', 'joinId', 'recordedBy'])),
  ...joinFolds,
  ...correctionFolds,
  // These two entries override the general folds of corrections, to keep track of the registration number too.
  CorrectionProposed: (enterprise, event) =>
    withProposedNumber(correctionFolds.CorrectionProposed(enterprise, event), event.data.legalIdentity),
  CorrectionConfirmed: (enterprise, event) => {
    const corrected = correctionFolds.CorrectionConfirmed(enterprise, event);
    const { numbers } = enterprise;
    if (!numbers || event.data.detail !== 'REGISTRATION_NUMBER') return corrected;
    return { ...corrected, numbers: { ...numbers, confirmed: numbers.proposed.at(-1) } };
  },
  PlotLocated: unchanged,
  MandateEnded: (enterprise, event) => {
    const { data, metadata, occurredAt: endedAt } = event;
    const mandate = getOrThrow(enterprise.mandates, data.mandateId);
    const isByDelegate = actsFor(enterprise, metadata.actor, endedAt);
    return withMandate(enterprise, { ...withEnding(mandate, event, isByDelegate), endedAt });
  },
  EntryCorrected: unchanged,
  EntryErased: (enterprise, { recordedAt: leftAt }) => ({ ...enterprise, status: 'ERASED', leftAt }),
});

function withProposedNumber(enterprise: RegisteredEnterprise, legalIdentity?: string): RegisteredEnterprise {
  if (legalIdentity === undefined) return enterprise;
  const { numbers } = enterprise;
  return { ...enterprise, numbers: { ...numbers, proposed: [...(numbers?.proposed ?? []), legalIdentity] } };
}

const withMandate = (enterprise: RegisteredEnterprise, mandate: Mandate): RegisteredEnterprise => ({
  ...enterprise,
  mandates: enterprise.mandates.set(mandate.mandateId, mandate),
});

export const isMember = (state: EnterpriseState): boolean =>
  state.status === 'REGISTERED' && state.membership === 'MEMBER';

/** Whether a mandate gives rights at this time. */
export function isMandateInForce({ start, end, awaits, endedAt }: Mandate, now: Instant): boolean {
  const isConfirmed = awaits === undefined;
  const wasWithdrawn = endedAt !== undefined;
  const isWithinTerm = start <= now && (end === undefined || now < end);
  return isConfirmed && !wasWithdrawn && isWithinTerm;
}

/**
 * Finds the person's mandate with this scope that is in force at this time. A person can have several, such as one as a
 * delegate and one as the leader of a network. The mandate that allows the largest amount is then returned.
 */
export function mandateFor(
  enterprise: RegisteredEnterprise,
  person: PersonId,
  scope: MandateScope,
  now: Instant,
): Mandate | undefined {
  const mandates = [...enterprise.mandates.values()].filter(
    (mandate) => mandate.personId === person && mandate.scopes.includes(scope) && isMandateInForce(mandate, now),
  );
  return maxBy(mandates, ({ most }) => most?.minor ?? Infinity);
}

/** Whether the person has any mandate of the enterprise at this time. */
export const actsFor = (enterprise: EnterpriseState, person: PersonId, now: Instant): boolean =>
  enterprise.status === 'REGISTERED' &&
  enterprise.mandates.some((mandate) => mandate.personId === person && isMandateInForce(mandate, now));

/**
 * Whether the person has or ever had a mandate of the enterprise. They then have a personal interest in its matters,
 * even if they gave up the mandate a minute ago. An appointment that nobody confirmed never let them act, and does not
 * count. Otherwise one coordinator could keep any officer from a member's matters.
 */
export const everMandated = (enterprise: EnterpriseState, person: PersonId): boolean =>
  enterprise.status !== 'ABSENT' &&
  enterprise.mandates.some(({ personId, awaits }) => personId === person && awaits === undefined);
