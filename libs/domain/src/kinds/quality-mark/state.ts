// The state of a quality mark, made from its events. A "holder" is a member that has applied for a licence to use the
// mark, or has one. A holder's `licences` is a history: each decision or edit adds an entry, so that a licence can be
// checked for any day.
import type { Static } from '@sinclair/typebox';
import { Map } from 'immutable';
import {
  enumSchema,
  ifSet,
  orThrow,
  partId,
  type EnterpriseId,
  type Instant,
  type PersonId,
  type RecordedEvent,
} from '@jointly/kernel';
import { withDelegate, type Delegates } from '../../authority/delegates';
import { forInertEvents } from '../../framework/collect';
import { evolveByType, unchanged } from '../../framework/fold-table';
import { getOrThrow, updateOrThrow } from '../../framework/get-or-throw';
import type { ByEnterprise } from '../../framework/lookups';
import { withCorrectedTitle } from '../../parts/title';
import * as qualityMarkEvents from './events';
import type { MarkDecision, MarkSubject, QualityMarkEvent } from './events';
import type { Absent } from '../../framework/existing';

export const markStanding = enumSchema('MarkStanding', 'The standing of a licence.', {
  VALID: 'Its holder may use the mark for these products.',
  SUSPENDED: 'Its holder may not use the mark until another check is passed.',
  REVOKED: 'It was revoked.',
  GIVEN_UP: 'Its holder gave it up.',
  EXPIRED: 'It has expired.',
  WITHDRAWN: 'It was given by mistake and taken back. It counts for no day.',
});
type Standing = Static<typeof markStanding>;

interface Application {
  readonly products: readonly string[];
  readonly criteriaVersion: number;
}

/** The status of a licence from some time on. */
export interface MarkLicence extends Application {
  readonly standing: Standing;
  readonly decidedAt: Instant;
  /** Present if this entry only edits the products or the end of the one before it. */
  readonly editedAt?: Instant;
  readonly endsAt: Instant;
}

/** A consequence that an auditor proposed and that another person still has to decide on. */
interface Pending {
  readonly auditId: string;
  readonly auditedBy: PersonId;
  readonly decision: MarkDecision;
  /** The member can answer until then. */
  readonly decidableAt: Instant;
}

/** An audit that its auditor can still correct. */
interface OpenAudit {
  readonly auditId: string;
  readonly subject: MarkSubject;
  readonly auditedBy: PersonId;
  /** The application at the time of the audit. A failed audit ends it. */
  readonly application: Application | undefined;
}

export interface MarkHolder {
  /** The code with which anybody can check the licence. */
  readonly code?: string;
  readonly application?: Application | undefined;
  readonly pending: Map<MarkSubject, Pending>;
  /** Its latest audit, until a decision, a new application or the end of the licence follows. */
  readonly openAudit?: OpenAudit | undefined;
  /** Every change of its licence, the latest last. */
  readonly licences: readonly MarkLicence[];
  /** The auditor on whose audit the latest licence is based. */
  readonly auditedBy?: PersonId | undefined;
  /**
   * `place` is the index in `licences` at which the latest licence was granted. `formerAuditor` audited the licence
   * before that one. Absent once the latest licence is withdrawn.
   */
  readonly latestGrant?: { readonly place: number; readonly formerAuditor?: PersonId } | undefined;
}

export interface QualityMark {
  readonly status: 'IN_USE' | 'CALLED_OFF';
  readonly markId: string;
  readonly title: string;
  /** The duration of a licence in years, for each version of the criteria. */
  readonly years: readonly number[];
  readonly holders: Map<EnterpriseId, MarkHolder>;
  readonly delegates: Delegates;
}

export type QualityMarkState = Absent | QualityMark;

const emptyHolder: MarkHolder = { pending: Map(), licences: [] };

export const getMarkHolder = ({ holders }: QualityMark, enterprise: EnterpriseId): MarkHolder =>
  holders.get(enterprise, emptyHolder);

/** Whether the holder ever had a licence. A licence that was given by mistake and withdrawn does not count. */
export const wasLicensed = (licences: readonly Pick<MarkLicence, 'standing'>[]): boolean =>
  licences.some(({ standing }) => standing !== 'WITHDRAWN');

/** The status of a licence at some time; undefined before there was one. */
export function licenceAt<Licence extends MarkLicence>(licences: readonly Licence[], at: Instant): Licence | undefined {
  const index = licences.findLastIndex(({ decidedAt, editedAt = decidedAt }) => editedAt <= at);
  const licence = licences[index];
  if (!licence) return undefined;
  const laterEntries = licences.slice(index + 1);
  const endsAt = movedEnd(licence, laterEntries);
  const isRunning = licence.standing === 'VALID' || licence.standing === 'SUSPENDED';
  const hasExpired = isRunning && endsAt <= at;
  return { ...licence, endsAt, ...(hasExpired && { standing: 'EXPIRED' }) };
}

/**
 * Returns the end of a licence after later edits have moved it. A later decision with another end is a renewal, and the
 * edits after it belong to the renewed licence.
 */
function movedEnd(licence: MarkLicence, laterEntries: readonly MarkLicence[]): Instant {
  let { endsAt } = licence;
  for (const next of laterEntries) {
    const isRenewal = next.editedAt === undefined && next.endsAt !== endsAt;
    if (isRenewal) break;
    endsAt = next.endsAt;
  }
  return endsAt;
}

/** The id of a decision: one for each member and subject, whichever audit it is based on. */
export const markDecisionId = (about: {
  readonly markId: string;
  readonly enterpriseId: EnterpriseId;
  readonly subject: MarkSubject;
}): string => partId('licence', about.markId, `${about.enterpriseId} ${about.subject}`);

const standingAfter = { GRANT: 'VALID', RESTORE: 'VALID', SUSPEND: 'SUSPENDED', REVOKE: 'REVOKED' } as const;

/** Makes the fold of an event that changes only the holder that it names. */
function onHolder<Event extends { readonly data: ByEnterprise }>(
  change: (holder: MarkHolder, event: Event) => MarkHolder,
) {
  return (mark: QualityMark, event: Event): QualityMark => {
    const holders = mark.holders.update(event.data.enterpriseId, emptyHolder, (holder) => change(holder, event));
    return { ...mark, holders };
  };
}

/** Removes the pending decision, and the application if the decision was about it. */
const withoutPending = (holder: MarkHolder, subject: MarkSubject): MarkHolder => ({
  ...holder,
  pending: holder.pending.delete(subject),
  openAudit: holder.openAudit?.subject === subject ? undefined : holder.openAudit,
  application: subject === 'APPLICATION' ? undefined : holder.application,
});

/** The holder as if its open audit had not been recorded. */
export function withoutOpenAudit(holder: MarkHolder): MarkHolder {
  const { openAudit } = holder;
  if (!openAudit) return holder;
  const application = openAudit.subject === 'APPLICATION' ? openAudit.application : holder.application;
  return { ...withoutPending(holder, openAudit.subject), application };
}

const withStanding = (licence: MarkLicence, standing: Standing, decidedAt: Instant): MarkLicence => {
  const { products, criteriaVersion, endsAt } = licence;
  return { standing, decidedAt, products, criteriaVersion, endsAt };
};

/**
 * Returns the history after the latest licence is withdrawn as a mistake. A first licence reads as withdrawn from its
 * first day. If the licence had replaced another, that one applies again. But if the member gave up the wrong licence
 * while the replaced one was still valid, the replaced one counts as given up too.
 */
function licencesAfterWithdrawal({ licences, latestGrant }: MarkHolder, at: Instant): MarkLicence[] {
  const earlierEntries = licences.slice(0, latestGrant?.place ?? 0);
  const replacedLicence = earlierEntries.at(-1);
  const grantedLicence = licences[earlierEntries.length];
  const latestEntry = licences.at(-1);
  if (!grantedLicence || !latestEntry) return earlierEntries;
  const isFirstLicence = !replacedLicence || replacedLicence.standing === 'WITHDRAWN';
  if (isFirstLicence)
    return [
      ...earlierEntries,
      withStanding(grantedLicence, 'WITHDRAWN', grantedLicence.decidedAt),
      withStanding(grantedLicence, 'WITHDRAWN', at),
    ];
  const staysGivenUp =
    latestEntry.standing === 'GIVEN_UP' &&
    replacedLicence.standing === 'VALID' &&
    latestEntry.decidedAt < replacedLicence.endsAt;
  return staysGivenUp
    ? [...earlierEntries, withStanding(replacedLicence, 'GIVEN_UP', latestEntry.decidedAt)]
    : earlierEntries;
}

const evolveMarkEvents = evolveByType<QualityMarkState, QualityMarkEvent>({
  QualityMarkSetUp: {
    creates: ({ data: { markId, title, years } }) => ({
      status: 'IN_USE',
      markId,
      title,
      years: [years],
      holders: Map(),
      delegates: Map(),
    }),
  },
  TitleCorrected: withCorrectedTitle,
  TextEdited: unchanged,
  MarkCriteriaChanged: (mark, { data }) => ({ ...mark, years: [...mark.years, data.years] }),
  QualityMarkCalledOff: (mark) => ({
    ...mark,
    status: 'CALLED_OFF',
    holders: mark.holders.map((holder) => withoutPending(holder, 'APPLICATION')),
  }),
  MarkAppliedFor: onHolder((holder, { data: { products, criteriaVersion } }) => {
    // Without products, the member withdraws its application.
    const application = products.length > 0 ? { products, criteriaVersion } : undefined;
    return { ...withoutPending(holder, 'APPLICATION'), application };
  }),
  MarkGivenUp: onHolder((holder, { occurredAt: decidedAt }) => {
    const latestEntry = orThrow(holder.licences.at(-1), 'the licence that is given up');
    const licence = withStanding(latestEntry, 'GIVEN_UP', decidedAt);
    return { ...withoutPending(holder, 'LICENCE'), licences: [...holder.licences, licence] };
  }),
  // Whoever checks the licence for an earlier day still reads the earlier names.
  MarkProductsEdited: onHolder((holder, { data: { products, endsAt }, occurredAt: editedAt }) => {
    const latestEntry = holder.licences.at(-1);
    if (!latestEntry) return holder;
    const editedEntry = { ...latestEntry, products, editedAt, ...ifSet({ endsAt }) };
    return { ...holder, licences: [...holder.licences, editedEntry] };
  }),
  MarkApplicationLapsed: onHolder((holder) => withoutPending(holder, 'APPLICATION')),
  MarkAudited: onHolder((holder, { data, metadata: { actor: auditedBy } }) => {
    const { subject, auditId, decision, decidableAt } = data;
    const openAudit = { auditId, subject, auditedBy, application: holder.application };
    // The products failed the check for a licence, or an existing licence stays as it is.
    if (!decision) return { ...withoutPending(holder, subject), openAudit };
    const pending = {
      auditId,
      auditedBy,
      decision,
      decidableAt: orThrow(decidableAt, 'the time to decide on an audit'),
    };
    return { ...holder, openAudit, pending: holder.pending.set(subject, pending) };
  }),
  MarkAuditVoided: onHolder(withoutOpenAudit),
  MarkNoticeAnswered: onHolder((holder, { occurredAt: decidableAt }) => ({
    ...holder,
    pending: updateOrThrow(holder.pending, 'LICENCE', { decidableAt }),
  })),
  MarkLicenceDecided: onHolder((holder, { data, occurredAt: decidedAt }) => {
    const { subject, decision, code, products, criteriaVersion, endsAt } = data;
    const licence = { standing: standingAfter[decision], decidedAt, products, criteriaVersion, endsAt };
    const { auditedBy } = getOrThrow(holder.pending, subject);
    const grant = { place: holder.licences.length, ...ifSet({ formerAuditor: holder.auditedBy }) };
    const latestGrant = decision === 'GRANT' ? grant : holder.latestGrant;
    return {
      ...withoutPending(holder, subject),
      code,
      auditedBy,
      latestGrant,
      licences: [...holder.licences, licence],
    };
  }),
  MarkLicenceWithdrawn: onHolder((holder, { occurredAt }) => ({
    ...holder,
    licences: licencesAfterWithdrawal(holder, occurredAt),
    auditedBy: holder.latestGrant?.formerAuditor,
    latestGrant: undefined,
  })),
  MarkDecisionTurnedDown: onHolder((holder, { data: { subject, isWithdrawn } }) =>
    isWithdrawn
      ? { ...holder, openAudit: undefined, pending: holder.pending.delete(subject) }
      : withoutPending(holder, subject),
  ),
  ...forInertEvents(qualityMarkEvents, unchanged),
});

/** Applies an event, and remembers who acted for each member. These people can't decide on that member's licence. */
export const evolveQualityMark = (state: QualityMarkState, event: RecordedEvent<QualityMarkEvent>): QualityMark =>
  withDelegate(evolveMarkEvents(state, event), event);
