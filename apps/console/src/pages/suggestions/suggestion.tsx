// The page of one suggestion. The text for the group's chat links to it.
import { notFoundPage } from '../../address/not-found';
import { graphql, type ResultField } from '../../api/graphql';
import { Button, Card, Hidden, MenuForm, Notice, Row } from '../../components';
import type { Page } from '../../page';
import { Send } from '../../parts/members/send';
import { TextToCopy } from '../../parts/members/text-to-copy';
import { withHeader } from '../../parts/page-content';
import { Answer } from '../../parts/suggestions/answer';
import { findOwnFirm, suggestionFields, writeQuestion } from '../../parts/suggestions/suggestion';
import { joinWithDots } from '../../texts/join';
import { keepsBooks, useMemberVisit } from '../../visit';
import { loadAnswers } from './answers';
import { OpenThis } from '../../parts/suggestions/opening';
import { folders } from '../../parts/joint-actions/folders';

const document = graphql(
  `
    query SuggestionPage($id: ID!, $firm: ID, $keepsBooks: Boolean!) {
      suggestion(id: $id) {
        ...SuggestionFields
        status
        expiresAt
        totalQuantity
        viewerMayClose
        wasCalledOff
        action {
          __typename
          id
          title
        }
      }
      noticeBoard @include(if: $keepsBooks) {
        mayWrite
      }
    }
  `,
  [suggestionFields],
);

interface Props {
  readonly suggestion: ResultField<typeof document, 'suggestion'>;
}

function OwnAnswer({ suggestion }: Props) {
  const visit = useMemberVisit();
  const { t } = visit;
  const firm = findOwnFirm(visit);
  if (!firm) return null;
  return (
    <Card title={t('suggestion.answerOf', { name: firm.name })}>
      <Row>
        <Answer suggestion={suggestion} firm={firm} />
      </Row>
      <small>
        {t('suggestion.noOrder', { kind: suggestion.kind })} {t('suggestion.whatFollows')}{' '}
        {t(`suggestion.whoSees.${suggestion.disclosure}`)}
      </small>
    </Card>
  );
}

function AnswerOrOutcome({ suggestion }: Props) {
  const { t } = useMemberVisit();
  const { status, wasCalledOff } = suggestion;
  if (status === 'OPEN') return <OwnAnswer suggestion={suggestion} />;
  if (status === 'OPENED' && wasCalledOff) return <Notice tone="wait">{t('suggestion.opened.calledOff')}</Notice>;
  return <Notice>{t(`suggestion.ended.${status}`)}</Notice>;
}

/** These texts name no quantity, since all members read them. */
function TellOthers({ suggestion, maySendNotice }: Props & { readonly maySendNotice: boolean }) {
  const visit = useMemberVisit();
  const { t, address, linkAs } = visit;
  const question = writeQuestion(visit, suggestion);
  const text = t('suggestion.groupMessage', { question, link: address.origin + address.pathname });
  return (
    <Card title={t('share.title')} note={t('suggestion.noMessages')}>
      <TextToCopy label={t('people.groupMessage.textLabel')} text={text}>
        <Send to={null} text={text} subject={question} />
        {maySendNotice && (
          <form method="post" encType="multipart/form-data" action={linkAs(undefined, 'notice')}>
            <Hidden values={{ text: t('suggestion.notice', { question }) }} />
            <Button name="ask" value="change">
              {t('notices.write')}
            </Button>
          </form>
        )}
      </TextToCopy>
    </Card>
  );
}

function NextStep({ suggestion }: Props) {
  const { linkTo } = useMemberVisit();
  const { action, viewerMayOpen } = suggestion;
  if (!action && !viewerMayOpen) return null;
  return (
    <Row>
      {action && <a href={linkTo(folders[action.__typename], action.id)}>{action.title}</a>}
      {viewerMayOpen && <OpenThis of={suggestion} />}
    </Row>
  );
}

export const suggestionPage: Page = async (visit, id) => {
  const { t, format, linkTo } = visit;
  const firm = findOwnFirm(visit)?.id ?? null;
  const { suggestion, noticeBoard } = await visit.query(document, { id, firm, keepsBooks: keepsBooks(visit) });
  if (!suggestion) return notFoundPage(visit, t('suggestion.notFound'));
  const { status, answerCount, expiresAt, totalQuantity, viewerMayClose } = suggestion;
  const deadline = status === 'OPEN' && t('suggestion.openUntil', { day: format.deadline(expiresAt) });
  const note = joinWithDots(t('suggestion.interested', { count: answerCount }), deadline);
  return withHeader(
    { title: writeQuestion(visit, suggestion), note, back: [linkTo(), t('navigation.to.home')], isNarrow: true },
    <>
      <AnswerOrOutcome suggestion={suggestion} />
      <NextStep suggestion={suggestion} />
      {totalQuantity !== null && answerCount > 0 && (await loadAnswers(visit, suggestion, totalQuantity))}
      {status === 'OPEN' && viewerMayClose && (
        <TellOthers suggestion={suggestion} maySendNotice={noticeBoard?.mayWrite ?? false} />
      )}
      {viewerMayClose && (
        <MenuForm
          title={t('suggestion.close')}
          note={t('suggestion.closeNote')}
          mutation="closeSuggestion"
          values={{ suggestionId: id }}
          then={linkTo()}
          isDangerous
        />
      )}
    </>,
  );
};
