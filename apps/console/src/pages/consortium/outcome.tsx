import { Bar } from '../../pictures/bar';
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
  // `mine` and `plain` are only the names of colours in these bars.
  return (
    <section>
      <p class="big">
        <b>{format.number(present)}</b> {t('meeting.result.present', { all: format.number(electorate) })}
      </p>
      <Bar
        whole={electorate}
        parts={[{ of: 'mine', value: present }]}
        mark={{
          at: quorum.votes,
          says: t('meeting.result.quorum', { votes: format.number(quorum.votes), clause: quorum.clause }),
        }}
      />
    </section>
  );
}

export function Votes({ result }: { readonly result: Result }) {
  const { t, format } = useVisit();
  const { votesFor, votesAgainst, majority } = result;
  return (
    <section>
      <p class="big ends">
        <span>
          <b>{format.number(votesFor)}</b> {t('meeting.counts.votesFor')}
        </span>
        <span>
          <b>{format.number(votesAgainst)}</b> {t('meeting.counts.votesAgainst')}
        </span>
      </p>
      <Bar
        whole={votesFor + votesAgainst}
        parts={[
          { of: 'mine', value: votesFor },
          { of: 'plain', value: votesAgainst },
        ]}
        mark={{
          at: majority.votes,
          says: t('meeting.result.quorum', { votes: format.number(majority.votes), clause: majority.clause }),
        }}
      />
    </section>
  );
}
