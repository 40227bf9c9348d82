import { readWholeNumber } from '../../address/parameters';
import { Notice } from '../../components';
import { withQuery } from '../../address/with-query';
import type { MemberVisit } from '../../visit';

/** Home, as the page after a list of members. Only an address with a parameter is given the list's counts. */
export const linkToHomeAfterImport = ({ linkTo }: MemberVisit): string => withQuery(linkTo(), { list: 'members' });

/** After a list was imported, the address says how many members it added and changed. */
export function renderImportOutcome(visit: MemberVisit) {
  if (!visit.address.searchParams.has('entered')) return null;
  const entered = readWholeNumber(visit, 'entered') ?? 0;
  const updated = readWholeNumber(visit, 'updated') ?? 0;
  return <Notice tone="good">{visit.t('people.import.done', { entered, updated })}</Notice>;
}
