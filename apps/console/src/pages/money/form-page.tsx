import type { ComponentChildren } from 'preact';
import { PageHeader } from '../../components';
import type { PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';
import type { Book } from './book';

/** A page of a book that has one form. */
export const formPage = (
  { t }: MemberVisit,
  book: Book,
  { title, note }: { readonly title: string; readonly note: string },
  content: ComponentChildren,
): PageContent => ({
  title,
  isNarrow: true,
  body: (
    <>
      <PageHeader back={[book.linkTo(), t('money.title')]} title={title} note={note} />
      {content}
    </>
  ),
});
