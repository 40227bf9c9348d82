import { Module } from '@nestjs/common';
import { collectFields } from '../../core/fields/define-field';
import { RegisterEntities } from '../../core/entities/register-entities';
import { associationMutations } from './association.mutations';
import * as associationFields from './association.fields';
import { duplicateMutations } from './duplicates.mutations';
import * as enterpriseListFields from './enterprise-list.fields';
import { partyEntities } from './entities';
import * as meFields from './me.fields';
import * as changesFields from './member-list/changes.fields';
import * as progressFields from './member-list/progress.fields';
import * as supplierFields from './supplier.fields';
import { editableTexts } from './texts.fields';

/** The association, its clusters, enterprises, suppliers and people, with their roles and mandates. */
@Module({
  providers: [
    ...associationMutations,
    ...duplicateMutations,
    editableTexts,
    ...collectFields(associationFields, enterpriseListFields, meFields, supplierFields, changesFields, progressFields),
  ],
})
@RegisterEntities(...partyEntities)
export class PartiesModule {}
