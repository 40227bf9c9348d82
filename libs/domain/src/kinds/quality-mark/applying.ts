// A quality mark is a label that members may put on products which meet its criteria. A coordinator sets the mark up,
// and members apply for a licence to use it. This file has those commands, and the helpers that define all commands on
// a mark.
import type { Static } from '@sinclair/typebox';
import { accept, defineCommand, defineIdKind, described, type EnterpriseId } from '@jointly/kernel';
import { noSuch } from '../../framework/refusals';
import { requiresMembership, requiresRole, type AssociationLookups, type MemberLookups } from '../../authority';
import { commandsOn, type ActionRule } from '../../joint-action/commands-on';
import { evidenceSchema } from '../../parts/evidence';
import { withAssociation } from '../../framework/lookups';
import { nameSchema, objectSchema, reasonSchema } from '../../framework/schemas';
import { qualityMarkStream } from '../../framework/streams';
import { criteriaFields, licenceFields, type QualityMarkEvent } from './events';
import { refusal } from './refusals';
import { getMarkHolder, licenceAt, wasLicensed, type QualityMark, type QualityMarkState } from './state';

/** The id of the mark that this command sets up. */
export const newMarkId = defineIdKind('mark');

const criteria = { ...criteriaFields, evidence: described(evidenceSchema, 'The criteria in full.') };
const setUpSchema = objectSchema({ title: described(nameSchema, 'The name of the mark.'), ...criteria });

export const SetUpQualityMark = defineCommand<
  Static<typeof setUpSchema>,
  QualityMarkState,
  AssociationLookups,
  QualityMarkEvent
>({
  type: 'SetUpQualityMark',
  description:
    'A coordinator creates a quality mark for members’ products, with its criteria. One person is enough: it binds no member that does not agree.',
  stream: ({ association, id }) => qualityMarkStream(association, newMarkId(id)),
  lookups: withAssociation,
  input: setUpSchema,
  policies: [requiresRole('COORDINATOR')],
  // The id is derived from the command, so an existing mark with this id was created by this very command.
  decide: ({ id, data }, { status }) =>
    status === 'ABSENT' ? accept({ type: 'QualityMarkSetUp', data: { markId: newMarkId(id), ...data } }) : accept(),
});

export const {
  command: markCommand,
  approval: markApproval,
  memberCommand: memberMarkCommand,
  leavingCommand: leaverMarkCommand,
} = commandsOn<QualityMark, QualityMarkEvent, 'markId'>({
  id: 'markId',
  idDescription: 'The id that `setUpQualityMark` returned.',
  stream: qualityMarkStream,
  notFound: noSuch('quality mark', 'markId'),
  isUnderway: ({ status }) => (status === 'CALLED_OFF' ? refusal('MARK_CALLED_OFF') : undefined),
});

export type MarkRule<Data = unknown, Lookups = unknown> = ActionRule<QualityMark, Data, Lookups>;

export const ChangeMarkCriteria = markCommand({
  type: 'ChangeMarkCriteria',
  description:
    'A coordinator gives a mark new criteria. Existing licences stay valid until they end. One person is enough: no licence changes without two people.',
  fields: criteria,
  allowed: [requiresRole('COORDINATOR')],
  // `years` has the duration of a licence for each version of the criteria, so its length is the latest version.
  decide: ({ data }, { years }) =>
    accept({ type: 'MarkCriteriaChanged', data: { ...data, version: years.length + 1 } }),
});

export const CallOffQualityMark = markCommand({
  type: 'CallOffQualityMark',
  description:
    'A coordinator calls off a mark for which nobody has had a licence. One person is enough: it binds nobody yet.',
  fields: { reason: described(reasonSchema, 'The history keeps this explanation.') },
  allowed: [requiresRole('COORDINATOR')],
  rules: [
    ({ holders }) => (holders.some(({ licences }) => wasLicensed(licences)) ? refusal('MARK_LICENSED') : undefined),
  ],
  decide: ({ data }, { holders }) => {
    const applicantsById = holders.filter(({ application }) => application !== undefined);
    const applicantIds = [...applicantsById.keys()].sort();
    return accept({ type: 'QualityMarkCalledOff', data: { ...data, applicantIds } });
  },
});

/** An application must name the latest version of the criteria. `mark.years` has one entry for each version. */
const isByLatestCriteria: MarkRule<{ readonly products: readonly string[]; readonly criteriaVersion: number }> = (
  mark,
  { data: { products, criteriaVersion } },
) => {
  const latestVersion = mark.years.length;
  const isWithdrawal = products.length === 0;
  return isWithdrawal || criteriaVersion === latestVersion
    ? undefined
    : refusal('STALE_CRITERIA', { version: latestVersion });
};

type Applying = { readonly enterpriseId: EnterpriseId; readonly products: readonly string[] };

/** A former member can't apply, but can withdraw its application or give up its licence. */
const isMemberOrGivesUp: MarkRule<Applying, MemberLookups> = (mark, command, known) => {
  const membershipRefusal = requiresMembership(command, mark, known);
  const { application, licences } = getMarkHolder(mark, command.data.enterpriseId);
  const hasNoApplicationOrLicence = !application && licences.length === 0;
  if (!membershipRefusal || hasNoApplicationOrLicence) return membershipRefusal;
  const isApplying = command.data.products.length > 0;
  return isApplying ? membershipRefusal : undefined;
};

export const ApplyForMark = memberMarkCommand({
  type: 'ApplyForMark',
  description:
    'A member applies for a licence to use the mark. Once it has one, anybody can read its name and these products. Without products, the member withdraws its application or, if there is none, gives up its licence. One person is enough: it is the member’s own affair.',
  fields: licenceFields,
  mandate: 'COMMIT',
  rules: [isMemberOrGivesUp, isByLatestCriteria],
  decide: ({ data, now }, mark) => {
    const { markId, enterpriseId, consent } = data;
    const { application, licences } = getMarkHolder(mark, enterpriseId);
    const isApplying = data.products.length > 0;
    const isWithdrawingApplication = !isApplying && application !== undefined;
    if (isApplying || isWithdrawingApplication) return accept({ type: 'MarkAppliedFor', data });
    // Without products and without an application, the member gives up its licence.
    const standing = licenceAt(licences, now)?.standing;
    return standing === 'VALID' || standing === 'SUSPENDED'
      ? accept({ type: 'MarkGivenUp', data: { markId, enterpriseId, consent } })
      : accept();
  },
});

export const EndApplicationOfLeaver = leaverMarkCommand({
  type: 'EndApplicationOfLeaver',
  description: 'The system ends a former member’s application for a licence.',
  // `ends` returns the events that end what the former member still has open.
  ends: (mark, { enterpriseId }) =>
    getMarkHolder(mark, enterpriseId).application
      ? [{ type: 'MarkApplicationLapsed', data: { markId: mark.markId, enterpriseId } }]
      : [],
});
