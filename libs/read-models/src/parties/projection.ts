import { defineProjection, type Recorded } from '@jointly/projections';
import { applyFold } from '../documents';
import { folds, type DirectoryEvent } from './folds';
import { tables } from './tables';

/**
 * The read model of the directory: associations with their rules and roles, clusters, enterprises, mandates, suppliers
 * and people.
 */
export const directory = defineProjection({
  name: 'directory',
  foldVersion: 12,
  categories: ['association', 'cluster', 'enterprise', 'supplier', 'person', 'identity', 'firmReport'],
  tables,
  fold: (event: Recorded<DirectoryEvent>, tables) => applyFold(folds, event, tables),
});
