// A command's `lookups` function names the other streams that must be loaded before the command is decided. This file
// has the usual ones. Each returns stream ids under keys such as `association` or `enterprise`, and the command's rules
// get the loaded states under the same keys.
import {
  idFieldOf,
  listKindsWhere,
  optional,
  type AssociationId,
  type EnterpriseId,
  type PersonId,
  type Command,
} from '@jointly/kernel';
import { idSchema } from './schemas';
import {
  associationStream,
  bookOf,
  clusterStream,
  consortiumStream,
  enterpriseStream,
  associationBook,
  personStream,
  supplierStream,
} from './streams';

interface Request<Data> {
  readonly association: AssociationId;
  readonly data: Data;
}

/** The input of a command that is about one enterprise. */
export interface ByEnterprise {
  readonly enterpriseId: EnterpriseId;
}

/** The kinds that can be in a consortium's book. */
const ownedKinds = listKindsWhere({
  bulkPurchase: true,
  sharedAsset: true,
  jointSale: true,
  campaign: true,
  orderRound: true,
  consortium: false,
  recordedAction: false,
});

/**
 * A book is a set of accounts: the association's or a consortium's. The ids in these fields say which book a command
 * belongs to. The first field that is given counts.
 */
const ownedIdFields = [...ownedKinds.map(idFieldOf), 'agreementId', 'priceListId', 'actionId'] as const;

/** The fields by which a command names a joint action or a book. */
interface NamesBook extends Partial<Record<(typeof ownedIdFields)[number], string>> {
  readonly book?: string;
  readonly action?: { readonly id: string };
  readonly advanceFor?: { readonly id: string };
  readonly disputeId?: string;
  /** The line of an account that is disputed. */
  readonly line?: { readonly action: { readonly id: string } };
}

export const bookField = {
  book: optional(
    {
      ...idSchema,
      pattern: `^(?!${associationBook}$)[A-Za-z0-9_-]{1,80}$`,
      must: 'be the id of a consortium, and be left out for the association’s own book',
    },
    'The book, by the id of a registered consortium, whose officers keep it. Absent for the association’s own book.',
  ),
};

/** The book that a command names, or that its joint action or dispute belongs to; by default the association's. */
export function bookOfCommand(data: unknown): string {
  const fields = data as NamesBook;
  // Rules are also run before a form is filled in, to find out who may use it. `data` is then a proxy that can throw
  // when a missing field is read, so `in` is checked first.
  const line = 'line' in fields ? fields.line : undefined;
  const { book, disputeId, action = line?.action, advanceFor } = fields;
  const idField = ownedIdFields.find((field) => field in fields && fields[field] !== undefined);
  // The id of something that a consortium owns ends in the consortium's id. `bookOf` reads the book from that ending.
  const ownedId = idField && fields[idField];
  return book ?? bookOf(ownedId ?? action?.id ?? advanceFor?.id ?? disputeId ?? associationBook);
}

/** Looks up the association and, if the book belongs to a consortium, the consortium as `owner`. */
export function withAssociation({ association, data }: Request<unknown>) {
  const book = bookOfCommand(data);
  const owner = book !== associationBook && { owner: consortiumStream(association, book) };
  return { association: associationStream(association), ...owner };
}

export const withEnterprise = ({ association, data }: Request<ByEnterprise>) => ({
  ...withAssociation({ association, data }),
  enterprise: enterpriseStream(association, data.enterpriseId),
});

export const withSupplier = ({ association, data }: Request<{ readonly supplierId: string }>) => ({
  ...withAssociation({ association, data }),
  supplier: supplierStream(association, data.supplierId),
});

export const withCluster = ({ association, data }: Request<{ readonly clusterId: string }>) => ({
  ...withAssociation({ association, data }),
  cluster: clusterStream(association, data.clusterId),
});

export const lookUpPerson = ({ association, data }: Request<{ readonly personId: PersonId }>) => ({
  person: personStream(association, data.personId),
});

export const lookUpActor = ({ association, actor }: Command<unknown>) => ({ person: personStream(association, actor) });

export const withPerson = ({ association, data }: Request<{ readonly personId: PersonId }>) => ({
  ...withAssociation({ association, data }),
  ...lookUpPerson({ association, data }),
});

/** The id of the enterprise that a command is about. */
export const enterpriseOfCommand = ({ data }: { readonly data: ByEnterprise }): EnterpriseId => data.enterpriseId;
