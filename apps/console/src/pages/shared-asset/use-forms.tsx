// The forms that enter, dispute and mend a past use of an asset. A use is either booked in advance, or entered
// afterwards from a logbook (`enteredAt`). Keepers are the asset's custodians and the coordinators.
import { days } from '@jointly/kernel';
import { addressWithForm, Input, LinkButton, MenuForm, MenuFormWithReason, SignedPaperInput } from '../../components';
import type { Named } from '../../parts/pickers/parties';
import { shift } from '../../texts/moments';
import { isCoordinator, type MemberVisit } from '../../visit';
import { useAssetVisit } from './asset-visit';
import type { AssetProps } from './asset.query';
import { withInvoiceNote } from './logbook-form';
import { decidesOn, isKeeper } from './missed';
import { PiecesInput } from './pieces';
import { canSayWhen } from './slot-fields';
import { UseFields } from './use-fields';
import type { Use } from './uses.query';

/**
 * Returns the time 400 days ago. Uses since then can still be corrected, and so can their meter readings and prices.
 */
export const correctableSince = ({ format }: Pick<MemberVisit, 'format'>): string => shift(format.now, days(-400));

export const getActualTimes = (use: Use) => ({ start: use.handOver?.at ?? use.start, end: use.return?.at ?? use.end });

interface EntryProps extends AssetProps {
  readonly members: readonly Named[];
  /** The use that the entry replaces. It is absent for a new entry. */
  readonly wrong?: Use;
}

function EntryFields({ asset, members, wrong }: EntryProps) {
  const { t } = useAssetVisit();
  const times = wrong && getActualTimes(wrong);
  const user = wrong?.enterprise;
  const isUserUnlisted = user && !members.some(({ id }) => id === user.id);
  const options = isUserUnlisted ? [user, ...members] : members;
  return (
    <>
      <Input name="enterpriseId" label={t('common.member')} options={options} value={user?.id} required />
      <PiecesInput asset={asset} value={wrong?.pieces} isPast />
      <UseFields
        asset={asset}
        times={times}
        firstReading={wrong?.handOver?.reading}
        lastReading={wrong?.return?.reading}
      />
    </>
  );
}

export function EnterPastUse({ asset, members }: EntryProps) {
  const visit = useAssetVisit();
  const { t } = visit;
  if (!isKeeper(visit, asset) || asset.retiredAt) return null;
  return (
    <MenuForm
      title={t('equipment.uses.enter')}
      note={withInvoiceNote(visit, asset, t('equipment.uses.enterHelp'))}
      mutation="recordPastUse"
      row={asset.id}
      values={{ assetId: asset.id }}
      submit={t('equipment.uses.submit')}
      button="plain"
    >
      <EntryFields asset={asset} members={members} />
    </MenuForm>
  );
}

interface OfUse {
  readonly use: Use;
}

/** Corrects the times of a booked use. The form needs a paper that the member signed. */
function CorrectTimes({ use }: OfUse) {
  const { t, format } = useAssetVisit();
  const { start, end } = getActualTimes(use);
  const note = use.bill
    ? t('equipment.uses.billChanges', { bill: format.money(use.bill.amount) })
    : t('step.pledge.help');
  return (
    <MenuForm title={t('mend.correct')} note={note} mutation="correctUse" row={use.id} values={{ bookingId: use.id }}>
      <Input name="start" label={t('equipment.missed.when')} value={start} />
      <Input name="end" label={t('equipment.returnedAt')} value={end} />
      <SignedPaperInput />
    </MenuForm>
  );
}

/** The entries with which a keeper corrects or withdraws a use. */
function MendUse({ asset, use, members }: EntryProps & OfUse) {
  const visit = useAssetVisit();
  const { t, format } = visit;
  const bill = format.money(use.bill?.amount ?? { amount: '0', currency: asset.currency });
  const wasHandedOver = !use.enteredAt && !use.handOver?.isAsBooked;
  const hasTimesForm =
    wasHandedOver && decidesOn(visit, asset, use) && isCoordinator(visit) && canSayWhen(visit, asset);
  return (
    <>
      {hasTimesForm && <CorrectTimes use={use} />}
      {/* This form replaces the whole use. Beside the form for the times, it needs another title. */}
      <MenuForm
        title={t(hasTimesForm ? 'equipment.uses.otherMember' : 'mend.correct')}
        note={t('equipment.uses.replaceHelp', { bill })}
        mutation="recordPastUse"
        row={use.id}
        values={{ assetId: asset.id, corrects: use.id }}
        submit={t('mend.correct')}
      >
        <EntryFields asset={asset} members={members} wrong={use} />
      </MenuForm>
      <MenuFormWithReason
        title={t('mend.withdraw')}
        note={t('equipment.uses.withdrawHelp', { bill })}
        mutation="withdrawUse"
        row={use.id}
        values={{ bookingId: use.id }}
        isDangerous
      />
    </>
  );
}

const mayUphold = (visit: MemberVisit, { asset, use }: AssetProps & OfUse): boolean =>
  use.dispute?.upheldAt === null && use.end >= correctableSince(visit) && decidesOn(visit, asset, use);

/** A dispute waits for an answer, so this entry of the use's menu has a button too. */
export function UpholdButton(props: AssetProps & OfUse) {
  const visit = useAssetVisit();
  if (!mayUphold(visit, props)) return null;
  const href = addressWithForm(visit, { form: 'upholdUse', row: props.use.id });
  return <LinkButton href={href}>{visit.t('equipment.uses.uphold')}</LinkButton>;
}

/** The menu of a use. Its member can dispute it, and an impartial keeper can uphold the record against the dispute. */
export function UseEntries(props: EntryProps & OfUse) {
  const visit = useAssetVisit();
  const { t, firm } = visit;
  const { asset, use } = props;
  if (use.end < correctableSince(visit)) return null;
  const entry = { row: use.id, values: { bookingId: use.id } };
  const mayDispute = firm !== undefined && firm.id === use.enterprise?.id && !use.dispute;
  return (
    <>
      {isKeeper(visit, asset) && <MendUse {...props} />}
      {mayUphold(visit, props) && (
        <MenuForm
          {...entry}
          title={t('equipment.uses.uphold')}
          note={t('equipment.uses.disputed', { words: use.dispute?.reason ?? '–' })}
          mutation="upholdUse"
        >
          <Input name="reason" label={t('equipment.uses.checked')} />
        </MenuForm>
      )}
      {mayDispute && (
        <MenuForm
          {...entry}
          title={t('equipment.uses.dispute')}
          note={t('equipment.uses.disputeHelp')}
          mutation="disputeUse"
        >
          <Input name="reason" label={t('equipment.uses.whatIsWrong')} required />
        </MenuForm>
      )}
    </>
  );
}
