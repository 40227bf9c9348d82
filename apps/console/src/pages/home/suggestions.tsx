// A member can suggest a joint action, such as "Who else needs sugar?", and others answer "Me too". Suggestions send no
// messages, so this card on Home is where members and officers notice them.
import { graphql } from '../../api/graphql';
import { nullIfUnavailable } from '../../api/unavailable';
import { unlessWithheld } from '../../api/withheld';
import { Badge, Card, FinishedStage, Task, Tasks } from '../../components';
import { Answer } from '../../parts/suggestions/answer';
import { suggestionFields, writeQuestion, type Suggestion } from '../../parts/suggestions/suggestion';
import { joinWithDots } from '../../texts/join';
import { useMemberVisit, type Firm, type MemberVisit } from '../../visit';
import { OpenThis } from '../../parts/suggestions/opening';
import { mayMembersStart } from './start-together';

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

/** Only one suggestion has its button, so that Home stays short. The others are links. */
const mostButtons = 1;

interface EntryProps {
  readonly suggestion: Suggestion;
  readonly firm: Firm | undefined;
  readonly isOnlyLink: boolean;
}

function Entry({ suggestion, firm, isOnlyLink }: EntryProps) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const question = writeQuestion(visit, suggestion);
  const href = linkTo('suggestions', suggestion.id);
  const interest = t('suggestion.interested', { count: suggestion.answerCount });
  if (isOnlyLink) return <Task title={question} href={href} note={interest} />;
  const link = <a href={href}>{question}</a>;
  if (!firm)
    return (
      <Task title={link} note={interest}>
        {suggestion.viewerMayOpen && <OpenThis of={suggestion} />}
      </Task>
    );
  return (
    <Task
      title={link}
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

/**
 * The newest suggestions. With a firm, they can be answered in place. A busy Home folds them into one line,
 * which it shows only while one of them is unanswered.
 */
export async function loadSuggestions(visit: MemberVisit, firm?: Firm, isFolded = false) {
  const { t, linkTo } = visit;
  if (!mayMembersStart(visit)) return null;
  const data = await visit.query(document, { firm: firm?.id ?? null }).catch(nullIfUnavailable);
  const list = unlessWithheld(() => data?.suggestions);
  if (!list?.nodes.length) return null;
  const needingButton = list.nodes.filter(({ myAnswer, viewerMayOpen }) => (firm ? !myAnswer : viewerMayOpen));
  const onlyLinked = needingButton.slice(mostButtons);
  const count = list.totalCount ?? 0;
  const linkToAll = count > list.nodes.length && (
    <a href={linkTo('suggestions')}>{t('suggestion.seeAll', { count })}</a>
  );
  const entries = list.nodes.map((suggestion) => (
    <Entry suggestion={suggestion} firm={firm} isOnlyLink={onlyLinked.includes(suggestion)} />
  ));
  const card = { title: t('suggestion.title'), isFlush: true };
  if (!isFolded)
    return (
      <Card {...card} footer={linkToAll}>
        <Tasks>{entries}</Tasks>
      </Card>
    );
  if (needingButton.length === 0) return null;
  const newCount = <Badge tone="wait">{t('suggestion.new', { count: needingButton.length })}</Badge>;
  return (
    <FinishedStage {...card} outcome={newCount} isOpen={Boolean(visit.refused)}>
      <Tasks>{entries}</Tasks>
      {linkToAll && <footer>{linkToAll}</footer>}
    </FinishedStage>
  );
}
