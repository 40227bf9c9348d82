// After its rows are entered, a statement is compared with the cash book. The address of that page has the key under
// which the server keeps the statement for a while, as in `bank?compare=…`.
import { withQuery } from '../../../address/with-query';
import { parsedField } from '../../../forms/form-text';
import { findKeptText, keepText, withKeptValues } from '../../../forms/kept-values';
import { toForm } from '../../../forms/requests';
import type { Said } from '../../../parts/lists/said';
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';

/** @param fields the fields that send the statement again */
export const linkToComparison = (book: Book, fields: Said): string =>
  withQuery(book.linkTo('bank'), { compare: keepText(JSON.stringify({ ...fields, book: book.linkTo() })) });

export const isAfterImport = ({ address }: MemberVisit): boolean => address.searchParams.has('compare');

/** Returns the kept statement as a form. A key opens it only in the book that it was kept for. */
export function findKeptStatement({ address }: MemberVisit, book: Book): FormData | undefined {
  const fields = parsedField(findKeptText(address.searchParams.get('compare') ?? '') ?? '{}') as Said;
  return fields['book'] === book.linkTo() ? withKeptValues(toForm(Object.entries(fields))) : undefined;
}
