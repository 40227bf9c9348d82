import { sortBy } from 'es-toolkit';
import { agreementIdOf } from '@jointly/domain';
import type { PersonId } from '@jointly/kernel';
import { sql } from 'kysely';
import { wholeList, type Page, type PageRequest } from '../paging';
import type { Reader, Columns } from '../reader';
import { parseShared } from '../documents';
import type { ClusterDocument, FirmReportDocument, TrainingDocument } from './cluster-documents';
import type {
  AssociationDocument,
  EnterpriseDocument,
  MandateDocument,
  PersonDocument,
  SupplierDocument,
  UsedCodeDocument,
} from './documents';
import type { directory } from './projection';
import { readParties } from './shared-parties';

/** Queries on parties. Names are sealed, and the caller decides who may see what. */
export class DirectoryQueries {
  constructor(private readonly reader: Reader<typeof directory>) {}

  association(): Promise<AssociationDocument | undefined> {
    return this.reader.get('associations');
  }

  clusters(page: PageRequest): Promise<Page<ClusterDocument>> {
    return this.page('clusters', page);
  }

  clustersById(ids: readonly string[]): Promise<ClusterDocument[]> {
    return this.reader.byIds('clusters', ids);
  }

  /** The trainings and visits of a cluster, the earliest first. */
  async trainings(cluster: string): Promise<TrainingDocument[]> {
    const trainings = await this.reader.find('trainings', { cluster });
    const notRemoved = trainings.filter(({ isRemoved }) => !isRemoved);
    return sortBy(notRemoved, ['heldAt']);
  }

  /** What the firms of a cluster reported about a year, and did not withdraw. */
  async firmReports(cluster: string, year: number): Promise<FirmReportDocument[]> {
    const reports = await this.reader.find('firmReports', { cluster, year });
    return reports.filter(({ isWithdrawn }) => !isWithdrawn);
  }

  /** Returns enterprises in the order of their registration, without duplicates that were joined to others. */
  enterprises(
    page: PageRequest,
    filter: { readonly clusterId?: string; readonly membership?: EnterpriseDocument['membership'] } = {},
  ): Promise<Page<EnterpriseDocument>> {
    const { clusterId: cluster, membership } = filter;
    const read = () => this.page('enterprises', page, { cluster, membership, isListed: 1 });
    // Sorting by names needs the whole list for each page. The reader's general cache may refuse so long an answer, so
    // the whole list is cached under a key of its own.
    return page === wholeList ? this.reader.cached(['enterprises', cluster, membership], read) : read();
  }

  /** The enterprises with these ids, in no particular order. Used to load at once what many entries refer to. */
  enterprisesById(ids: readonly string[]): Promise<EnterpriseDocument[]> {
    return readParties(this.reader, 'enterprises', ids);
  }

  /** The enterprise that was registered by the event with this number, even if it was joined to another since. */
  async enterpriseRegisteredAt(since: number): Promise<EnterpriseDocument | undefined> {
    const [enterprise] = await this.reader.find('enterprises', { since });
    return enterprise;
  }

  suppliers(page: PageRequest): Promise<Page<SupplierDocument>> {
    return this.page('suppliers', page);
  }

  suppliersById(ids: readonly string[]): Promise<SupplierDocument[]> {
    return this.reader.byIds('suppliers', ids);
  }

  /** The personal interests that officers have in a supplier or buyer. */
  async interestsIn(partyId: string) {
    const [interests] = await this.reader.byIds('interests', [agreementIdOf(partyId)]);
    return interests?.stated ?? [];
  }

  /** Whether an officer has ever stated an interest in a supplier or buyer, also one that has ended. */
  async wasInterestStatedIn(partyId: string): Promise<boolean> {
    const [interests] = await this.reader.byIds('interests', [agreementIdOf(partyId)]);
    return interests !== undefined;
  }

  personsById(ids: readonly string[]): Promise<PersonDocument[]> {
    return readParties(this.reader, 'persons', ids);
  }

  /** The codes on these sheets with which people have signed in. */
  usedCodes(
    sheets: readonly { readonly sheetId: string; readonly personIds: readonly PersonId[] }[],
  ): Promise<UsedCodeDocument[]> {
    const ids = sheets.flatMap(({ sheetId, personIds }) => personIds.map((personId) => [sheetId, personId]));
    return this.reader.byIds('usedCodes', ids);
  }

  /** All codes with which somebody has signed in. */
  allUsedCodes(): Promise<UsedCodeDocument[]> {
    return this.reader.find('usedCodes');
  }

  /** All mandates, including those that have ended. */
  mandates(): Promise<MandateDocument[]> {
    return this.reader.find('mandates');
  }

  /** All mandates of a person, including those that have ended. */
  mandatesOfPerson(person: PersonId): Promise<MandateDocument[]> {
    return this.reader.find('mandates', { person }, sql`ORDER BY key`);
  }

  /** All mandates to act for an enterprise, including those that have ended. */
  mandatesOfEnterprise(enterprise: string): Promise<MandateDocument[]> {
    return this.reader.find('mandates', { enterprise }, sql`ORDER BY key`);
  }

  /** Everybody who was entered in the association. */
  async people(): Promise<PersonDocument[]> {
    const rows = await this.reader.fromKeys('persons').select('document').execute();
    return rows.map(parseShared<PersonDocument>);
  }

  /** The people who never had a mandate. `since` is the number of the last event that changed them. */
  peopleWithoutMandate(): Promise<{ id: string; since: number }[]> {
    const id = sql<string>`document ->> 'id'`;
    return this.reader
      .fromKeys('persons')
      .select([id.as('id'), 'sequence as since'])
      .where(sql`${id}`, 'not in', this.reader.from('mandates').select('person'))
      .execute();
  }

  /** Reads a page of a table, the oldest entry first, with the total number of matching entries. */
  private async page<Table extends 'clusters' | 'enterprises' | 'suppliers'>(
    table: Table,
    page: PageRequest,
    columns: Columns = {},
  ) {
    const rows = await this.reader.oldestFirst(table, page, columns);
    return { ...rows, total: await this.reader.count(table, columns) };
  }
}
