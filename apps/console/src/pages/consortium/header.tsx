import { maySend } from '../../api/mutations';
import { Badge, LinkButton, MenuLink, PageHeader } from '../../components';
import { isViewer, keepsBooks, useMemberVisit, type MemberVisit } from '../../visit';
import { type Consortium, type SectionProps } from './consortium.query';
import { joinWithDots } from '../../texts/join';

/** Officers can decide without a meeting if the statutes give them a spending limit, or if there is a budget. */
export function mayDecide({ who }: MemberVisit, { officers, rules, spending }: Consortium): boolean {
  const hasLimit = rules.some(({ rule, value }) => rule === 'OFFICERS_UP_TO' && Number(value) > 0);
  return officers.some(({ person }) => isViewer(who, person)) && (hasLimit || Boolean(spending?.budget));
}

export function Header({ of }: SectionProps) {
  const visit = useMemberVisit();
  const { t, format, linkTo, who } = visit;
  const { id, title, phase, officers } = of;
  const viewersOffice = officers.find(({ person }) => isViewer(who, person))?.office;
  // The link to the books is for officers, except ordinary members of the board. A viewer without an office gets it if
  // they keep the association's books.
  const mayReadBooks = viewersOffice ? viewersOffice !== 'BOARD' : keepsBooks(visit);
  const seesBooks = of.shares > 0 && mayReadBooks;
  const leaders = officers
    .filter(({ office }) => office !== 'BOARD')
    .map(({ office, person }) =>
      t('book.officeIn', { name: format.name(person), office: t(`consortium.offices.${office}`) }),
    );
  return (
    <PageHeader
      back={[linkTo('consortia'), t('navigation.to.consortia')]}
      title={title}
      note={joinWithDots(...leaders)}
      badge={<Badge tone={phase === 'ACTIVE' ? 'good' : undefined}>{t(`consortium.phases.${phase}`)}</Badge>}
      actions={
        <>
          {seesBooks && <LinkButton href={linkTo('money', id)}>{t('money.title')}</LinkButton>}
          {mayDecide(visit, of) && (
            <MenuLink href={linkTo('consortia', id, 'decide')} label={t('consortium.decide.title')} />
          )}
          {maySend(of, 'callMeeting') && (
            <LinkButton href={linkTo('consortia', id, 'call')}>{t('meeting.call.title')}</LinkButton>
          )}
        </>
      }
    />
  );
}
