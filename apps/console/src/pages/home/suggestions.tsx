// Suggestions send no messages, so Home is where members and officers notice them.
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { Task, TaskCard } from '../../components';
import { Answer } from '../../parts/suggestions/answer';
import { suggestionFields, writeQuestion, type Suggestion } from '../../parts/suggestions/suggestion';
import { joinWithDots } from '../../texts/join';
import { useMemberVisit, type Firm, type MemberVisit } from '../../visit';
import { OpenThis } from '../../parts/suggestions/opening';

const document = graphql(
  `
    query LatestSuggestions($firm: ID) {
      suggestions(first: 3) {
        totalCount
        nodes {
          ...SuggestionFields
        }
      }
    }
  `,
  [suggestionFields],
);

function Entry({ suggestion, firm }: { readonly suggestion: Suggestion; readonly firm: Firm | undefined }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const question = writeQuestion(visit, suggestion);
  const href = linkTo('suggestions', suggestion.id);
  const interest = t('suggestion.interested', { count: suggestion.answerCount });
  if (!firm)
    return (
      <Task title={<a href={href}>{question}</a>} note={interest}>
        {suggestion.viewerMayOpen && <OpenThis of={suggestion} />}
      </Task>
    );
  return (
    <Task
      title={<a href={href}>{question}</a>}
      note={joinWithDots(
        interest,
        t('suggestion.noOrder', { kind: suggestion.kind }),
        suggestion.disclosure === 'OPEN' && t('suggestion.whoSees.OPEN'),
      )}
    >
      <Answer suggestion={suggestion} firm={firm} />
    </Task>
  );
}

/** The newest suggestions. With a firm, they can be answered in place. */
export async function loadSuggestions(visit: MemberVisit, firm?: Firm) {
  const { t, linkTo } = visit;
  const data = await visit.query(document, { firm: firm?.id ?? null });
  const list = unlessWithheld(() => data.suggestions);
  if (!list?.nodes.length) return null;
  const count = list.totalCount ?? 0;
  const linkToAll = count > list.nodes.length && (
    <a href={linkTo('suggestions')}>{t('suggestion.seeAll', { count })}</a>
  );
  return (
    <TaskCard title={t('suggestion.title')} footer={linkToAll}>
      {list.nodes.map((suggestion) => (
        <Entry suggestion={suggestion} firm={firm} />
      ))}
    </TaskCard>
  );
}
