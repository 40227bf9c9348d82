import type { ResultOf } from 'gql.tada';
import type { ComponentChildren } from 'preact';
import { graphql } from '../api/graphql';
import { Field, MutationForm } from '../forms';
import { useVisit, type MemberVisit } from '../visit';
import { joinWithCommas } from '../texts/join-with-commas';
import { changeFields, Changes } from './changes';

/** What another person needs to know of a proposal to decide on it. */
export const proposalFields = graphql(
  `
    fragment ProposalFields on Proposal {
      id
      kind
      subject {
        id
      }
      proposedAt
      proposedBy {
        name
      }
      enterprise {
        name
      }
      supplier {
        name
      }
      purchase {
        id
      }
      sale {
        id
      }
      consortium {
        id
      }
      asset {
        id
      }
      campaign {
        id
      }
      mark {
        id
      }
      evidence {
        path
      }
      terms {
        field
        value
      }
      ...ChangeFields
    }
  `,
  [changeFields],
);

type Proposal = ResultOf<typeof proposalFields>;

/** The joint action or dispute of a proposal; null if it is about a person, a payment or a code. */
export const actionOf = ({ kind, subject, purchase, sale, consortium, asset, campaign, mark }: Proposal) =>
  purchase ?? sale ?? consortium ?? asset ?? campaign ?? mark ?? (kind === 'DISPUTE' ? subject : null);

/** The key of the question in the texts. Assets have no agreed price with which an invoice could be compared. */
export const questionOf = ({ kind, asset }: { readonly kind: Proposal['kind']; readonly asset: object | null }) =>
  kind === 'INVOICE' && asset ? 'COST' : kind;

/** The proposals about this joint action or dispute. */
export const proposalsAbout = (id: string, all: readonly Proposal[] | null): Proposal[] =>
  (all ?? []).filter((one) => (actionOf(one) ?? one.subject)?.id === id);

interface RefuseProps {
  /** Absent if the viewer chooses the proposal in a field among the children. */
  readonly id?: string;
  readonly title: string;
  readonly button?: string;
  readonly children?: ComponentChildren;
}

/** A folded form that refuses a proposal and asks for the reason. */
export function RejectForm({ id, title, button, children }: RefuseProps) {
  const { t } = useVisit();
  return (
    <details class="plain">
      <summary>{title}</summary>
      <MutationForm
        mutation="decide"
        class="line"
        values={{ 'decisions.0.proposalId': id, 'decisions.0.verdict': 'AGAINST' }}
      >
        {children}
        <Field name="decisions.0.reason" label={t('common.reason')} required />
        <button>{button ?? t('approval.reject')}</button>
      </MutationForm>
    </details>
  );
}

interface DecisionsProps {
  readonly visit: MemberVisit;
  readonly all: readonly Proposal[];
}

/**
 * One term of a proposal in words. Its `value` is a text, a code or a date. The version of the terms is left out, since
 * its number says nothing to people. So are ids of bookings, and `declines`, since the sentence already says that the
 * member withdraws.
 */
function termInWords(
  { t, format }: MemberVisit,
  { field, value }: Proposal['terms'][number],
  all: Proposal['terms'],
): string {
  if (field === 'termsVersion' || field === 'bookingId' || field === 'declines') return '';
  if (field === 'scopes')
    return joinWithCommas(...value.split(', ').map((scope) => t(`approval.scopes.${scope as 'BOOK'}`)));
  if (field === 'most') return t('approval.maximumPrice', { price: value });
  const [start, end] = ['start', 'end'].map((name) => all.find((term) => term.field === name)?.value);
  // The hours of a booking are one term in words.
  if (start && end && field === 'end') return '';
  if (start && end && field === 'start') return `${format.day(start)}, ${format.span({ start, end })}`;
  if (field === 'maximumLandedUnitPrice') {
    // The unit follows the number, as in "20 kg".
    const unit = all.find((term) => term.field === 'quantity')?.value.replace(/^\S+ /, '');
    return t('approval.maximumPrice', { price: unit ? t('common.currencyPerUnit', { currency: value, unit }) : value });
  }
  if (field === 'corrects') return t('sale.replacesEarlier');
  // `value` can be any stage, role or count. The casts name one of each, since the types need a key of the texts.
  if (field === 'stage') return t(`programme.clusterStages.${value as 'PERFORMING'}`);
  if (field === 'role') return t(`role.${value as 'COORDINATOR'}`);
  const counted = t.optional(`meeting.counts.${field}`);
  if (counted) return `${value} ${counted}`;
  if (field === 'command' || field === 'outcome' || field === 'decision')
    return t.optional(`approval.action.${value}`) ?? value;
  return /^\d{4}-\d\d-\d\dT/.test(value) ? format.day(value) : value;
}

/** A proposal in a few words, for lists of what waits. Whoever decides sees `Changes` instead. */
export const termsInWords = (visit: MemberVisit, terms: Proposal['terms']): string =>
  joinWithCommas(...terms.map((term) => termInWords(visit, term, terms)));

/** Members' answers from one signed list. The viewer compares them with the list and confirms them together. */
function AnswersFromPaper({ visit, all }: DecisionsProps) {
  const { t } = visit;
  const papers = new Set(all.flatMap(({ evidence }) => evidence?.path ?? []));
  // Each ticked box adds a decision to the list `decisions`. See `requestsIn` for such field names.
  return (
    <section>
      <h2>{t('approval.question.WORD')}</h2>
      {[...papers].map((path) => (
        <p>
          <a href={path}>{t('approval.viewPaper')}</a>
        </p>
      ))}
      <MutationForm mutation="decide">
        <ul class="rows">
          {all.map((one, place) => (
            <li>
              <label>
                <input
                  type="checkbox"
                  name={`each.decisions.${place}.`}
                  value={`proposalId=${one.id}&verdict=FOR`}
                  checked
                />{' '}
                {(one.enterprise ?? one.supplier)?.name ?? t('common.erasedName')}
              </label>
              <Changes of={one} />
            </li>
          ))}
        </ul>
        <button class="do">{t('approval.approve.WORD')}</button>
      </MutationForm>
    </section>
  );
}

/**
 * The proposals that wait for the viewer: who made them, what they say, and a button for each decision. A proposal of
 * the kind WORD is a member's answer that was recorded from a signed paper.
 */
export function ProposalsToDecide({ visit, all }: DecisionsProps) {
  const { t, format } = visit;
  const answers = all.filter(({ kind }) => kind === 'WORD');
  const areMany = answers.length > 1;
  const section = (one: Proposal) => {
    const { id, proposedBy, proposedAt, evidence } = one;
    return (
      <section>
        <h2>{t(`approval.question.${questionOf(one)}`)}</h2>
        <Changes of={one} />
        <p class="small">
          {t('approval.enteredBy', { name: proposedBy?.name ?? t('common.erasedName'), day: format.day(proposedAt) })}
        </p>
        {evidence?.path && (
          <p>
            <a href={evidence.path}>{t('approval.viewPaper')}</a>
          </p>
        )}
        <div class="line">
          <MutationForm mutation="decide" values={{ 'decisions.0.proposalId': id, 'decisions.0.verdict': 'FOR' }}>
            <button class="do">{t(`approval.approve.${questionOf(one)}`)}</button>
          </MutationForm>
          <RejectForm id={id} title={t('approval.reject')} />
        </div>
      </section>
    );
  };
  return (
    <>
      {areMany && (
        <>
          <AnswersFromPaper visit={visit} all={answers} />
          <details class="plain">
            <summary>{t('approval.reject')}</summary>
            {answers.map(section)}
          </details>
        </>
      )}
      {(areMany ? all.filter(({ kind }) => kind !== 'WORD') : all).map(section)}
    </>
  );
}
