import { maySend } from '../../api/mutations';
import { useMemberVisit } from '../../visit';
import type { Founding } from './founding.query';

interface AdmissionProps {
  readonly of: Founding;
  readonly signature: Founding['signatures'][number];
}

const findMeeting = ({ of, signature }: AdmissionProps) =>
  of.latestMeetings.nodes.find(
    ({ isCancelled, items }) =>
      !isCancelled &&
      items.some(
        ({ motion: { subject, enterprise }, result }) =>
          !result && (subject === 'ADMIT' || subject === 'TRANSFER') && enterprise?.id === signature.enterprise?.id,
      ),
  );

/** What a signature after the founding waits for. */
export function Admission({ of, signature }: AdmissionProps) {
  const { t, linkTo } = useMemberVisit();
  if (of.phase === 'FOUNDED') return <>{t('consortium.join.afterRegistration')}</>;
  if (signature.seller && !signature.isAgreed) return <>{t('consortium.join.waitsForSeller')}</>;
  const meeting = findMeeting({ of, signature });
  if (meeting)
    return <a href={linkTo('meetings', meeting.id)}>{t('consortium.join.onAgenda', { title: meeting.title })}</a>;
  if (!maySend(of, 'callMeeting')) return <>{t('consortium.join.waits')}</>;
  const query = new URLSearchParams({ admit: signature.enterprise?.id ?? '' }).toString();
  return <a href={`${linkTo('consortia', of.id, 'call')}?${query}`}>{t('consortium.join.putOnAgenda')}</a>;
}
