import { maySend } from '../../../api/mutations';
import { Input, MenuForm, Notice, RowMenu, Task, TaskCard } from '../../../components';
import type { OfPurchase } from '../staff/data';
import { Send } from '../../../parts/members/send';
import { Answers } from './bid';
import { nameOfBook, useMemberVisit } from '../../../visit';

type TenderProps = OfPurchase & { readonly tender: NonNullable<OfPurchase['purchase']['tender']> };

/**
 * Shows the suppliers that are invited to send sealed bids. While the bids are sealed, each supplier is listed with the
 * link that the viewer has to send. Once the bids are opened, a notice names the suppliers that sent none.
 */
export function Invited({ purchase }: OfPurchase) {
  const { tender } = purchase;
  if (!tender) return null;
  if (tender.isSealed) return <SealedTender purchase={purchase} tender={tender} />;
  return <SuppliersWithoutBid purchase={purchase} tender={tender} />;
}

function SuppliersWithoutBid({ purchase, tender }: TenderProps) {
  const { t, format } = useMemberVisit();
  const bidderIds = purchase.offers.map(({ supplier }) => supplier?.id);
  const withoutBid = tender.invited.filter(({ supplier }) => !bidderIds.includes(supplier?.id));
  if (withoutBid.length === 0) return null;
  const names = format.list(withoutBid.map(({ supplier }) => format.name(supplier)));
  return <Notice>{t('tender.noBid', { names })}</Notice>;
}

/**
 * The invited suppliers, each with a message that contains the viewer's half of its link. Another person sends the
 * other half, and a supplier needs both to bid.
 */
function Invitations({ purchase, tender }: TenderProps) {
  const visit = useMemberVisit();
  const { t, format, address } = visit;
  const { title } = purchase;
  const deadline = format.dayAndTime(tender.closesAt);
  const canSendLinks = tender.closesAt > format.now && tender.invited.some(({ link }) => link);
  const usualKey = maySend(purchase, 'remindSuppliers') ? 'tender.reminderMessage' : 'tender.invitationMessage';
  const messageKey = tender.restoredAt ? 'tender.restored.message' : usualKey;
  const messageValues = { association: nameOfBook(visit), title, time: deadline };
  return (
    <TaskCard
      action={maySend(purchase, 'moveBidDeadline') && <TenderMenu purchase={purchase} tender={tender} />}
      title={tender.approvedBy ? t('tender.deadline', { time: deadline }) : t('tender.awaitingApproval')}
      note={canSendLinks && `${t('tender.sendLinksHelp')} ${t('tender.biddersHidden')}`}
    >
      {tender.invited.map(({ supplier, link, ...contacts }) => (
        <Task title={format.name(supplier)}>
          {canSendLinks && link && (
            <Send
              to={contacts}
              text={`${t(messageKey, messageValues)} ${address.origin}${link}`}
              subject={title}
              isInRow
            />
          )}
        </Task>
      ))}
    </TaskCard>
  );
}

function TenderMenu({ purchase, tender }: TenderProps) {
  const { t } = useMemberVisit();
  const label = t('tender.invite.closesAt');
  return (
    <RowMenu about={label}>
      <MenuForm
        title={t('mend.moveDate')}
        submit={t('tender.move.submit')}
        mutation="moveBidDeadline"
        values={{ purchaseId: purchase.id }}
      >
        <Input name="closesAt" label={label} hint={t('tender.move.help')} value={tender.closesAt} />
      </MenuForm>
    </RowMenu>
  );
}

function SealedTender({ purchase, tender }: TenderProps) {
  const { t, format, who } = useMemberVisit();
  const otherSenders = tender.linksToBeSentBy.filter(({ id }) => id !== who.me?.person?.id);
  return (
    <>
      {/* Bids may have been lost if the data was restored from a backup. */}
      {tender.restoredAt && (
        <Notice tone="bad" role="status">
          {t('tender.restored.officers', { time: format.dayAndTime(tender.restoredAt) })}{' '}
          {tender.closesAt <= format.now && t('tender.restored.pastDeadline')}
        </Notice>
      )}
      {tender.openedBy.map((opener) => (
        <Notice tone="wait">{t('tender.awaitingSecondOpener', { name: format.name(opener) })}</Notice>
      ))}
      {otherSenders.length > 0 && (
        <Notice tone="wait">{t('tender.linksNotSent', { names: format.list(otherSenders.map(format.name)) })}</Notice>
      )}
      <Invitations purchase={purchase} tender={tender} />
      {maySend(purchase, 'answerBidder') && <small>{t('tender.isFinal')}</small>}
      {tender.answers.length > 0 && <Answers answers={tender.answers} />}
    </>
  );
}
