import { FoldedForm, Input } from '../../components';
import { useVisit } from '../../visit';
import type { Item, Meeting } from './query';

/** Only a resolution has a question in the caller's own words. Tellers may count as soon as the meeting begins. */
export const hasOpenQuestion = ({ byTellers }: Meeting, { motion, result, ballots }: Item): boolean =>
  motion.subject === 'RESOLUTION' && !result && !ballots.some(({ hasVoted }) => hasVoted || byTellers);

export function EditQuestion({ meeting, item }: { readonly meeting: Meeting; readonly item: Item }) {
  const { t } = useVisit();
  return (
    <FoldedForm
      title={t('mend.edit')}
      mutation="correctEntry"
      values={{ id: meeting.consortium?.id, partId: meeting.id, itemId: item.id }}
      submit={t('common.save')}
      look="plain"
    >
      <small>{t('meeting.editQuestionHelp')}</small>
      <Input name="question" label={t('edit.labels.QUESTION')} value={item.motion.text ?? ''} required />
    </FoldedForm>
  );
}
