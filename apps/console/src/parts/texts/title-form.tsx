import { Input } from '../../components';
import type { Visit } from '../../visit';
import { mendingWords, type RowForm } from '../corrections/row-forms';

/**
 * Describes the form that edits the title of one part of a joint action, such as a joint run. A link "Edit" in the
 * part's row opens the form. `mendingWords` gives the texts of that link and of the form's heading.
 * @param id the id of the joint action
 */
export const titleForm = (visit: Visit, id: string, partId: string, title: string): RowForm => ({
  ...mendingWords(visit, 'edit', title),
  mutation: 'correctEntry',
  values: { id, partId },
  fields: <Input name="name" label={visit.t('edit.labels.TITLE')} value={title} required />,
  submit: visit.t('common.save'),
});
