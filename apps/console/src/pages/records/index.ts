import { route } from '../../page';
import { recordForm } from './form/page';
import { importRecords } from './import/page';
import { recordList } from './list';
import { recordPage } from './record';

/** `/recorded/…`: the joint actions that were recorded after they had happened. */
export const recordedActions = route(
  {
    '': recordList,
    new: recordForm,
    import: importRecords,
  },
  recordPage,
);
