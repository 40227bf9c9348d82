// Renders one row of the search results. The row links to the page on which this viewer can see what was found. An
// `Item` is an entry on an account, such as a bill or a payment.
import { Badge, Task } from '../../components';
import { folders } from '../../parts/joint-actions/folders';
import { isZero } from '../../parts/money/amounts';
import { billFor } from '../../parts/money/bill';
import { entryName } from '../../parts/money/entry-name';
import { joinWithCommas } from '../../texts/join';
import { useMemberVisit, type MemberVisit } from '../../visit';
import type { Hit, Subject } from './search.query';
import { getReference } from '../../parts/money/reference';
import { noFirm } from '../../address/no-firm';

function Member({ of }: { readonly of: Subject<'Enterprise'> }) {
  const { t, format, linkTo } = useMemberVisit();
  const number = of.memberNumber && t('people.members.memberNumber', { number: of.memberNumber });
  return (
    <Task title={format.name(of)} note={joinWithCommas(number, of.sector)} href={linkTo('members', of.id)}>
      {of.membership === 'FORMER' && <Badge>{t('people.members.former')}</Badge>}
    </Task>
  );
}

const maxFilterLength = 100;

/** A supplier has no page of its own, so the link leads to the list of suppliers, filtered by its name. */
function Supplier({ of }: { readonly of: Subject<'Supplier'> }) {
  const { format, linkAs } = useMemberVisit();
  const list = linkAs(noFirm, 'members', of.isBuyer ? 'buyers' : 'suppliers');
  const filter = new URLSearchParams({ q: of.name?.slice(0, maxFilterLength) ?? '' });
  return <Task title={format.name(of)} href={`${list}?${filter}`} />;
}

function Invoice({ of }: { readonly of: Subject<'MemberInvoice'> }) {
  const { t, format, linkTo } = useMemberVisit();
  return (
    <Task
      title={`${t(`invoices.kind.${of.invoiceKind}`)} ${of.number}`}
      note={joinWithCommas(
        format.name(of.enterprise ?? of.supplier),
        of.action?.title ?? of.invoiceTitle,
        format.dayAndYear(of.issuedAt),
      )}
      href={linkTo('invoices', of.id)}
    >
      <b>{format.money(of.total)}</b>
    </Task>
  );
}

/**
 * Builds the link to an item for a viewer who sees the item only as a member. The item's own page is only for people
 * who may see the accounts. So a member is led to a payment's receipt, or to the member's statement from the item's day
 * on. An item that is not posted leads to the member's money page.
 */
function linkForMember({ linkAs, format }: MemberVisit, item: Subject<'AccountItem'>, firmId: string): string {
  if (item.status !== 'POSTED') return linkAs(firmId, 'money');
  const hasReceipt = item.paidAt && !isZero(item.amount);
  if (hasReceipt) return linkAs(firmId, 'print', 'receipt', item.id);
  const query = new URLSearchParams({ from: format.field(item.datedAt) });
  // An item has a `book` if it is in the accounts of a consortium.
  if (item.book) query.set('book', item.book.id);
  return `${linkAs(firmId, 'print', 'statement', firmId)}&${query}#${item.id}`;
}

function ItemStatus({ of: { status, isWithdrawn, amount } }: { readonly of: Subject<'AccountItem'> }) {
  const { t } = useMemberVisit();
  if (status === 'ENTERED') return <Badge tone="wait">{t('money.status.waiting')}</Badge>;
  if (isWithdrawn) return <Badge>{t('ownEntries.status')}</Badge>;
  if (status === 'REJECTED') return <Badge tone="bad">{t('money.status.rejected')}</Badge>;
  return isZero(amount) ? <Badge>{t('money.status.reversed')}</Badge> : null;
}

function Item({ of, isSeenAsMember }: { readonly of: Subject<'AccountItem'>; readonly isSeenAsMember: boolean }) {
  const visit = useMemberVisit();
  const { t, format, linkAs } = visit;
  const { id, party, kind, reference, reason, amount, originalAmount } = of;
  const name = entryName(t, { kind, item: of }, { isOwn: isSeenAsMember });
  const isReduced = !isZero(amount) && amount.amount !== originalAmount.amount;
  // If the item has a party, the party is the row's title, and the item's name moves to the details. An invoice with a
  // number needs no such name.
  const isNumberedInvoice = kind === 'INVOICE' && of.invoiceNumber;
  const details = joinWithCommas(
    party && !isNumberedInvoice && name,
    billFor(visit, of),
    getReference(of),
    !of.isWithdrawn && reason !== reference && reason,
    format.dayAndYear(of.datedAt),
    isReduced && t('search.originally', { amount: format.money(originalAmount) }),
  );
  const href = isSeenAsMember && party ? linkForMember(visit, of, party.id) : linkAs(noFirm, 'money', 'items', id);
  return (
    <Task title={party ? format.name(party) : name} note={details} href={href}>
      <ItemStatus of={of} />
      <b>{format.money(isZero(amount) ? originalAmount : amount)}</b>
    </Task>
  );
}

export function HitRow({ hit: { subject, isSeenAsMember } }: { readonly hit: Hit }) {
  const { t, format, linkTo } = useMemberVisit();
  if (subject?.__typename === 'Enterprise') return <Member of={subject} />;
  if (subject?.__typename === 'Supplier') return <Supplier of={subject} />;
  if (subject?.__typename === 'MemberInvoice') return <Invoice of={subject} />;
  if (subject?.__typename === 'AccountItem') return <Item of={subject} isSeenAsMember={isSeenAsMember} />;
  if (!subject || !('title' in subject)) return null;
  const folder = folders[subject.__typename];
  const note =
    subject.__typename === 'RecordedAction'
      ? joinWithCommas(t('recorded.badge'), format.dayAndYear(subject.happenedAt))
      : t(`navigation.to.${folder}`);
  return <Task title={subject.title} note={note} href={linkTo(folder, subject.id)} />;
}
