// After a treasurer has imported a bank statement, the next page compares that statement with the cash book. So that it
// need not be uploaded again, the server keeps it for a while under a key, which the page's address has:
// `bank?compare=<key>`.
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
