// Reads and writes the address of a view in the offline verifier. It is the fragment of the page's URL, so the
// browser's Back button works. For example, `#view=compare&from=2026-01-31&day=2026-06-30` compares the association's
// figures on two days.
import type { Outline, Subject } from '@jointly/audit';

/** The views of what the checked file contains. The only other view is the verdict of the check. */
export const recordViews = ['day', 'months', 'compare', 'entry'] as const;

export interface Address {
  readonly view: (typeof recordViews)[number] | 'verdict';
  /** The id of a member or a joint action. Empty for the association. */
  readonly of: string;
  readonly day: string;
  /** The day with which `day` is compared. */
  readonly from: string;
  /** The number of the event that the view `entry` shows. */
  readonly entry: string;
}

const isDay = (text: string): boolean => /^\d{4}-\d\d-\d\d$/.test(text) && new Date(text).toJSON()?.startsWith(text);

/** Reads a fragment. Whatever is absent or does not fit the file gets its default. */
export function parseAddress(fragment: string, { firstDay, lastDay, memberIds, actionIds }: Outline): Address {
  const fields = new URLSearchParams(fragment.replace('#', ''));
  const read = (name: keyof Address) => fields.get(name) ?? '';
  return {
    view: recordViews.find((view) => view === read('view')) ?? 'verdict',
    of: memberIds.includes(read('of')) || actionIds.includes(read('of')) ? read('of') : '',
    day: isDay(read('day')) ? read('day') : lastDay,
    from: isDay(read('from')) ? read('from') : firstDay,
    entry: /^\d+$/.test(read('entry')) ? read('entry') : '1',
  };
}

export const formatAddress = (address: Address): string => `#${new URLSearchParams({ ...address }).toString()}`;

export function findSubject({ of: id }: Address, { memberIds }: Outline): Subject {
  if (!id) return {};
  return memberIds.includes(id) ? { memberId: id } : { actionId: id };
}
