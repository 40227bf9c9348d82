// The only queries that are not bound to one association. Each finds out which association to read next.
import { platform, type AssociationId } from '@jointly/kernel';
import type { ProjectionStatus, SchemaOf } from '@jointly/projections';
import { union } from 'es-toolkit';
import type { Kysely } from 'kysely';
import { parseDocument } from './documents';
import { directory } from './parties';
import { qualityMarks, type MarkHolderDocument } from './quality-mark';

export class AcrossAssociations {
  constructor(
    private readonly parties: Kysely<SchemaOf<typeof directory>>,
    private readonly marks: Kysely<SchemaOf<typeof qualityMarks>>,
    private readonly status?: ProjectionStatus,
    private readonly isErased?: (association: AssociationId) => boolean,
  ) {}

  async associationIds(): Promise<AssociationId[]> {
    const rows = await this.parties.selectFrom('associations').select('key').orderBy('key').execute();
    const listedIds = rows.map(({ key }) => key as AssociationId);
    // The directory may have stopped at the very event that founded an association.
    const stoppedIds = this.status?.stoppedAssociations(directory.name).filter((id) => id !== platform) ?? [];
    return union(listedIds, stoppedIds).filter((id) => !this.isErased?.(id));
  }

  /** The associations in which a phone was reported as lost. A sign-in code can begin there without an event. */
  async withLostPhones(): Promise<AssociationId[]> {
    const query = this.parties.selectFrom('associations').select('key').where('document', 'like', '%"lostPhoneIds"%');
    return (await query.execute()).map(({ key }) => key as AssociationId);
  }

  /** A person who checks a licence knows only its code. */
  async markHolderByCode(code: string): Promise<MarkHolderDocument | undefined> {
    const row = await this.marks.selectFrom('holders').select('document').where('code', '=', code).executeTakeFirst();
    if (row) return parseDocument<MarkHolderDocument>(row);
    // The code may be among those that a stopped read model lacks, and must not be called false then.
    const [association = platform] = this.status?.stoppedAssociations(qualityMarks.name) ?? [];
    this.status?.requireWhole(qualityMarks.name, association);
    return undefined;
  }
}
