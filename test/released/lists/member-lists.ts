// Lists for `memberListChanges`. A program sends their rows as fields, since only the pages read a file of members.
import type { Sample } from './sample';

export interface MemberSample extends Sample {
  readonly members: readonly object[];
}

/** The members of the association to which all lists are sent. */
export const registeredMembers = [
  { name: 'Alder Bakery', registrationNumber: 'HR-101' },
  { name: 'Birch Dairy', registrationNumber: 'HR-102' },
];

export const memberLists: readonly MemberSample[] = [
  {
    name: 'a known member and a new one',
    members: [{ name: 'Alder Bakery' }, { name: 'Cedar Shop', village: 'Ambo' }],
  },
  {
    name: 'a known number in another spelling',
    members: [{ name: 'Birch Dairy', registrationNumber: 'hr 102', village: 'Ambo' }],
  },
];
