import { Card, Figure, Meter, Row } from '../../components';
import { useVisit } from '../../visit';
import type { Item, Result } from './query';

/** Shows the count of the votes, and the clause of the statutes that decided the outcome. */
export function CountAndClause({ result: { quorum, majority, ...count } }: { readonly result: Result }) {
  const { t } = useVisit();
  return (
    <p>
      {t('meeting.result.count', count)} <br />
      {t('meeting.result.majority', count.outcome === 'NO_QUORUM' ? quorum : majority)}
    </p>
  );
}

/** Links to the signed list of votes, if tellers counted the votes in the room. */
export function SignedList({ of: { signedList } }: { readonly of: Item }) {
  const { t } = useVisit();
  if (!signedList?.path) return null;
  return (
    <p>
      <a href={signedList.path}>{t('meeting.signedList')}</a>
    </p>
  );
}

/**
 * Shows how many members are present, out of all who may vote (`electorate`), and the quorum. The figures come from the
 * item's `standing` during the vote, and from its result afterwards.
 */
export function Presence({ of: count }: { readonly of: NonNullable<Item['standing']> | Result }) {
  const { t, format } = useVisit();
  const { electorate, present, quorum } = count;
  return (
    <Card>
      <Figure value={present} unit={t('meeting.result.present', { all: format.number(electorate) })} />
      <Meter value={present} of={electorate} limit={quorum.votes} isThick />
      <p>{t('meeting.result.quorum', quorum)}</p>
    </Card>
  );
}

export function Votes({ result }: { readonly result: Result }) {
  const { t } = useVisit();
  const { votesFor, votesAgainst, abstained, majority } = result;
  return (
    <Card>
      <Row>
        <Figure value={votesFor} unit={t('meeting.counts.votesFor')} />
        <Figure value={votesAgainst} unit={t('meeting.counts.votesAgainst')} />
        {abstained > 0 && <Figure value={abstained} unit={t('meeting.counts.abstained')} />}
      </Row>
      <Meter value={votesFor} of={votesFor + votesAgainst} limit={majority.votes} isThick />
      <p>{t('meeting.result.quorum', majority)}</p>
    </Card>
  );
}
