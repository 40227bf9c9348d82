import { Card, Figure, Meter, Row } from '../../components';
import { useVisit } from '../../visit';
import type { Item, Result } from './query';

/** The clause by which a motion passed or failed. */
export function Why({ result }: { readonly result: Result }) {
  const { t, format } = useVisit();
  const { outcome, electorate, present, votesFor, votesAgainst, quorum, majority } = result;
  const hasQuorum = outcome !== 'NO_QUORUM';
  const { clause, value, votes } = hasQuorum ? majority : quorum;
  return (
    <p>
      {hasQuorum
        ? t('meeting.result.inFavour', { votes: format.number(votesFor), cast: format.number(votesFor + votesAgainst) })
        : `${format.number(present)} ${t('meeting.result.present', { all: format.number(electorate) })}.`}
      <br />
      {t('meeting.result.majority', { clause, part: value, votes: format.number(votes) })}
    </p>
  );
}

/** The signed list behind the tellers' count. */
export function SignedList({ of: { signedList } }: { readonly of: Item }) {
  const { t } = useVisit();
  if (!signedList?.path) return null;
  return (
    <p>
      <a href={signedList.path}>{t('meeting.signedList')}</a>
    </p>
  );
}

/** The members present, all members, and the quorum. An item has a `standing` during the vote and a result after it. */
export function Presence({ of }: { readonly of: NonNullable<Item['standing']> | Result }) {
  const { t, format } = useVisit();
  const { electorate, present, quorum } = of;
  return (
    <Card>
      <Figure value={present} unit={t('meeting.result.present', { all: format.number(electorate) })} />
      <Meter value={present} of={electorate} limit={quorum.votes} isThick />
      <p>{t('meeting.result.quorum', { votes: format.number(quorum.votes), clause: quorum.clause })}</p>
    </Card>
  );
}

export function Votes({ result }: { readonly result: Result }) {
  const { t, format } = useVisit();
  const { votesFor, votesAgainst, abstained, majority } = result;
  return (
    <Card>
      <Row>
        <Figure value={votesFor} unit={t('meeting.counts.votesFor')} />
        <Figure value={votesAgainst} unit={t('meeting.counts.votesAgainst')} />
        {abstained > 0 && <Figure value={abstained} unit={t('meeting.counts.abstained')} />}
      </Row>
      <Meter value={votesFor} of={votesFor + votesAgainst} limit={majority.votes} isThick />
      <p>{t('meeting.result.quorum', { votes: format.number(majority.votes), clause: majority.clause })}</p>
    </Card>
  );
}
