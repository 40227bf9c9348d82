import { Input } from '../../components';
import type { Visit } from '../../visit';
import { mendingWords, type RowForm } from '../corrections/row-forms';

/** "Edit" for the title of a row that is a part of a joint action, such as a joint run. */
export const titleForm = (visit: Visit, id: string, partId: string, title: string): RowForm => ({
  ...mendingWords(visit, 'edit', title),
  mutation: 'correctEntry',
  values: { id, partId },
  fields: <Input name="name" label={visit.t('edit.labels.TITLE')} value={title} required />,
  submit: visit.t('common.save'),
});
