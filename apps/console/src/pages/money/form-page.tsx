import type { ComponentChildren } from 'preact';
import type { PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';
import type { Book } from './book';
import { withHeader } from '../../parts/page-content';

/** A page of a book that has one form. */
export const bookFormPage = (
  { t }: MemberVisit,
  book: Book,
  header: { readonly title: string; readonly note: string },
  content: ComponentChildren,
): PageContent => withHeader({ back: [book.linkTo(), t('money.title')], ...header, isNarrow: true }, content);
