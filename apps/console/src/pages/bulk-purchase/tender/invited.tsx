import { maySend } from '../../../api/mutations';
import { Notice, Task, TaskCard, FoldedForm, Input } from '../../../components';
import type { OfPurchase } from '../staff/data';
import { Send } from '../../../parts/members/send';
import { Answers } from './bid';
import { nameOfBook, useMemberVisit } from '../../../visit';

/**
 * While bids are sealed: who is invited, and the viewer's half of each link to send. Another person sends the other
 * half, and suppliers need both to bid. Afterwards: who sent no bid.
 */
export function Invited({ purchase }: OfPurchase) {
  const visit = useMemberVisit();
  const { t, format, address, who } = visit;
  const { tender, title } = purchase;
  if (!tender) return null;
  if (!tender.isSealed) {
    const bidders = purchase.offers.map(({ supplier }) => supplier?.id);
    const withoutBid = tender.invited.filter(({ supplier }) => !bidders.includes(supplier?.id));
    return withoutBid.length > 0 ? (
      <Notice>
        {t('tender.noBid', { names: format.list(withoutBid.map(({ supplier }) => format.name(supplier))) })}
      </Notice>
    ) : null;
  }
  const otherSenders = tender.linksToBeSentBy.filter(({ id }) => id !== who.me?.person?.id);
  const closes = format.dayAndTime(tender.closesAt);
  const about = { association: nameOfBook(visit), title, time: closes };
  const canSendLinks = tender.closesAt > format.now && tender.invited.some(({ link }) => link);
  const message = maySend(purchase, 'remindSuppliers') ? 'tender.reminderMessage' : 'tender.invitationMessage';
  return (
    <>
      {tender.restoredAt && (
        <Notice tone="bad" role="status">
          {t('tender.restored.officers', { time: format.dayAndTime(tender.restoredAt) })}{' '}
          {tender.closesAt <= format.now && t('tender.restored.pastDeadline')}
        </Notice>
      )}
      {tender.openedBy.map((one) => (
        <Notice tone="wait">{t('tender.awaitingSecondOpener', { name: format.name(one) })}</Notice>
      ))}
      {otherSenders.length > 0 && (
        <Notice tone="wait">{t('tender.linksNotSent', { names: format.list(otherSenders.map(format.name)) })}</Notice>
      )}
      <TaskCard
        title={tender.approvedBy ? t('tender.deadline', { time: closes }) : t('tender.awaitingApproval')}
        note={canSendLinks && `${t('tender.sendLinksHelp')} ${t('tender.biddersHidden')}`}
      >
        {tender.invited.map(({ supplier, link, ...contacts }) => (
          <Task title={format.name(supplier)}>
            {canSendLinks && link && (
              <Send
                to={contacts}
                text={`${t(tender.restoredAt ? 'tender.restored.message' : message, about)} ${address.origin}${link}`}
                subject={title}
              />
            )}
          </Task>
        ))}
      </TaskCard>
      {maySend(purchase, 'moveBidDeadline') && (
        <FoldedForm
          title={`${t('mend.moveDate')}: ${t('tender.invite.closesAt')}`}
          submit={t('tender.move.submit')}
          look="plain"
          mutation="moveBidDeadline"
          values={{ purchaseId: purchase.id }}
        >
          <Input
            name="closesAt"
            label={t('tender.invite.closesAt')}
            hint={t('tender.move.help')}
            value={tender.closesAt}
          />
        </FoldedForm>
      )}
      {maySend(purchase, 'answerBidder') && <small>{t('tender.isFinal')}</small>}
      {tender.answers.length > 0 && <Answers all={tender.answers} />}
    </>
  );
}
