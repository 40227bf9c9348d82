import { route } from '../../page';
import { recordForm } from './form/page';
import { importRecords } from './import/page';
import { recordList } from './list';

/** `/recorded/…`: the joint actions that were recorded after they had happened. */
export const recordedActions = route({
  '': recordList,
  new: recordForm,
  import: importRecords,
});
