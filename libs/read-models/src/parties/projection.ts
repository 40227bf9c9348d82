import { parseStreamId } from '@jointly/kernel';
import { defineProjection, type Recorded } from '@jointly/projections';
import { applyFold } from '../documents';
import { folds, type DirectoryEvent } from './folds';
import { followInterests } from './interests';
import { tables } from './tables';

/**
 * The read model of the directory: associations with their rules and roles, clusters, enterprises, mandates, suppliers
 * and people.
 */
export const directory = defineProjection({
  name: 'directory',
  foldVersion: 14,
  categories: [
    'association',
    'cluster',
    'enterprise',
    'supplier',
    'person',
    'identity',
    'firmReport',
    'supplyAgreement',
  ],
  tables,
  fold(event: Recorded<DirectoryEvent>, tables) {
    followInterests(event, tables);
    if (parseStreamId(event.stream).category !== 'supplyAgreement') applyFold(folds, event, tables);
  },
});
