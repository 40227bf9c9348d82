import { withQuery } from '../../address/with-query';
import { maySend } from '../../api/mutations';
import { useMemberVisit } from '../../visit';
import type { Founding } from './founding.query';

interface AdmissionProps {
  readonly of: Founding;
  readonly signature: Founding['signatures'][number];
}

type AgendaItem = Founding['latestMeetings']['nodes'][number]['items'][number];

/** Finds the meeting that has the signer's admission on its agenda, and has not decided on it yet. */
function findAdmissionMeeting({ of: consortium, signature }: AdmissionProps) {
  const isPendingAdmission = ({ motion, result }: AgendaItem): boolean => {
    const isAdmission = motion.subject === 'ADMIT' || motion.subject === 'TRANSFER';
    return !result && isAdmission && motion.enterprise?.id === signature.enterprise?.id;
  };
  return consortium.latestMeetings.nodes.find(
    ({ isCancelled, items }) => !isCancelled && items.some(isPendingAdmission),
  );
}

/**
 * Shows what the admission of an enterprise still waits for. An enterprise that signs the statutes after the founding
 * has to be admitted. If its signature names a `seller`, it buys that member's shares, and the seller has to agree
 * first.
 */
export function Admission({ of: consortium, signature }: AdmissionProps) {
  const { t, linkTo } = useMemberVisit();
  if (consortium.phase === 'FOUNDED') return <>{t('consortium.join.afterRegistration')}</>;
  if (signature.seller && !signature.isAgreed) return <>{t('consortium.join.waitsForSeller')}</>;
  const meeting = findAdmissionMeeting({ of: consortium, signature });
  if (meeting)
    return <a href={linkTo('meetings', meeting.id)}>{t('consortium.join.onAgenda', { title: meeting.title })}</a>;
  if (!maySend(consortium, 'callMeeting')) return <>{t('consortium.join.waits')}</>;
  const href = withQuery(linkTo('consortia', consortium.id, 'call'), { admit: signature.enterprise?.id });
  return <a href={href}>{t('consortium.join.putOnAgenda')}</a>;
}
