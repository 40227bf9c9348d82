import { readWholeNumber } from '../../address/parameters';
import { Notice } from '../../components';
import { withQuery } from '../../address/with-query';
import type { MemberVisit } from '../../visit';

/**
 * The address of Home, as the next page after members were imported. The counts of added and changed members are
 * appended only to an address that has a parameter already. `list` serves only that purpose.
 */
export const linkToHomeAfterImport = ({ linkTo }: MemberVisit): string => withQuery(linkTo(), { list: 'members' });

/** After a list was imported, the address says how many members it added and changed. */
export function renderImportOutcome(visit: MemberVisit) {
  if (!visit.address.searchParams.has('entered')) return null;
  const entered = readWholeNumber(visit, 'entered') ?? 0;
  const updated = readWholeNumber(visit, 'updated') ?? 0;
  return <Notice tone="good">{visit.t('people.import.done', { entered, updated })}</Notice>;
}
