// The page that corrects one entry. One approval reverses the wrong entry and books the right one.
import { Notice } from '../../../components';
import type { PageContent } from '../../../frame';
import { formPage } from '../../../parts/page-content';
import { joinWithCommas } from '../../../texts/join';
import type { MemberVisit } from '../../../visit';
import { loadBook, withBookOwnerShown } from '../book';
import { findFlaw, getItemWords } from '../items/item-words';
import { correctedDocument } from './correct.query';
import { correctBatchLine, correctOwnEntry, correctTransfer, correctWriteOff } from './entries';
import { findCorrectionFormName, mayChangeAccount, mayCorrect } from './offer';
import { correctPayment } from './payment';

const forms = {
  payment: correctPayment,
  ownEntry: correctOwnEntry,
  transfer: correctTransfer,
  writeOff: correctWriteOff,
  batchLine: correctBatchLine,
};

export async function correctionPage(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, format, linkTo } = visit;
  const { node: item } = await visit.query(correctedDocument, { id });
  if (item?.__typename !== 'AccountItem') return undefined;
  const book = await loadBook(visit, item.book?.id);
  const formName = findCorrectionFormName(item);
  if (!formName || !mayChangeAccount(visit, book, item.party)) return undefined;
  const { name, kind } = getItemWords(visit, book, item);
  const entryDescription = joinWithCommas(name, name !== kind && kind, format.money(item.amount));
  const header = { back: [linkTo('money', 'items', id), name] as const, title: t('money.correct.title') };
  if (!mayCorrect(visit, book, item)) {
    // Either the entry does not count, or another correction waits for approval.
    const reason = t(findFlaw(item)?.key ?? 'money.correct.waits');
    return withBookOwnerShown(book, formPage(header, <Notice tone="wait">{reason}</Notice>));
  }
  const form = await forms[formName](visit, { book, item });
  return (
    form &&
    withBookOwnerShown(book, formPage({ ...header, note: `${entryDescription}. ${t('money.correct.help')}` }, form))
  );
}
