// Erases the personal data of a person, an enterprise or a supplier, which is called its "entry". That is refused while
// the party is a member, is an active supplier, has a role, or still has to pay or be paid.
import { Type, type Static } from '@sinclair/typebox';
import { accept, defineCommand, described, lookUpFurther, moneySchema, optional, orThrow } from '@jointly/kernel';
import type { EnterpriseId, Policy, StreamState } from '@jointly/kernel';
import type { AccountState } from '../../accounts/state/account';
import { isSettled } from '../../accounts/state/balances';
import { administersPeople, needsSecondPerson, requiresBookkeeperRole } from '../../authority';
import type { AssociationLookups, PlatformLookups } from '../../authority';
import type { BookOwnerState } from '../../book-owner/state';
import { withAssociation } from '../../framework/lookups';
import { refusal } from '../../framework/refusals';
import { enterpriseIdSchema, idSchema, listSchema, objectSchema } from '../../framework/schemas';
import {
  accountStream,
  associationBook,
  consortiumStream,
  enterpriseStream,
  platformStream,
} from '../../framework/streams';
import { isInForce } from '../../party-states/association/roles';
import { grantsIn } from '../../party-states/association/state';
import { everMandated, isMember, type EnterpriseState } from '../../party-states/enterprise/state';
import { erasureReasonSchema, type EntryEvent } from '../../party-states/entry/events';
import type { PersonState } from '../../party-states/person/state';
import type { SupplierState } from '../../party-states/supplier/state';
import { exists, partyStream } from './commands';

type Entry = PersonState | EnterpriseState | SupplierState;

const debtSchema = objectSchema({ debtorId: enterpriseIdSchema, creditorId: enterpriseIdSchema, amount: moneySchema });

const erasure = objectSchema({
  id: described(idSchema, 'The id of the person, enterprise or supplier.'),
  reason: erasureReasonSchema,
  waivesDebts: optional(
    Type.Boolean(),
    'Erases an enterprise despite confirmed debts to or from other members. Its claims are then lost. It takes two coordinators or treasurers who never acted for any of these firms.',
  ),
  // The API fills these in. Clients can't.
  memberDebts: optional(listSchema(debtSchema, 1000), 'What the enterprise and other members still owe each other.'),
  books: optional(listSchema(idSchema, 1000), 'The consortia that have books of their own.'),
});
type Erasure = Static<typeof erasure>;
type Lookups = AssociationLookups & PlatformLookups & Readonly<Record<string, StreamState>>;
type ErasureRule = Policy<Erasure, Entry, Lookups>;

const hasMemberDebts = ({ memberDebts = [] }: Erasure): boolean => memberDebts.length > 0;

/** Who may waive debts between members: a coordinator or treasurer without a stake in any of them. */
const mayWaive: ErasureRule = (command, entry, known) => {
  const { association, actor, data } = command;
  const firms = (data.memberDebts ?? []).flatMap(({ debtorId, creditorId }) => [debtorId, creditorId]);
  const streams = Object.fromEntries(firms.map((id) => [id, enterpriseStream(association, id)]));
  const hasStake = () =>
    Object.values(lookUpFurther<EnterpriseState>(known, streams)).some(({ state }) => everMandated(state, actor));
  const ownStake = () => refusal('NOT_PERMITTED', { who: 'an officer without a stake in these debts' });
  return requiresBookkeeperRole(command, entry, known) ?? (hasStake() ? ownStake() : undefined);
};

const mayErase: ErasureRule = (command, entry, known) => {
  const { actor, data } = command;
  if (data.waivesDebts && hasMemberDebts(data)) return mayWaive(command, entry, known);
  return actor === data.id ? undefined : administersPeople('the person')(command, entry, known);
};

const hasLeft: ErasureRule = (_command, entry) => {
  // Only suppliers have this status.
  if (entry.status === 'ACTIVE') return refusal('SUPPLIER_ACTIVE');
  return 'membership' in entry && isMember(entry) ? refusal('STILL_A_MEMBER') : undefined;
};

/** A person with a role can't be erased, since the association could then depend on somebody who can't sign in. */
const holdsNoRole: ErasureRule = ({ data, now }, _entry, { association }) => {
  const heldGrants = grantsIn(association.state).filter((grant) => grant.personId === data.id && isInForce(grant, now));
  if (heldGrants.length === 0) return undefined;
  const roles = heldGrants.map(({ role }) => role.toLowerCase().replaceAll('_', ' ')).join(', ');
  return refusal('HOLDS_ROLES', { roles });
};

const booksToCheck = ({ books = [] }: Erasure): readonly string[] => [associationBook, ...books];

/**
 * Refuses to erase a party that still has to pay or be paid, or that holds shares. The association keeps one book of
 * accounts, and each consortium in `books` keeps another. `EraseEntry` looks up the party's account in each of them.
 */
const isSettledEverywhere: ErasureRule = ({ data }, { status }, known) => {
  // A repeated erasure records nothing, so it needs no check.
  if (status === 'ERASED') return undefined;
  const getState = (name: string) => orThrow(known[name], 'the lookup of a book').state;
  const accounts = booksToCheck(data).map((book) => getState(`account ${book}`) as AccountState);
  if (!accounts.every(isSettled) || (hasMemberDebts(data) && !data.waivesDebts)) return refusal('ACCOUNT_OPEN');
  const consortia = (data.books ?? []).map((book) => getState(book) as BookOwnerState);
  const holdsShares = consortia.some(
    (consortium) => consortium.status !== 'ABSENT' && consortium.shares.has(data.id as EnterpriseId),
  );
  return holdsShares ? refusal('HOLDS_SHARES') : undefined;
};

/**
 * Records the erasure. Afterwards a process destroys the subject's key. An enterprise's registration number stays
 * reserved for its record, so that nobody can return without their history.
 */
const eraseEntry = defineCommand<Erasure, Entry, Lookups, EntryEvent>({
  type: 'EraseEntry',
  foundByServer: ['books', 'memberDebts'],
  description:
    'A coordinator erases the name and contact details of a person without a role, of an enterprise that is not a member, or of an inactive supplier. This can’t be undone. What they did stays, under their id. It takes two people only if debts between members are waived.',
  stream: partyStream,
  lookups: ({ association, data }) => ({
    ...withAssociation({ association, data }),
    platform: platformStream(),
    ...Object.fromEntries(
      booksToCheck(data).map((book) => [`account ${book}`, accountStream(association, data.id, book)]),
    ),
    ...Object.fromEntries((data.books ?? []).map((book) => [book, consortiumStream(association, book)])),
  }),
  input: erasure,
  policies: [mayErase, exists, hasLeft, holdsNoRole, isSettledEverywhere],
  decide: ({ data: { id: subjectId, reason } }, { status }) =>
    status === 'ERASED' ? accept() : accept({ type: 'EntryErased', data: { subjectId, reason } }),
});

export const EraseEntry = needsSecondPerson(
  eraseEntry,
  ({ status }, { data }) => status !== 'ERASED' && hasMemberDebts(data),
  mayWaive,
);
