// The only queries that are not bound to one association. Each finds out which association to read next.
import type { AssociationId } from '@jointly/kernel';
import type { SchemaOf } from '@jointly/projections';
import type { Kysely } from 'kysely';
import { parseDocument } from './documents';
import type { directory } from './parties';
import type { MarkHolderDocument, qualityMarks } from './quality-mark';

export class AcrossAssociations {
  constructor(
    private readonly parties: Kysely<SchemaOf<typeof directory>>,
    private readonly marks: Kysely<SchemaOf<typeof qualityMarks>>,
  ) {}

  async associationIds(): Promise<AssociationId[]> {
    const rows = await this.parties.selectFrom('associations').select('key').orderBy('key').execute();
    return rows.map(({ key }) => key as AssociationId);
  }

  /** A person who checks a licence knows only its code. */
  async markHolderByCode(code: string): Promise<MarkHolderDocument | undefined> {
    const row = await this.marks.selectFrom('holders').select('document').where('code', '=', code).executeTakeFirst();
    return row && parseDocument<MarkHolderDocument>(row);
  }
}
