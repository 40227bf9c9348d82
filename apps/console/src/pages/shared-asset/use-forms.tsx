// The forms that enter, dispute and mend a past use of an asset. A use is either booked in advance, or entered
// afterwards from a logbook (`enteredAt`). Keepers are the asset's custodians and the coordinators.
import { days } from '@jointly/kernel';
import { Input, ReasonField, Row, SignedPaperInput, type Some } from '../../components';
import { mendingWords, type RowForm } from '../../parts/corrections/row-forms';
import type { Named } from '../../parts/pickers/parties';
import { shift } from '../../texts/moments';
import { isCoordinator, type MemberVisit } from '../../visit';
import { useAssetVisit } from './asset-visit';
import type { Asset, AssetProps } from './asset.query';
import { canSayWhen } from './exchanges';
import { decidesOn, isKeeper } from './missed';
import { ZoneNote } from './slot-fields';
import type { Use } from './uses.query';

/**
 * Returns the time 400 days ago. Uses since then can still be corrected, and so can their meter readings and prices.
 */
export const correctableSince = ({ format }: Pick<MemberVisit, 'format'>): string => shift(format.now, days(-400));

export const getActualTimes = (use: Use) => ({ start: use.handOver?.at ?? use.start, end: use.return?.at ?? use.end });

const describeUse = ({ format }: MemberVisit, use: Use): string =>
  `${format.name(use.enterprise)}, ${format.day(getActualTimes(use).start)}`;

interface EntryProps extends AssetProps {
  readonly members: readonly Named[];
  /** The use that the entry replaces. It is absent for a new entry. */
  readonly wrong?: Use;
}

function EntryFields({ asset, members, wrong }: EntryProps) {
  const { t } = useAssetVisit();
  const { meterUnit: unit } = asset;
  const times = wrong && getActualTimes(wrong);
  const user = wrong?.enterprise;
  const isUserUnlisted = user && !members.some(({ id }) => id === user.id);
  const options = isUserUnlisted ? [user, ...members] : members;
  const renderReadingInput = (name: 'firstReading' | 'lastReading', value: string | null | undefined) => (
    <Input name={name} label={t(`equipment.logbook.${name}`, { unit: unit ?? '' })} value={value} expected={null} />
  );
  return (
    <>
      <Input name="enterpriseId" label={t('common.member')} options={options} value={user?.id} required />
      <Row>
        <Input name="startsAt" label={t('equipment.booking.from')} value={times?.start} />
        <Input name="endsAt" label={t('equipment.booking.until')} value={times?.end} />
      </Row>
      <ZoneNote asset={asset} />
      {unit && (
        <Row>
          {renderReadingInput('firstReading', wrong?.handOver?.reading)}
          {renderReadingInput('lastReading', wrong?.return?.reading)}
        </Row>
      )}
    </>
  );
}

export const buildPastUseForm = (visit: MemberVisit, asset: Asset, members: readonly Named[]): RowForm | false =>
  isKeeper(visit, asset) &&
  !asset.retiredAt && {
    mutation: 'recordPastUse',
    label: visit.t('equipment.uses.enter'),
    title: visit.t('equipment.uses.enter'),
    note: visit.t('equipment.uses.enterHelp'),
    values: { assetId: asset.id },
    submit: visit.t('equipment.uses.submit'),
    fields: <EntryFields asset={asset} members={members} />,
  };

/** Builds the form that corrects the times of a booked use. The form needs a paper that the member signed. */
function buildTimesForm(visit: MemberVisit, use: Use): RowForm {
  const { t, format } = visit;
  const { start, end } = getActualTimes(use);
  return {
    ...mendingWords(visit, 'correct', describeUse(visit, use)),
    mutation: 'correctUse',
    note: use.bill ? t('equipment.uses.billChanges', { bill: format.money(use.bill.amount) }) : t('step.pledge.help'),
    values: { bookingId: use.id },
    fields: (
      <>
        <Input name="start" label={t('equipment.missed.when')} value={start} />
        <Input name="end" label={t('equipment.returnedAt')} value={end} />
        <SignedPaperInput />
      </>
    ),
  };
}

/**
 * Lists the forms with which a keeper corrects or withdraws a use, or upholds the record against a member's dispute.
 */
function listKeeperForms(visit: MemberVisit, asset: Asset, use: Use, members: readonly Named[]): Some<RowForm> {
  const { t, format } = visit;
  const name = describeUse(visit, use);
  const values = { bookingId: use.id };
  const bill = format.money(use.bill?.amount ?? { amount: '0', currency: asset.currency });
  // A keeper is impartial unless they act for the member that used the asset.
  const isImpartial = decidesOn(visit, asset, use);
  const wasBookedInAdvance = !use.enteredAt;
  const hasTimesForm = wasBookedInAdvance && isImpartial && isCoordinator(visit) && canSayWhen(visit, asset);
  const hasOpenDispute = use.dispute?.upheldAt === null;
  return [
    hasTimesForm && buildTimesForm(visit, use),
    // This form replaces the whole use. Beside the form for the times, it is labelled as the one for another member.
    {
      ...mendingWords(visit, 'correct', name),
      ...(hasTimesForm && { label: t('equipment.uses.otherMember'), submit: t('mend.correct') }),
      mutation: 'recordPastUse',
      note: t('equipment.uses.replaceHelp', { bill }),
      values: { assetId: asset.id, corrects: use.id },
      fields: <EntryFields asset={asset} members={members} wrong={use} />,
    },
    {
      ...mendingWords(visit, 'withdraw', name),
      mutation: 'withdrawUse',
      note: t('equipment.uses.withdrawHelp', { bill }),
      values,
      fields: <ReasonField />,
    },
    hasOpenDispute &&
      isImpartial && {
        label: t('equipment.uses.uphold'),
        title: name,
        mutation: 'upholdUse',
        values,
        fields: <Input name="reason" label={t('equipment.uses.checked')} />,
      },
  ];
}

export function listUseForms(visit: MemberVisit, asset: Asset, use: Use, members: readonly Named[]): Some<RowForm> {
  const { t, firm } = visit;
  if (use.end < correctableSince(visit)) return [];
  const mayDispute = firm !== undefined && firm.id === use.enterprise?.id && !use.dispute;
  return [
    ...(isKeeper(visit, asset) ? listKeeperForms(visit, asset, use, members) : []),
    mayDispute && {
      label: t('equipment.uses.dispute'),
      title: describeUse(visit, use),
      note: t('equipment.uses.disputeHelp'),
      mutation: 'disputeUse',
      values: { bookingId: use.id },
      fields: <Input name="reason" label={t('equipment.uses.whatIsWrong')} required />,
    },
  ];
}
