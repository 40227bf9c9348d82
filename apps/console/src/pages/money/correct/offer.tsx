// Decides which items of a book can be corrected, and renders the entries for the menus of their rows.
import { withQuery } from '../../../address/with-query';
import { MenuLink } from '../../../components';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { findFlaw } from '../items/item-words';
import type { Item } from '../items/items.query';

/**
 * Whether the viewer may change a party's account. Nobody may change the account of their own enterprise. The exception
 * is the account that a consortium has in its own book, which the consortium's officers keep.
 */
export const mayChangeAccount = ({ who }: MemberVisit, book: Book, party: { readonly id: string } | null): boolean =>
  book.mayRecord && !who.me?.enterprises.some(({ id }) => id === party?.id && id !== book.ownerId);

/**
 * Returns the name of the form that corrects an item. Returns undefined for loans, reversals, and items that a joint
 * action has posted. It also does so for the difference between a payment and its bill, whose id ends with "_diff".
 */
export function findCorrectionFormName({ kind, action, batch, categoryAccount, undoes, id, fromAccount }: Item) {
  if (undoes || id.endsWith('_diff')) return undefined;
  if (kind === 'WRITE_OFF') return 'writeOff';
  if (batch) return 'batchLine';
  const isPayment = kind.startsWith('PAYMENT') || kind === 'DEPOSIT' || kind === 'ADVANCE';
  // A payment that names a consortium as its joint action is a loan.
  if (isPayment) return action?.__typename === 'Consortium' ? undefined : 'payment';
  if (action || fromAccount === 'empties') return undefined;
  if (categoryAccount) return 'ownEntry';
  return kind === 'TRANSFER' ? 'transfer' : undefined;
}

/**
 * Whether the viewer may correct the item now. An item that is unapproved, rejected, withdrawn or reversed has a "flaw"
 * and can't be corrected. Nor can an item with a correction that is `ENTERED`, which means that it waits for approval.
 */
export const mayCorrect = (visit: MemberVisit, book: Book, item: Item): boolean =>
  mayChangeAccount(visit, book, item.party) &&
  !findFlaw(item) &&
  item.correction?.status !== 'ENTERED' &&
  findCorrectionFormName(item) !== undefined;

interface ItemLinksProps {
  readonly itemId: string;
  /** Whether the item is a line of dues or of an opening list. */
  readonly isBatchLine: boolean;
}

export function CorrectionLinks({ itemId, isBatchLine }: ItemLinksProps) {
  const { t, linkTo } = useMemberVisit();
  const itemPage = linkTo('money', 'items', itemId);
  return (
    <>
      <MenuLink href={linkTo('money', 'items', itemId, 'correct')} label={t('mend.correct')} />
      <MenuLink
        href={withQuery(itemPage, { form: isBatchLine ? 'reverseBatch' : 'reverseItem' })}
        label={t('mend.withdraw')}
        isDangerous
      />
    </>
  );
}

export const offerCorrection = (visit: MemberVisit, book: Book, item: Item | null | undefined) =>
  item &&
  mayCorrect(visit, book, item) && (
    <CorrectionLinks itemId={item.id} isBatchLine={findCorrectionFormName(item) === 'batchLine'} />
  );
