import type { AssociationId, PersonId } from '@jointly/kernel';
import type { SchemaOf } from '@jointly/projections';
import { sql, type Kysely } from 'kysely';
import type { Page, PageRequest } from '../paging';
import { findByIds, countOf, findDocuments, columnsMatch, oldestFirst } from '../select';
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

type Tables = SchemaOf<typeof directory>;

/** Queries on parties. Names are sealed, and the caller decides who may see what. */
export class DirectoryQueries {
  constructor(private readonly database: Kysely<Tables>) {}

  async association(id: AssociationId): Promise<AssociationDocument | undefined> {
    const [found]: AssociationDocument[] = await findDocuments(
      this.database,
      'associations',
      columnsMatch({ key: id }),
    );
    return found;
  }

  async associationIds(): Promise<AssociationId[]> {
    const found = await this.database.selectFrom('associations').select('key').orderBy('key').execute();
    return found.map(({ key }) => key as AssociationId);
  }

  clusters(association: AssociationId, page: PageRequest): Promise<Page<ClusterDocument>> {
    return this.page('clusters', { association }, page);
  }

  clustersById(association: AssociationId, ids: readonly string[]): Promise<ClusterDocument[]> {
    return findByIds(this.database, 'clusters', association, ids);
  }

  /** The trainings and visits of a cluster, the earliest first. */
  async trainings(association: AssociationId, cluster: string): Promise<TrainingDocument[]> {
    const all: TrainingDocument[] = await findDocuments(
      this.database,
      'trainings',
      columnsMatch({ association, cluster }),
    );
    return all.filter(({ isRemoved }) => !isRemoved).sort((one, other) => (one.heldAt < other.heldAt ? -1 : 1));
  }

  /** What the firms of a cluster reported about a year, and did not withdraw. */
  async firmReports(association: AssociationId, cluster: string, year: number): Promise<FirmReportDocument[]> {
    const all: FirmReportDocument[] = await findDocuments(
      this.database,
      'firmReports',
      columnsMatch({ association, cluster, year }),
    );
    return all.filter(({ isWithdrawn }) => !isWithdrawn);
  }

  /** Returns enterprises in the order of their registration, without duplicates that were joined to others. */
  enterprises(
    association: AssociationId,
    page: PageRequest,
    only: { readonly clusterId?: string; readonly membership?: EnterpriseDocument['membership'] } = {},
  ): Promise<Page<EnterpriseDocument>> {
    const { clusterId: cluster, membership } = only;
    return this.page('enterprises', { association, cluster, membership, isListed: 1 }, page);
  }

  /** The enterprises with these ids, in no particular order. Used to load at once what many entries refer to. */
  enterprisesById(association: AssociationId, ids: readonly string[]): Promise<EnterpriseDocument[]> {
    return findByIds(this.database, 'enterprises', association, ids);
  }

  suppliers(association: AssociationId, page: PageRequest): Promise<Page<SupplierDocument>> {
    return this.page('suppliers', { association }, page);
  }

  suppliersById(association: AssociationId, ids: readonly string[]): Promise<SupplierDocument[]> {
    return findByIds(this.database, 'suppliers', association, ids);
  }

  personsById(association: AssociationId, ids: readonly string[]): Promise<PersonDocument[]> {
    return findByIds(this.database, 'persons', association, ids);
  }

  /** The codes on these sheets with which people have signed in. */
  usedCodes(
    association: AssociationId,
    sheets: readonly { readonly sheetId: string; readonly personIds: readonly PersonId[] }[],
  ): Promise<UsedCodeDocument[]> {
    const ids = sheets.flatMap(({ sheetId, personIds }) => personIds.map((personId) => [sheetId, personId]));
    return findByIds(this.database, 'usedCodes', association, ids);
  }

  /** All codes with which somebody has signed in. */
  allUsedCodes(association: AssociationId): Promise<UsedCodeDocument[]> {
    return findDocuments(this.database, 'usedCodes', columnsMatch({ association }));
  }

  /** All mandates in an association, including those that have ended. */
  mandatesIn(association: AssociationId): Promise<MandateDocument[]> {
    return findDocuments(this.database, 'mandates', columnsMatch({ association }));
  }

  /** All mandates of a person, including those that have ended. */
  mandatesOf(association: AssociationId, person: PersonId): Promise<MandateDocument[]> {
    return this.mandates(association, 'person', person);
  }

  /** All mandates to act for an enterprise, including those that have ended. */
  mandatesFor(association: AssociationId, enterprise: string): Promise<MandateDocument[]> {
    return this.mandates(association, 'enterprise', enterprise);
  }

  /** Everybody who was entered in the association. Keys begin with its id and "/", and "0" comes after "/" in ASCII. */
  people(association: AssociationId): Promise<PersonDocument[]> {
    return findDocuments(this.database, 'persons', sql`key > ${`${association}/`} AND key < ${`${association}0`}`);
  }

  /** The people who never had a mandate. `since` is the number of the last event that changed them. */
  async peopleWithoutMandate(association: AssociationId): Promise<{ id: string; since: number }[]> {
    const query = sql<{ id: string; since: number }>`SELECT document ->> 'id' AS id, sequence AS since FROM persons
      WHERE key > ${`${association}/`} AND key < ${`${association}0`}
      AND document ->> 'id' NOT IN (SELECT person FROM mandates WHERE association = ${association})`;
    return (await query.execute(this.database)).rows;
  }

  private mandates(association: AssociationId, by: 'person' | 'enterprise', id: string): Promise<MandateDocument[]> {
    return findDocuments(this.database, 'mandates', sql`${columnsMatch({ association, [by]: id })} ORDER BY key`);
  }

  private async page<Document>(
    table: 'clusters' | 'enterprises' | 'suppliers',
    values: Parameters<typeof columnsMatch>[0],
    page: PageRequest,
  ): Promise<Page<Document>> {
    const found = await oldestFirst<Tables, Document>(this.database, table, values, page);
    return { ...found, total: await countOf(this.database, table, values) };
  }
}
