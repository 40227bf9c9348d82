import { Input, MenuForm } from '../../components';
import { useVisit } from '../../visit';
import type { Item, Meeting } from './query';

/** Whether the question of an item can still be edited. Only a resolution has a question in the caller's own words. */
export function hasOpenQuestion({ byTellers }: Meeting, { motion, result, ballots }: Item): boolean {
  if (motion.subject !== 'RESOLUTION' || result) return false;
  // Ballots exist once the meeting has begun. From then on, tellers may have counted votes in the room.
  const mayHaveVotes = byTellers ? ballots.length > 0 : ballots.some(({ hasVoted }) => hasVoted);
  return !mayHaveVotes;
}

export function EditQuestion({ meeting, item }: { readonly meeting: Meeting; readonly item: Item }) {
  const { t } = useVisit();
  return (
    <MenuForm
      title={t('mend.edit')}
      mutation="correctEntry"
      values={{ id: meeting.consortium?.id, partId: meeting.id, itemId: item.id }}
      submit={t('common.save')}
    >
      <small>{t('meeting.editQuestionHelp')}</small>
      <Input name="question" label={t('edit.labels.QUESTION')} value={item.motion.text ?? ''} required />
    </MenuForm>
  );
}
