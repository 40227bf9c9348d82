import { maySend } from '../../api/mutations';
import type { MemberVisit } from '../../visit';
import type { StaffPurchase } from '../bulk-purchase/staff.query';
import { Send } from '../parties/send';
import { Answers } from './bid';
import { Restored } from './restored';

interface InvitedProps {
  readonly visit: MemberVisit;
  readonly purchase: StaffPurchase;
}

/**
 * While bids are sealed: who is invited, and the viewer's half of each link to send. Another person sends the other
 * half, and suppliers need both to bid. Afterwards: who sent no bid.
 */
export function Invited({ visit, purchase }: InvitedProps) {
  const { tender, title } = purchase;
  const { t, format, address, who } = visit;
  if (!tender) return null;
  const nameOf = (one: { readonly name: string | null } | null): string => one?.name ?? t('common.erasedName');
  if (!tender.isSealed) {
    const bidders = purchase.offers.map(({ supplier }) => supplier?.id);
    const others = tender.invited.filter(({ supplier }) => !bidders.includes(supplier?.id));
    return others.length > 0 ? (
      <p>{t('tender.noBid', { names: format.list(others.map(({ supplier }) => nameOf(supplier))) })}</p>
    ) : null;
  }
  const otherSenders = tender.linksToBeSentBy.filter(({ id }) => id !== who.me?.person?.id);
  const closes = `${format.day(tender.closesAt)}, ${format.time(tender.closesAt)}`;
  const about = { association: who.association?.name ?? '', title, time: closes };
  const canSendLinks = tender.closesAt > format.now && tender.invited.some(({ link }) => link);
  const message = maySend(purchase, 'remindSuppliers') ? 'tender.reminderMessage' : 'tender.invitationMessage';
  return (
    <>
      {tender.restoredAt && (
        <Restored
          at={tender.restoredAt}
          says="tender.restored.officers"
          then={tender.closesAt <= format.now && 'tender.restored.pastDeadline'}
        />
      )}
      <section>
        <h2>{tender.approvedBy ? t('tender.deadline', { time: closes }) : t('tender.awaitingApproval')}</h2>
        {tender.openedBy.map(({ name }) => (
          <p>{t('tender.awaitingSecondOpener', { name: name ?? t('common.erasedName') })}</p>
        ))}
        {otherSenders.length > 0 && <p>{t('tender.linksNotSent', { names: format.list(otherSenders.map(nameOf)) })}</p>}
        {canSendLinks && <p class="small">{`${t('tender.sendLinksHelp')} ${t('tender.biddersHidden')}`}</p>}
        <ul class="rows large">
          {tender.invited.map(({ supplier, link, ...contacts }) => (
            <li class="to">
              <span>{nameOf(supplier)}</span>
              {canSendLinks && link && (
                <Send
                  to={contacts}
                  text={`${t(tender.restoredAt ? 'tender.restored.message' : message, about)} ${address.origin}${link}`}
                  subject={title}
                />
              )}
            </li>
          ))}
        </ul>
      </section>
      {tender.answers.length > 0 && <Answers all={tender.answers} />}
    </>
  );
}
