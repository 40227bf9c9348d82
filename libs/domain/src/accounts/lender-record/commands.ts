// A member's record of payments, which it can hand to a lender. See docs/reference/indicators.md.
import type { Static } from '@sinclair/typebox';
import { omit } from 'es-toolkit';
import {
  accept,
  days,
  defineCommand,
  ifSet,
  later,
  optional,
  recordAs,
  refuse,
  type Instant,
  type Policy,
  type RefusalTable,
  type StreamState,
} from '@jointly/kernel';
import { enterpriseRefusal, type PolicyOn, type MemberLookups } from '../../authority';
import { requireExisting } from '../../framework/existing';
import { enterpriseOfCommand, withEnterprise } from '../../framework/lookups';
import { noSuch, refusalsWith } from '../../framework/refusals';
import { objectSchema, enterpriseIdSchema, keyedHashSchema } from '../../framework/schemas';
import { accountStream, legalIdentityStream, consortiumStream } from '../../framework/streams';
import { actsFor } from '../../party-states/enterprise/state';
import { hasReservedNumber } from '../../party-states/legal-identity/owning';
import type { LegalIdentityState } from '../../party-states/legal-identity/state';
import { computePaymentReliability } from '../member-record/payment-record';
import type { AccountState } from '../state/account';
import { computeAccountFigures } from './figures';
import { maxBills } from './schema';
import {
  identityTextSchema,
  identityHashSchema,
  lenderRecordStream,
  shownToField,
  type LenderRecordState,
  type LenderRecordEvent,
} from './state';
import { getCounting } from '../member-record/counting';

export const recordRefusals = {
  OTHER_REGISTRATION_NUMBER: [
    'The association has another registration number for this enterprise, or none. Check the number, or leave it out.',
    'registrationNumber',
  ],
  RECORD_IS_CURRENT: [
    'The account has not changed since the last record. Use that one, or try again in an hour.',
    'REFRESH',
  ],
  TOO_MANY_BILLS: [
    'A record holds {most} bills at most, and this one would have more. Ask the treasurer for a statement.',
    'ASK_SOMEBODY',
  ],
} as const satisfies RefusalTable;

const refusal = refusalsWith(recordRefusals);

/**
 * Refuses a sender who is not the enterprise's own delegate. The leader of a network has an elected mandate. It counts
 * in joint actions, but not towards lenders.
 */
const isOwnDelegate: PolicyOn<MemberLookups> = ({ actor, now }, _state, { enterprise: { state } }) => {
  const withoutElectedMandates =
    state.status === 'ABSENT' ? state : { ...state, mandates: state.mandates.filter(({ isElected }) => !isElected) };
  return actsFor(withoutElectedMandates, actor, now)
    ? enterpriseRefusal(state)
    : refusal('NO_MANDATE', { scope: 'show its payment record' });
};

const issueInput = objectSchema({
  enterpriseId: enterpriseIdSchema,
  identity: identityTextSchema,
  identityHash: identityHashSchema,
  /** The keyed hash of the registration number that the identity states. */
  legalIdentity: optional(keyedHashSchema),
});

type IssuingLookups = MemberLookups & {
  readonly account: StreamState<AccountState>;
  readonly legalIdentity?: StreamState<LegalIdentityState>;
};

/** If the record states a registration number, the association must have the same number for this enterprise. */
const statesOwnRegistrationNumber: Policy<Static<typeof issueInput>, LenderRecordState, IssuingLookups> = (
  { data },
  _state,
  { legalIdentity, enterprise },
) => {
  if (!data.legalIdentity) return undefined;
  const isOwnNumber =
    legalIdentity?.state.enterpriseId === data.enterpriseId && hasReservedNumber(enterprise.state, data.legalIdentity);
  return isOwnNumber ? undefined : refusal('OTHER_REGISTRATION_NUMBER');
};

export const IssuePaymentRecord = defineCommand<
  Static<typeof issueInput>,
  LenderRecordState,
  IssuingLookups,
  LenderRecordEvent
>({
  type: 'IssuePaymentRecord',
  foundByServer: ['identity', 'identityHash'],
  description:
    'A delegate issues a signed record of the enterprise’s payments, for a lender. It has all bills of 24 months and all that is unpaid; nothing can be left out. One person is enough: it is the member’s own affair.',
  input: issueInput,
  stream: ({ association, data }) => lenderRecordStream(association, data.enterpriseId),
  onBehalfOf: enterpriseOfCommand,
  lookups: ({ association, data }) => ({
    ...withEnterprise({ association, data }),
    account: accountStream(association, data.enterpriseId),
    ...(data.legalIdentity && { legalIdentity: legalIdentityStream(association, data.legalIdentity) }),
  }),
  policies: [isOwnDelegate, statesOwnRegistrationNumber],
  decide({ data, now }, record, { association, account }) {
    if (isCurrent(record, account, now)) return refuse(refusal('RECORD_IS_CURRENT'));
    const { rules, currency, timeZone, closed } = requireExisting(association.state);
    // No payment can be entered while the association is closed, so that time must not count as a delay.
    const asOf = closed?.at ?? now;
    const counting = getCounting(timeZone);
    const figures = computeAccountFigures(account.state, currency, asOf, counting);
    if (figures.bills.length > maxBills) return refuse(refusal('TOO_MANY_BILLS', { most: maxBills }));
    const { expected, formulaVersion } = computePaymentReliability(
      account.state,
      data.enterpriseId,
      asOf,
      rules,
      counting,
    );
    const reliability = { ...ifSet({ reliability: expected }), formulaVersion };
    return accept({
      type: 'PaymentRecordIssued',
      data: { ...omit(data, ['legalIdentity']), figures: { ...figures, ...reliability } },
    });
  },
});

const anHour = days(1) / 24;

/**
 * Whether the latest record is less than an hour old, and the account has not changed since. Records are long, so the
 * log does not take the same one again.
 */
function isCurrent(record: LenderRecordState, { stream, revision }: StreamState, now: Instant): boolean {
  if (record.status === 'ABSENT' || later(record.issued.recordedAt, anHour) <= now) return false;
  // `authority` lists the streams that the record was decided on, each with its revision at that time.
  return record.issued.metadata.authority.some((source) => source.stream === stream && source.revision === revision);
}

const showInput = objectSchema({ enterpriseId: enterpriseIdSchema, ...shownToField });

type ShowingLookups = MemberLookups & { readonly consortium?: StreamState<{ readonly status: string }> };

export const ShowPaymentRecord = defineCommand<
  Static<typeof showInput>,
  LenderRecordState,
  ShowingLookups,
  LenderRecordEvent
>({
  type: 'ShowPaymentRecord',
  description:
    'A delegate lets a consortium’s members read the enterprise’s latest payment record, such as before they decide on a loan or a guarantee. Without a consortium, it is shown to none. One person is enough: it is the member’s own affair.',
  input: showInput,
  stream: ({ association, data }) => lenderRecordStream(association, data.enterpriseId),
  onBehalfOf: enterpriseOfCommand,
  lookups: ({ association, data }) => ({
    ...withEnterprise({ association, data }),
    ...(data.consortiumId && { consortium: consortiumStream(association, data.consortiumId) }),
  }),
  policies: [
    isOwnDelegate,
    (_command, { status }) => (status === 'ABSENT' ? noSuch('payment record') : undefined),
    (_command, _state, { consortium }) =>
      consortium?.state.status === 'ABSENT' ? noSuch('consortium', 'consortiumId') : undefined,
  ],
  decide: recordAs('PaymentRecordShown'),
});
