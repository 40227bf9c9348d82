// Lists enterprises by name.
import { countryOf } from '@jointly/contacts';
import type { AssociationId } from '@jointly/kernel';
import type { AssociationDocument, EnterpriseDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import type { Connection } from '../../core/graphql/connection.graphql';
import type { PageArgs } from '../../core/queries/arguments.graphql';
import { connectionOf, pageRequest } from '../../core/queries/paging';
import { matchesSearch } from '../../core/queries/search';
import { hasEnded } from './has-ended';

/** More enterprises than one association has. */
const allEntries = { first: 100_000 };

interface SearchArgs extends PageArgs {
  readonly search?: string | null;
}
/** The names of the delegates of each member. */
type Delegates = ReadonlyMap<string, readonly (string | null)[]>;
/** Limits the list, for example to the members of one cluster. */
type Filter = Parameters<ReadModels['directory']['enterprises']>[2];

/** Names are encrypted on disk, so they are opened and sorted in memory for each answer. */
export async function alphabetical(
  association: AssociationId,
  { search, ...page }: SearchArgs,
  filter: Filter,
  models: ReadModels,
  /** Whether a search also finds members by the names of their delegates. */
  seesDelegates = false,
): Promise<Connection<EnterpriseDocument>> {
  const { first, after } = pageRequest(page);
  const { entries } = await models.directory.enterprises(association, allEntries, filter);
  const { compare } = new Intl.Collator(languageOf(await models.directory.association(association)), { numeric: true });
  const delegates: Delegates = search && seesDelegates ? await delegatesIn(association, models) : new Map();
  const found = entries
    .map((entry) => ({ entry, name: models.name(entry.name) }))
    .filter(({ entry, name }) => [name, ...(delegates.get(entry.id) ?? [])].some((one) => matchesSearch(search, one)))
    // Enterprises whose names were erased come last.
    .sort((one, other) => compare(one.name ?? '\uffff', other.name ?? '\uffff') || one.entry.since - other.entry.since)
    .map(({ entry }) => entry);
  // `since` is the number of the event that registered the enterprise. No other enterprise has the same number.
  const start = found.findIndex(({ since }) => since === after) + 1;
  const entriesOnPage = found.slice(start, start + first);
  return connectionOf({ entries: entriesOnPage, hasNextPage: start + first < found.length, total: found.length });
}

/** The names of the people who represent each enterprise now. */
export async function delegatesIn(association: AssociationId, models: ReadModels): Promise<Delegates> {
  const mandates = await models.directory.mandatesIn(association);
  const current = mandates.filter((one) => !hasEnded(one, models.clock.now()));
  const ids = [...new Set(current.map(({ personId }) => personId))];
  const persons = await models.directory.personsById(association, ids);
  const names = new Map(persons.map(({ id, name: sealedName }) => [id, models.name(sealedName)]));
  const found = new Map<string, (string | null)[]>();
  for (const { enterpriseId, personId } of current)
    found.set(enterpriseId, [...(found.get(enterpriseId) ?? []), names.get(personId) ?? null]);
  return found;
}

/** The association's language or, if it has none, the most common one of its country. */
function languageOf(association: AssociationDocument | undefined): string | undefined {
  const country = association && countryOf(association);
  return association?.locale ?? (country && new Intl.Locale(`und-${country}`).maximize().language);
}
