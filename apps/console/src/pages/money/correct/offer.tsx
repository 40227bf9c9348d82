// Which items have "Correct" on their rows.
import { LinkButton } from '../../../components';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { findFlaw } from '../items/item-words';
import type { Item } from '../items/items.query';

/** Nobody changes the account of their own enterprise. In its own book, a consortium is not its officers' enterprise. */
export const mayChangeAccount = ({ who }: MemberVisit, book: Book, party: { readonly id: string } | null): boolean =>
  book.mayRecord && !who.me?.enterprises.some(({ id }) => id === party?.id && id !== book.ownerId);

/** The form that corrects an item. Undefined for loans, reversals, differences, and what a joint action has posted. */
export function findCorrection({ kind, action, batch, categoryAccount, undoes, id }: Item) {
  if (undoes || id.endsWith('_diff')) return undefined;
  if (kind === 'WRITE_OFF') return 'writeOff';
  if (batch) return 'batchLine';
  if (/^PAYMENT|^DEPOSIT$|^ADVANCE$/.test(kind)) return action?.__typename === 'Consortium' ? undefined : 'payment';
  if (action) return undefined;
  if (categoryAccount) return 'ownEntry';
  return kind === 'TRANSFER' ? 'transfer' : undefined;
}

export const mayCorrect = (visit: MemberVisit, book: Book, item: Item): boolean =>
  mayChangeAccount(visit, book, item.party) &&
  !findFlaw(item) &&
  item.correction?.status !== 'ENTERED' &&
  findCorrection(item) !== undefined;

export function CorrectButton({ itemId }: { readonly itemId: string }) {
  const { t, linkTo } = useMemberVisit();
  return (
    <LinkButton href={linkTo('money', 'items', itemId, 'correct')} look="quiet">
      {t('mend.correct')}
    </LinkButton>
  );
}

export const offerCorrection = (visit: MemberVisit, book: Book, item: Item | null | undefined) =>
  item && mayCorrect(visit, book, item) && <CorrectButton itemId={item.id} />;
